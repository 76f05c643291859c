package glomers.bench.run;

import glomers.bench.network.Network;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.ServerNode;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Separates the messages between servers that the clients' reads caused from the others, such as
 * periodic gossip or a retry after a timeout. If the reads caused all of them, a second read could
 * succeed because the first one repaired the node, or by luck. It would hide a node that has no
 * retry timer, or a stale read from {@code seq-kv}.
 */
final class BackgroundTraffic implements Network.Observer {

  /** A message that a real process sends this soon after a delivery counts as a reaction. */
  private static final long REAL_REACTION_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** The reactions to a request end after this time, even if the cluster is always busy. */
  private static final long CHAIN_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Map<String, ServerNode> nodes;
  private final long reactionNanos;
  private final Set<Packet> reactions = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The nodes and services to which a read or a reaction has been delivered. */
  private final Set<String> reached = new HashSet<>();

  private long chainsEndNanos;
  private boolean wasSeen;

  BackgroundTraffic(Map<String, ServerNode> nodes, boolean isSimulated) {
    this.nodes = nodes;
    this.reactionNanos = isSimulated ? CHAIN_NANOS : REAL_REACTION_NANOS;
  }

  /** Starts a new observation, just before the clients send their requests. */
  void reset() {
    reactions.clear();
    reached.clear();
    wasSeen = false;
  }

  /** Returns whether the reads caused messages between servers, and no others were delivered. */
  boolean isOnlyReactions() {
    return !wasSeen && !reactions.isEmpty();
  }

  @Override
  public void saw(Packet packet, Fate fate, long nowNanos) {
    if (wasSeen || Packet.isClient(packet.dest())) {
      return;
    }
    if (fate == Fate.PENDING && isReacting(packet.src(), nowNanos)) {
      reactions.add(packet);
    } else if (fate == Fate.DELIVERED) {
      if (Packet.isClient(packet.src())) {
        chainsEndNanos = nowNanos + CHAIN_NANOS;
      }
      if (Packet.isClient(packet.src()) || reactions.contains(packet)) {
        reached.add(packet.dest());
      } else {
        wasSeen = true;
      }
    }
  }

  private boolean isReacting(String server, long nowNanos) {
    ServerNode node = nodes.get(server); // null for a service, which sends only replies
    return reached.contains(server)
        && nowNanos <= chainsEndNanos
        && (node == null || node.isReacting(reactionNanos));
  }
}
