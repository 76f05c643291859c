package glomers.counter.quiescent;

import glomers.core.node.Context;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;

/** Chooses the peers to gossip with in each round, in round-robin order. */
final class GossipSchedule {

  private static final class Peer {
    long dueInRound;
    int unansweredMessages;
    boolean awaitsReply;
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
        .filter(name -> round >= peers.get(name).dueInRound)
        .filter(name -> !upToDate.contains(name) || peers.get(name).awaitsReply)
        .limit(peersPerRound)
        .toList();
  }

  /** Backs off from a peer that owes a reply, for one rotation through all peers. */
  void onSent(String name, boolean expectsReply) {
    Peer peer = peers.get(name);
    peer.unansweredMessages += expectsReply ? 1 : 0;
    peer.dueInRound = round + 1 + (peer.unansweredMessages > 0 ? peers.size() / peersPerRound : 0);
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
}
