"use strict";

/* exported foldSmallFailure, leadWithDiagram, leadWithMetrics, lineContains, linkToResults, markFocus, revealSections, unfold */

/* Directs the reader to a pass's metrics or a failure's decisive event, and folds the sections that a small failure does not need. */

/** The trace of a run with at most this many operations leaves little for the other sections to add. */
const MAX_SMALL_OPERATIONS = 30;

/** Shows the sections. They are hidden while the data loads, because the verdict decides which of them the report has. */
function revealSections() {
  document.querySelectorAll("main, footer").forEach((part) => part.removeAttribute("hidden"));
}

/** Moves the metrics and the plots to the top, because a run that passed has no event to look up. */
function leadWithMetrics() {
  document.querySelector("main")?.prepend(byId("figures"), byId("operations"));
}

/**
 * Returns a paragraph that links to the run's results, or none if its folder has no such file.
 * @param {string[][]} files the name and the description of each file
 */
function linkToResults(files) {
  const name = files.find(([file]) => file.startsWith("results."))?.[0];
  return name ? [element("p", { class: "quiet" }, "The checkers' other metrics are in ", element("a", { href: name }, name), ".")] : [];
}

/** Moves the legend and the hints into the first anomaly and the run's details below the last, so that the first diagram is on the first screen. */
function leadWithDiagram() {
  document.querySelector("#anomalies > h2")?.classList.add("unseen");
  document.querySelector(".anomaly")?.append(byId("legend"), byId("more-code"), byId("remarks"));
  byId("anomalies").append(byId("context"));
}

/**
 * Returns whether a line of the timeline shows a string.
 * @param {{ what: string, fate?: string }} line
 * @param {string} query
 */
function lineContains({ what, fate = "" }, query) {
  return `${what} ${fate}`.includes(query);
}

/**
 * Highlights the line of a moment. Several lines may have that time, such as a message and what its sender logged.
 * @param {TimelineLine[]} lines
 * @param {number} nanos
 * @param {number} [messageId] the message that the failure's explanation is about
 */
function markFocus(lines, nanos, messageId) {
  const candidates = lines.filter((line) => line["time-nanos"] === nanos);
  const marked =
    candidates.find((line) => line.messages?.some((id) => id === messageId)) ??
    candidates.find((line) => line.amiss) ??
    candidates.find((line) => !line.isLog) ??
    candidates[0];
  if (marked) {
    marked.isFocus = true;
  }
}

/**
 * Folds all sections of a small failure but the first. Their headings then replace the table of contents.
 * @param {string} verdict
 * @param {number} operationCount
 */
function foldSmallFailure(verdict, operationCount) {
  if (!["invalid", "crashed"].includes(verdict) || operationCount > MAX_SMALL_OPERATIONS) {
    return;
  }
  for (const section of [...document.querySelectorAll("main > section, footer")].slice(1)) {
    const [heading, ...contents] = section.children;
    section.append(element("details", { class: "folded" }, element("summary", {}, heading), ...contents));
  }
  document.getElementById("contents")?.setAttribute("hidden", "");
  const unfoldTarget = () => unfold(document.getElementById(location.hash.slice(1)));
  addEventListener("hashchange", unfoldTarget);
  unfoldTarget();
}

/** @param {Element | null} section */
function unfold(section) {
  section?.querySelector(".folded")?.setAttribute("open", "");
}
