package glomers.bench.cli;

import glomers.bench.search.Repetition;

/**
 * Decides which seeds of a swarm are deep runs and which are broad ones. A broad run costs as much
 * as hundreds of deep ones, so a timed search divides its time rather than its seeds. Thread-safe.
 */
final class SwarmSchedule {

  /** Which kinds of run a swarm has. */
  enum Mode {
    /** Small runs with adaptive faults. */
    DEEP,
    /** Runs with any cluster size, load and value size. */
    BROAD,
    BOTH
  }

  /** The kind of one run, and when it is simulated again to check that it is reproducible. */
  record Turn(boolean isDeep, Repetition repetition) {}

  /** Repeating a run reloads the program's classes, which costs as much as many deep runs. */
  private static final int DEEP_RUNS_PER_REPETITION = 2_000;

  private static final int FIRST_REPEATED_DEEP_RUN = 500;

  private static final int DEEP_SECONDS_PER_BROAD_SECOND = 3;

  /** Charged to the broad runs in advance, so that the first seconds belong to the deep ones. */
  private static final double HEAD_START_SECONDS = 3;

  /** Charged for a broad run while it lasts, so that the cores do not all begin one at once. */
  private static final double ESTIMATED_BROAD_SECONDS = 1;

  private final Mode mode;
  private final boolean isCounted;
  private double deepSeconds;
  private double broadSeconds = HEAD_START_SECONDS;
  private int deepRuns;
  private int broadRuns;

  /**
   * Creates a schedule.
   *
   * @param isCounted whether the search has a fixed number of seeds, which must be the same on
   *     every machine; then half are of each kind, in an order that gives every shard both
   */
  SwarmSchedule(Mode mode, boolean isCounted) {
    this.mode = mode;
    this.isCounted = isCounted;
  }

  /** Decides on the seed at an index. Call {@link #end} when it has ended. */
  synchronized Turn begin(int index) {
    boolean isDeep =
        switch (mode) {
          case DEEP -> true;
          case BROAD -> false;
          case BOTH ->
              isCounted
                  ? Integer.bitCount(index) % 2 == 1
                  : deepSeconds < DEEP_SECONDS_PER_BROAD_SECOND * broadSeconds;
        };
    if (isDeep) {
      boolean isRepeated = ++deepRuns % DEEP_RUNS_PER_REPETITION == FIRST_REPEATED_DEEP_RUN;
      return new Turn(true, isRepeated ? Repetition.ALWAYS : Repetition.OF_FAILURES);
    }
    broadSeconds += ESTIMATED_BROAD_SECONDS;
    return new Turn(false, Repetition.inSweep(broadRuns++));
  }

  synchronized void end(Turn turn, double seconds) {
    if (turn.isDeep) {
      deepSeconds += seconds;
    } else {
      broadSeconds += seconds - ESTIMATED_BROAD_SECONDS;
    }
  }

  /** Returns how many runs of each kind have begun, as in {@code 950 deep, 4 broad}. */
  synchronized String tally() {
    return "%,d deep, %,d broad".formatted(deepRuns, broadRuns);
  }
}
