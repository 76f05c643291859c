package glomers.bench.checker.txn;

import glomers.bench.text.PlainText;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The consistency models that Elle supports, under Elle's names, with their implications and the
 * anomalies that each one forbids. Weaker models come first. The models from {@link
 * #SESSION_SERIALIZABLE} onward preserve session order.
 *
 * <p>Every model requires that a reply matches the transaction that was sent, that every value read
 * was written by some transaction, and that a transaction reads its own writes.
 *
 * <p>The implications are Elle's, with one exception. Here, {@link #MONOTONIC_ATOMIC_VIEW}, {@link
 * #READ_ATOMIC} and {@link #CAUSAL} include session order, as in the axioms of Biswas and Enea ("On
 * the Complexity of Checking Transactional Consistency", OOPSLA 2019). They therefore follow from
 * {@link #STRONG_SESSION_SNAPSHOT_ISOLATION} and stronger models, but not from models without
 * session order, such as {@link #SERIALIZABLE}. Each of the three rejects every history that Elle
 * rejects under the model of the same name.
 */
public enum ConsistencyModel {
  /** No write cycle (Adya, "Weak Consistency", 1999). */
  READ_UNCOMMITTED("read-uncommitted PL-1", "G0 duplicate-elements cyclic-versions"),

  /** No aborted read, no intermediate read, and no cycle of reads and writes (Adya). */
  READ_COMMITTED("read-committed PL-2", "G1", READ_UNCOMMITTED),

  /**
   * Once a transaction has seen one write of another transaction, its later reads see all of them
   * (Bailis et al., "Highly Available Transactions", 2013; the "read committed" axiom of Biswas and
   * Enea).
   */
  MONOTONIC_ATOMIC_VIEW("monotonic-atomic-view", "", READ_COMMITTED),

  /**
   * A transaction sees all writes of the transactions that it read from, and of the earlier
   * transactions in its session. Two reads of one key therefore agree.
   */
  READ_ATOMIC("read-atomic", "internal G1a future-read", MONOTONIC_ATOMIC_VIEW),

  /**
   * Transactional causal consistency: a transaction sees every write that precedes it through any
   * chain of sessions and reads.
   */
  CAUSAL("causal-cerone", "internal G1a", READ_ATOMIC),

  /** No other write of a key comes between a transaction's read and its own write (Adya). */
  CURSOR_STABILITY("cursor-stability PL-CS", "G1 G-cursor lost-update", READ_COMMITTED),

  /** Monotonic view (Adya). */
  MONOTONIC_VIEW("monotonic-view PL-2L", "G1 G-monotonic", READ_COMMITTED),

  /** Every read comes from a snapshot, and later reads never use an older snapshot (Adya). */
  MONOTONIC_SNAPSHOT_READ("monotonic-snapshot-read PL-MSR", "G1 G-MSR", READ_COMMITTED),

  /**
   * A transaction that sees another transaction also sees everything that the other one depends on
   * (Adya).
   */
  CONSISTENT_VIEW("consistent-view PL-2+", "G1 G-single", CURSOR_STABILITY, MONOTONIC_VIEW),

  /** Consistent view, and a transaction sees everything that committed before it began (Adya). */
  FORWARD_CONSISTENT_VIEW("forward-consistent-view PL-FCV", "G1 G-SIb", CONSISTENT_VIEW),

  /** Read atomic without lost updates (Cerone, Bernardi and Gotsman, CONCUR 2015). */
  UPDATE_ATOMIC("update-atomic", "lost-update", READ_ATOMIC),

  /** Snapshots are causally consistent, and two writers of a key are never concurrent (Cerone). */
  PARALLEL_SNAPSHOT_ISOLATION("parallel-snapshot-isolation", "internal G1a", CAUSAL, UPDATE_ATOMIC),

  /** Every transaction sees a prefix of a single commit order (Cerone). */
  PREFIX("prefix", "internal G1a", CAUSAL),

  /** Prefix consistency, and two writers of a key are never concurrent (Cerone; Adya's PL-SI). */
  SNAPSHOT_ISOLATION(
      "snapshot-isolation PL-SI",
      "internal G1 G-SI G-nonadjacent",
      FORWARD_CONSISTENT_VIEW,
      MONOTONIC_ATOMIC_VIEW,
      MONOTONIC_SNAPSHOT_READ,
      PARALLEL_SNAPSHOT_ISOLATION,
      PREFIX),

  /**
   * Forbids every cycle except those that involve predicate reads, which these workloads do not
   * have (Adya).
   */
  REPEATABLE_READ(
      "repeatable-read PL-2.99", "G1 G2-item lost-update", CURSOR_STABILITY, MONOTONIC_ATOMIC_VIEW),

  /** The writers are serializable, even together with any single read-only transaction (Adya). */
  UPDATE_SERIALIZABLE("update-serializable PL-3U", "G1 G-update", FORWARD_CONSISTENT_VIEW),

  /** Some serial order of all transactions explains every read. */
  VIEW_SERIALIZABLE("view-serializable", ""),

  /**
   * Serializability, ignoring session order. Clients cannot distinguish it from view
   * serializability by their reads.
   */
  SERIALIZABLE(
      "serializable PL-3 conflict-serializable",
      "internal G1 G2",
      REPEATABLE_READ,
      UPDATE_SERIALIZABLE,
      SNAPSHOT_ISOLATION,
      VIEW_SERIALIZABLE),

  /** One-copy serializability: a replicated store behaves like one serializable store. */
  ONE_COPY_SERIALIZABLE("1SR", ""),

  /** One-copy serializability that preserves session order (Zuikeviciute and Pedone). */
  SESSION_SERIALIZABLE("session-serializable", "", ONE_COPY_SERIALIZABLE),

  /** Read uncommitted, where sessions count as dependencies. */
  STRONG_SESSION_READ_UNCOMMITTED(
      "strong-session-read-uncommitted strong-session-PL-1", "G0-process", READ_UNCOMMITTED),

  /** Read committed, where sessions count as dependencies. */
  STRONG_SESSION_READ_COMMITTED(
      "strong-session-read-committed strong-session-PL-2",
      "G1c-process",
      READ_COMMITTED,
      STRONG_SESSION_READ_UNCOMMITTED),

  /** Read uncommitted, where real time counts as a dependency. */
  STRONG_READ_UNCOMMITTED(
      "strong-read-uncommitted strong-PL-1", "G0-realtime", STRONG_SESSION_READ_UNCOMMITTED),

  /** Read committed, where real time counts as a dependency. */
  STRONG_READ_COMMITTED(
      "strong-read-committed strong-PL-2",
      "G1c-realtime",
      STRONG_SESSION_READ_COMMITTED,
      STRONG_READ_UNCOMMITTED),

  /**
   * Snapshot isolation in which a transaction sees its session's earlier transactions (Daudjee and
   * Salem).
   */
  STRONG_SESSION_SNAPSHOT_ISOLATION(
      "strong-session-snapshot-isolation",
      "internal G1-process G-nonadjacent-process",
      SNAPSHOT_ISOLATION,
      STRONG_SESSION_READ_COMMITTED),

  /**
   * Snapshot isolation in which a transaction sees every transaction that ended before it began
   * (Daudjee and Salem).
   */
  STRONG_SNAPSHOT_ISOLATION(
      "strong-snapshot-isolation",
      "internal G1-realtime G-nonadjacent-realtime",
      STRONG_SESSION_SNAPSHOT_ISOLATION,
      STRONG_READ_COMMITTED),

  /** Serializability that preserves session order. */
  STRONG_SESSION_SERIALIZABLE(
      "strong-session-serializable",
      "G1-process G2-process",
      SERIALIZABLE,
      STRONG_SESSION_SNAPSHOT_ISOLATION),

  /** Once a session has seen a write, its later reads see that write too. A single-object model. */
  MONOTONIC_READS("monotonic-reads", ""),

  /** A session's writes take effect in order. A single-object model. */
  MONOTONIC_WRITES("monotonic-writes", ""),

  /** A session sees its own writes. A single-object model. */
  READ_YOUR_WRITES("read-your-writes", ""),

  /** A session's writes are ordered after the writes that it has read. A single-object model. */
  WRITES_FOLLOW_READS("writes-follow-reads", ""),

  /** All sessions see each session's writes in order. A single-object model. */
  PRAM("PRAM", "", MONOTONIC_READS, MONOTONIC_WRITES, READ_YOUR_WRITES),

  /** Causal memory. A single-object model. */
  CAUSAL_MEMORY("causal", "", WRITES_FOLLOW_READS, PRAM),

  /** There is a total order that preserves session order. A single-object model. */
  SEQUENTIAL("sequential", "", CAUSAL_MEMORY),

  /** There is a total order that preserves real-time order. A single-object model. */
  LINEARIZABLE("linearizable", "", SEQUENTIAL),

  /**
   * Serializability that preserves real-time order: a transaction that ended before another one
   * began is ordered first. Implies all other models.
   */
  STRICT_SERIALIZABLE(
      "strict-serializable PL-SS strong-serializable",
      "G1 G1c-realtime G2-realtime",
      SERIALIZABLE,
      LINEARIZABLE,
      STRONG_SNAPSHOT_ISOLATION,
      STRONG_SESSION_SERIALIZABLE,
      SESSION_SERIALIZABLE);

  private final List<String> names;
  private final List<String> proscribed;

  /** A bit set of this model and all models that it implies in Elle's table. */
  private final long implied;

  /** Creates a model. Its names and its forbidden anomalies are given as space-separated lists. */
  ConsistencyModel(String names, String proscribed, ConsistencyModel... weakened) {
    this.names = List.of(names.split(" "));
    this.proscribed = proscribed.isEmpty() ? List.of() : List.of(proscribed.split(" "));
    implied =
        Arrays.stream(weakened).mapToLong(each -> each.implied).reduce(bit(), (a, b) -> a | b);
  }

  private long bit() {
    return 1L << ordinal();
  }

  private boolean keepsSessions() {
    return this == MONOTONIC_ATOMIC_VIEW
        || this == READ_ATOMIC
        || this == CAUSAL
        || compareTo(SESSION_SERIALIZABLE) >= 0;
  }

  /** Returns Elle's name for this model, preferring the descriptive name to an abbreviation. */
  public String modelName() {
    return names.getFirst();
  }

  /**
   * Returns the anomalies that Elle forbids under this model, in addition to those of weaker
   * models.
   */
  public List<String> proscribed() {
    return proscribed;
  }

  /**
   * Returns whether every history that satisfies this model also satisfies the other one. A model
   * implies itself.
   */
  public boolean implies(ConsistencyModel other) {
    return (keepsSessions() || !other.keepsSessions()) && (implied & other.bit()) != 0;
  }

  /**
   * Returns the models that are equivalent to {@link #SERIALIZABLE} when only reads are observable
   * and there are no predicate reads.
   */
  public static Set<ConsistencyModel> serial() {
    return EnumSet.of(REPEATABLE_READ, VIEW_SERIALIZABLE, ONE_COPY_SERIALIZABLE);
  }

  /** Returns the given models and all models that they imply in Elle's table. */
  public static Set<ConsistencyModel> impliedByElle(Collection<ConsistencyModel> models) {
    Set<ConsistencyModel> all = EnumSet.allOf(ConsistencyModel.class);
    all.removeIf(weaker -> models.stream().noneMatch(model -> (model.implied & weaker.bit()) != 0));
    return all;
  }

  /**
   * Finds a model by any of its names in Elle.
   *
   * @throws IllegalArgumentException if the name is unknown; the message lists the known ones
   */
  public static ConsistencyModel named(String name) {
    for (ConsistencyModel model : values()) {
      if (model.names.contains(name)) {
        return model;
      }
    }
    List<String> known = Arrays.stream(values()).map(ConsistencyModel::modelName).toList();
    throw new IllegalArgumentException(
        PlainText.format(
            "unknown consistency model \"%s\"; known: %s", name, String.join(", ", known)));
  }
}
