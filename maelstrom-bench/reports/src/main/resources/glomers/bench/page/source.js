"use strict";
/* exported withSource */

/* Shows the code that sent a message. */

/**
 * See `SourceData.java`.
 * @typedef {{ listings: string[], byMessage: Record<number, number>, byOperation: Record<number, number> }} SourceData
 */

/**
 * Adds the code of each line's messages to the text that the line shows when it is selected.
 * @param {TimelineLine[]} lines
 * @param {SourceData} source
 * @returns {TimelineLine[]}
 */
function withSource(lines, { listings, byMessage, byOperation }) {
  return lines.map((line) => {
    const indexes = line.operation === undefined ? (line.messages ?? []).map((id) => byMessage[id]) : [byOperation[line.operation]];
    const code = [...new Set(indexes)].map((index) => listings[index]);
    return { ...line, body: [line.body, ...code].filter(Boolean).join("\n\n") };
  });
}
