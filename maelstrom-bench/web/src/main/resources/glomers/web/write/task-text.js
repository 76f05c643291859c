"use strict";

/* exported messageExamples, withInlineCode, withoutAnomalyNames */

/* Formats the text of a challenge and of its verdict for the editor page. */

/**
 * Removes the checker's name for an anomaly, such as "lost: ", from the start of each line. The full report keeps the names.
 * @param {string} cause
 */
function withoutAnomalyNames(cause) {
  return cause.replace(/^[a-z]+(?:-[a-z]+)*: /gm, "").replace(/^[a-z](?=[a-z]* )/gm, (letter) => letter.toUpperCase());
}

/**
 * Returns the parts of a text, with a `code` element for each part between backticks.
 * @param {string} text
 */
function withInlineCode(text) {
  return text.split("`").map((part, index) => (index % 2 === 1 ? Object.assign(document.createElement("code"), { textContent: part }) : part));
}

/**
 * Returns the example messages of a challenge with their caption. On a phone, a long list is collapsed, because it would push
 * the editor far down the page.
 * @param {string[]} lines
 */
function messageExamples(lines) {
  const caption = "Message bodies that your node receives (→) and sends (←)";
  if (lines.length <= 3 || matchMedia("(min-width: 40rem)").matches) {
    return [Object.assign(document.createElement("p"), { className: "quiet", textContent: `${caption}:` }), messageList(lines)];
  }
  const fold = document.createElement("details");
  fold.append(Object.assign(document.createElement("summary"), { textContent: caption }), messageList(lines));
  return [fold];
}

/**
 * Returns the example messages of a challenge as a list.
 * @param {string[]} lines message bodies, each after `> ` if the node receives it and after `< ` if the node sends it
 */
function messageList(lines) {
  /** @type {(tag: string, className: string, ...children: (Node | string)[]) => HTMLElement} */
  const create = (tag, className, ...children) => {
    const created = Object.assign(document.createElement(tag), { className });
    created.append(...children);
    return created;
  };
  /** @type {(line: string) => HTMLElement} */
  const item = (line) => {
    const isReceived = line.startsWith(">");
    // The odd parts are the message types.
    const parts = line.slice(2).replaceAll(',"', ', "').split(/(?<="type":)("\w+")/);
    const body = create("code", "", ...parts.map((part, index) => (index % 2 === 1 ? create("b", "function", part) : part)));
    return create("li", line.includes('"in_reply_to"') ? "reply" : "request", isReceived ? "→ " : "← ", body);
  };
  return create("ul", "messages", ...lines.map(item));
}
