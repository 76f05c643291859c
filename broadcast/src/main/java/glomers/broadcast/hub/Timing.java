package glomers.broadcast.hub;

import glomers.core.node.Context;
import java.time.Duration;

/** The node's clock in milliseconds, and the timeouts that depend on the length of a round. */
record Timing(Context context, long configuredRoundMillis) {

  /** How often a node checks its timeouts. */
  static final Duration TICK = Duration.ofMillis(100);

  /** A time before all others, for events that have not happened yet. */
  static final long NEVER = Long.MIN_VALUE;

  long now() {
    return context.nanoTime() / 1_000_000;
  }

  /** Returns whether more than {@code millis} have passed since the given time. */
  boolean hasElapsed(long millis, long since) {
    return since < now() - millis;
  }

  /** Returns whether values go directly to all nodes. The hub still relays them once a second. */
  boolean isDirect() {
    return configuredRoundMillis == 0;
  }

  long roundMillis() {
    return isDirect() ? 1_000 : configuredRoundMillis;
  }

  /**
   * Returns how long before a round the reports should reach the hub. The minimum of 50 ms is the
   * scheduling delay of 25 nodes that wake at the same time on two cores.
   */
  long marginMillis() {
    return Math.max(50, roundMillis() / 8);
  }

  /** Returns how long to wait for an acknowledgement before retransmitting. */
  long retransmitMillis(boolean isCongested) {
    return (roundMillis() + 500) * (isCongested ? 3 : 1);
  }

  /** Returns how long a peer may stay silent before it is asked for an acknowledgement. */
  long silenceMillis() {
    return roundMillis() + 2_000;
  }

  /**
   * Returns how long a leaf waits before it suspects the hub. A value waits up to one round at the
   * leaf and one at the hub; the extra second allows for the network and a busy machine.
   */
  long suspicionMillis() {
    return 2 * configuredRoundMillis + 1_000;
  }
}
