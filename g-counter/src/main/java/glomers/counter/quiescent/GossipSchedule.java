package glomers.counter.quiescent;

import glomers.core.node.Context;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Chooses at most one peer per round to gossip with, in round-robin order. */
final class GossipSchedule {

  private static final class Peer {
    long dueInRound;
    int unansweredMessages;
    boolean awaitsReply;
  }

  /** All peers, the least recently contacted first. */
  private final LinkedHashMap<String, Peer> peers = new LinkedHashMap<>();

  private long round;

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
    return firstDue(name -> !upToDate.contains(name))
        .or(() -> firstDue(name -> peers.get(name).awaitsReply));
  }

  private Optional<String> firstDue(Predicate<String> condition) {
    return peers.keySet().stream()
        .filter(name -> round >= peers.get(name).dueInRound)
        .filter(condition)
        .findFirst();
  }

  /** Backs off from a peer that owes a reply, for one rotation through all peers. */
  void onSent(String name, boolean expectsReply) {
    Peer peer = peers.get(name);
    peer.unansweredMessages += expectsReply ? 1 : 0;
    peer.dueInRound = round + 1 + (peer.unansweredMessages > 0 ? peers.size() : 0);
    peer.awaitsReply = false;
    peers.putLast(name, peer);
  }

  void onReceived(String name, boolean expectsReply) {
    Peer peer = peers.get(name);
    peer.unansweredMessages = 0;
    peer.dueInRound = round;
    peer.awaitsReply = expectsReply;
  }

  /** Ends the backoff of peers that owe only one reply, because they are probably reachable. */
  void onStateChanged() {
    peers.values().stream()
        .filter(peer -> peer.unansweredMessages == 1)
        .forEach(peer -> peer.dueInRound = round);
  }

  /** Cancels pending replies. A peer that has not learned of the convergence will ask again. */
  void onConverged() {
    peers.values().forEach(peer -> peer.awaitsReply = false);
  }
}
