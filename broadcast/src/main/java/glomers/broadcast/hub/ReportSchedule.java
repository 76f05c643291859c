package glomers.broadcast.hub;

import java.time.Duration;

/**
 * The times at which a leaf may report: one slot per round, so that a report reaches the hub just
 * before the round starts. The clocks need not be synchronized.
 *
 * @param slotMillis the time of any one slot, on the leaf's clock
 */
record ReportSchedule(Timing timing, long slotMillis) {

  /**
   * Reads the schedule from the hub's message. A report sent at {@code echoMillis} would have
   * arrived just as that message left, and the hub wants reports {@code reportDelayMillis} later
   * than that.
   */
  static ReportSchedule announcedIn(Gossip gossip, Timing timing) {
    return new ReportSchedule(timing, gossip.echoMillis() + gossip.reportDelayMillis());
  }

  /** Returns the time until the next slot, or zero if a late report can still make its round. */
  Duration timeUntilReport() {
    long sinceSlot = Math.floorMod(timing.now() - slotMillis, timing.roundMillis());
    boolean isInTime = sinceSlot < timing.marginMillis();
    return Duration.ofMillis(isInTime ? 0 : timing.roundMillis() - sinceSlot);
  }
}
