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
final class Leaf implements Role {

  private final Context context;
  private final Timing timing;
  private final Peer hub;
  private final List<Peer> otherLeaves;
  private final FailureDetector detector;

  private ReportSchedule schedule;
  private boolean isReportScheduled;
  private long lastFallbackAt = Timing.NEVER;

  Leaf(Context context, Timing timing, Peer hub, Collection<Peer> peers) {
    this.context = context;
    this.timing = timing;
    this.hub = hub;
    this.otherLeaves = peers.stream().filter(peer -> peer != hub).toList();
    this.detector = new FailureDetector(timing, hub, context.incarnation());
    schedule = new ReportSchedule(timing, 0); // arbitrary until the hub replies
    hub.pushPull(this); // a restarted leaf needs the hub's values
    tick();
  }

  @Override
  public void onClientValue() {
    if (timing.isDirect()) {
      hub.push(this);
      for (Peer leaf : otherLeaves) {
        leaf.assumeUntilFirstContact(hub.known());
        leaf.push(this);
      }
    } else if (!isReportScheduled) {
      isReportScheduled = true;
      context.after(schedule.timeUntilReport(), this::report);
    }
  }

  private void report() {
    isReportScheduled = false;
    hub.push(this);
  }

  @Override
  public void onGossip(Peer sender, Gossip gossip) {
    if (sender == hub) {
      schedule = ReportSchedule.announcedIn(gossip, timing);
      detector.observe(gossip);
    }
  }

  private void tick() {
    detector.update();
    if (!isReportScheduled && hub.needsRepair(timing.retransmitMillis(detector.isHubSlow()))) {
      hub.pushPull(this);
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
      leaf.assumeUntilFirstContact(hub.known());
      if (leaf.isFallingBack()) {
        leaf.push(this); // its own fallback will serve as the reply
      } else {
        leaf.pushPull(this);
      }
    }
  }

  @Override
  public boolean suspectsHub() {
    return detector.suspectsHub();
  }
}
