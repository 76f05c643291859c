package glomers.broadcast.hub;

import glomers.core.node.Context;
import java.util.List;

/**
 * The exchange of messages, which is the same for the hub and a leaf. Each message carries the
 * values that its receiver has not acknowledged, so the next message repairs a lost one.
 */
abstract sealed class Role permits Hub, Leaf {

  final Context context;
  final Timing timing;
  final Replica replica;

  Role(Context context, Timing timing, Replica replica) {
    this.context = context;
    this.timing = timing;
    this.replica = replica;
  }

  /** Sends the unacknowledged values. A later message from the peer will acknowledge them. */
  void pushTo(Peer peer) {
    Update update = prepareUpdate(peer);
    // Without an occasional acknowledgement, messages to a silent peer would keep growing.
    boolean wantsReply = update.isChunk() || (peer.isSilent() && !update.segments().isEmpty());
    send(peer, update, wantsReply);
  }

  /** Sends the unacknowledged values, and requests a reply with the values that this node lacks. */
  void pushPullWith(Peer peer) {
    send(peer, prepareUpdate(peer), /* wantsReply= */ true);
  }

  Update prepareUpdate(Peer peer) {
    return replica.updateFor(peer.acknowledged().known());
  }

  private void send(Peer peer, Update update, boolean wantsReply) {
    peer.onSent(update, wantsReply);
    context.send(
        peer.name,
        new Gossip(
            List.copyOf(peer.acknowledged().incarnations()),
            update.known(),
            update.segments(),
            wantsReply,
            suspectsHub(),
            timing.now(),
            peer.echoMillis(),
            reportDelayMillis()));
  }

  /** Merges a message, and replies at once if the sender asks for that or is catching up. */
  void receive(Peer sender, Gossip gossip) {
    gossip.segments().forEach(replica::merge);
    adjustTiming(sender, gossip);
    boolean isCatchingUp =
        sender.acknowledged().isRevokedBy(gossip)
            || sender.lastUpdate().isChunkAcknowledgedBy(gossip);
    sender.onReceived(gossip);
    if (gossip.wantsReply() || (isCatchingUp && sender.isMissingValues())) {
      pushTo(sender);
    }
  }

  abstract void adjustTiming(Peer sender, Gossip gossip);

  /** Schedules a report of a client's new value. The hub needs none: its rounds always run. */
  void scheduleReport() {}

  /** Returns {@link Gossip#suspectsHub} for an outgoing message. Only a leaf sets it. */
  boolean suspectsHub() {
    return false;
  }

  /** Returns {@link Gossip#reportDelayMillis} for an outgoing message. Only the hub sets it. */
  long reportDelayMillis() {
    return 0;
  }
}
