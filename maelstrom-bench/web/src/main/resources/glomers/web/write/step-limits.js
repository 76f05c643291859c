"use strict";

/* exported StepLimits */

/**
 * Counts what a node does in one step, which lasts until the node waits. Within its second, a loop could otherwise write more than the
 * bench reads in a minute, or fill the memory with timers. The source of this class is copied into the worker.
 */
class StepLimits {
  static #MAX_MESSAGES = 120_000;
  static #MAX_MESSAGE_CHARS = 20_000_000;
  static #MAX_TIMERS = 200_000;
  static #MAX_LOG_LINES = 20_000;
  static #MAX_LOG_CHARS = 2_000_000;
  static #MAX_TRACED_MESSAGES = 2_000;

  #messageCount = 0;
  #messageChars = 0;
  #timerCount = 0;
  #logLines = 0;
  #logChars = 0;
  #isLogTruncated = false;

  /** Whether the next message gets a call stack. Recording one is slow, so only the first messages do. */
  get tracesMessage() {
    return this.#messageCount < StepLimits.#MAX_TRACED_MESSAGES;
  }

  /**
   * Counts a write to STDOUT, and returns whether the node may continue.
   * @param {string} text
   */
  allowsOutput(text) {
    this.#messageCount += text.split("\n").length - 1;
    this.#messageChars += text.length;
    return this.#messageCount <= StepLimits.#MAX_MESSAGES && this.#messageChars <= StepLimits.#MAX_MESSAGE_CHARS;
  }

  /** Counts a new timer, and returns whether the node may continue. */
  allowsTimer() {
    return ++this.#timerCount <= StepLimits.#MAX_TIMERS;
  }

  /**
   * Counts a write to STDERR, and returns the text to keep. A correct program may log any amount, so a long log is truncated.
   * @param {string} text
   */
  truncateLog(text) {
    if (this.#isLogTruncated) {
      return "";
    }
    this.#isLogTruncated = this.#logLines >= StepLimits.#MAX_LOG_LINES || this.#logChars >= StepLimits.#MAX_LOG_CHARS;
    this.#logLines += text.split("\n").length - 1;
    this.#logChars += text.length;
    return this.#isLogTruncated ? "(log truncated until the node next waits)\n" : text;
  }
}
