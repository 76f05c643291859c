package glomers.kafka.raft;

import glomers.core.message.WireSize;
import glomers.core.node.Options;
import java.time.Duration;
import java.util.Locale;

/**
 * The command-line options of the step.
 *
 * @param heartbeat the interval between heartbeats, and between retries of vote requests
 * @param linger how long the leader collects entries after a follower's result
 * @param electionTimeout the minimum election timeout
 * @param maxMessageBytes the size at which a message with entries is closed
 */
public record RaftOptions(
    Duration heartbeat, Duration linger, Duration electionTimeout, long maxMessageBytes) {

  public static RaftOptions parse(Options options) {
    Duration heartbeat = options.millis("--heartbeat-millis", 100, 1);
    Duration linger = options.millis("--linger-millis", 6, 0);
    // The default grows with the heartbeat, so that either option can be set on its own.
    long minTimeoutMillis = 2 * heartbeat.toMillis();
    long defaultTimeoutMillis = minTimeoutMillis <= 600 ? 600 : 3 * heartbeat.toMillis();
    Duration electionTimeout = options.millis("--election-timeout-millis", defaultTimeoutMillis, 1);
    if (electionTimeout.toMillis() < minTimeoutMillis) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "--election-timeout-millis %d is less than two heartbeats of %d ms; raise it, or lower --heartbeat-millis",
              electionTimeout.toMillis(),
              heartbeat.toMillis()));
    }
    return new RaftOptions(
        heartbeat,
        linger.compareTo(heartbeat) < 0 ? linger : heartbeat,
        electionTimeout,
        options.maxMessageBytes());
  }

  /**
   * Returns the size at which a batch is closed. A follower receives one batch per round trip, so
   * batches do not shrink with the messages: a restarted node would miss its recovery time.
   */
  public long maxBatchBytes() {
    return Math.max(maxMessageBytes, WireSize.MAX_MESSAGE_BYTES);
  }

  /** Returns whether a batch may need several messages, which it does not by default. */
  public boolean splitsBatches() {
    return maxMessageBytes < maxBatchBytes();
  }
}
