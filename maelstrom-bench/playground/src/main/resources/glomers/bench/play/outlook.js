"use strict";

/* exported Outlook */

/**
 * Compares a run with the end of its simulation, which adds no further faults. Next and the status line both follow from that comparison.
 * A run has ended when no request is open, no fault is in force, and every node returns what it returns at the end of the simulation.
 */
class Outlook {
  /** Next advances time this often for an election. A quorum may never elect a leader, because a node that lost its state may not vote. */
  static #MAX_ELECTION_WAITS = 6;

  /**
   * Marks a sentence as a forecast if it describes something that only the rest of the simulation contains.
   * @type {(sentence: string, isAhead: boolean) => string}
   */
  static worded = (sentence, isAhead) => (isAhead ? `Forecast for this run: ${sentence}` : sentence);

  /** @param {Run} run */
  constructor({ view, kind }) {
    this.view = view;
    this.kind = kind;
    const hasFault = view.down.length + view.cut.length > 0;
    const pending = view.asked.filter((request) => !isComplete(view, request));
    /** Whether Next leads to the end of the simulation. That keeps a fault until a request times out, whereas Next undoes the fault at once. */
    this.isCertain = !hasFault || pending.every(({ outcome }) => outcome === "ok");
    /** @type {(request: Operation) => boolean} */
    const hasReachedCrashedNode = ({ node, invokedNanos }) => view.down.includes(node) && invokedNanos <= nowOf(view);
    /** The requests that may still succeed. */
    this.open = pending.filter((request) => (this.isCertain ? request.outcome === "ok" : !hasReachedCrashedNode(request)));
    this.behind = view.nodes.filter((name) => this.#missingAt(name).length > 0);
    const roles = view.nodes.filter((name) => !view.cut.includes(name)).flatMap((name) => RaftDrawing.stateOf(view, name)?.role ?? []);
    const waits = view.choices.slice(view.choices.findLastIndex(({ node }) => node !== "")).filter(({ act }) => act === "WAIT");
    /** Whether a fault has left a Raft quorum without a leader. Next shows the election before it undoes the fault. */
    this.isElecting = hasFault && 2 * roles.length > view.nodes.length && !roles.includes("leader") && waits.length < Outlook.#MAX_ELECTION_WAITS;
  }

  /** @type {(cells: Cell[], cell: Cell) => boolean} */
  static #includes = (cells, cell) => cells.some((other) => JSON.stringify(other) === JSON.stringify(cell));

  /** @type {(name: string) => Cell[]} */
  #cellsNow = (name) => this.kind.cells(this.view, readAt(this.view, name));
  /** @type {(name: string) => Cell[]} */
  #cellsAtEnd = (name) => this.kind.cells(this.view, this.view.finalReads[name]);
  /** @type {(name: string) => Cell[]} */
  #missingAt = (name) => this.#cellsAtEnd(name).filter((cell) => !Outlook.#includes(this.#cellsNow(name), cell));

  /** Whether the run shows Raft itself. Such a run continues with heartbeats for as long as the player likes. */
  get isEndless() {
    return this.view.program === "lin-kv" && RaftDrawing.describe(this.view) !== undefined;
  }

  /** @returns {Choice | undefined} the move that takes the run toward its end, or nothing if the run has ended */
  get nextMove() {
    const { nodes, down, cut, asked, asks, flyingCount, verdict } = this.view;
    /** @type {(act: string, node?: string, ask?: Invocation | null) => Choice} */
    const move = (act, node = "", ask = null) => ({ act, node, message: null, ask });
    const advance = move(flyingCount > 0 ? "ALL" : "WAIT");
    const up = nodes.filter((name) => !down.includes(name));
    if (verdict.kind === "crashed") {
      return undefined;
    }
    if (this.isEndless) {
      return advance;
    }
    if (asked.length === 0 && up.length > 0) {
      return move("ASK", up.find((name) => !cut.includes(name)) ?? up[0], asks[0]);
    }
    if (BROKEN.includes(verdict.kind)) {
      return flyingCount > 0 ? advance : undefined;
    }
    if (this.isElecting || (this.open.length > 0 && this.isCertain)) {
      return advance;
    }
    // A second crash restarts a node, and a second partition reconnects it.
    const repairs = [...cut.map((name) => move("CUT", name)), ...down.map((name) => move("KILL", name))];
    return repairs[0] ?? (flyingCount + this.behind.length > 0 ? advance : undefined);
  }

  /** The status of a run that violates no guarantee. */
  get status() {
    const { view, kind } = this;
    const sentences = view.asked.length > 0 ? [kind.odd?.(view) ?? this.#describeNodes(), this.#describeRequest()] : [];
    return [RaftDrawing.describe(view), ...sentences].filter(Boolean).join(" ") || (view.asked.length > 0 ? kind.well(view) : kind.open(view));
  }

  /** Returns what the nodes that are behind will all return, or else what every node returns now, if there is such a value. */
  #describeNodes() {
    const { view, kind, behind } = this;
    /** @type {(cells: Cell[]) => string} */
    const list = (cells) => listed([...new Set(cells.map(kind.label))]);
    if (behind.length > 0) {
      const missing = behind.flatMap(this.#missingAt);
      const coming = this.#cellsAtEnd(behind[0]).filter((cell) => Outlook.#includes(missing, cell) && behind.every((name) => Outlook.#includes(this.#cellsAtEnd(name), cell)));
      const values = this.#areRacing(coming) ? `${list(coming.toSorted(this.#byLabel))}, in some order,` : list(coming);
      return this.isCertain && !this.isElecting && coming.length > 0 && `${kind.coming(listed(behind), values)} if nothing else goes wrong.`;
    }
    const common = this.#cellsNow(view.nodes[0]).filter((cell) => view.nodes.every((name) => Outlook.#includes(this.#cellsNow(name), cell)));
    return this.open.length === 0 && common.length > 0 && kind.everywhere(list(common));
  }

  /**
   * Returns whether several of a log's entries are unacknowledged. Their order depends on the order of delivery, in which Next and
   * the simulation may differ.
   * @param {Cell[]} cells
   */
  #areRacing(cells) {
    const { view } = this;
    const values = cells.map(({ value }) => JSON.stringify(value));
    const sends = view.asked.filter((request) => request.function === "send" && values.includes(JSON.stringify(/** @type {{ msg: unknown }} */ (request.input).msg)));
    return new Set(values).size > 1 && sends.filter((request) => request.outcome !== "ok" || !isComplete(view, request)).length > 1;
  }

  /** @type {(first: Cell, second: Cell) => number} */
  #byLabel = (first, second) => this.kind.label(first).localeCompare(this.kind.label(second), "en", { numeric: true });

  /** Names an open request, or else a recent request that does not succeed. */
  #describeRequest() {
    const { view, kind, open } = this;
    const request = open.at(-1) ?? view.asked.findLast((other) => other.outcome !== "ok" && (!isComplete(view, other) || other === view.asked.at(-1)));
    const ending = open.length > 0 ? "is still open" : request?.outcome === "fail" ? "fails" : "gets no definite reply, so the outcome is unknown";
    return request && Outlook.worded(`The request “${kind.asked(request)}” to ${request.node} ${ending}.`, open.length === 0 && !isComplete(view, request));
  }
}
