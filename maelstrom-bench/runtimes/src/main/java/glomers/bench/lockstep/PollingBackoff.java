package glomers.bench.lockstep;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Lengthens the sleeps of an idle polling loop: one that polls STDIN, reads the clock, and sleeps
 * for at most two milliseconds. Each sleep lasts as long as the loop has been idle, up to a limit,
 * and input ends it. A loop that does not read the clock may be counting its iterations, so the
 * prelude does not report it.
 */
final class PollingBackoff {

  private static final long MAX_POLLING_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
  private static final long MAX_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** When the node began to poll; empty if it does something else. */
  private OptionalLong idleSinceNanos = OptionalLong.empty();

  /**
   * Returns when to wake a node whose turn has ended.
   *
   * @param dueNanos when the node wants to wake
   * @param hasOnlyPolled whether it polled and read the clock in this turn, without input or output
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
