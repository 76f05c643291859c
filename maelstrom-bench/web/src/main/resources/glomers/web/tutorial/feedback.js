"use strict";

/* exported describeFailure, setFeedback, showProgress, showSuccess */

/* The box below the editor, with the progress and the result of a check. */

/** @type {Map<TutorialScreen, { look: string, children: Child[] }>} The latest box of each screen. */
const feedbacks = new Map();

function drawFeedback() {
  const { look = "", children = [] } = feedbacks.get(current) ?? {};
  const box = byId("feedback");
  const { top, bottom } = box.getBoundingClientRect();
  const isAwaited = box.className === "running" && top < innerHeight && bottom > 0;
  box.hidden = children.length === 0;
  box.className = look;
  redraw(box, children.filter(Boolean));
  // A result is taller than the progress bar, so on a phone its hint would be out of view.
  if (isAwaited) {
    box.scrollIntoView({ block: "nearest" });
  }
  drawGoal();
}

/** Shows whether the open screen's goal is reached. */
function drawGoal() {
  byId("goal").classList.toggle("reached", isReached(current));
  byId("goal").querySelector("h2")?.replaceChildren(isReached(current) ? "Goal ✓" : "Goal");
}

/**
 * Replaces a screen's box. Without children, the box is hidden.
 * @param {TutorialScreen} screen
 * @param {string} look
 * @param {...Child} children
 */
function setFeedback(screen, look, ...children) {
  feedbacks.set(screen, { look, children });
  if (screen === current) {
    drawFeedback();
  }
}

/**
 * Shows that a check is running, and returns the function that advances its progress bar. The bar is indeterminate until then.
 * @param {TutorialScreen} screen
 * @param {string} text
 * @param {() => void} stop
 * @returns {(share: number) => void}
 */
function showProgress(screen, text, stop) {
  const bar = element("progress", { "aria-label": "Progress of the check" });
  setFeedback(screen, "running", paragraph(text), controls(bar, button("Stop", stop)));
  return (share) => bar.setAttribute("value", String(share));
}

/**
 * Shows a success, with the link to the next screen.
 * @param {TutorialScreen} screen
 * @param {string} title
 * @param {...Child} children
 */
function showSuccess(screen, title, ...children) {
  const next = neighborOf(screen, 1);
  const link = next
    ? element("a", { class: "button main", href: `#${next.id}` }, `Next: ${next.title}`)
    : element("a", { class: "button main", href: "languages.html" }, "You have finished. Continue in Go or Rust");
  setFeedback(screen, "good", element("h2", {}, title), ...children, controls(link));
}

/**
 * Removes the checker's name for an anomaly, such as "lost: ", from the start of each line. The full report keeps the names.
 * @param {string} cause
 */
function withoutAnomalyNames(cause) {
  return cause.replace(/^[\w-]+(?: \(stricter than Maelstrom\))?: /gm, "").replace(/^[a-z](?=[a-z]* )/gm, (letter) => letter.toUpperCase());
}

/**
 * Returns the paragraphs that say why a check failed, and the screen's hint for that failure. A hint for a combination of kinds,
 * such as `loss+divergence`, comes before the hint for the most specific single kind.
 * @param {TutorialScreen} screen
 * @param {string} cause one sentence per line
 * @param {string[]} kinds
 * @returns {Child[]}
 */
function describeFailure({ hints }, cause, kinds) {
  const combination = Object.keys(hints).find((key) => key.includes("+") && key.split("+").every((part) => kinds.includes(part)));
  const kind = combination ?? kinds.find((candidate) => Object.hasOwn(hints, candidate));
  const hint = kind === undefined ? null : rendered("hint", `<b>Hint.</b> ${hints[kind]}`);
  hint?.setAttribute("data-kind", kind ?? "");
  return [...withoutAnomalyNames(cause).split("\n").filter(Boolean).map((sentence) => paragraph(Format.value(sentence.replace(/[^.]$/, "$&.")))), hint];
}
