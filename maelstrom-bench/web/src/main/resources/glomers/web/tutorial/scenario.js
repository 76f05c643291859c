"use strict";

/* exported Scenario */

/** Ends a scenario that has missed its screen's goal. */
class MissedGoal extends Error {
  /**
   * @param {string} sentence what happened instead
   * @param {string[]} kinds select the hint
   */
  constructor(sentence, kinds) {
    super(sentence);
    this.kinds = kinds;
  }
}

/**
 * The `cluster` of a screen's Check section. A script makes moves on the reader's program, and requires conditions of the result.
 * On a played screen, the reader makes the moves, and the script only looks.
 */
class Scenario {
  /** A loop that waits for something gives up after this many rounds. */
  static #MAX_ROUNDS = 40;

  #play;

  /**
   * @param {View} view the state before the script's first move
   * @param {(choices: Choice[]) => Promise<View>} play returns the state after some moves
   */
  constructor(view, play) {
    this.view = view;
    this.#play = play;
  }

  /** The nodes that are up, each with its `name` and, if it implements Raft, its state. */
  get nodes() {
    return this.view.nodes.filter((name) => !this.view.down.includes(name)).map((name) => ({ name, ...this.view.sight.raft[name] }));
  }

  /** @param {string} name */
  node(name) {
    return this.nodes.find((node) => node.name === name);
  }

  /** The nodes that consider themselves the leader, starting with the highest term. */
  get leaders() {
    return this.nodes.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term);
  }

  /** The simulated time. */
  get millis() {
    return nowOf(this.view) / 1e6;
  }

  /** The messages between servers so far, whatever their fate. */
  get sent() {
    return this.view.sent.map(Scenario.#message);
  }

  /** The messages that have arrived. */
  get delivered() {
    return this.view.sent.filter((sent) => sent.message.fate === "DELIVERED" && !Run.isFlying(sent, this.view)).map(Scenario.#message);
  }

  /** The messages in flight. A move refers to a message by its `name`. */
  get inFlight() {
    return this.view.sent.filter((sent) => Run.isFlying(sent, this.view)).map(Scenario.#message);
  }

  /** The messages that a move has dropped. */
  get dropped() {
    return this.view.sent.filter(({ message }) => message.fate === "LOST").map(Scenario.#message);
  }

  /** @param {Sent} sent */
  static #message(sent) {
    return { name: Address.ofChoice({ act: "", message: sent.name }), src: sent.message.src, dest: sent.message.dest, body: bodyOf(sent) };
  }

  /**
   * Returns what a client would read at a node now, if the node would reply.
   * @param {string} name
   */
  read(name) {
    return this.view.sight.reads[name]?.output;
  }

  /** The clients' operations that have completed, with their `outcome` and `output`. */
  get completed() {
    return this.view.asked.filter(({ completedNanos }) => completedNanos <= nowOf(this.view));
  }

  /** The kinds of failure with which the run ends if no further fault happens. */
  get failure() {
    return BROKEN.includes(this.view.verdict.kind) ? this.view.verdict.kinds : [];
  }

  /**
   * Makes moves.
   * @param {...string} moves in the syntax of a playground link
   */
  async play(...moves) {
    this.view = await this.#play([...this.view.choices, ...moves.flatMap(readMoves)]);
  }

  /** Delivers messages until none is in flight, without advancing the clock in between. */
  async settle() {
    for (let round = 0; round < Scenario.#MAX_ROUNDS && this.inFlight.length > 0; round++) {
      await this.play("all");
    }
  }

  /**
   * Delivers messages and advances the clock until a condition holds, and returns whether it does.
   * @param {() => unknown} condition
   * @param {(message: Scenario["inFlight"][number]) => boolean} [drops] selects messages to drop instead
   */
  async until(condition, drops = () => false) {
    for (let round = 0; round < Scenario.#MAX_ROUNDS && !condition(); round++) {
      const { inFlight } = this;
      const dropped = inFlight.filter(drops);
      await this.play(...dropped.map(({ name }) => `lose~${name}`), inFlight.length > dropped.length ? "all" : "wait");
    }
    return Boolean(condition());
  }

  /**
   * Runs a Raft cluster until a node that is not partitioned leads it, and returns the names of that leader and of the others.
   * @returns {Promise<string[]>}
   */
  async elect() {
    const leader = () => this.leaders.find(({ name }) => !this.view.cut.includes(name))?.name;
    this.require(await this.until(leader), "No node became the leader.", "no-leader");
    await this.settle();
    const name = leader() ?? "";
    this.require(name, "The leader stepped down at once.", "no-leader");
    return [name, ...this.view.nodes.filter((other) => other !== name)];
  }

  /**
   * Misses the goal unless a condition holds.
   * @param {unknown} condition
   * @param {string} sentence says what happened instead
   * @param {string} [kind] selects the hint
   */
  require(condition, sentence, kind) {
    if (!condition) {
      throw new MissedGoal(sentence, kind ? [kind] : []);
    }
  }

  /** Misses the goal if the run violates the workload's guarantees. */
  requireValid() {
    const { kind, reason, cause, kinds, isForecast } = this.view.verdict;
    if (BROKEN.includes(kind)) {
      throw new MissedGoal(`${Outlook.worded(Cluster.plain(reason), isForecast)} ${cause}`.trim(), kinds);
    }
  }
}
