"use strict";

/* exported adviseOnMissingHandler */

/**
 * Recognizes how the starter's helpers report a message that has no handler: with an error reply, or only with a log line if
 * the message has no msg_id. Like the parts of modules.js, this function is copied into a worker as text.
 * @param {string} output a line that the node has written to STDOUT or STDERR
 * @param {string} input the lines that the node has read last
 * @returns {Reply["advice"]} advice, or undefined for any other output
 */
function adviseOnMissingHandler(output, input) {
  const [, loggedType] = /^handlers has no function named (.*)/.exec(output) ?? [];
  if (!loggedType && !output.includes('"code":10,"text":"handlers ')) {
    return undefined;
  }
  try {
    const messages = input.trim().split("\n").map((line) => JSON.parse(line));
    const reply = loggedType ? undefined : JSON.parse(output);
    const { src: sender, body: { type } } = messages.find(({ src, body }) =>
      reply ? src === reply.dest && body.msg_id === reply.body.in_reply_to : body.type === loggedType && body.msg_id === undefined,
    );
    const text = type.endsWith("_ok")
      ? `A node received “${type}”, but not as the reply to a request. Either the request was sent with send instead of rpc, or “${type}” was sent with send instead of reply.`
      : `Your node has no handler for “${type}” messages yet. Add a function named ${type} to handlers.`;
    // A run can succeed although a node rejects a message of another node, but not if it rejects those of its clients.
    return { text, lines: [], isMissingHandler: true, isFatal: sender.startsWith("c") };
  } catch {
    return undefined;
  }
}
