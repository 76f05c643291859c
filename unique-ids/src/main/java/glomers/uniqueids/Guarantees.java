package glomers.uniqueids;

import static glomers.core.node.Hardship.CLOCK;
import static glomers.core.node.Hardship.KILL;
import static glomers.core.node.Hardship.REPETITION;
import static glomers.core.node.Hardship.REPETITION_ELSEWHERE;

import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;

/**
 * What each step guarantees, in the order of the lesson's table. The bench's {@code swarm} command
 * tests these declarations.
 *
 * <p>{@link Promises#DEFAULTS} tolerates network faults and pauses. {@code REPETITION} is a retry
 * at the same node, and {@code REPETITION_ELSEWHERE} a retry at another node.
 */
final class Guarantees {

  private Guarantees() {}

  static Promises counting() {
    return Promises.DEFAULTS.totallyAvailable();
  }

  static Promises incarnation() {
    return Promises.DEFAULTS
        .alsoTolerating(CLOCK, REPETITION, REPETITION_ELSEWHERE, KILL)
        .underKills(Down.ALL, Durability.CLUSTER)
        .totallyAvailable();
  }
}
