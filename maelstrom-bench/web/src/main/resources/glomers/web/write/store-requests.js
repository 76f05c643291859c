"use strict";

/* exported StoreRequests */

/**
 * Finds a field that a node's request to a key-value service lacks. The services accept such a request, so its failure shows
 * only later and elsewhere. This class is copied into a worker as text.
 */
class StoreRequests {
  /** @type {Map<unknown, string[]>} */
  static #FIELDS = new Map([["read", ["key"]], ["write", ["key", "value"]], ["cas", ["key", "from", "to"]]]);

  /** @type {Map<string, unknown>} The `msg_id` of the node's latest read of each key of each service. */
  #reads = new Map();

  /**
   * Returns advice about the fields that a request lacks, or undefined for any other output.
   * @param {string} output what the node has written to STDOUT
   * @param {string} input the lines that the node has read last
   * @param {(error: Error) => number[]} linesIn returns the program's lines in a stack trace
   * @returns {Reply["advice"]}
   */
  advise(output, input, linesIn) {
    if (!/"dest":\s*"(seq|lin|lww)-kv"/.test(output)) {
      return undefined;
    }
    for (const { dest, body } of StoreRequests.#messagesIn(output)) {
      const key = JSON.stringify([dest, body.key]);
      if (body.type === "read") {
        this.#reads.set(key, body.msg_id);
      }
      // A cas that is meant to create its key needs no "from". A cas does not create a key whose value the node has just read.
      const isCreating = () => body.create_if_not_exists && !this.#hasJustRead(key, input);
      const missing = StoreRequests.#FIELDS.get(body.type)?.filter((field) => !(field in body) && !(field === "from" && isCreating())) ?? [];
      if (missing.length > 0 && /^(seq|lin|lww)-kv$/.test(dest)) {
        const text = `This ${body.type} has ${missing.map((field) => `no “${field}”`).join(" and ")}.`;
        return { text, lines: linesIn(new Error()), kind: "missing-field" };
      }
    }
    return undefined;
  }

  /**
   * Returns whether the node's last input was only the reply to its latest read of a key, with a value. If the input had other
   * messages too, another handler may be sending the request.
   * @param {string} key
   * @param {string} input
   */
  #hasJustRead(key, input) {
    // The InputTracker begins a handler whenever input is parsed, so other input is left alone.
    const [first, ...others] = input.includes('"read_ok"') ? StoreRequests.#messagesIn(input) : [];
    return others.length === 0 && first?.body.type === "read_ok" && first.body.in_reply_to === this.#reads.get(key);
  }

  /**
   * Returns the lines of a stream that are whole messages. The bench reports any other line.
   * @param {string} text
   * @returns {HarnessMessage[]}
   */
  static #messagesIn(text) {
    return text.split("\n").filter(Boolean).flatMap((line) => {
      try {
        const message = JSON.parse(line);
        return message.body?.type ? [message] : [];
      } catch {
        return [];
      }
    });
  }
}
