package glomers.bench.nemesis;

import java.util.HashMap;
import java.util.Map;

/** A kind of event at which the adaptive nemesis may inject a fault. */
enum Trigger {
  /** A node starts to send the most frequently broadcast message type, as a new leader does. */
  LEADERSHIP,
  /** A node starts to broadcast another type, as a candidate does. */
  CANDIDACY,
  /** A node starts to send a type that is not broadcast, such as a vote. */
  PEER_MESSAGE,
  /** A node starts to send successful replies of some type to clients. */
  CLIENT_REPLY,
  /** A node starts to sync its disk. Its latest writes are not yet durable. */
  DISK_SYNC;

  /** Classifies messages by what the network sees of them: sender, receiver, type and time. */
  static final class Classifier {

    /** The messages of one broadcast leave a node within this time. */
    private static final long BURST_NANOS = 5_000_000;

    /**
     * A type counts as a broadcast if at least one in this many of its messages directly follows
     * another of the same burst.
     */
    private static final int BROADCAST_ODDS = 4;

    private record Sent(String dest, String type, long nanos) {}

    private static final class Counts {
      private long messages;
      private long inBursts;
    }

    private final Map<String, Sent> latestByNode = new HashMap<>();
    private final Map<String, Counts> countsByType = new HashMap<>();
    private Counts mostBroadcast = new Counts();

    /** Updates the statistics with a message between nodes, and returns the message's trigger. */
    Trigger classify(String src, String dest, String type, long nowNanos) {
      Counts counts = countsByType.computeIfAbsent(type, _ -> new Counts());
      counts.messages++;
      Sent previous = latestByNode.put(src, new Sent(dest, type, nowNanos));
      if (previous != null
          && previous.type.equals(type)
          && !previous.dest.equals(dest)
          && nowNanos - previous.nanos < BURST_NANOS) {
        counts.inBursts++;
      }
      if (counts.inBursts * BROADCAST_ODDS < counts.messages) {
        return PEER_MESSAGE;
      }
      if (counts.inBursts > mostBroadcast.inBursts) {
        mostBroadcast = counts;
      }
      return counts == mostBroadcast ? LEADERSHIP : CANDIDACY;
    }
  }
}
