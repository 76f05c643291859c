package glomers.bench.runner;

import glomers.bench.run.RunSpec;
import java.util.function.IntFunction;

/**
 * Runs that are reported together, such as the seeds of one test.
 *
 * @param specs returns the run at each index below {@code size}
 * @param limits the limits on each run's metrics
 * @param isExploratory whether the bench chose the runs' options. Such a run may be too short or
 *     too slow for a verdict, which says nothing about the program
 */
public record Series(
    String name, int size, IntFunction<RunSpec> specs, Limits limits, boolean isExploratory) {

  public Series withSize(int other) {
    return new Series(name, other, specs, limits, isExploratory);
  }

  /** Returns a series of one run. */
  public static Series of(RunSpec spec) {
    return new Series(spec.options().workload(), 1, _ -> spec, Limits.NONE, false);
  }

  /** Returns the runs of a test with consecutive seeds, starting at its own. */
  public static Series ofSeeds(String name, RunSpec first, int size, Limits limits) {
    return new Series(
        name, size, index -> first.withSeed(first.options().seed() + index), limits, false);
  }
}
