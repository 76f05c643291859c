package glomers.bench.run;

import java.util.HashMap;
import java.util.Map;

/**
 * Recognizes when a node enters another phase of its protocol, without knowing the protocol: the
 * node sends a type of message that it has not sent for a while, as a new candidate or leader does.
 */
public final class PhaseChanges {

  private final long quietNanos;
  private final Map<String, Map<String, Long>> lastSentByNode = new HashMap<>();

  /** Creates a detector for types that a node has not sent for more than the given time. */
  public PhaseChanges(long quietNanos) {
    this.quietNanos = quietNanos;
  }

  /** Notes that a node sends a message, and returns whether that begins a phase. */
  public boolean begins(String node, String type, long nowNanos) {
    Long last = lastSentByNode.computeIfAbsent(node, _ -> new HashMap<>()).put(type, nowNanos);
    return last == null || nowNanos - last > quietNanos;
  }
}
