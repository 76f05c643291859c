"use strict";

/* What happened, a line each, and beside it the same as a drawing: time runs down, each node has a column, each
   arrow is a message. All that pages show of a run in the order of time is one of these. */

class Timeline {
  /** Where the first line of an item's text stands, in pixels below its top. */
  static TEXT = 14;

  /**
   * Makes one, whose columns are at least so many pixels wide.
   *
   * Lines are as in the stories of results.json, in the order of time. Besides, one can have
   * - ways: for each receiver when its message arrived, or that it was missed, or when the client was answered
   * - bar: instead of arrows, how long an operation took is drawn, in this colour
   * - place: which one it is in an order of operations, which a line shows
   * - body: what can be unfolded
   * - isLog: it is a line of STDERR, drawn as a dot in its node's column
   * - isFocus: it is the line that the reader was sent to
   * - look: further classes of the line and of its arrows
   * - more: elements behind the words
   */
  constructor(lines, gap = matchMedia("(max-width: 40rem)").matches ? 20 : 72) {
    this.lines = lines;
    this.placeColumns(gap);
    this.graph = svgElement("svg", { role: "img", "aria-label": "The same lines as arrows, time running down" });
    this.graph.setAttribute("width", this.width);
    this.graph.setAttribute("height", 0);
    this.items = lines.map((line, i) => this.pointing(Timeline.item(line), i));
    this.list = element("ol", { class: "lines" }, ...this.items);
    this.box = element("div", { class: "timeline" }, this.graph, this.list);
    new ResizeObserver(() => this.draw()).observe(this.list);
  }

  static item(line) {
    const { who, arrow, whom, what, fate, amiss, body, more = [] } = line;
    const { length } = whom.split(" ");
    const ends = arrow === "none" ? who : `${who} ${arrow === "between" ? "↔" : "→"} ${length > 4 ? `${length} nodes` : whom}`;
    return element(
      "li",
      { class: [amiss && "amiss", line.isLog && "stderr", line.isFocus && "focus", line.look].filter(Boolean).join(" ") || null },
      element("span", { class: "time" }, Format.moment(line["time-nanos"])),
      element("span", { class: "ends" }, ends),
      element(
        "span",
        { class: "what" },
        body ? element("details", {}, element("summary", {}, what), element("pre", {}, body)) : what,
        fate ? element("span", { class: "fate" }, fate) : null,
        ...more,
      ),
    );
  }

  /** Pointing at a line shows its arrow, once that is drawn, and the other way round. */
  pointing(part, i) {
    for (const [event, isPointed] of [
      ["pointerenter", true],
      ["pointerleave", false],
    ]) {
      part.addEventListener(event, () =>
        [this.items[i], this.graph.querySelectorAll("g")[i]].forEach((one) =>
          one?.classList.toggle("pointed", isPointed),
        ),
      );
    }
    return part;
  }

  // ---------------------------------------------------------------------------------------------- the drawing

  /** Clients share a column unless they have bars, and stand left of the nodes; services stand right of them. */
  static column(name, line) {
    return /^c(-|\d)/.test(name) && !line.bar ? "clients" : name;
  }

  placeColumns(widest) {
    const names = new Set();
    for (const line of this.lines.filter(({ arrow, isLog }) => arrow !== "none" || isLog)) {
      for (const name of `${line.who} ${line.bar ? "" : line.whom}`.trim().split(" ")) {
        names.add(Timeline.column(name, line));
      }
    }
    const kind = (name) => (/^c(lients|\d+)$/.test(name) ? 0 : /-(kv|tso)$/.test(name) ? 2 : 1);
    const sorted = [...names].sort((a, b) => kind(a) - kind(b) || a.localeCompare(b, "en", { numeric: true }));
    const gap = Math.min(widest, Math.max(24, 500 / sorted.length));
    this.columns = new Map();
    this.width = 0;
    for (const name of sorted) {
      const width = Math.max(gap, name.length * 6.5 + 8);
      this.columns.set(name, this.width + width / 2);
      this.width += width;
    }
  }

  x(name, line) {
    return this.columns.get(Timeline.column(name, line));
  }

  /** How far down a moment is that comes after a line's: below all lines that had begun. */
  yAfter(i, nanos) {
    let last = i;
    while (last + 1 < this.lines.length && this.lines[last + 1]["time-nanos"] <= nanos) {
      last++;
    }
    return this.items[last].offsetTop + this.items[last].offsetHeight - 2;
  }

  draw() {
    const height = this.list.offsetHeight;
    this.graph.setAttribute("height", height);
    this.graph.replaceChildren(
      ...[...this.columns].flatMap(([name, x]) => [
        svgElement("text", { x, y: 14 }, name),
        svgElement("line", { x1: x, x2: x, y1: 20, y2: height }),
      ]),
      ...this.lines.map((line, i) => this.pointing(this.group(line, i), i)),
    );
    const ordered = this.lines.map((line, i) => ({ ...line, y: this.items[i].offsetTop })).filter((line) => line.place);
    let y = 0;
    const points = ordered
      .sort((a, b) => a.place - b.place)
      .map((line) => `${this.x(line.who, line)},${(y = Math.max(y + 1, line.y + 2))}`); // as early as the order lets it
    this.graph.append(svgElement("polyline", { points: points.join(" ") }));
  }

  group(line, i) {
    const { offsetTop, offsetHeight } = this.items[i];
    const y = offsetTop + Timeline.TEXT;
    const kind = line.isLog ? "stderr" : line.arrow === "none" ? "fault" : line.bar ?? (line.who.startsWith("c") ? "asked" : "sent");
    const group = svgElement(
      "g",
      { class: `${kind} ${line.look ?? ""}`.trim() },
      svgElement("rect", { class: "row", y: offsetTop, width: this.width, height: offsetHeight }),
    );
    if (line.isLog) {
      group.append(svgElement("circle", { cx: this.x(line.who, line), cy: y, r: 3.5 }));
    }
    if (line.arrow === "none") {
      return group;
    }
    const x = this.x(line.who.split(" ")[0], line);
    if (line.bar) {
      const height = Math.max(4, this.yAfter(i, line.endNanos) - offsetTop - 2);
      group.append(svgElement("rect", { class: "bar", x: x - 6, y: offsetTop + 2, width: 12, height, rx: 3 }));
      return group;
    }
    for (const way of line.ways ?? line.whom.split(" ").map((to) => ({ to }))) {
      group.append(...this.way(line, way, i, x, y));
    }
    return group;
  }

  /** An arrow, and what became of it. */
  way(line, { to, endNanos, isMissed, answerNanos, hasReply, isFlying }, i, x, y) {
    const end = this.x(to, line);
    if (isMissed) {
      const tip = x + (end - x) * 0.75;
      const cross = `M${tip - 5},${y - 2}l10,10m0,-10l-10,10`;
      return [
        svgElement("path", { class: "missed", d: `M${x},${y}L${tip},${y + 3}` }),
        svgElement("path", { class: "cross", d: cross }),
      ];
    }
    if (isFlying) {
      return [svgElement("path", { class: "flying", d: arrowPath(x, y, x + (end - x) * 0.6, y + 3) })];
    }
    const isBetween = line.arrow === "between";
    const below = endNanos === undefined ? y + (isBetween ? 0 : 6) : this.yAfter(i, endNanos);
    const arrows = [svgElement("path", { d: arrowPath(x, y, end, below) })];
    if (isBetween) {
      arrows.push(svgElement("path", { d: arrowPath(end, below, x, y) }));
    }
    // An answer before anything else happened goes without saying.
    if (hasReply || answerNanos >= this.lines[i + 1]?.["time-nanos"]) {
      const answerY = this.yAfter(i, answerNanos);
      arrows.push(svgElement("path", { class: "answer", d: arrowPath(end, answerY - 5, x, answerY) }));
    }
    return arrows;
  }
}

function arrowPath(x1, y1, x2, y2) {
  const angle = Math.atan2(y2 - y1, x2 - x1);
  const wing = (turn) => `${x2 - 8 * Math.cos(angle + turn)},${y2 - 8 * Math.sin(angle + turn)}`;
  return `M${x1},${y1}L${x2},${y2}M${wing(0.45)}L${x2},${y2}L${wing(-0.45)}`;
}
