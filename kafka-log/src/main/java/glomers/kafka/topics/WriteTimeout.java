package glomers.kafka.topics;

import java.time.Duration;

/**
 * Decides how long a node lets a write wait. The reply must come before the client's own timeout,
 * because Maelstrom stops reading a node that replies later.
 */
public final class WriteTimeout {

  private static final long CLIENT_TIMEOUT_MILLIS = 5_000;

  /** Allows for a late timer, and for the sync that precedes a reply. */
  private static final long PROCESSING_MILLIS = 100;

  /** On a fast network, a busy machine can delay a request for longer than the latency does. */
  private static final long MIN_MARGIN_MILLIS = 500;

  private WriteTimeout() {}

  /**
   * Returns the timeout for a request that may have waited up to the given latency behind a peer's
   * message, while its client's time was already running.
   */
  public static Duration forLatency(Duration latency) {
    long marginMillis = Math.max(MIN_MARGIN_MILLIS, latency.toMillis() + PROCESSING_MILLIS);
    return Duration.ofMillis(CLIENT_TIMEOUT_MILLIS - marginMillis);
  }
}
