"use strict";
/* exported showCode, withSource */

/* Shows the code that sent a message. */

/**
 * See `SourceData.java`.
 * @typedef {{ listings: string[], byMessage: Record<number, number[]>, byOperation: Record<number, number[]> }} SourceData
 */

/**
 * Adds the code of each line's messages to the text that the line shows when it is selected.
 * @param {TimelineLine[]} lines
 * @param {SourceData} source
 * @returns {TimelineLine[]}
 */
function withSource(lines, { listings, byMessage, byOperation }) {
  return lines.map((line) => {
    const indexes = line.operation === undefined ? (line.messages ?? []).flatMap((id) => byMessage[id] ?? []) : byOperation[line.operation];
    const code = [...new Set(indexes)].map((index) => listings[index]);
    return { ...line, body: [line.body, ...code].filter(Boolean).join("\n\n") };
  });
}

/**
 * Shows the decisive lines of the program below the verdict. Further snippets join the run's details, to leave room for the diagram.
 * @param {string[]} snippets each has a heading in its first line
 */
function showCode(snippets) {
  for (const [index, snippet] of snippets.entries()) {
    const [heading, ...lines] = snippet.split("\n");
    const code = lines.map((line) => element(line.startsWith("  >") ? "mark" : "span", {}, `${line.slice(3)}\n`));
    const caption = element("figcaption", {}, heading.replace("  --> ", ""));
    byId(index === 0 ? "code" : "more-code").append(element("figure", { class: "snippet" }, caption, element("pre", { tabindex: "0" }, ...code)));
  }
}
