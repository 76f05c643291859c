"use strict";

/* exported Run */

/** A run, which is defined by the player's moves. Actions are queued, and each applies to the run that the earlier actions leave. */
class Run {
  /** The state after the moves so far. It is undefined until the first reply, and the drawing starts only after that reply. */
  view = /** @type {View} */ (/** @type {unknown} */ (undefined));
  /** @type {Scene | undefined} The part of the view that is drawn. */
  scene;
  /** Whether the simulator failed to reply to the latest request, which may therefore succeed later. */
  isUnavailable = false;
  /** @type {Choice[]} The moves that were undone, or that remain of a prepared run. */
  future = [];
  /** @type {(view: View) => Promise<Choice[]>} Returns the moves to offer for a view that has no moves yet. */
  preparedMoves = async () => [];
  /** @type {{ step: string, hasDisk: boolean, choices: Choice[], future: Choice[], recording: string | null } | undefined} The player's own run, while another step repeats it. */
  #origin;
  #queue = new ActionQueue();

  /** @param {(view: View) => Promise<void>} changed draws each reply; the next action waits for it */
  constructor(changed) {
    this.changed = changed;
  }

  get isBusy() {
    return this.#queue.size > 0;
  }

  /** Whether another action is waiting behind the current one. */
  get hasBacklog() {
    return this.#queue.size > 1;
  }

  get kind() {
    return KINDS[this.view.program] ?? ANY;
  }

  /** @type {(sent: Sent, view: View) => boolean} */
  static isFlying = ({ message }, view) => message.fate === "PENDING" || message.endNanos > nowOf(view);

  /**
   * The move that Next makes, or nothing if the run has ended.
   * @returns {Choice | undefined}
   */
  get upcoming() {
    return this.future[0] ?? (this.view.replay ? undefined : new Outlook(this).nextMove);
  }

  /**
   * Simulates and draws some moves. Returns whether the simulation succeeded.
   * @param {Choice[]} choices
   * @param {Choice[]} [future]
   * @param {object} [more] fields of the request that differ from those of the current view
   */
  go(choices, future = [], more = {}) {
    return this.#queue.add(() => this.#go(choices, future, more));
  }

  /**
   * @param {Choice[]} choices
   * @param {Choice[]} future
   * @param {object} [more]
   */
  async #go(choices, future, more = {}) {
    const queue = this.#queue;
    const { program = "", step = "", nodeCount = 0, hasDisk = false, replay } = this.view ?? {};
    const view = await answer({ program, step, nodeCount, hasDisk, chosenIn: step, wish: "", tried: 0, recording: replay?.recording ?? null, choices, ...more });
    const isUntouched = !view.problem && !view.replay && view.choices.length + future.length === 0;
    const moves = isUntouched ? await this.preparedMoves(view) : future;
    if (queue.isCancelled) {
      return false;
    }
    this.isUnavailable = Boolean(view.isUnavailable);
    if (!view.problem) {
      this.view = view;
      this.scene = new Scene(view);
      const replayStep = { act: "REPLAY", node: "", message: null, ask: null };
      this.future = view.replay ? view.replay.captions.slice(view.choices.length).map(() => replayStep) : moves;
    }
    await this.changed(view);
    return !view.problem;
  }

  /**
   * Queues an action that needs a view, and passes it the view that is current when it starts.
   * @param {(view: View) => boolean | Promise<boolean>} action
   */
  #withView(action) {
    return this.#queue.add(() => this.view !== undefined && action(this.view));
  }

  /** Abandons the actions in progress, whose program has been replaced. */
  interrupt() {
    this.#queue.isCancelled = true;
    this.#queue = new ActionQueue();
  }

  /** Forgets the run, so that another program can start one. */
  reset() {
    this.interrupt();
    Object.assign(this, { view: undefined, future: [] });
  }

  /**
   * Plays the run of a link.
   * @param {string} address the part of the link after `#`
   */
  open(address) {
    const { question, future } = Address.read(address);
    return this.#queue.add(() => this.#begin(question.choices, future, question));
  }

  /** Starts a new run, with the current settings or with others. */
  restart(settings = {}) {
    return this.#queue.add(() => this.#begin([], [], settings));
  }

  /**
   * @param {Choice[]} choices
   * @param {Choice[]} future
   * @param {object} settings
   */
  #begin(choices, future, settings) {
    this.#origin = undefined;
    return this.#go(choices, future, { ...settings, chosenIn: "", recording: null });
  }

  /**
   * Simulates the same moves again, with other fields in the request.
   * @param {object} more
   */
  repeat(more) {
    return this.#withView(({ choices }) => this.#go(choices, this.future, more));
  }

  /**
   * Adds or removes the disk. Before the first move, it also offers the prepared run for the new setting.
   * @param {boolean} hasDisk
   */
  setDisk(hasDisk) {
    return this.#withView(({ choices }) => this.#go(choices, choices.length > 0 ? this.future : [], { hasDisk }));
  }

  /**
   * Makes a move, unless it is about messages that are no longer in flight.
   * @param {string} act
   * @param {string} [node]
   * @param {Partial<Choice> | ((view: View) => Partial<Choice>)} [more] the move's message or request
   */
  choose(act, node = "", more = {}) {
    return this.#withView((view) => {
      const choice = { act, node, message: null, ask: null, ...(typeof more === "function" ? more(view) : more) };
      const isInFlight = view.sent.some((sent) => Run.isFlying(sent, view) && JSON.stringify(sent.name) === JSON.stringify(choice.message));
      const isPossible = act === "ALL" ? view.flyingCount > 0 : choice.message === null || isInFlight;
      return isPossible && this.#make(choice);
    });
  }

  /**
   * Sends a node one of the requests that the view offers.
   * @param {string} node
   * @param {number} index
   */
  ask(node, index) {
    return this.choose("ASK", node, ({ asks }) => ({ ask: asks[index] }));
  }

  /**
   * Appends a move. If it is not the first of the future moves, they are discarded.
   * @param {Choice} choice
   */
  #make(choice) {
    this.#origin = undefined;
    const isExpected = this.future.length > 0 && Address.ofChoice(this.future[0]) === Address.ofChoice(choice);
    return this.#go([...this.view.choices, choice], isExpected ? this.future.slice(1) : []);
  }

  /**
   * Repeats the player's own moves in another step. Returning to the first step restores its run.
   * @param {string} step
   */
  goToStep(step) {
    return this.#withView(async (view) => {
      const from = this.#origin ?? { step: view.step, hasDisk: view.hasDisk, choices: view.choices, future: this.future, recording: view.replay?.recording ?? null };
      const isBack = from.step === step;
      const hasDisk = isBack ? from.hasDisk : view.hasDisk;
      const isShown = await this.#go(from.choices, isBack ? from.future : [], { step, hasDisk, chosenIn: from.step, recording: from.recording });
      if (isShown) {
        this.#origin = isBack || from.choices.length === 0 ? undefined : from;
      }
      return isShown;
    });
  }

  /**
   * Goes back or forward to the state after a number of moves.
   * @param {number} count
   */
  goTo(count) {
    return this.#withView(() => this.#goTo(count));
  }

  /** @param {number} count */
  #goTo(count) {
    const all = [...this.view.choices, ...this.future];
    return count >= 0 && count <= all.length && this.#go(all.slice(0, count), all.slice(count));
  }

  back() {
    return this.#withView(({ choices }) => this.#goTo(choices.length - 1));
  }

  /** Makes the upcoming move, if there is one. */
  forward() {
    return this.#withView(({ choices }) => {
      const { upcoming } = this;
      return upcoming !== undefined && (this.future.length > 0 ? this.#goTo(choices.length + 1) : this.#make(upcoming));
    });
  }

  /** Leaves a replay, and offers moves that resemble it. */
  leaveReplay() {
    return this.#withView(({ replay }) => replay !== undefined && this.#go([], replay.moves, { recording: null }));
  }
}
