"use strict";

/* exported adviseOnRejectedLine */

/**
 * Adds a remedy for JavaScript to the bench's reason for rejecting a line of STDOUT. Like the parts of modules.js, this function
 * is copied into a worker as text.
 * @param {string} line
 * @param {string} input the lines that the node has read last
 * @param {(line: string) => string} flawOfLine see `EditorWorker.java`
 * @returns {{ text: string, kind?: string } | undefined} advice, or undefined for a message
 */
function adviseOnRejectedLine(line, input, flawOfLine) {
  const MAX_SHOWN_CHARS = 80;
  const remedy = "For debugging, use console.error instead of console.log. To send a message, print JSON.stringify({ src, dest, body }) on one line.";
  if (line.startsWith('{"id":') && input.includes(line)) {
    return { text: `This line writes the received message to STDOUT, which sends it again. ${remedy}` };
  }
  // A run parses every line anyway. Parsing the usual ones twice would only slow it down.
  const flaw = /^\s*\{.*"dest":\s*"/.test(line) ? "" : flawOfLine(line);
  if (flaw === "") {
    return undefined;
  }
  const text = `The node ${flaw}. It printed “${line.length > MAX_SHOWN_CHARS ? `${line.slice(0, MAX_SHOWN_CHARS)}…` : line}”.`;
  const isMeantAsMessage = /^\{"(src|dest|body)":/.test(line);
  return isMeantAsMessage ? { text, kind: "envelope" } : { text: `${text} ${remedy}` };
}
