package glomers.counter.quiescent;

import glomers.core.node.Context;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Chooses at most one peer per round to gossip with, in round-robin order. */
final class GossipSchedule {

  private static final class Peer {
    long sentInRound;
    int unansweredMessages;
    boolean awaitsReply;
  }

  /** All peers, the least recently contacted first. */
  private final LinkedHashMap<String, Peer> peers = new LinkedHashMap<>();

  private long round;
  private long changedInRound;

  GossipSchedule(Context context) {
    // Each node starts with its successor, so that the nodes do not all pick the same peer.
    List<String> members = context.members();
    int self = members.indexOf(context.self());
    for (int i = 1; i < members.size(); i++) {
      peers.put(members.get((self + i) % members.size()), new Peer());
    }
  }

  /** Starts a round, and returns a peer that may be behind, or else one that awaits a reply. */
  Optional<String> nextRound(Set<String> upToDate) {
    round++;
    return peers.keySet().stream()
        .filter(name -> !upToDate.contains(name) || peers.get(name).awaitsReply)
        .filter(name -> isDue(peers.get(name)))
        .min(Comparator.comparing(upToDate::contains)); // the first that is not up to date
  }

  /**
   * Backs off from a peer that does not reply. The peer gets one more message if the state has
   * changed, and after that only one message per rotation through all peers.
   */
  private boolean isDue(Peer peer) {
    boolean hasChanged = changedInRound >= peer.sentInRound;
    return peer.unansweredMessages == 0
        || (peer.unansweredMessages == 1 && hasChanged)
        || round - peer.sentInRound > peers.size();
  }

  void onStateChanged() {
    changedInRound = round;
  }

  void onSent(String name, boolean expectsReply) {
    Peer peer = peers.get(name);
    peer.sentInRound = round;
    peer.unansweredMessages += expectsReply ? 1 : 0;
    peer.awaitsReply = false;
    peers.putLast(name, peer);
  }

  void onReceived(String name, boolean expectsReply) {
    Peer peer = peers.get(name);
    peer.unansweredMessages = 0;
    peer.awaitsReply = expectsReply;
  }

  /** Cancels pending replies. A peer that has not learned of the convergence will ask again. */
  void onConverged() {
    peers.values().forEach(peer -> peer.awaitsReply = false);
  }
}
