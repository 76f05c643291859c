"use strict";

/* exported StaleStore */

/**
 * A key-value service for a `Harness`. The bench's `seq-kv` is stale at random, whereas this store is always as stale as
 * sequential consistency allows. It words its errors as `Services.java` does. This class is copied into a worker as text.
 */
class StaleStore {
  /** @type {Map<string, string>[]} Every state so far, with keys and values as JSON. */
  #states = [new Map()];
  /** @type {Map<string, number>} The index of the latest state that each node has seen. */
  #seen = new Map();
  #isLinearizable;

  /** @param {boolean} isLinearizable whether only the latest state is visible */
  constructor(isLinearizable) {
    this.#isLinearizable = isLinearizable;
  }

  /**
   * Returns a service's reply to a request whose type is unknown or missing.
   * @param {MessageBody} body
   */
  static refusal({ type }) {
    return { type: "error", code: 10, text: `this service does not support the message type ${JSON.stringify(type) ?? ""}` };
  }

  /**
   * Applies a request to the oldest visible state that it leaves unchanged, or else to the latest state.
   * @param {HarnessMessage} request
   * @returns {MessageBody} the reply
   */
  handle({ src, body }) {
    const key = JSON.stringify(body.key);
    const latest = this.#states.length - 1;
    for (let index = this.#isLinearizable ? latest : (this.#seen.get(src) ?? 0); ; index++) {
      const stored = this.#states[index].get(key);
      const { reply, written } = StaleStore.#apply(body, stored);
      if (written === undefined || written === stored) {
        this.#seen.set(src, index);
        return reply;
      }
      if (index === latest) {
        this.#states.push(new Map(this.#states[latest]).set(key, written));
        this.#seen.set(src, latest + 1);
        return reply;
      }
    }
  }

  /**
   * @param {MessageBody} body
   * @param {string | undefined} stored
   * @returns {{ reply: MessageBody, written?: string }}
   */
  static #apply(body, stored) {
    if (body.type === "write") {
      return { reply: { type: "write_ok" }, written: JSON.stringify(body.value) };
    }
    if (body.type !== "cas" && body.type !== "read") {
      return { reply: StaleStore.refusal(body) };
    }
    if (body.type === "cas" && (stored === undefined ? body.create_if_not_exists : stored === JSON.stringify(body.from))) {
      return { reply: { type: "cas_ok" }, written: JSON.stringify(body.to) };
    }
    if (stored === undefined) {
      return { reply: { type: "error", code: 20, text: "key does not exist" } };
    }
    if (body.type === "read") {
      return { reply: { type: "read_ok", value: JSON.parse(stored) } };
    }
    return { reply: { type: "error", code: 22, text: `current value ${stored} is not ${JSON.stringify(body.from) ?? ""}` } };
  }
}
