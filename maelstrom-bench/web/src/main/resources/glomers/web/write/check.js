"use strict";

/* exported Check */

/** @typedef {Reply & { seed: number, bench: Bench }} Outcome the result of a run */

/** The workers that simulate runs of one program in parallel. */
class Check {
  static #MAX_WORKERS = 4;
  /** The approximate share of a seed's time that is spent simulating rather than checking the history. */
  static #SIMULATION_SHARE = 0.8;

  #startBench;
  /** @type {Bench[]} */
  #benches = [];

  /** @param {() => Bench} startBench */
  constructor(startBench) {
    this.#startBench = startBench;
  }

  /**
   * Returns whether a run keeps the check from passing. An exploratory run with too few operations for a verdict does not.
   * @type {(outcome: Reply) => boolean}
   */
  static fails = ({ isFailure, problem }) => Boolean(isFailure || problem);

  /** Returns a worker, and starts it if there is none. */
  firstBench() {
    return (this.#benches[0] ??= this.#startBench());
  }

  /**
   * Ends the workers. A sweep in progress never returns.
   * @param {Bench} [spared] a worker that keeps running
   */
  stop(spared) {
    this.#benches.filter((bench) => bench !== spared).forEach((bench) => bench.end());
    this.#benches = spared ? [spared] : [];
  }

  /**
   * Hands a worker over to the caller, so that `stop` no longer ends it.
   * @param {Bench} released
   */
  release(released) {
    this.#benches = this.#benches.filter((bench) => bench !== released);
  }

  /**
   * Simulates runs in parallel until the first failing one in the list is known, so that the result does not depend on timing.
   * A worker whose run has failed takes no other, so it can shrink that run afterwards.
   * @param {SeededRun[]} runs
   * @param {string[]} ignored the kinds of failure that do not count
   * @param {(share: number) => void} onProgress
   * @returns {Promise<Outcome[]>} the outcomes up to that run
   */
  sweep(runs, ignored, onProgress) {
    while (this.#benches.length < Math.min(Check.#MAX_WORKERS, navigator.hardwareConcurrency ?? 2, runs.length)) {
      this.#benches.push(this.#startBench());
    }
    /** @type {Outcome[]} */
    const outcomes = Array(runs.length).fill(undefined);
    const shares = Array(runs.length).fill(0);
    /** @type {(index: number, share: number) => void} */
    const advance = (index, share) => {
      shares[index] = share;
      onProgress(shares.reduce((sum, part) => sum + part) / runs.length);
    };
    let nextIndex = 0;
    return new Promise((resolve) =>
      this.#benches.forEach(async (bench) => {
        while (nextIndex < runs.length && !outcomes.some((outcome) => outcome && Check.fails(outcome))) {
          const index = nextIndex++;
          const { flags, seed } = runs[index];
          const seconds = Number(parseFlags(flags)["--time-limit"]);
          bench.begin(runs[index]);
          bench.onProgress = (elapsed) => advance(index, Check.#SIMULATION_SHARE * Math.min(1, elapsed / seconds));
          const reply = await bench.ask("check", seed);
          const isIgnored = reply.kinds?.some((kind) => ignored.includes(kind));
          outcomes[index] = { ...reply, isFailure: reply.isFailure && !isIgnored, seed, bench };
          bench.onProgress = () => {};
          advance(index, 1);
          const first = outcomes.findIndex((outcome) => outcome === undefined || Check.fails(outcome));
          if (first < 0 || outcomes[first]) {
            resolve(first < 0 ? outcomes : outcomes.slice(0, first + 1));
          }
        }
      }),
    );
  }
}
