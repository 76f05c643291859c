package glomers.bench.linux;

/** Says in which runs the bench preempts threads. A plan's preemptions apply regardless. */
public enum PreemptionPolicy {
  NEVER,
  /** Preempts in a minority of runs, because such runs take longer to simulate. */
  SOMETIMES,
  ALWAYS;

  private static final int SEEDS_PER_PREEMPTING_RUN = 4;

  /** Returns whether a seed's run preempts. Any few consecutive seeds include one that does. */
  boolean preempts(long seed) {
    return this == ALWAYS
        || this == SOMETIMES && Math.floorMod(seed, SEEDS_PER_PREEMPTING_RUN) == 1;
  }
}
