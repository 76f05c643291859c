package glomers.broadcast.hub;

/**
 * Decides whether a leaf suspects that the hub has crashed or is unreachable.
 *
 * <p>The timeout runs only while an acknowledgement is outstanding. It restarts whenever the hub
 * acknowledges another of this leaf's values. A message with a long round trip shows that the hub
 * is slow rather than gone, and suspends the suspicion.
 */
final class FailureDetector {

  private static final long SLOW_ROUND_TRIP_MILLIS = 1_000;

  /** How long the hub counts as slow. It is below the 3 s in which a value must have spread. */
  private static final long SLOW_PERIOD_MILLIS = 2_500;

  private final Timing timing;
  private final Peer hub;
  private final String incarnation;

  private long acknowledged;
  private boolean isWaiting;
  private long waitingSince;
  private long slowAt = Timing.NEVER;
  private boolean suspectsHub;

  FailureDetector(Timing timing, Peer hub, String incarnation) {
    this.timing = timing;
    this.hub = hub;
    this.incarnation = incarnation;
  }

  /** Records a message from the hub. Its echo is valid only if the hub knows this incarnation. */
  void observe(Gossip gossip) {
    if (gossip.incarnations().contains(incarnation)
        && timing.hasElapsed(SLOW_ROUND_TRIP_MILLIS, gossip.echoMillis())) {
      slowAt = timing.now();
    }
  }

  /** Reevaluates the suspicion. The leaf calls this on every tick. */
  void update() {
    long previouslyAcknowledged = acknowledged;
    acknowledged = hub.acknowledged().known().get(incarnation);
    if (!isWaiting || acknowledged > previouslyAcknowledged) {
      waitingSince = timing.now();
    }
    isWaiting = hub.isMissingValues() || !hub.acknowledged().isCurrent();
    long timeoutMillis = timing.suspicionMillis() + hub.lastUpdate().transmissionMillis();
    suspectsHub = isWaiting && timing.hasElapsed(timeoutMillis, waitingSince) && !isHubSlow();
  }

  boolean suspectsHub() {
    return suspectsHub;
  }

  boolean isHubSlow() {
    return !timing.hasElapsed(SLOW_PERIOD_MILLIS, slowAt);
  }
}
