"use strict";

/* exported Check */

/**
 * @typedef {Test & { seed: number }} Run the options and the seed of one simulated run
 * @typedef {Reply & { seed: number, bench: Bench }} Outcome the result of a run
 */

/**
 * Checks a program in two stages. A few small runs find most bugs within seconds. The full test then has the challenge's own
 * load, which can be a hundred times higher.
 */
class Check {
  static #MAX_WORKERS = 4;
  /** The approximate share of a seed's time that is spent simulating rather than checking the history. */
  static #SIMULATION_SHARE = 0.8;

  #test;
  #benches;

  /**
   * @param {Challenge} test
   * @param {() => Bench} startBench
   */
  constructor(test, startBench) {
    this.#test = test;
    this.#benches = Array.from({ length: Math.min(Check.#MAX_WORKERS, navigator.hardwareConcurrency ?? 2, Math.max(2, test.seeds)) }, startBench);
  }

  /**
   * Runs the quick stage: first the quick runs of `maelstrom-bench 3c`, with the same seeds, and then the challenge's own test
   * with a light load. A run with too few operations for a verdict does not count as a failure.
   * @param {(share: number) => void} onProgress
   * @returns {Promise<Outcome | undefined>} the first failure
   */
  async runQuick(onProgress) {
    const runs = this.#test.quickRuns.map((run) => ({ ...run, isExploratory: true }));
    return (await this.#sweep(runs, onProgress)).find(Check.#fails);
  }

  /**
   * Runs the challenge's own test. A valid run fails if it exceeds the challenge's limits.
   * @param {(share: number) => void} onProgress
   * @returns {Promise<{ failure?: Outcome, messagesPerOperation: number }>}
   */
  async runFull(onProgress) {
    const { flags, limits, seeds } = this.#test;
    const outcomes = await this.#sweep(Array.from({ length: seeds }, (_, index) => ({ flags, limits, seed: index + 1 })), onProgress);
    return { failure: outcomes.find(Check.#fails), messagesPerOperation: Math.max(...outcomes.map((outcome) => outcome.messagesPerOperation ?? 0)) };
  }

  /**
   * Ends the workers. A stage in progress never returns.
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

  /** @type {(outcome: Outcome) => boolean} */
  static #fails = ({ isFailure, problem }) => Boolean(isFailure || problem);

  /**
   * Simulates runs in parallel until the first failing one in the list is known, so that the result does not depend on timing.
   * A worker whose run has failed takes no other, so it can shrink that run afterwards.
   * @param {Run[]} runs
   * @param {(share: number) => void} onProgress
   * @returns {Promise<Outcome[]>} the outcomes up to that run
   */
  #sweep(runs, onProgress) {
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
        while (nextIndex < runs.length && !outcomes.some((outcome) => outcome && Check.#fails(outcome))) {
          const index = nextIndex++;
          const { flags, seed } = runs[index];
          const seconds = Number(parseFlags(flags)["--time-limit"]);
          bench.begin(runs[index]);
          bench.onProgress = (elapsed) => advance(index, Check.#SIMULATION_SHARE * Math.min(1, elapsed / seconds));
          outcomes[index] = { ...(await bench.ask("check", seed)), seed, bench };
          bench.onProgress = () => {};
          advance(index, 1);
          const first = outcomes.findIndex((outcome) => outcome === undefined || Check.#fails(outcome));
          if (first < 0 || outcomes[first]) {
            resolve(first < 0 ? outcomes : outcomes.slice(0, first + 1));
          }
        }
      }),
    );
  }
}
