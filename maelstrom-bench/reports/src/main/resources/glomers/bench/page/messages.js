"use strict";

/* The timeline of the run: messages, operations, faults and the nodes' STDERR, some dozens of events at a time. */

const FATES = {
  lost: "lost",
  cut: "dropped by partition",
  gone: "not delivered: the receiver had stopped",
  pending: "in flight at the end",
};

/** The kinds of events, with the labels of their buttons. */
const EVENT_KINDS = {
  server: "messages between servers",
  client: "client messages",
  operation: "operations",
  fault: "faults",
  log: "STDERR",
  dump: "messages logged to STDERR",
};

class Messages {
  static LINES = 40;

  /** How many events are shown before a moment that the reader goes to. */
  static CONTEXT = 10;

  constructor(run) {
    this.run = run;
    this.section = byId("messages");
    this.events = Messages.events(run);
    // Operations already say what clients sent and received, and the messages themselves what a node logs of them.
    this.hiddenKinds = new Set(run.operations.length > 0 && !run.results.judged?.failure ? ["client", "dump"] : ["dump"]);
    this.hiddenTypes = new Set();
    this.filter = { node: "", type: "", query: "", fromNanos: -Infinity, toNanos: Infinity };
    const anomaly = run.results.anomalies[0];
    const unplaced = anomaly?.["no-order"]?.unplaced;
    this.anomalous = new Set(unplaced === undefined ? anomaly?.operations.map(({ index }) => index) : [unplaced]);
    this.first = 0;
    this.fromNanos = this.toNanos = 0;
    this.onMove = () => {};
    this.status = element("p", { class: "quiet", role: "status" });
    this.drawing = element("div", {});
    this.section.append(
      element("p", {}, "Time runs downward. Expand a line to read its message and, if it was recorded, the code that sent it. A red cross marks a dropped message, and dots are lines of STDERR."),
      this.filters(),
      this.kinds(),
      this.types(),
      this.navigation(),
      this.status,
      this.drawing,
      ...this.remarks().map((remark) => element("p", { class: "quiet" }, remark)),
    );
    this.goTo(run.focusNanos);
  }

  /** All events in chronological order. The sort is stable, so simultaneous ones keep the order of this list. */
  static events({ faults, operations, logLines, messages }) {
    const isClient = (name) => name.startsWith("c");
    return [
      faults.map((item) => ({ kind: "fault", nanos: item.timeNanos, item })),
      operations.map((item) => ({ kind: "operation", nanos: item.invokedNanos, item })),
      logLines.map((item) => ({ kind: item.isDump ? "dump" : "log", nanos: item.timeNanos, item })),
      messages.map((item) => ({ kind: isClient(item.src) || isClient(item.dest) ? "client" : "server", nanos: item.sentNanos, item })),
    ]
      .flat()
      .sort((a, b) => a.nanos - b.nanos);
  }

  // ------------------------------------------------------------------------------------------------- controls

  filters() {
    const update = (name, read) => (event) => {
      this.filter[name] = read(event.target.value);
      this.select();
    };
    const menu = (name, label, values) =>
      element(
        "select",
        { name, "aria-label": `Filter by ${label}`, onchange: update(name, String) },
        element("option", { value: "" }, `all ${label}s`),
        ...values.map((value) => element("option", { value }, value)),
      );
    const seconds = (name, label, unset) =>
      element(
        "label",
        {},
        `${label} `,
        element("input", { type: "number", name, step: "any", oninput: update(name, (text) => (text === "" ? unset : text * 1e9)) }),
        " s",
      );
    const types = [...new Set(this.run.messages.map(({ type }) => type))].sort();
    return element(
      "div",
      { class: "controls" },
      menu("node", "node", this.run.logs.map(({ node }) => node)),
      menu("type", "message type", types),
      seconds("fromNanos", "from", -Infinity),
      seconds("toNanos", "to", Infinity),
      element("input", { type: "search", placeholder: "find text", "aria-label": "Find text", oninput: update("query", String) }),
    );
  }

  navigation() {
    const target = "onset-nanos" in this.run.results ? "the first wrong event at " : this.run.results.anomalies.length > 0 ? "the anomaly at " : "";
    return element(
      "div",
      { class: "controls" },
      button("◀ earlier", () => this.moveTo(this.previousFirst())),
      button("later ▶", () => this.next < this.found.length && this.moveTo(this.next)),
      button(`back to ${target}${Format.moment(this.run.focusNanos)}`, () => this.goTo(this.run.focusNanos)),
    );
  }

  kinds() {
    const groups = Map.groupBy(this.events, ({ kind }) => kind);
    const present = Object.entries(EVENT_KINDS).filter(([kind]) => groups.has(kind));
    const buttons = present.map(([kind, label]) => this.toggle(this.hiddenKinds, kind, label, groups.get(kind).length));
    return element("div", { class: "controls", role: "group", "aria-label": "Kinds of events" }, ...buttons);
  }

  /** A button for each type of message that shows and hides it. */
  types() {
    const counts = [...Map.groupBy(this.run.messages, ({ type }) => type)].sort((a, b) => b[1].length - a[1].length);
    const buttons = counts.map(([type, { length }]) => this.toggle(this.hiddenTypes, type, type, length));
    return element("div", { class: "controls", role: "group", "aria-label": "Message types" }, ...buttons);
  }

  /** A button that adds a key to a set of hidden things, or removes it. */
  toggle(hidden, key, label, count) {
    const toggle = button(
      `${label} ${Format.count(count)}`,
      () => {
        if (!hidden.delete(key)) {
          hidden.add(key);
        }
        toggle.setAttribute("aria-pressed", String(!hidden.has(key)));
        this.select();
      },
      { class: "small", "aria-pressed": String(!hidden.has(key)) },
    );
    return toggle;
  }

  /** What is missing. */
  remarks() {
    const { messages, logLines, logs, files, results, focusNanos } = this.run;
    const omitted = results["omitted-message-count"] ?? 0;
    const read = messages.filter(({ body }) => body !== "").length;
    const logged = logs.reduce((sum, { count }) => sum + count, 0);
    const elsewhere = `those around ${Format.moment(focusNanos)}. For another time, run: maelstrom-bench report FOLDER --around SECONDS.`;
    return [
      messages.length === 0 &&
        (files.some(([name]) => name === "messages.svg")
          ? "There is no net-journal, so no messages are shown. See messages.svg for the first ones."
          : "There is no messages.jsonl, so no messages are shown."),
      omitted > 0 && `The first ${Format.count(messages.length)} messages were recorded, and ${Format.count(omitted)} later ones were omitted.`,
      read < messages.length && `This report includes the bodies of ${Format.count(read)} of ${Format.count(messages.length)} messages, ${elsewhere}`,
      logLines.length === 0 && logged > 0 && "This run's logs have no timestamps. See the Nodes section for them.",
      logLines.length > 0 &&
        logLines.length < results["log-line-count"] &&
        `The timeline has ${Format.count(logLines.length)} of ${Format.count(results["log-line-count"])} lines of STDERR, ${elsewhere}`,
    ].filter(Boolean);
  }

  // ------------------------------------------------------------------------------------------------ selection

  /** Shows a moment, and brings it into sight. */
  show(nanos) {
    this.goTo(nanos);
    unfold(this.section);
    this.section.scrollIntoView({ block: "start" });
  }

  goTo(nanos) {
    this.wantedNanos = this.markedNanos = nanos;
    this.context = Messages.CONTEXT;
    this.select();
  }

  /** Finds what is to be shown. Who looks for nothing any more is where they were before. */
  select() {
    this.found = this.events.filter((event) => this.matches(event));
    const wanted = firstAtLeast(this.found, "nanos", this.wantedNanos);
    this.first = Math.max(0, wanted - (wanted < this.found.length ? this.context : Messages.LINES));
    this.draw();
  }

  /** A type selects among messages only, so that STDERR and faults stay next to them. */
  matches(event) {
    const { kind, nanos, item } = event;
    const { node, type, query, fromNanos, toNanos } = this.filter;
    const isMessage = kind === "server" || kind === "client";
    const isShown =
      isMessage && type !== "" ? item.type === type : !this.hiddenKinds.has(kind) && !(isMessage && this.hiddenTypes.has(item.type));
    return (
      isShown &&
      nanos >= fromNanos &&
      nanos <= toNanos &&
      (node === "" || Messages.involves(event, node)) &&
      (query === "" || (isMessage ? this.isFound(item) : lineContains(this.line(event), query)))
    );
  }

  /** A partition names no nodes, and concerns all of them. */
  static involves({ kind, item }, node) {
    return kind === "fault"
      ? item.nodes.length === 0 || item.nodes.includes(node)
      : item.node === node || item.src === node || item.dest === node;
  }

  /** By what it says, or by what its line on the page does. */
  isFound(message) {
    const { src, dest, body, sentNanos } = message;
    const { query } = this.filter;
    const line = () => `${Format.moment(sentNanos)} ${src} → ${dest} ${this.what(message)} ${this.fate(message)}`;
    return body.includes(query) || line().includes(query);
  }

  /** Returns the start of the earliest page that reaches the current one. Pages differ in their number of events, because messages share lines. */
  previousFirst() {
    let [low, high] = [0, this.first];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      [low, high] = this.page(middle).next < this.first ? [middle + 1, high] : [low, middle];
    }
    return low;
  }

  /** Shows the page that starts with an event. */
  moveTo(first) {
    this.first = first;
    this.draw();
    this.wantedNanos = this.fromNanos;
    this.context = 0;
  }

  // -------------------------------------------------------------------------------------------------- drawing

  /** Returns the lines of the page that starts with an event, and the index of the first event that does not fit. */
  page(first) {
    const lines = [];
    for (let next = first; next < this.found.length; next++) {
      const event = this.found[next];
      if (event.kind === "server" || event.kind === "client") {
        this.add(event.item, lines);
      } else {
        lines.push(this.line(event));
      }
      if (lines.length > Messages.LINES) {
        return { lines: lines.slice(0, -1), next };
      }
    }
    return { lines, next: this.found.length };
  }

  draw() {
    const { lines, next } = this.page(this.first);
    this.next = next;
    this.fromNanos = this.found[this.first]?.nanos ?? this.fromNanos;
    this.toNanos = this.found[next - 1]?.nanos ?? this.fromNanos;
    markFocus(lines, this.markedNanos, this.run.results["onset-message"]);
    this.status.textContent =
      this.found.length === 0
        ? "No event matches."
        : `${Format.plural(this.found.length, "event")}; showing ${Format.count(this.first + 1)} to ${Format.count(next)}.${this.activeFaults()}`;
    this.drawing.replaceChildren(new Timeline(withSource(lines, this.run.source), matchMedia("(max-width: 40rem)").matches ? 24 : 44).box);
    this.onMove();
  }

  /** The faults that began before the first line, and so have no line of their own here. */
  activeFaults() {
    const active = this.run.faultBands.filter(({ timeNanos, endNanos }) => timeNanos < this.fromNanos && this.fromNanos < endNanos);
    return active.map((band) => ` In effect since ${Format.moment(band.timeNanos)}: ${faultWords(band)}.`).join("");
  }

  /** The line of an event that is not a message. */
  line({ kind, nanos, item }) {
    const line = { "time-nanos": nanos, arrow: "none", whom: "" };
    if (kind === "fault") {
      return { ...line, who: "nemesis", what: `${item.isStart ? "" : "over: "}${faultWords(item)}` };
    }
    if (kind !== "operation") {
      return { ...line, who: item.node, what: item.text, isLog: true };
    }
    const { index, process, node, input, output, outcome, error, completedNanos } = item;
    if (this.run.clientCrashes.includes(index)) {
      return { ...line, who: `c${process}`, operation: index, what: "the workload crashed this client on purpose", look: "client-crash" };
    }
    const amiss = this.anomalous.has(index);
    const result = outcome === "ok" ? `ok${output === null ? "" : ` ${Format.value(output, 160)}`}` : error || outcome;
    return {
      ...line,
      who: `c${process}`,
      arrow: "to",
      whom: node,
      operation: index,
      what: `${item.function}${input === null ? "" : ` ${Format.value(input, 160)}`} → ${result}`,
      fate: `took ${formatLatency(completedNanos - nanos)}${amiss ? `, part of the anomaly ${this.run.results.anomalies[0].type}` : ""}`,
      amiss,
      ways: [{ to: node, answerNanos: outcome === "ok" && completedNanos <= this.windowEndNanos() ? completedNanos : undefined }],
    };
  }

  /** A reply after this moment is not drawn, because its arrow would point at an earlier line. */
  windowEndNanos() {
    return this.found?.[Math.min(this.found.length, this.first + Messages.LINES) - 1]?.nanos ?? 0;
  }

  /** Adds a message: to the last line, if that says the same to others. */
  add(message, lines) {
    const { body, src, dest, sentNanos, fate, isCopy } = message;
    const what = this.what(message);
    const way = wayOf(dest, [message]);
    const last = lines.at(-1);
    if (last?.state === fate && last.who === src && last.what === what && !isCopy && !message.isResent && !last.ways.some(({ to }) => to === dest)) {
      last.ways.push(way);
      last.messages.push(message.id);
      last.whom += ` ${dest}`;
      last.fate = FATES[fate] ?? "";
      return;
    }
    lines.push({
      "time-nanos": sentNanos,
      who: src,
      arrow: "to",
      whom: dest,
      what,
      fate: this.fate(message),
      amiss: way.isMissed,
      state: message.isResent ? "resent" : fate,
      ways: [way],
      messages: [message.id],
      body: body || "This report does not include the message body.",
    });
  }

  what({ name, type }) {
    return name || type;
  }

  fate({ dest, sentNanos, endNanos, fate, isCopy, isResent, idLabel }) {
    const arrived = () => `arrived after ${Format.span(endNanos - sentNanos)}${this.reader(dest, endNanos)}`;
    return (FATES[fate] ?? arrived()) + idLabel + (isCopy ? ", duplicate" : isResent ? ", resent" : "");
  }

  /** Nobody reads what comes to a node that is down. */
  reader(name, nanos) {
    const band = this.run.faultBands.find(
      ({ fault, nodes, timeNanos, endNanos }) =>
        ["kill", "pause"].includes(fault) && nodes.includes(name) && timeNanos <= nanos && nanos <= endNanos,
    );
    return band === undefined ? "" : `, but ${name} was ${band.fault === "pause" ? "paused" : "down"}`;
  }
}
