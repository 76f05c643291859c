package glomers.bench.swarm;

import glomers.bench.seed.Repetition;
import java.util.Optional;
import java.util.function.DoubleSupplier;

/**
 * Decides which seeds of a swarm are simulated, and when the search ends. The seed alone determines
 * whether a run is deep or broad. A broad run can cost as much as hundreds of deep runs, so a
 * search with a time limit skips broad seeds whenever broad runs have used more than their share of
 * the time. Thread-safe.
 *
 * <p>Every seed is independent of the others. The search uses no coverage feedback, because fresh
 * seeds find Raft bugs at least as soon as variations of earlier runs.
 */
public final class SwarmSchedule {

  /** The kinds of run that a swarm performs. */
  public enum Mode {
    /** Small runs with adaptive faults. */
    DEEP,
    /** Runs with any cluster size, load and value size. */
    BROAD,
    BOTH;

    /**
     * Returns whether a seed is a deep run. Using the parity of the seed's bit count gives every
     * shard both kinds of run.
     */
    public boolean isDeep(long seed) {
      return this == DEEP || this == BOTH && Long.bitCount(seed) % 2 == 1;
    }
  }

  /** A scheduled run, and whether it is repeated to check that it is reproducible. */
  public record Turn(boolean isDeep, Repetition repetition, double startSeconds) {}

  /**
   * One in this many deep runs is checked for determinism. The check reloads the program's classes,
   * which costs as much as many deep runs.
   */
  private static final int DEEP_RUNS_PER_REPETITION = 2_000;

  private static final int FIRST_REPEATED_DEEP_RUN = 500;
  private static final int DEEP_SECONDS_PER_BROAD_SECOND = 3;

  /** Time that counts as already used by broad runs, so that the search starts with deep runs. */
  private static final double HEAD_START_SECONDS = 3;

  /**
   * After a seed has failed under harsh conditions, how long the search continues to look for a
   * failure that does not need them.
   */
  private static final double MILDER_SEARCH_SECONDS = 10;

  /** When the search ends, seeds that are still running have this long to finish. */
  private static final double LAST_CALL_SECONDS = 1;

  private final Mode mode;
  private final boolean dividesTime;
  private final boolean stopsAtFailure;
  private final int limitSeconds;
  private final DoubleSupplier clock;

  private double endSeconds;
  private boolean isLookingForMilderFailure;
  private Optional<Turn> runningBroad = Optional.empty();
  private double deepSeconds;
  private double broadSeconds = HEAD_START_SECONDS;
  private int deepStarts;
  private int broadStarts;
  private boolean hasAnyOutcome;

  /**
   * Creates a schedule.
   *
   * @param isCounted whether the search has a fixed number of seeds, none of which may be skipped
   * @param clock returns the seconds since the search began
   */
  public SwarmSchedule(
      Mode mode,
      boolean isCounted,
      boolean stopsAtFailure,
      int limitSeconds,
      DoubleSupplier clock) {
    this.mode = mode;
    this.dividesTime = mode == Mode.BOTH && !isCounted;
    this.stopsAtFailure = stopsAtFailure;
    this.limitSeconds = limitSeconds;
    this.endSeconds = limitSeconds;
    this.clock = clock;
  }

  public boolean isDeep(long seed) {
    return mode.isDeep(seed);
  }

  /** Returns whether a seed would be skipped now, regardless of its configuration. */
  public synchronized boolean skips(long seed) {
    double running =
        runningBroad.map(turn -> 1 + clock.getAsDouble() - turn.startSeconds).orElse(0.0);
    return dividesTime
        && !mode.isDeep(seed)
        && deepSeconds < DEEP_SECONDS_PER_BROAD_SECOND * (broadSeconds + running);
  }

  /**
   * Begins a seed, unless it is skipped. Call {@link #end} when it has ended.
   *
   * @param isHarsh whether its configuration has a sampled condition that Maelstrom never produces
   */
  public synchronized Optional<Turn> begin(long seed, boolean isHarsh) {
    if (skips(seed) || isHarsh && isLookingForMilderFailure) {
      return Optional.empty();
    }
    double now = clock.getAsDouble();
    if (mode.isDeep(seed)) {
      boolean isRepeated = ++deepStarts % DEEP_RUNS_PER_REPETITION == FIRST_REPEATED_DEEP_RUN;
      return Optional.of(
          new Turn(true, isRepeated ? Repetition.ALWAYS : Repetition.OF_FAILURES, now));
    }
    runningBroad = Optional.of(new Turn(false, Repetition.inSweep(broadStarts++), now));
    return runningBroad;
  }

  /**
   * Records that a seed has ended.
   *
   * @param hasOutcome false if the seed was abandoned because the search had ended
   */
  public synchronized void end(Turn turn, boolean hasOutcome) {
    double seconds = clock.getAsDouble() - turn.startSeconds;
    hasAnyOutcome |= hasOutcome;
    if (turn.isDeep) {
      deepSeconds += seconds;

    } else {
      broadSeconds += seconds;

      runningBroad = runningBroad.filter(latest -> !latest.equals(turn));
    }
  }

  /**
   * Records that a seed has failed.
   *
   * @param isHarsh whether the failure had a sampled condition that Maelstrom never produces
   */
  public synchronized void failed(boolean isHarsh) {
    if (stopsAtFailure) {
      isLookingForMilderFailure = true;
      endSeconds =
          Math.min(endSeconds, clock.getAsDouble() + (isHarsh ? MILDER_SEARCH_SECONDS : 0));
    }
  }

  /**
   * Returns whether to stop starting seeds. A search lasts until at least one seed has an outcome.
   */
  public synchronized boolean isOver() {
    return hasAnyOutcome && clock.getAsDouble() >= endSeconds;
  }

  /** Returns whether running seeds are abandoned, so that the verdict does not wait for them. */
  public synchronized boolean isAbandoningSeeds() {
    return hasAnyOutcome && clock.getAsDouble() >= endSeconds + LAST_CALL_SECONDS;
  }

  /**
   * Returns the time limit of a run. A single broad run may not exceed the total time budget for
   * broad runs.
   */
  public int limitSeconds(Turn turn, int seedSeconds) {
    return dividesTime && !turn.isDeep
        ? Math.min(seedSeconds, Math.ceilDiv(limitSeconds, DEEP_SECONDS_PER_BROAD_SECOND + 1))
        : seedSeconds;
  }
}
