package glomers.broadcast.hub;

import glomers.core.gossip.VersionVector;
import glomers.core.node.Context;
import java.util.List;

/**
 * This node's link to another node. Each message carries the values that the peer has not
 * acknowledged, so the next message repairs a lost one. If those values do not fit into one
 * message, they travel in chunks, one per round trip.
 */
final class Peer {

  private record Sent(long at, Update update) {}

  /** The offset is the peer's clock when it sent a message, minus this node's clock on arrival. */
  private record Received(long at, long clockOffsetMillis, boolean suspectsHub) {}

  private final Context context;
  private final Timing timing;
  private final String name;
  private final Replica replica;

  private Acknowledgement acknowledged;
  private Sent lastSent = new Sent(Timing.NEVER, Update.NONE);
  private Received lastReceived = new Received(Timing.NEVER, 0, false);
  private long replyRequestedAt = Timing.NEVER;

  Peer(Context context, Timing timing, String name, Replica replica) {
    this.context = context;
    this.timing = timing;
    this.name = name;
    this.replica = replica;
    acknowledged = Acknowledgement.assumed(new VersionVector(), context.incarnation());
  }

  /** Sends the unacknowledged values. A later message from the peer will acknowledge them. */
  void push(Role sender) {
    Update update = replica.updateFor(known());
    // Without an occasional acknowledgement, messages to a silent peer would keep growing.
    long silentSince = Math.max(lastReceived.at(), replyRequestedAt);
    boolean isSilent = timing.hasElapsed(timing.silenceMillis(), silentSince);
    boolean wantsReply = update.isChunk() || (isSilent && !update.segments().isEmpty());
    send(sender, update, wantsReply);
  }

  /** Sends the unacknowledged values, and requests a reply with the values that this node lacks. */
  void pushPull(Role sender) {
    send(sender, replica.updateFor(known()), /* wantsReply= */ true);
  }

  private void send(Role sender, Update update, boolean wantsReply) {
    long now = timing.now();
    lastSent = new Sent(now, update);
    if (wantsReply) {
      replyRequestedAt = now;
    }
    context.send(
        name,
        new Gossip(
            List.copyOf(acknowledged.incarnations()),
            replica.known(),
            update.segments(),
            wantsReply,
            sender.suspectsHub(),
            now,
            now + lastReceived.clockOffsetMillis(),
            sender.reportDelayMillis()));
  }

  /** Records the acknowledgement in a message, and replies if the peer should not have to wait. */
  void onGossip(Gossip gossip, Role receiver) {
    boolean hasLostValues = acknowledged.isRevokedBy(gossip);
    acknowledged = acknowledged.after(gossip);
    long now = timing.now();
    lastReceived = new Received(now, gossip.sentAtMillis() - now, gossip.suspectsHub());

    boolean awaitsNextChunk = lastSent.update().isChunk() && lastSent.update().isCoveredBy(known());
    if (gossip.wantsReply() || ((hasLostValues || awaitsNextChunk) && isMissingValues())) {
      push(receiver);
    }
  }

  /** Sets an estimate of the peer's vector, so that a first message need not carry every value. */
  void assumeUntilFirstContact(VersionVector estimate) {
    if (lastReceived.at() == Timing.NEVER) {
      acknowledged = Acknowledgement.assumed(estimate, context.incarnation());
    }
  }

  VersionVector known() {
    return acknowledged.known();
  }

  /** Returns whether this node has received values since it last sent a message to the peer. */
  boolean hasUnsentValues() {
    return replica.version() > lastSent.update().version();
  }

  boolean isMissingValues() {
    return replica.hasUpdatesFor(known());
  }

  boolean hasAcknowledgedAll() {
    return acknowledged.isCurrent() && !isMissingValues();
  }

  boolean isInSync() {
    return acknowledged.isCurrent() && known().equals(replica.known());
  }

  /** Returns whether the peer is still out of sync this long after the latest message to it. */
  boolean needsRepair(long timeoutMillis) {
    return timing.hasElapsed(timeoutMillis + transmissionMillis(), lastSent.at()) && !isInSync();
  }

  long transmissionMillis() {
    return lastSent.update().transmissionMillis();
  }

  /** Returns whether the peer is a leaf that currently sends its values to all other leaves. */
  boolean isFallingBack() {
    return lastReceived.suspectsHub()
        && !timing.hasElapsed(2 * timing.suspicionMillis(), lastReceived.at());
  }
}
