package glomers.broadcast.hub;

import glomers.broadcast.hub.HubMessage.Push;
import glomers.core.gossip.VersionVector;
import glomers.core.node.Context;
import java.time.Duration;
import java.util.List;

/** Batches new values. The first value opens a round, and one push per receiver closes it. */
final class Relay {

  private final Context context;
  private final Replica replica;
  private final List<String> receivers;
  private final Duration round;
  private boolean isRoundOpen;

  Relay(Context context, Replica replica, List<String> receivers, Duration round) {
    this.context = context;
    this.replica = replica;
    this.receivers = receivers;
    this.round = round;
  }

  /** Ensures that a round will push the values that the replica has gained since {@code start}. */
  void relaySince(VersionVector start) {
    if (!isRoundOpen && replica.isAheadOf(start)) {
      isRoundOpen = true;
      context.after(round, () -> closeRound(start));
    }
  }

  private void closeRound(VersionVector start) {
    isRoundOpen = false;
    Push push = new Push(replica.known(), replica.missingIfSmall(start));
    receivers.forEach(receiver -> context.send(receiver, push));
  }
}
