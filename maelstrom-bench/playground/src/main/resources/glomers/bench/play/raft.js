"use strict";

/* exported RaftDrawing */

/** Draws what Raft nodes expose of their state: roles and election timers in the cluster, and a table of their logs. */
class RaftDrawing {
  static #TERM_COLORS = 6;
  static #ANIMATION_MILLIS = 450;
  /** The width of the table's columns before the log, and of one entry. The table shows as many of the last entries as fit. */
  static #STATE_PIXELS = 215;
  static #ENTRY_PIXELS = 46;

  /** The table. It is hidden unless the program implements Raft. */
  box = element("div", { class: "raft", hidden: true, tabindex: 0, role: "group", "aria-label": "State of the Raft nodes" });

  /** @type {Map<string, number>} The share of each node's election timeout that was left when it was last drawn. */
  #shares = new Map();

  /**
   * Returns the state of a node that is up and implements Raft.
   * @param {View} view
   * @param {string} name
   * @returns {RaftState | undefined}
   */
  static stateOf(view, name) {
    return view.down.includes(name) ? undefined : view.sight.raft[name];
  }

  /**
   * Returns a sentence about who leads, or nothing if the program does not implement Raft.
   * @param {View} view
   */
  static describe(view) {
    /** @type {(role: string) => string[]} */
    const withRole = (role) =>
      view.nodes.flatMap((name) => {
        const state = RaftDrawing.stateOf(view, name);
        return state?.role === role ? `${name} ${role === "leader" ? "leads" : "is a candidate in"} term ${state.term}` : [];
      });
    const active = [...withRole("leader"), ...withRole("candidate")];
    if (active.length > 0) {
      return `${listed(active)}.`;
    }
    if (Object.keys(view.sight.raft).length === 0) {
      return undefined;
    }
    const unknown = view.nodes.filter((name) => !view.down.includes(name) && !RaftDrawing.stateOf(view, name));
    return unknown.length > 0 ? `The state of ${listed(unknown)} is unknown.` : "There is no leader. A ring shows how much of its node's election timeout is left.";
  }

  /**
   * Returns the ring that shows how much of a node's election timeout is left. A leader has no ring.
   * @param {string} name
   * @param {RaftState} state
   */
  timer(name, { role, timeoutMillis, remainingMillis }) {
    if (role === "leader" || timeoutMillis <= 0) {
      this.#shares.delete(name);
      return null;
    }
    const share = Math.max(0, Math.min(1, remainingMillis / timeoutMillis));
    const before = this.#shares.get(name) ?? share;
    this.#shares.set(name, share);
    const ring = svgElement("circle", { cx: 50, cy: 50, r: 46, pathLength: 1, style: `stroke-dashoffset: ${1 - share}` });
    if (before !== share && !isCalm.matches) {
      // A timer that has expired runs down to zero before it starts again.
      const shares = before < share && role === "candidate" ? [before, 0, share] : [before, share];
      ring.animate({ strokeDashoffset: shares.map((left) => 1 - left) }, RaftDrawing.#ANIMATION_MILLIS);
    }
    return svgElement("svg", { class: "timer", viewBox: "0 0 100 100", "aria-hidden": true }, ring);
  }

  /** @param {View} view */
  drawTable(view) {
    const states = Object.values(view.sight.raft);
    this.box.hidden = states.length === 0;
    const entries = states.flatMap(({ log }) => log.map(({ index }) => index));
    const room = Math.max(3, Math.floor((this.box.clientWidth - RaftDrawing.#STATE_PIXELS) / RaftDrawing.#ENTRY_PIXELS));
    const last = Math.max(3, ...entries);
    const first = Math.max(Math.min(last, ...entries), last - room + 1);
    const length = entries.length > 0 ? last - first + 1 : 0;
    const indexes = Array.from({ length }, (_, offset) => first + offset);
    const legend = `T1 is an entry of term 1. Filled entries are committed.${first > 1 ? " Earlier entries are not shown." : ""}`;

    /** @type {(...children: (Node | string)[]) => HTMLElement} */
    const heading = (...children) => element("th", { scope: "col" }, ...children);
    const headings = [
      ...["Node", "Term", "Timer", "Commit index"].map((text) => heading(text)),
      ...(length > 0 ? indexes.map((index) => heading(`Entry ${index}`)) : [heading("Log")]),
    ];
    const rows = view.nodes.map((name) => RaftDrawing.#row(view, name, indexes));
    this.box.replaceChildren(
      element("table", {}, element("thead", {}, element("tr", {}, ...headings)), element("tbody", {}, ...rows)),
      length > 0 ? element("p", { class: "quiet" }, legend) : "",
      ...RaftDrawing.#explainCommitIndexes(view).map((text) => element("p", { class: "quiet commit-note" }, text)),
    );
  }

  /**
   * Returns a sentence for each leader whose commit index is lower than that of another node.
   * @param {View} view
   */
  static #explainCommitIndexes(view) {
    const nodes = view.nodes.flatMap((name) => {
      const state = RaftDrawing.stateOf(view, name);
      return state ? { name, ...state } : [];
    });
    return nodes.flatMap(({ name, role, term, log, commitIndex }) => {
      const ahead = nodes.filter((other) => role === "leader" && other.commitIndex > commitIndex);
      if (ahead.length === 0) {
        return [];
      }
      const fact = `${listed(ahead.map((other) => other.name))} ${ahead.length > 1 ? "have" : "has"} a higher commit index than the leader ${name}.`;
      if (ahead.some((other) => other.term > term)) {
        return `${fact} A later term has begun, and ${name} has not learned of it yet.`;
      }
      // A node shows only the end of its log, so an entry before that part is unknown rather than missing.
      /** @type {(entry: RaftState["log"][number]) => boolean} */
      const isMissing = (entry) => entry.index > commitIndex && entry.index >= (log[0]?.index ?? 0) && !log.some((own) => own.index === entry.index && own.term === entry.term);
      for (const other of ahead) {
        const lost = other.log.find((entry) => entry.index <= other.commitIndex && isMissing(entry));
        if (lost) {
          return `${fact} The log of ${name} lacks entry ${lost.index} of term ${lost.term}, which ${other.name} has committed. A leader never copies entries from other nodes, so that entry can be overwritten.`;
        }
      }
      const isEarlyCommit = ahead.some((other) => other.log.some((entry) => entry.index === other.commitIndex && entry.term === term));
      return isEarlyCommit
        ? `${fact} A follower whose copy completes a majority can commit at once, which is earlier than in the Raft paper. The leader commits when the reply arrives.`
        : `${fact} An earlier leader committed those entries. ${name} catches up once it commits an entry of its own term.`;
    });
  }

  /**
   * @param {View} view
   * @param {string} name
   * @param {number[]} indexes
   */
  static #row(view, name, indexes) {
    const state = RaftDrawing.stateOf(view, name);
    const isDown = view.down.includes(name);
    const heading = element("th", { scope: "row" }, name, element("small", {}, state?.role ?? (isDown ? "down" : "unknown")));
    if (!state) {
      return element("tr", {}, heading, element("td", { colspan: 3 + Math.max(1, indexes.length) }, isDown ? null : "no result from raftState()"));
    }
    const { role, term, log, commitIndex, timeoutMillis, remainingMillis } = state;
    const timer = role === "leader" || timeoutMillis <= 0 ? "–" : `${Math.max(0, remainingMillis)} ms`;
    const cells = indexes.map((index) => {
      const entry = log.find((other) => other.index === index);
      return element("td", { class: "slot" }, entry ? RaftDrawing.#entry(entry, index <= commitIndex) : null);
    });
    return element("tr", { class: role === "leader" && "leader" }, heading, ...[term, timer, commitIndex].map((value) => element("td", {}, String(value))), ...(cells.length > 0 ? cells : [element("td", {}, "empty")]));
  }

  /**
   * @param {RaftState["log"][number]} entry
   * @param {boolean} isCommitted
   */
  static #entry({ term, command }, isCommitted) {
    return element(
      "span",
      { class: isCommitted ? "entry committed" : "entry", style: `--term: var(--series-${Math.abs(term - 1) % RaftDrawing.#TERM_COLORS})` },
      element("b", {}, `T${term}`),
      element("small", {}, Format.value(command, 16)),
      isCommitted ? element("span", { class: "unseen" }, ", committed") : null,
    );
  }
}
