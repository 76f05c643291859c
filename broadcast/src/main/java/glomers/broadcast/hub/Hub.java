package glomers.broadcast.hub;

import glomers.core.node.Context;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * The center of the star. Once per round, the hub sends all new values to every leaf. The leaf that
 * reported a value receives it too, as its acknowledgement.
 */
final class Hub extends Role {

  private final Collection<Peer> leaves;
  private final CongestionDetector congestion = new CongestionDetector();

  private long nextRoundAt;

  /** The regular round that the latest extra round preceded. Each gets at most one. */
  private long extraRoundBefore = Timing.NEVER;

  Hub(Context context, Timing timing, Replica replica, Collection<Peer> leaves) {
    super(context, timing, replica);
    this.leaves = leaves;
    nextRoundAt = timing.now();
    round();
    repair();
  }

  private void round() {
    // Under congestion, longer rounds carry the same values in fewer messages.
    long interval = timing.roundMillis() + congestion.backoffMillis();
    nextRoundAt = Math.max(timing.now(), nextRoundAt + interval);
    context.after(Duration.ofMillis(nextRoundAt - timing.now()), this::round);
    sendNewValues();
  }

  private void sendNewValues() {
    leaves.stream().filter(this::isInNextRound).forEach(this::pushTo);
  }

  /** Returns whether the hub has received values since its last message to a leaf. */
  private boolean isInNextRound(Peer leaf) {
    return !leaf.lastUpdate().known().covers(replica.known());
  }

  /** Runs anti-entropy with one leaf that is out of sync and will not be part of the next round. */
  private void repair() {
    List<Peer> overdue =
        leaves.stream()
            .filter(leaf -> !isInNextRound(leaf))
            .filter(leaf -> leaf.needsRepair(timing.retransmitMillis(congestion.isCongested())))
            .toList();
    if (!overdue.isEmpty()) {
      pushPullWith(overdue.get(context.random().nextInt(overdue.size())));
    }
    context.after(Timing.TICK, this::repair);
  }

  @Override
  void adjustTiming(Peer leaf, Gossip gossip) {
    congestion.observe(leaf, gossip, timing.now());
    if (!gossip.segments().isEmpty() && !timing.isDirect() && !congestion.isCongested()) {
      scheduleExtraRoundIfLate();
    }
  }

  /** Adds one short round, so that a report that just missed a round need not wait a full one. */
  private void scheduleExtraRoundIfLate() {
    long waitMillis = nextRoundAt - timing.now();
    long longWaitMillis = Math.max(2 * timing.marginMillis(), timing.roundMillis() * 3 / 4);
    if (waitMillis > longWaitMillis && extraRoundBefore != nextRoundAt) {
      extraRoundBefore = nextRoundAt;
      context.after(Duration.ofMillis(timing.marginMillis()), this::sendNewValues);
    }
  }

  @Override
  long reportDelayMillis() {
    return nextRoundAt - timing.marginMillis() - timing.now();
  }
}
