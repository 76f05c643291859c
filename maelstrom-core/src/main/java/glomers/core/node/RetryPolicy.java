package glomers.core.node;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * A retry schedule that uses exponential backoff with jitter.
 *
 * <p>The wait after attempt k (counting from 0) is sampled uniformly between half and all of {@code
 * min(first · 2^k, max)}. This is "equal jitter" (M. Brooker, "Exponential Backoff And Jitter",
 * 2015). It keeps callers that failed at the same time from retrying at the same time.
 *
 * @param first the maximum wait after the first attempt
 * @param max the maximum wait after any attempt
 * @param giveUpAfter the total time after which the call fails with a timeout
 */
public record RetryPolicy(Duration first, Duration max, Duration giveUpAfter) {

  private static final Duration FOREVER = Duration.ofDays(36_500);

  /**
   * Validates the waits.
   *
   * @throws IllegalArgumentException if {@code first} is not positive, or exceeds {@code max}
   */
  public RetryPolicy {
    if (first.isNegative() || first.isZero() || max.compareTo(first) < 0) {
      throw new IllegalArgumentException(
          "expected 0 < first <= max, but first is " + first + " and max is " + max);
    }
  }

  /** Returns a policy that makes a single attempt with the given timeout. */
  public static RetryPolicy once(Duration timeout) {
    return new RetryPolicy(timeout, timeout, timeout);
  }

  /** Returns a policy that retries until a reply arrives. */
  public static RetryPolicy forever(Duration first, Duration max) {
    return new RetryPolicy(first, max, FOREVER);
  }

  /** Returns the wait in nanoseconds after the given attempt, counting from 0. */
  public long waitNanos(int attempt, RandomGenerator random) {
    long firstNanos = first.toNanos();
    int doublings = Math.min(attempt, Long.numberOfLeadingZeros(firstNanos) - 1); // avoid overflow
    long ceiling = Math.min(firstNanos << doublings, max.toNanos());
    return isSingleAttempt() ? ceiling : ceiling / 2 + random.nextLong(ceiling / 2 + 1);
  }

  /** Returns whether the policy gives up before its first retry. */
  public boolean isSingleAttempt() {
    return giveUpAfter.compareTo(first) <= 0;
  }
}
