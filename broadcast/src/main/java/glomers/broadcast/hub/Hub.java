package glomers.broadcast.hub;

import glomers.core.node.Context;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * The center of the star. Once per round, the hub sends all new values to every leaf. The leaf that
 * reported a value receives it too, as its acknowledgement.
 */
final class Hub implements Role {

  private final Context context;
  private final Timing timing;
  private final Collection<Peer> leaves;
  private final CongestionDetector congestion = new CongestionDetector();

  private long nextRoundAt;
  private boolean hasExtraRound;

  Hub(Context context, Timing timing, Collection<Peer> leaves) {
    this.context = context;
    this.timing = timing;
    this.leaves = leaves;
    nextRoundAt = timing.now();
    round();
    repair();
  }

  private void round() {
    // Under congestion, longer rounds carry the same values in fewer messages.
    long interval = timing.roundMillis() + congestion.backoffMillis();
    nextRoundAt = Math.max(timing.now(), nextRoundAt + interval);
    hasExtraRound = false;
    context.after(Duration.ofMillis(nextRoundAt - timing.now()), this::round);
    sendNewValues();
  }

  private void sendNewValues() {
    leaves.stream().filter(Peer::hasUnsentValues).forEach(leaf -> leaf.push(this));
  }

  @Override
  public void onClientValue() {
    if (timing.isDirect()) { // otherwise, the next round carries the value
      sendNewValues();
    }
  }

  @Override
  public void onGossip(Peer leaf, Gossip gossip) {
    congestion.observe(leaf, gossip, timing.now());
    if (!gossip.segments().isEmpty() && !timing.isDirect() && !congestion.isCongested()) {
      scheduleExtraRoundIfLate();
    }
  }

  /** Adds one short round, so that a report that just missed a round need not wait a full one. */
  private void scheduleExtraRoundIfLate() {
    long waitMillis = nextRoundAt - timing.now();
    long longWaitMillis = Math.max(2 * timing.marginMillis(), timing.roundMillis() * 3 / 4);
    if (waitMillis > longWaitMillis && !hasExtraRound) {
      hasExtraRound = true;
      context.after(Duration.ofMillis(timing.marginMillis()), this::sendNewValues);
    }
  }

  /** Runs anti-entropy with one leaf that is out of sync and will not be part of the next round. */
  private void repair() {
    List<Peer> overdue =
        leaves.stream()
            .filter(leaf -> !leaf.hasUnsentValues())
            .filter(leaf -> leaf.needsRepair(timing.retransmitMillis(congestion.isCongested())))
            .toList();
    if (!overdue.isEmpty()) {
      overdue.get(context.random().nextInt(overdue.size())).pushPull(this);
    }
    context.after(Timing.TICK, this::repair);
  }

  @Override
  public long reportDelayMillis() {
    return nextRoundAt - timing.marginMillis() - timing.now();
  }
}
