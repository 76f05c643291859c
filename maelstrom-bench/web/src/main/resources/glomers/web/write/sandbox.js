"use strict";

/* exported Bench */

/**
 * A worker that runs the test bench with the reader's program, one request at a time.
 *
 * All workers belong to one sandboxed frame. The frame has no origin and its policy allows no request, so a program can reach
 * neither the site's storage nor any server. Where the browser gives the frame its own process, a program that exhausts memory
 * ends only the frame.
 */
class Bench {
  static #PING_MILLIS = 500;
  static #MAX_MISSED_PINGS = 30;
  /** A busy machine can take much longer to start the frame's process and a worker than to answer a ping. */
  static #MAX_MISSED_PINGS_AT_START = 120;
  /** How long the live cluster's worker may be silent. A check may take longer, and has a button that stops it. Tests change this. */
  static maxSilenceMillis = 30_000;

  /** @type {Promise<HTMLIFrameElement> | undefined} */
  static #frame;
  /** @type {Set<Bench>} */
  static #all = new Set();

  /** @type {(seconds: number) => void} Is called now and then with the simulated time of the current run. */
  onProgress = () => {};

  #port;
  #onBusy;
  /** @type {Promise<unknown>} */
  #queue;
  /** @type {Reply | undefined} The reply to every request after a failure. */
  #failure;
  /** @type {((reply: Reply) => void) | undefined} Completes the request in progress. */
  #complete;
  #isEnded = false;
  #pingsLeft = Bench.#MAX_MISSED_PINGS_AT_START;
  #silentMillis = 0;

  /**
   * @param {string} script the worker's script
   * @param {(isBusy: boolean) => void} onBusy is called when a request starts and when it ends
   */
  constructor(script, onBusy) {
    const { port1, port2 } = new MessageChannel();
    this.#port = port1;
    this.#onBusy = onBusy;
    Bench.#all.add(this);
    Bench.#frame ??= new Promise((resolve) => {
      const frame = Object.assign(document.createElement("iframe"), { src: "sandbox.html", hidden: true, onload: () => resolve(frame) });
      frame.sandbox.add("allow-scripts");
      document.body.append(frame);
    });
    this.#queue = Bench.#frame.then((frame) => frame.contentWindow?.postMessage(script, "*", [port2]));
    port1.onmessage = ({ data: { isPong, error, seconds, answer, line, advice, missingField, caught } }) => {
      this.#pingsLeft = Bench.#MAX_MISSED_PINGS;
      if (error !== undefined) {
        this.#fail({ problem: `The test could not run: ${error}` });
      } else if (answer !== undefined) {
        this.#complete?.({ ...JSON.parse(answer), line, advice, missingField, caught });
      } else if (!isPong) {
        this.#silentMillis = 0;
        this.onProgress(seconds);
      }
    };
  }

  /**
   * Selects the test that the following requests refer to.
   * @param {Test} test
   */
  begin({ flags, limits, isExploratory }) {
    this.ask("begin", JSON.stringify({ flags: parseFlags(flags), limits: parseFlags(limits), isExploratory })).then((reply) => reply.problem && this.#fail(reply));
  }

  /**
   * Calls a method of the Java class `EditorWorker`, or `Harness.check` for "cases". The promise never settles if the worker is ended first.
   * @param {"begin" | "play" | "check" | "shrink" | "cases"} method
   * @param {string | number} argument
   * @returns {Promise<Reply>}
   */
  ask(method, argument) {
    const reply = this.#queue.then(() => (this.#isEnded ? new Promise(() => {}) : (this.#failure ?? this.#send(method, argument))));
    this.#queue = reply;
    return reply;
  }

  end() {
    this.#isEnded = true;
    this.#fail({ problem: "The run was stopped." });
  }

  /** @type {(method: string, argument: string | number) => Promise<Reply>} */
  #send(method, argument) {
    return new Promise((resolve) => {
      const timer = setInterval(() => this.#watch(method === "play"), Bench.#PING_MILLIS);
      this.#silentMillis = 0;
      this.#onBusy(true);
      this.#complete = (reply) => {
        clearInterval(timer);
        this.#complete = undefined;
        this.#onBusy(false);
        if (!this.#isEnded) {
          resolve(reply);
        }
      };
      this.#port.postMessage([method, argument]);
    });
  }

  /**
   * Detects a crashed frame, which raises no event, and a worker that hangs outside the program's loops.
   * @param {boolean} limitsSilence
   */
  #watch(limitsSilence) {
    this.#port.postMessage("ping");
    this.#silentMillis += Bench.#PING_MILLIS;
    if (--this.#pingsLeft < 0) {
      Bench.#frame?.then((frame) => frame.remove());
      Bench.#frame = undefined;
      const problem = "The browser ended the test, most likely because a program ran out of memory. Look for an array, string or map that grows without limit.";
      Bench.#all.forEach((bench) => bench.#fail({ problem, isCrash: true }));
    } else if (limitsSilence && this.#silentMillis > Bench.maxSilenceMillis) {
      this.#fail({ problem: `The run made no progress for ${Bench.maxSilenceMillis / 1000} s and was stopped. A node hangs, or this machine is too busy.` });
    }
  }

  /** @param {Reply} failure */
  #fail(failure) {
    this.#failure ??= failure;
    this.#port.postMessage("end");
    Bench.#all.delete(this);
    this.#complete?.(failure);
  }
}

/**
 * Returns the values of command-line options by their long names.
 * @param {string} [flags]
 * @returns {Record<string, string>}
 */
function parseFlags(flags = "") {
  return Object.fromEntries([...flags.matchAll(/(--?[\w-]+) (\S+)/g)].map(([, name, value]) => [name === "-w" ? "--workload" : name, value]));
}
