package glomers.counter.quiescent;

import glomers.core.node.Context;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;

/**
 * Chooses the peers to gossip with in each round, in round-robin order. A <em>rotation</em> is the
 * number of peers divided by the peers per round, rounded down. In that many rounds, a node can
 * contact all or most of its peers.
 *
 * <p>The backoff rule is: <em>a peer that has an unanswered message is skipped for one rotation
 * after each message to it</em>, so a partition costs few messages. Any message from the peer ends
 * its backoff. A new state ends the backoff too, unless the peer has several unanswered messages,
 * which suggest that it is unreachable.
 */
final class GossipSchedule {

  private static final class Peer {
    /** The messages that expect a reply, and were sent since this peer's last message arrived. */
    int unansweredMessages;

    long skippedThroughRound;

    /** Whether this node owes the peer a reply. */
    boolean awaitsReply;

    void endBackoff() {
      skippedThroughRound = 0;
    }
  }

  /** All peers, the least recently contacted first. */
  private final LinkedHashMap<String, Peer> peers = new LinkedHashMap<>();

  private final int peersPerRound;
  private long round;

  GossipSchedule(Context context) {
    // Each node starts with its successor, so that the nodes do not all pick the same peer.
    List<String> members = context.members();
    int self = members.indexOf(context.self());
    for (int i = 1; i < members.size(); i++) {
      peers.put(members.get((self + i) % members.size()), new Peer());
    }
    // One peer per round would be slow in a large cluster, and all peers would be wasteful.
    peersPerRound = (int) Math.sqrt(peers.size());
  }

  /** Starts a round, and returns the next peers that may be behind or that await a reply. */
  List<String> nextRound(Set<String> upToDate) {
    round++;
    return peers.keySet().stream()
        .filter(name -> round > peers.get(name).skippedThroughRound)
        .filter(name -> !upToDate.contains(name) || peers.get(name).awaitsReply)
        .limit(peersPerRound)
        .toList();
  }

  void onSent(String name, boolean expectsReply) {
    Peer peer = peers.get(name);
    if (expectsReply) {
      peer.unansweredMessages++;
    }
    if (peer.unansweredMessages > 0) {
      peer.skippedThroughRound = round + roundsPerRotation();
    }
    peer.awaitsReply = false;
    peers.putLast(name, peer);
  }

  void onReceived(String name, boolean expectsReply) {
    Peer peer = peers.get(name);
    peer.unansweredMessages = 0;
    peer.endBackoff();
    peer.awaitsReply = expectsReply;
  }

  void onStateChanged() {
    peers.values().stream().filter(peer -> peer.unansweredMessages == 1).forEach(Peer::endBackoff);
  }

  private int roundsPerRotation() {
    return peers.size() / peersPerRound;
  }
}
