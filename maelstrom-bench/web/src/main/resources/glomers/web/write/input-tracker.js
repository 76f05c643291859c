"use strict";

/* exported InputTracker */

/** @typedef {{ input?: number, isAfterTimer: boolean }} Handling the fields of the bench's `Origin`, without the call stack */

/**
 * Records which message a node was handling when it sent another, so that the bench can follow a loop from node to node. As on the
 * command line, a handler begins when the program parses a message. This class is copied into a worker as text.
 */
class InputTracker {
  /** @type {Handling} What the running code is handling. */
  current = { isAfterTimer: false };
  /** @type {Handling[]} The origins of the latest messages, of which the bench has read the first `#readCount`. */
  #origins = [];
  #readCount = 0;

  /**
   * Begins a callback of the event loop.
   * @param {boolean} isTimer
   */
  beginEvent(isTimer) {
    this.current = { isAfterTimer: isTimer };
  }

  /**
   * Begins a handler if a string that the program parses is a message from the bench.
   * @param {unknown} text
   */
  parse(text) {
    const [, id] = (typeof text === "string" && /^\{"id":(\d+),.*"dest"/.exec(text)) || [];
    if (id) {
      this.current = { input: Number(id), isAfterTimer: false };
    }
  }

  /**
   * Resumes the code that has waited for a promise or a timer. A timer continues the waiting handler, and a reply becomes its input.
   * @param {Handling} waiter
   * @param {Handling} waker
   */
  resume(waiter, waker) {
    this.current = waker.isAfterTimer ? { ...waiter, isAfterTimer: true } : waker;
  }

  /**
   * Returns a timer's callback that continues the running handler.
   * @param {Function} callback
   */
  continuing(callback) {
    const waiter = this.current;
    return new Proxy(callback, {
      apply: (...call) => {
        this.resume(waiter, { isAfterTimer: true });
        return Reflect.apply(...call);
      },
    });
  }

  /**
   * Records a write to STDOUT. A write of several messages empties a buffer, which any handler may have filled.
   * @param {number} count the messages that the write completes
   */
  write(count) {
    for (let index = 0; index < count; index++) {
      this.#origins.push(count === 1 ? this.current : { isAfterTimer: false });
    }
  }

  /** Returns the origin of the next message as JSON. It avoids `shift`, which copies a long array on every call. */
  takeOrigin() {
    const origin = this.#origins[this.#readCount++] ?? {};
    if (this.#readCount >= this.#origins.length) {
      this.#origins = [];
      this.#readCount = 0;
    }
    return JSON.stringify(origin);
  }
}
