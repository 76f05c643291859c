package glomers.counter;

import static glomers.core.node.Hardship.CLOCK;
import static glomers.core.node.Hardship.KILL;
import static glomers.core.node.Hardship.ONE_WAY;
import static glomers.core.node.Hardship.REPETITION;

import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import java.time.Duration;

/**
 * What each step guarantees, in the order of the lesson's table. The bench's {@code swarm} command
 * tests these declarations.
 *
 * <p>{@link Promises#DEFAULTS} tolerates network faults and pauses. {@code REPETITION} is a retry
 * at the same node.
 */
final class Guarantees {

  private Guarantees() {}

  static Promises seqKv() {
    return Promises.DEFAULTS.alsoTolerating(KILL).underKills(Down.ALL, Durability.CLUSTER);
  }

  // The naive step sum declares nothing.

  static Promises gCounter() {
    return Promises.DEFAULTS;
  }

  /** Declares no freshness, because an add may need one round for each peer to reach a node. */
  static Promises turns() {
    return Promises.DEFAULTS
        .alsoTolerating(ONE_WAY, CLOCK, REPETITION, KILL)
        .underKills(Down.ALL_BUT_ONE, Durability.SURVIVORS)
        .totallyAvailable();
  }

  /** The bound on stale reads holds for up to 25 nodes. */
  static Promises quiescent(Duration round, Options options) {
    return turns()
        .freshWithin(Duration.ofMillis(Math.max(3_000, 12 * round.toMillis())))
        .withJournal(options);
  }
}
