package glomers.broadcast.hub;

import glomers.core.gossip.VersionVector;
import java.util.Set;

/** What this node has sent to another node, and what that node has acknowledged. */
final class Peer {

  private record Sent(long at, Update update) {}

  /** The offset is the peer's clock when it sent a message, minus this node's clock on arrival. */
  private record Received(long at, long clockOffsetMillis, boolean suspectsHub) {}

  final String name;
  private final Timing timing;
  private final Replica replica;

  private Acknowledgement acknowledged;
  private Sent lastSent = new Sent(Timing.NEVER, Update.NONE);
  private Received lastReceived = new Received(Timing.NEVER, 0, false);
  private long replyRequestedAt = Timing.NEVER;

  Peer(String name, String ownIncarnation, Timing timing, Replica replica) {
    this.timing = timing;
    this.name = name;
    this.replica = replica;
    acknowledged = new Acknowledgement(new VersionVector(), Set.of(ownIncarnation), false);
  }

  void onSent(Update update, boolean wantsReply) {
    lastSent = new Sent(timing.now(), update);
    if (wantsReply) {
      replyRequestedAt = timing.now();
    }
  }

  void onReceived(Gossip gossip) {
    acknowledged = acknowledged.after(gossip);
    long now = timing.now();
    lastReceived = new Received(now, gossip.sentAtMillis() - now, gossip.suspectsHub());
  }

  void assumeUntilFirstContact(VersionVector estimate) {
    if (lastReceived.at() == Timing.NEVER) {
      acknowledged = new Acknowledgement(estimate, acknowledged.incarnations(), false);
    }
  }

  Acknowledgement acknowledged() {
    return acknowledged;
  }

  Update lastUpdate() {
    return lastSent.update();
  }

  long echoMillis() {
    return timing.now() + lastReceived.clockOffsetMillis();
  }

  boolean isMissingValues() {
    return !acknowledged.known().covers(replica.known());
  }

  /** Returns whether the peer has confirmed that neither node is missing any values. */
  boolean isInSync() {
    return acknowledged.isCurrent() && acknowledged.known().equals(replica.known());
  }

  /** Returns whether the peer is still out of sync this long after the latest message to it. */
  boolean needsRepair(long timeoutMillis) {
    long waitMillis = timeoutMillis + lastUpdate().transmissionMillis();
    return timing.hasElapsed(waitMillis, lastSent.at()) && !isInSync();
  }

  boolean isSilent() {
    return timing.hasElapsed(timing.silenceMillis(), Math.max(lastReceived.at(), replyRequestedAt));
  }

  /** Returns whether the peer is a leaf that currently sends its values to all other leaves. */
  boolean isFallingBack() {
    return lastReceived.suspectsHub()
        && !timing.hasElapsed(2 * timing.suspicionMillis(), lastReceived.at());
  }
}
