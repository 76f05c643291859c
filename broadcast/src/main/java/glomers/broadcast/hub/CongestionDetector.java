package glomers.broadcast.hub;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Detects an overloaded network or machine from queueing delay, as LEDBAT does (RFC 6817). A
 * message's queueing delay is its one-way delay minus the lowest delay seen from the same sender.
 * The subtraction cancels the offset between the two clocks, so they need not be synchronized.
 */
final class CongestionDetector {

  private static final long THRESHOLD_MILLIS = 200;

  /** Limits the effect of one outlier, such as a message that waited for a paused node. */
  private static final long MAX_SAMPLE_MILLIS = 1_000;

  /** The weight of a new sample in the moving average. */
  private static final double GAIN = 1.0 / 16;

  /** The lowest delay from one sender. A restart changes its clock, and so starts a new minimum. */
  private record BaseDelay(List<String> incarnations, long millis) {}

  private final Map<Peer, BaseDelay> baseDelays = new HashMap<>();
  private double averageMillis;

  void observe(Peer sender, Gossip gossip, long nowMillis) {
    long delay = nowMillis - gossip.sentAtMillis();
    BaseDelay previous = baseDelays.get(sender);
    boolean isSameClock = previous != null && previous.incarnations().equals(gossip.incarnations());
    // The minimum rises by 1 ms per message, so that it follows clock drift and slower routes.
    long base = isSameClock ? Math.min(previous.millis() + 1, delay) : delay;
    baseDelays.put(sender, new BaseDelay(gossip.incarnations(), base));
    averageMillis += GAIN * (Math.min(delay - base, MAX_SAMPLE_MILLIS) - averageMillis);
  }

  boolean isCongested() {
    return averageMillis > THRESHOLD_MILLIS;
  }

  /** Returns how much longer to wait between rounds: the average queueing delay, if it is high. */
  long backoffMillis() {
    return isCongested() ? (long) averageMillis : 0;
  }
}
