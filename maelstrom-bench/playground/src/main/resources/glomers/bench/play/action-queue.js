"use strict";

/* exported ActionQueue */

/** Runs asynchronous actions one at a time, in the order in which they were added. */
class ActionQueue {
  /** The number of actions that are running or waiting. */
  size = 0;
  /** Whether the actions that have not started yet are skipped. */
  isCancelled = false;

  /** @type {Promise<unknown>} */
  #last = Promise.resolve();

  /**
   * Runs an action after all earlier ones have ended, even if they failed. Returns its result, or false if it was skipped.
   * @param {() => boolean | Promise<boolean>} action
   */
  add(action) {
    this.size++;
    const result = this.#last.then(() => !this.isCancelled && action());
    this.#last = Promise.allSettled([result]);
    return result.finally(() => this.size--);
  }
}
