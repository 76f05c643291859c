"use strict";

/* exported Harness */

/**
 * The `harness` of a screen's Cases section, which unit-tests the reader's program. A case can do what moves in the cluster cannot:
 * play the part of a peer, let minutes pass, or make a request conflict a hundred times. This class is copied into a worker as text.
 */
class Harness {
  /** The limit on the nodes' steps and messages in all cases of a screen. */
  static #MAX_WORK = 100_000;
  /** Nodes that exchange this many messages without ever waiting for a timer, the network or a client are in a loop. */
  static #MAX_BURST = 2_000;
  /** Call stacks are slow to record, so only the first messages of a case have them. */
  static #TRACED_MESSAGES = 500;
  static #MAX_LAP = 4;
  static #MAX_BODY_CHARS = 90;
  /** The limits of the transcript, which match those of `LastLines.java`. */
  static #MAX_LINES = 200;
  static #MAX_LINE_CHARS = 2_000;
  static #STEP_NANOS = 10_000;
  static #CLIENT_TIMEOUT_MILLIS = 5_000;
  static #WALL_CLOCK_NANOS = "1700000000000000000";

  /** @type {HarnessMessage[]} All messages that the nodes have sent since `start`. */
  sent = [];
  /** @type {(message: HarnessMessage) => boolean} Selects the messages between servers that go to `held` instead of their receivers. */
  holds = () => false;
  /** @type {HarnessMessage[]} */
  held = [];
  /** Whether a case continues after a node has crashed. */
  allowsCrash = false;
  /** The time that a message between servers takes. */
  latencyMillis = 0;

  #Store;
  /** @type {Map<string, Pick<StaleStore, "handle">>} */
  #services = new Map();
  /** @type {Map<string, Life>} */
  #nodes = new Map();
  /** @type {string[]} */
  #names = [];
  /** @type {{ message: HarnessMessage, dueNanos: number }[]} */
  #inFlight = [];
  /** @type {Map<number, MessageBody>} The replies to clients, by the ID of their request. */
  #replies = new Map();
  /** @type {Map<string, string>} The latest known call stack of each type of message. */
  #callStacks = new Map();
  /** @type {string[]} The latest lines that the nodes have received, sent and logged since `start`. */
  #lines = [];
  #lineCount = 0;
  #nanos = 0;
  #work = 0;
  #lastId = 0;
  /** @type {Reply | undefined} */
  #failure;

  /** @param {typeof StaleStore} Store */
  constructor(Store) {
    this.#Store = Store;
  }

  /**
   * Runs a screen's cases, and returns a `Reply` as JSON.
   * @param {typeof StaleStore} Store
   * @param {string} script
   */
  static check(Store, script) {
    const harness = new Harness(Store);
    try {
      new Function("harness", script)(harness);
    } catch (error) {
      // A case also fails if the reader's program lacks something that the case looks at.
      harness.#failure ??= { isFailure: true, cause: `The scenario could not continue (${error}).`, kinds: ["scenario"] };
    }
    const omitted = harness.#lineCount - harness.#lines.length;
    const transcript = [...(omitted > 0 ? [`(earlier lines not shown: ${omitted.toLocaleString("en")})`] : []), ...harness.#lines].join("\n");
    return JSON.stringify(harness.#failure ? { ...harness.#failure, transcript } : {});
  }

  /** The simulated time. */
  get millis() {
    return this.#nanos / 1e6;
  }

  /**
   * Begins a case with a new cluster.
   * @param {number} count the size of the cluster
   * @param {string[]} [running] the nodes that run the program; all by default. The case plays the part of the others
   */
  start(count, running) {
    Object.assign(this, { sent: [], held: [], holds: () => false, allowsCrash: false, latencyMillis: 0 });
    this.#names = Array.from({ length: count }, (_, index) => `n${index}`);
    this.#services = new Map(["seq-kv", "lin-kv", "lww-kv"].map((name) => [name, new this.#Store(name !== "seq-kv")]));
    let timestamp = 0;
    this.#services.set("lin-tso", { handle: ({ body }) => (body.type === "ts" ? { type: "ts_ok", ts: timestamp++ } : this.#Store.refusal(body)) });
    this.#inFlight = [];
    this.#lines = [];
    this.#lineCount = 0;
    this.#nodes.clear();
    (running ?? this.#names).forEach((name) => this.restart(name));
  }

  /**
   * Starts a node with empty memory.
   * @param {string} name
   */
  restart(name) {
    const id = ++this.#lastId;
    this.#nodes.set(name, new Life(Harness.#WALL_CLOCK_NANOS, String(id), id, true));
    this.ask(name, { type: "init", node_id: name, node_ids: this.#names });
  }

  /**
   * Sends a topology in which all nodes are neighbors.
   * @param {string[]} [receivers] the running nodes by default
   */
  sendTopology(receivers = [...this.#nodes.keys()]) {
    const topology = Object.fromEntries(this.#names.map((name) => [name, this.#names.filter((other) => other !== name)]));
    receivers.forEach((name) => this.ask(name, { type: "topology", topology }));
  }

  /**
   * Delivers a message now, and returns the messages that a node sends in response. Those stay in flight until `run`.
   * @param {HarnessMessage} message
   */
  deliver({ src, dest, body }) {
    // As in the simulator, a service does not reply to an error.
    const reply = body.type === "error" ? undefined : this.#services.get(dest)?.handle({ src, dest, body });
    if (reply) {
      this.#transmit({ src: dest, dest: src, body: { ...reply, in_reply_to: body.msg_id ?? null } });
    }
    const node = this.#nodes.get(dest);
    if (node) {
      const input = `${JSON.stringify({ id: ++this.#lastId, src, dest, body })}\n`;
      this.#record(dest, "→", input);
      node.hear(input);
    }
    return this.#step(dest);
  }

  /**
   * Sends a client's request, and returns a function that returns the reply once there is one.
   * @param {string} dest
   * @param {MessageBody} body
   */
  submit(dest, body) {
    const id = ++this.#lastId;
    this.deliver({ src: "c0", dest, body: { ...body, msg_id: id } });
    return () => this.#replies.get(id);
  }

  /**
   * Sends a client's request, and returns its reply, which must report success.
   * @param {string} dest
   * @param {MessageBody} body
   */
  ask(dest, body) {
    const reply = this.submit(dest, body);
    this.require(this.run(Harness.#CLIENT_TIMEOUT_MILLIS, reply), `${dest} did not reply to a client's ${body.type}.`, "no-reply");
    this.require(reply()?.type === `${body.type}_ok`, `${dest} replied to a client's ${body.type} with ${JSON.stringify(reply())}.`, "protocol");
    return reply();
  }

  /**
   * Delivers messages and fires timers until a condition holds or some time has passed, and returns whether the condition holds.
   * @param {number} millis
   * @param {() => unknown} [condition]
   */
  run(millis, condition = () => false) {
    const endNanos = this.#nanos + millis * 1e6;
    for (let burst = 0; !condition(); burst++) {
      const dueNanos = this.#inFlight[0]?.dueNanos ?? Infinity;
      const message = dueNanos <= this.#nanos ? this.#inFlight.shift()?.message : undefined;
      if (burst > Harness.#MAX_BURST || this.#work > Harness.#MAX_WORK) {
        this.#failAsRunaway();
      } else if (message && this.holds(message)) {
        this.held.push(message);
      } else if (message) {
        this.deliver(message);
      } else if (this.#fireTimer(Math.min(dueNanos, endNanos)) || dueNanos <= endNanos) {
        burst = 0;
      } else {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the result of a global function of a node, such as `raftState`; null if the function is missing or throws.
   * @param {string} name
   * @param {string} functionName
   */
  call(name, functionName) {
    return JSON.parse(this.#nodes.get(name)?.callGlobal(functionName, this.#nanos) ?? "null");
  }

  /**
   * Returns whether a reply guarantees that its request had no effect, by Maelstrom's table of error codes.
   * @param {MessageBody} [reply]
   */
  isDefiniteError(reply) {
    return reply?.type === "error" && [1, 10, 11, 12, 14, 20, 21, 22, 30].includes(reply.code);
  }

  /**
   * Fails the check unless a condition holds.
   * @param {unknown} condition
   * @param {string} sentence says what happened instead
   * @param {string} kind selects the hint
   * @param {HarnessMessage} [repeated] a message that a node keeps sending, whose line is then marked
   */
  require(condition, sentence, kind, repeated) {
    if (!condition) {
      this.#failure = { isFailure: true, cause: sentence, kinds: [kind], loop: repeated && this.#callStacks.get(repeated.body.type) };
      throw new Error(sentence);
    }
  }

  /**
   * Fails the check unless two values are equal as JSON.
   * @param {unknown} actual
   * @param {unknown} expected
   * @param {string} description a sentence up to the actual value
   * @param {string} kind selects the hint
   */
  requireEqual(actual, expected, description, kind) {
    const [found, wanted] = [JSON.stringify(actual), JSON.stringify(expected)];
    this.require(found === wanted, `${description} ${found} instead of ${wanted}.`, kind);
  }

  /** @type {(name: string, sign: string, text: string) => void} Adds the lines of one of a node's streams to the transcript. */
  #record(name, sign, text) {
    const lines = text.split("\n").filter(Boolean);
    this.#lineCount += lines.length;
    for (const line of lines.slice(-Harness.#MAX_LINES)) {
      this.#lines.push(`${name} ${sign} ${line.length > Harness.#MAX_LINE_CHARS ? `${line.slice(0, Harness.#MAX_LINE_CHARS - 1)}…` : line}`);
    }
    this.#lines.splice(0, this.#lines.length - Harness.#MAX_LINES);
  }

  /** @param {HarnessMessage} message */
  #transmit(message) {
    this.#inFlight.push({ message, dueNanos: this.#nanos + this.latencyMillis * 1e6 });
  }

  /**
   * Fails the check if a node's message has no receiver, or no type. A service replies to a missing type with an error instead.
   * @param {string} sender
   * @param {HarnessMessage} message
   */
  #requireDeliverable(sender, { dest, body }) {
    const isService = this.#services.has(dest);
    if (!isService && !this.#names.includes(dest) && !/^c\d+$/.test(dest)) {
      this.require(false, `${sender} sent a message to '${dest}', but there is no such node.`, "envelope");
    }
    if (isService ? !body : typeof body?.type !== "string") {
      this.require(false, `${sender} sent ${JSON.stringify(body)} to ${dest}, a body without a type.`, "protocol");
    }
  }

  /** Describes the loop by the latest requests, and marks the one that is meant to make progress. */
  #failAsRunaway() {
    const requests = this.sent.filter(({ body }) => body.in_reply_to === undefined).slice(-Harness.#MAX_LAP);
    const previous = requests.slice(0, -1).findLastIndex(({ body }) => body.type === requests.at(-1)?.body.type);
    const lap = requests.slice(previous + 1);
    const steps = lap.map(({ src, dest, body }) => {
      const json = JSON.stringify({ ...body, msg_id: undefined });
      return `${src} sends ${json.length > Harness.#MAX_BODY_CHARS ? `${json.slice(0, Harness.#MAX_BODY_CHARS)}…` : json} to ${dest}`;
    });
    const loop = lap.length > 0 ? `They keep repeating this: ${steps.join(", and ")}` : "Their timers keep firing";
    this.require(false, `The nodes exceeded the simulation's budget of work. ${loop}.`, "storm", lap.findLast(({ body }) => body.type !== "read") ?? lap[0]);
  }

  /**
   * Advances the clock to the next timer, but not beyond a time, and returns whether a timer fired.
   * @param {number} endNanos
   */
  #fireTimer(endNanos) {
    const [next] = [...this.#nodes].filter(([, { due }]) => due <= endNanos).sort(([, a], [, b]) => a.due - b.due);
    this.#nanos = Math.max(this.#nanos, next ? next[1].due : endNanos);
    if (next) {
      this.#step(next[0]);
    }
    return next !== undefined;
  }

  /**
   * Lets a node handle its input and its due timers, and returns the messages that it sends.
   * @param {string} name
   * @returns {HarnessMessage[]}
   */
  #step(name) {
    const node = this.#nodes.get(name);
    if (!node) {
      return [];
    }
    this.#nanos += Harness.#STEP_NANOS;
    node.goOn(this.#nanos);
    this.#record(name, "#", node.errors);
    this.#record(name, "←", node.output);
    if (node.end !== "") {
      this.require(this.allowsCrash, `${name} ${node.end}.`, "crash");
      this.#nodes.delete(name);
    }
    const lines = node.output.split("\n");
    const callStacks = node.callStacks.split("\n");
    Object.assign(node, { output: lines.pop(), errors: "", callStacks: "" });
    const messages = lines.filter((line) => line.trim()).map((line) => JSON.parse(line));
    messages.forEach(({ body }, index) => callStacks[index] && this.#callStacks.set(body?.type, callStacks[index]));
    if (this.sent.length > Harness.#TRACED_MESSAGES) {
      node.stopTracing();
    }
    // As in the bench's budget, a large message counts as several.
    this.#work += lines.reduce((sum, { length }) => sum + 1 + length / 512, 1);
    for (const message of messages) {
      this.#requireDeliverable(name, message);
      this.sent.push(message);
      if (message.dest === "c0") {
        this.#replies.set(message.body.in_reply_to, message.body);
      } else {
        this.#transmit(message);
      }
    }
    return messages;
  }
}
