"use strict";

/* exported SequenceDiagram, replayLines */

/** A `Timeline` in a scrolling box, with one current line. The reader can select another line. */
class SequenceDiagram {
  /** The width in pixels below which the diagram's columns move closer together. */
  static #NARROW_PIXELS = 620;
  /** The screens on which the columns are as close as their names allow. */
  static #PHONE = "(max-width: 40rem)";
  /** The room that remains above and below the current line. */
  static #MARGIN_PIXELS = 30;

  box = element("div", { class: "diagram", tabindex: 0, role: "group", "aria-label": "Sequence diagram of the run" });

  /**
   * @param {TimelineLine[]} lines
   * @param {number} current the index of the line to mark and to scroll to; any other number marks none
   * @param {(index: number) => void} onSelect
   */
  draw(lines, current, onSelect) {
    const { box } = this;
    const { scrollTop } = box;
    const marked = lines.map((line, index) => (index === current ? { ...line, look: `${line.look ?? ""} current` } : line));
    const columnPixels = box.clientWidth >= SequenceDiagram.#NARROW_PIXELS ? 72 : matchMedia(SequenceDiagram.#PHONE).matches ? 24 : 34;
    const timeline = new Timeline(marked, columnPixels);
    timeline.items.forEach((item, index) => item.addEventListener("click", () => onSelect(index)));
    box.replaceChildren(timeline.box);
    timeline.draw();
    // A copy of the columns' names stays in view while the lines scroll.
    const names = [...timeline.box.querySelectorAll("text")].map((name) => name.cloneNode(true));
    box.prepend(svgElement("svg", { class: "column-names", "aria-hidden": true }, ...names));
    box.scrollTop = scrollTop;

    const item = timeline.items[current];
    if (item) {
      item.ariaCurrent = "step";
      const margin = SequenceDiagram.#MARGIN_PIXELS;
      box.scrollTop = Math.min(item.offsetTop - margin, Math.max(scrollTop, item.offsetTop + item.offsetHeight + margin - box.clientHeight));
    }
  }
}

/**
 * Returns the lines of a replay's trace. Those that the replay has not reached are dimmed, and those that explain the failure
 * are labelled.
 * @param {TraceDiagram} diagram
 * @param {number} reached how many lines the replay has reached
 * @returns {TimelineLine[]}
 */
function replayLines({ lines, messages, operations, causes, isCauseTested }, reached) {
  const copies = Map.groupBy(messages, ({ id }) => id);
  const drawn = traceLines(
    lines,
    (index) => operations.find((operation) => operation.index === index),
    (id) => copies.get(id) ?? [],
  );
  return drawn.map((line, index) => ({
    ...line,
    look: [index >= reached && "upcoming", causes.includes(index) && "cause"].filter(Boolean).join(" "),
    more: causes.includes(index) ? [element("span", { class: "tag" }, isCauseTested ? "cause" : "evidence")] : [],
  }));
}
