package glomers.broadcast.hub;

import glomers.core.node.Context;
import java.util.Collection;
import java.util.List;

/**
 * Any node other than the hub. A leaf batches its clients' values into one <em>report</em> per
 * round, timed to reach the hub just before the round starts.
 *
 * <p>While a leaf suspects the hub, it also sends its values directly to the other leaves. No new
 * hub is elected, because merging sets is safe with any number of senders.
 */
final class Leaf extends Role {

  private final Peer hub;
  private final List<Peer> otherLeaves;
  private final FailureDetector detector;

  private ReportSchedule schedule;
  private boolean isReportScheduled;
  private long lastFallbackAt = Timing.NEVER;

  Leaf(Context context, Timing timing, Replica replica, Peer hub, Collection<Peer> peers) {
    super(context, timing, replica);
    this.hub = hub;
    this.otherLeaves = peers.stream().filter(peer -> peer != hub).toList();
    this.detector = new FailureDetector(timing, hub, context.incarnation());
    schedule = new ReportSchedule(timing, 0); // arbitrary until the hub replies
    pushPullWith(hub); // a restarted leaf needs the hub's values
    tick();
  }

  @Override
  void scheduleReport() {
    if (!isReportScheduled) {
      isReportScheduled = true;
      context.after(schedule.timeUntilReport(), this::report);
    }
  }

  private void report() {
    isReportScheduled = false;
    pushTo(hub);
  }

  @Override
  void adjustTiming(Peer sender, Gossip gossip) {
    if (sender == hub) {
      schedule = ReportSchedule.announcedIn(gossip, timing);
      detector.observe(gossip);
    }
  }

  private void tick() {
    detector.update();
    if (!isReportScheduled && hub.needsRepair(timing.retransmitMillis(detector.isHubSlow()))) {
      pushPullWith(hub);
    }
    // The fallback is rate-limited, because a slow hub looks like a crashed one. If every report
    // went to all leaves, a false suspicion would multiply the load that caused it.
    if (detector.suspectsHub() && timing.hasElapsed(timing.suspicionMillis(), lastFallbackAt)) {
      fallBack();
    }
    context.after(Timing.TICK, this::tick);
  }

  private void fallBack() {
    List<Peer> targets = otherLeaves.stream().filter(leaf -> !leaf.isInSync()).toList();
    if (!targets.isEmpty() && !hub.isMissingValues()) {
      // This leaf has nothing to spread, and one peer is enough to catch up from.
      targets = List.of(targets.get(context.random().nextInt(targets.size())));
    }
    for (Peer leaf : targets) {
      lastFallbackAt = timing.now();
      if (leaf.isFallingBack()) {
        pushTo(leaf); // its own fallback will serve as the reply
      } else {
        pushPullWith(leaf);
      }
    }
  }

  /** Guesses that an unknown leaf has the hub's values, so that a first message stays small. */
  @Override
  Update prepareUpdate(Peer peer) {
    peer.assumeUntilFirstContact(hub.acknowledged().known());
    return super.prepareUpdate(peer);
  }

  @Override
  boolean suspectsHub() {
    return detector.suspectsHub();
  }
}
