package glomers.bench.program;

import glomers.bench.engine.Decisions;
import glomers.bench.engine.Decisions.Kind;
import java.util.concurrent.TimeUnit;

/** The decisions about a node's threads, which tracing and lockstep make in the same way. */
public final class ThreadDecisions {

  private static final long MIN_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(500);
  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private ThreadDecisions() {}

  /** Returns the seed for the order in which threads run, or 0 for the runtime's fixed order. */
  public static long orderSeed(Decisions ofIncarnation) {
    return ofIncarnation
        .about("")
        .decide(
            Kind.THREAD_ORDER,
            0,
            0,
            0,
            random -> random.nextBoolean() ? 0 : random.nextInt(1, 1_000_000));
  }

  /**
   * Returns how long a thread pauses at a preemption point, or 0 if it does not pause.
   *
   * @param number distinguishes the points at one location
   * @param probability the probability of a pause, unless a plan decides
   */
  public static long pauseNanos(Decisions.Subject location, int number, double probability) {
    return location.decide(
        Kind.PREEMPTION,
        number,
        0,
        0,
        random ->
            random.nextDouble() < probability
                ? random.nextLong(MIN_PAUSE_NANOS, MAX_PAUSE_NANOS) / 1_000 * 1_000
                : 0);
  }
}
