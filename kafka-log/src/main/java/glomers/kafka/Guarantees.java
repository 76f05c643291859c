package glomers.kafka;

import static glomers.core.node.Hardship.CLOCK;
import static glomers.core.node.Hardship.KILL;
import static glomers.core.node.Hardship.ONE_WAY;
import static glomers.core.node.Hardship.REPETITION;
import static glomers.core.node.Hardship.REPETITION_ELSEWHERE;

import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import glomers.kafka.raft.server.QueueingDelay;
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

  // The naive step list declares nothing.

  static Promises linKv() {
    return Promises.DEFAULTS.alsoTolerating(ONE_WAY, KILL).underKills(Down.ALL, Durability.CLUSTER);
  }

  static Promises owner() {
    return Promises.DEFAULTS.alsoTolerating(ONE_WAY, REPETITION, REPETITION_ELSEWHERE);
  }

  static Promises clocks() {
    return Promises.DEFAULTS.alsoTolerating(ONE_WAY, REPETITION);
  }

  static Promises leader() {
    return Promises.DEFAULTS
        .alsoTolerating(ONE_WAY, REPETITION, REPETITION_ELSEWHERE, KILL)
        .underKills(Down.ALL_BUT_FIRST, Durability.CLUSTER);
  }

  static Promises raft(Options options) {
    return Promises.DEFAULTS
        .alsoTolerating(ONE_WAY, CLOCK, REPETITION, REPETITION_ELSEWHERE, KILL)
        .underKills(Down.MINORITY, Durability.CLUSTER)
        .freshWithin(Duration.ofSeconds(3))
        .upToLatency(QueueingDelay.MAX_LATENCY)
        .withJournal(options);
  }
}
