package glomers.bench.lockstep;

import glomers.bench.engine.SchedulerVersion;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Lengthens the sleeps of an idle loop that polls STDIN. Each sleep is extended to the time for
 * which the loop has been idle, up to a limit. Input ends the sleep early.
 *
 * <p>A loop that reads the clock is slowed down if it sleeps for at most two milliseconds. Any
 * other loop may measure time by counting its iterations. It is slowed down only if it does nothing
 * but poll, which the prelude's {@code spinning.py} decides.
 *
 * <p>The limit is 20 ms, and only a single-threaded Python node is affected.
 */
final class PollingBackoff {

  /** Selects the loops that are slowed down. The prelude's {@code bench.py} reads these names. */
  enum Mode {
    NONE,
    /** Only the loops that read the clock. */
    CLOCKED,
    /** Also the loops that do nothing but poll. */
    SPINNING;

    static Mode of(long schedulerVersion) {
      if (schedulerVersion <= SchedulerVersion.FIRST) {
        return NONE;
      }
      return schedulerVersion == SchedulerVersion.SLOW_POLLING ? CLOCKED : SPINNING;
    }
  }

  private static final long MAX_POLLING_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
  private static final long MAX_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** The time at which the node began to poll; empty if it is not polling. */
  private OptionalLong idleSinceNanos = OptionalLong.empty();

  /**
   * Returns when to wake a node whose turn has ended.
   *
   * @param dueNanos when the node wants to wake
   * @param hasOnlyPolled whether it ran such a loop in this turn, without input or output
   */
  long wakeUpNanos(long nowNanos, long dueNanos, boolean hasOnlyPolled) {
    if (!hasOnlyPolled || dueNanos - nowNanos > MAX_POLLING_SLEEP_NANOS) {
      idleSinceNanos = OptionalLong.empty();
      return dueNanos;
    }
    long sinceNanos = idleSinceNanos.orElse(nowNanos);
    idleSinceNanos = OptionalLong.of(sinceNanos);
    return Math.max(dueNanos, nowNanos + Math.min(nowNanos - sinceNanos, MAX_SLEEP_NANOS));
  }
}
