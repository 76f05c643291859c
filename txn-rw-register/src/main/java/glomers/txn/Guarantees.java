package glomers.txn;

import static glomers.core.node.Hardship.CLOCK;
import static glomers.core.node.Hardship.KILL;
import static glomers.core.node.Hardship.ONE_WAY;
import static glomers.core.node.Hardship.REPETITION;

import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import java.time.Duration;
import java.util.List;

/**
 * What each step guarantees, in the order of the lesson's table. The bench's {@code swarm} command
 * tests these declarations.
 *
 * <p>{@link Promises#DEFAULTS} tolerates network faults and pauses. {@code REPETITION} is a retry
 * at the same node. The second argument of {@code consistent} is the model that holds after
 * crashes.
 */
final class Guarantees {

  private static final List<String> READ_UNCOMMITTED = List.of("read-uncommitted");
  private static final List<String> READ_COMMITTED = List.of("read-committed");
  private static final List<String> CAUSAL = List.of("causal-cerone");

  private Guarantees() {}

  // The naive steps one-node and last-writer declare nothing.

  static Promises readUncommitted() {
    return Promises.DEFAULTS.totallyAvailable().consistent(READ_UNCOMMITTED, List.of());
  }

  static Promises readCommitted() {
    return Promises.DEFAULTS.totallyAvailable().consistent(READ_COMMITTED, List.of());
  }

  /** A node that aborts transactions is not totally available. */
  static Promises optimistic(boolean aborts) {
    return aborts ? Promises.DEFAULTS.consistent(READ_COMMITTED, List.of()) : readCommitted();
  }

  /** A crash can undo what a client has read, so only read committed holds after crashes. */
  static Promises wholeState() {
    return Promises.DEFAULTS
        .alsoTolerating(KILL)
        .underKills(Down.ALL_BUT_ONE, Durability.SURVIVORS)
        .totallyAvailable()
        .consistent(CAUSAL, READ_COMMITTED);
  }

  /** With a disk, causal consistency also holds after crashes. */
  static Promises deltas(Options options) {
    return Promises.DEFAULTS
        .alsoTolerating(ONE_WAY, CLOCK, REPETITION, KILL)
        .underKills(Down.ALL_BUT_ONE, Durability.SURVIVORS)
        .totallyAvailable()
        .consistent(CAUSAL, options.hasDisk() ? CAUSAL : READ_COMMITTED)
        .freshWithin(Duration.ofSeconds(3))
        .withJournal(options);
  }
}
