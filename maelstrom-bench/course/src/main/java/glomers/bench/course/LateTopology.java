package glomers.bench.course;

import glomers.bench.run.RunSpec;

/**
 * Lets gossip overtake {@code topology} in the quick runs of a large cluster, as it does on
 * Maelstrom. The course's own tests measure latencies, so their nodes are set up together.
 */
public final class LateTopology {

  /** The size of the cluster in 3d and 3e. Maelstrom sets the smaller clusters up together. */
  private static final int MIN_LARGE_CLUSTER = 25;

  private LateTopology() {}

  public static RunSpec ifLarge(RunSpec quickRun) {
    return quickRun.options().nodes().size() >= MIN_LARGE_CLUSTER
        ? quickRun.withLateSetup()
        : quickRun;
  }
}
