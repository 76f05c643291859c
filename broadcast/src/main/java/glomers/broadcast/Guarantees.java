package glomers.broadcast;

import static glomers.core.node.Hardship.CLOCK;
import static glomers.core.node.Hardship.KILL;
import static glomers.core.node.Hardship.ONE_WAY;
import static glomers.core.node.Hardship.REPETITION;
import static glomers.core.node.Hardship.REPETITION_ELSEWHERE;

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
 * at the same node, and {@code REPETITION_ELSEWHERE} a retry at another node.
 */
final class Guarantees {

  private Guarantees() {}

  // The naive steps list and flood declare nothing.

  static Promises retry() {
    return Promises.DEFAULTS.alsoTolerating(REPETITION, REPETITION_ELSEWHERE);
  }

  static Promises batch() {
    return retry();
  }

  static Promises gossip() {
    return Promises.DEFAULTS
        .alsoTolerating(ONE_WAY, CLOCK, REPETITION, REPETITION_ELSEWHERE, KILL)
        .underKills(Down.ALL_BUT_ONE, Durability.SURVIVORS)
        .totallyAvailable();
  }

  static Promises star() {
    return gossip();
  }

  static Promises hub(Duration round, Options options) {
    return gossip()
        .freshWithin(Duration.ofMillis(Math.max(3_000, 6 * round.toMillis())))
        .withJournal(options);
  }
}
