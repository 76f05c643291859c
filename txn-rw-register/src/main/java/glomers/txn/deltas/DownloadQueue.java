package glomers.txn.deltas;

import glomers.core.node.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets the peers that have a large delta take turns. If the fastest offer always won, busy nearby
 * peers would starve a distant one. The first peer in the queue has the turn.
 */
final class DownloadQueue {

  /** A turn has stalled if its peer has not replied for this many timeouts. */
  private static final long TIMEOUTS_UNTIL_STALLED = 3;

  private final Context context;
  private final List<String> peers = new ArrayList<>();
  private int turnsUntilShuffle;
  private long lastProgressNanos;

  /** A stalled peer may only be distant, so each turn that it loses doubles its time to reply. */
  private final Map<String, Integer> lostTurns = new HashMap<>();

  DownloadQueue(Context context) {
    this.context = context;
  }

  /** Queues a peer that has made an offer. A peer that is added again keeps its position. */
  void add(String peer) {
    if (!contains(peer)) {
      peers.add(peer);
    }
    recordProgress(peer);
  }

  /** Removes a peer. If that peer had the turn, the next turn starts now. */
  void remove(String peer) {
    boolean hadTurn = hasTurn(peer);
    recordProgress(peer);
    peers.remove(peer);
    lostTurns.remove(peer);
    // If all nodes used the same order, each download would bring the writes of only one more node.
    if (hadTurn && --turnsUntilShuffle <= 0) {
      Collections.shuffle(peers, context.random());
      turnsUntilShuffle = peers.size();
    }
  }

  void recordProgress(String peer) {
    if (hasTurn(peer)) {
      lastProgressNanos = context.nanoTime();
    }
  }

  boolean contains(String peer) {
    return peers.contains(peer);
  }

  boolean hasTurn(String peer) {
    return !peers.isEmpty() && peers.getFirst().equals(peer);
  }

  /** Returns whether a queued peer is waiting for a turn that has stalled. */
  boolean mayTakeOver(String peer, Duration timeout) {
    long timeouts = TIMEOUTS_UNTIL_STALLED << lostTurns.getOrDefault(peers.getFirst(), 0);
    return !hasTurn(peer) && context.nanoTime() - lastProgressNanos > timeouts * timeout.toNanos();
  }

  /** Passes the turn to a peer. The stalled peer queues again with its next offer. */
  void takeOver(String peer) {
    lostTurns.merge(peers.removeFirst(), 1, Integer::sum);
    peers.remove(peer);
    peers.addFirst(peer);
  }
}
