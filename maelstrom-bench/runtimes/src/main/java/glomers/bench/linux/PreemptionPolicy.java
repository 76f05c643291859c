package glomers.bench.linux;

/**
 * Determines in which runs the bench preempts threads. Preemptions that a plan specifies apply
 * under every policy.
 *
 * <p>By default, every fourth seed preempts, except in a check of 3d or 3e with {@code --seed} or
 * {@code --runs}.
 */
public enum PreemptionPolicy {
  NEVER,
  /** Preempts in a minority of runs, because such runs take longer to simulate. */
  SOMETIMES,
  ALWAYS;

  private static final int SEEDS_PER_PREEMPTING_RUN = 4;

  /**
   * Returns whether the run with this seed uses preemption. With {@link #SOMETIMES}, every fourth
   * seed does.
   */
  boolean preempts(long seed) {
    return this == ALWAYS
        || this == SOMETIMES && Math.floorMod(seed, SEEDS_PER_PREEMPTING_RUN) == 1;
  }

  /**
   * Returns the fraction of the preemption points that each node samples. A point is sampled on
   * about one node, so that a message which passes through many nodes is not delayed at each.
   */
  public double sharePerNode(long seed, int nodes) {
    return preempts(seed) ? 1.0 / Math.max(1, nodes) : 0;
  }
}
