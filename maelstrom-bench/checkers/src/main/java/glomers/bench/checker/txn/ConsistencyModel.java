package glomers.bench.checker.txn;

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
 * session order, such as {@link #SERIALIZABLE}. None of them accepts a history that Elle rejects
 * under the same name.
 */
public enum ConsistencyModel {
  /** No write cycle (Adya, "Weak Consistency", 1999). */
  READ_UNCOMMITTED("read-uncommitted PL-1", "G0 duplicate-elements cyclic-versions"),

  /** No aborted read, no intermediate read, and no cycle of reads and writes (Adya). */
  READ_COMMITTED("read-committed PL-2", "G1", READ_UNCOMMITTED),

  /**
   * Once a transaction has read something of another, its later reads miss nothing of that other
   * one (Bailis and others, "Highly Available Transactions", 2013; the axiom "read committed" of
   * Biswas and Enea).
   */
  MONOTONIC_ATOMIC_VIEW("monotonic-atomic-view", "", READ_COMMITTED),

  /**
   * A transaction sees all writes of those that it read from, and of its own session. So two reads
   * of one key agree.
   */
  READ_ATOMIC("read-atomic", "internal G1a future-read", MONOTONIC_ATOMIC_VIEW),

  /**
   * No read misses anything that happened before the transaction through any chain of sessions and
   * reads: transactional causal consistency.
   */
  CAUSAL("causal-cerone", "internal G1a", READ_ATOMIC),

  /** No other write of a key comes between a transaction's read and its own write (Adya). */
  CURSOR_STABILITY("cursor-stability PL-CS", "G1 G-cursor lost-update", READ_COMMITTED),

  /** Monotonic view (Adya). */
  MONOTONIC_VIEW("monotonic-view PL-2L", "G1 G-monotonic", READ_COMMITTED),

  /** Each read is of a snapshot, and the snapshots get no older (Adya). */
  MONOTONIC_SNAPSHOT_READ("monotonic-snapshot-read PL-MSR", "G1 G-MSR", READ_COMMITTED),

  /** A transaction that sees another also sees all that the other depends on (Adya). */
  CONSISTENT_VIEW("consistent-view PL-2+", "G1 G-single", CURSOR_STABILITY, MONOTONIC_VIEW),

  /** The same, and a transaction sees all that had committed when it began (Adya). */
  FORWARD_CONSISTENT_VIEW("forward-consistent-view PL-FCV", "G1 G-SIb", CONSISTENT_VIEW),

  /** Read atomic without lost updates (Cerone, Bernardi and Gotsman, CONCUR 2015). */
  UPDATE_ATOMIC("update-atomic", "lost-update", READ_ATOMIC),

  /** Causally consistent snapshots, and one of two writers of a key sees the other (Cerone). */
  PARALLEL_SNAPSHOT_ISOLATION("parallel-snapshot-isolation", "internal G1a", CAUSAL, UPDATE_ATOMIC),

  /** All transactions see prefixes of one order of commits (Cerone). */
  PREFIX("prefix", "internal G1a", CAUSAL),

  /** The same, and one of two writers of a key sees the other (Cerone; Adya's PL-SI). */
  SNAPSHOT_ISOLATION(
      "snapshot-isolation PL-SI",
      "internal G1 G-SI G-nonadjacent",
      FORWARD_CONSISTENT_VIEW,
      MONOTONIC_ATOMIC_VIEW,
      MONOTONIC_SNAPSHOT_READ,
      PARALLEL_SNAPSHOT_ISOLATION,
      PREFIX),

  /** Only predicate reads may form cycles, and these workloads have none (Adya). */
  REPEATABLE_READ(
      "repeatable-read PL-2.99", "G1 G2-item lost-update", CURSOR_STABILITY, MONOTONIC_ATOMIC_VIEW),

  /** The writers are serializable, also together with any one reader (Adya). */
  UPDATE_SERIALIZABLE("update-serializable PL-3U", "G1 G-update", FORWARD_CONSISTENT_VIEW),

  /** Some order of all transactions, executed one by one, explains every read. */
  VIEW_SERIALIZABLE("view-serializable", ""),

  /** Equal to view serializability as far as reads can show. Sessions are not kept. */
  SERIALIZABLE(
      "serializable PL-3 conflict-serializable",
      "internal G1 G2",
      REPEATABLE_READ,
      UPDATE_SERIALIZABLE,
      SNAPSHOT_ISOLATION,
      VIEW_SERIALIZABLE),

  /** One-copy serializable: the same for replicas. */
  ONE_COPY_SERIALIZABLE("1SR", ""),

  /** One-copy serializable by an order that keeps sessions (Zuikeviciute and Pedone). */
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
   * Snapshot isolation, where a transaction sees what its session did before (Daudjee and Salem).
   */
  STRONG_SESSION_SNAPSHOT_ISOLATION(
      "strong-session-snapshot-isolation",
      "internal G1-process G-nonadjacent-process",
      SNAPSHOT_ISOLATION,
      STRONG_SESSION_READ_COMMITTED),

  /** Snapshot isolation, where a transaction sees all that had ended before (Daudjee and Salem). */
  STRONG_SNAPSHOT_ISOLATION(
      "strong-snapshot-isolation",
      "internal G1-realtime G-nonadjacent-realtime",
      STRONG_SESSION_SNAPSHOT_ISOLATION,
      STRONG_READ_COMMITTED),

  /** Serializable by an order that keeps sessions. */
  STRONG_SESSION_SERIALIZABLE(
      "strong-session-serializable",
      "G1-process G2-process",
      SERIALIZABLE,
      STRONG_SESSION_SNAPSHOT_ISOLATION),

  /** A write that was seen is seen by later reads of the session; about single objects. */
  MONOTONIC_READS("monotonic-reads", ""),

  /** A session's writes take effect in order; about single objects. */
  MONOTONIC_WRITES("monotonic-writes", ""),

  /** A session sees its own writes; about single objects. */
  READ_YOUR_WRITES("read-your-writes", ""),

  /** A session's writes come after what it had read; about single objects. */
  WRITES_FOLLOW_READS("writes-follow-reads", ""),

  /** Everybody sees one session's writes in order; about single objects. */
  PRAM("PRAM", "", MONOTONIC_READS, MONOTONIC_WRITES, READ_YOUR_WRITES),

  /** Causal memory; about single objects. */
  CAUSAL_MEMORY("causal", "", WRITES_FOLLOW_READS, PRAM),

  /** One order that keeps sessions; about single objects. */
  SEQUENTIAL("sequential", "", CAUSAL_MEMORY),

  /** One order that keeps real time; about single objects. */
  LINEARIZABLE("linearizable", "", SEQUENTIAL),

  /**
   * Serializable by an order that keeps real time: what ended before another transaction began
   * comes before it. Implies all others.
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
  private final List<ConsistencyModel> weakened;

  /** One bit for itself and for each model that follows from it by Elle's table. */
  private final long implied;

  /** Spaces separate the name from its aliases, and the anomalies from each other. */
  ConsistencyModel(String names, String proscribed, ConsistencyModel... weakened) {
    this.names = List.of(names.split(" "));
    this.proscribed = proscribed.isEmpty() ? List.of() : List.of(proscribed.split(" "));
    this.weakened = List.of(weakened);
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

  /** Elle's name for it; if there are several, the one in plain words. */
  public String modelName() {
    return names.getFirst();
  }

  /** Other names that Elle has for it. */
  public List<String> aliases() {
    return names.subList(1, names.size());
  }

  /** The models that directly follow from it by Elle's table. */
  public List<ConsistencyModel> weakened() {
    return weakened;
  }

  /** The anomalies that Elle directly holds against it, beside those of the weaker models. */
  public List<String> proscribed() {
    return proscribed;
  }

  /** Whether a history that keeps this model keeps that one too. A model implies itself. */
  public boolean implies(ConsistencyModel other) {
    return (keepsSessions() || !other.keepsSessions()) && (implied & other.bit()) != 0;
  }

  /** The models that imply no other. A history that breaks all of them breaks every model. */
  public static Set<ConsistencyModel> weakest() {
    Set<ConsistencyModel> weakest = EnumSet.allOf(ConsistencyModel.class);
    weakest.removeIf(
        model -> weakest.stream().anyMatch(other -> other != model && model.implies(other)));
    return weakest;
  }

  /**
   * The models that are the same as {@link #SERIALIZABLE} where nobody sees more than what was
   * read, and nobody reads by a predicate.
   */
  public static Set<ConsistencyModel> serial() {
    return EnumSet.of(REPEATABLE_READ, VIEW_SERIALIZABLE, ONE_COPY_SERIALIZABLE);
  }

  /** These models, and all that follow from them by Elle's own table. */
  public static Set<ConsistencyModel> impliedByElle(Collection<ConsistencyModel> models) {
    Set<ConsistencyModel> all = EnumSet.allOf(ConsistencyModel.class);
    all.removeIf(weaker -> models.stream().noneMatch(model -> (model.implied & weaker.bit()) != 0));
    return all;
  }

  /**
   * Finds a model by one of Elle's names for it.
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
        "unknown consistency model \"%s\"; known: %s".formatted(name, String.join(", ", known)));
  }
}
