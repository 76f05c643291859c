package glomers.bench.nemesis;

import java.util.HashMap;
import java.util.Map;

/**
 * Detects when a node enters a new phase of its protocol, without knowing the protocol. A phase
 * begins when the node sends a message type that it has not sent for a while, as a new candidate or
 * leader does.
 */
public final class PhaseChanges {

  private final long quietNanos;
  private final Map<String, Map<String, Long>> lastSentByNode = new HashMap<>();

  /**
   * Creates a detector. A message type begins a phase if the node has not sent it for more than
   * {@code quietNanos}.
   */
  public PhaseChanges(long quietNanos) {
    this.quietNanos = quietNanos;
  }

  /** Notes that a node sends a message, and returns whether that begins a phase. */
  public boolean begins(String node, String type, long nowNanos) {
    Long last = lastSentByNode.computeIfAbsent(node, _ -> new HashMap<>()).put(type, nowNanos);
    return last == null || nowNanos - last > quietNanos;
  }
}
