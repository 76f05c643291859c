package glomers.bench.checker.txn;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyList;
import glomers.bench.checker.Checker;
import glomers.bench.checker.Rule;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.Verdict.Outcome;
import glomers.bench.checker.Verdict.Undecided;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks histories of transactions on registers or lists. Each operation has the function {@code
 * txn} and the input {@code [["r", key, null], ["w", key, value], …]}, with {@code "append"}
 * instead of {@code "w"} for lists. The output of an acknowledged operation repeats the input with
 * the values or lists that were read, or null where there was none. Written values must be unique
 * within a key, and must not be null.
 *
 * <p>The verdict covers every {@link ConsistencyModel}. A history is valid if it satisfies the
 * required models, and if its final reads, if any, return the same values at all nodes. An
 * undecided history is not valid. For registers, the models up to causal consistency are always
 * decided. Serializability and the snapshot models are NP-complete, so their search may reach its
 * limit.
 *
 * <p>Each process is a session. A transaction of unknown outcome took effect if an acknowledged
 * transaction read from it. The models apply to final reads as to any other transaction.
 *
 * <p>Immutable and thread-safe.
 *
 * <p>For lists, every model that is decided or searched for registers is decided, and so are {@code
 * consistent-view} and {@code cursor-stability}. The snapshot isolation models and {@code
 * consistent-view} have one exception. If no read observed some appends, their order is unknown,
 * and the checker tries the order in which their transactions completed. The result may be unknown
 * if the model would hold only for a different order.
 *
 * <p>For registers, the models whose names start with {@code strong-}, and {@code
 * session-serializable}, are decided or searched only if they are required. Otherwise their result
 * is inferred from other models and from Elle's anomalies. {@code strong-serializable} is an alias
 * of {@code strict-serializable}, to which this restriction does not apply.
 *
 * <p>The checker differs from Elle in these ways:
 *
 * <ul>
 *   <li>It decides some weak models that Elle only infers, which is possible because every value
 *       written to a key is unique (Biswas and Enea, OOPSLA 2019).
 *   <li>For registers, it checks {@code internal} under all models. Elle checks it only for {@code
 *       read-atomic}, {@code serializable} and stronger models.
 *   <li>It reports a read of a value that no transaction wrote. Elle misses it in a register, and
 *       crashes on it in a list.
 *   <li>If a transaction reads null from a key and then reads a value from it, that is an anomaly
 *       under {@code read-atomic}, but only by the stricter rules. Maelstrom's version of Elle
 *       (0.2.2) treats null as an unknown value.
 * </ul>
 */
public final class TxnChecker implements Checker {
  /** The maximum length of an anomaly's {@linkplain Anomaly#reason reason}. */
  static final int MAX_REASON_CHARS = 250;

  private static final String ALWAYS_DECIDED =
      """
      read-uncommitted read-committed monotonic-atomic-view read-atomic causal-cerone prefix
      parallel-snapshot-isolation snapshot-isolation serializable repeatable-read view-serializable
      1SR strict-serializable
      """;

  /**
   * For registers, each of these models needs a separate search and is decided only on demand. For
   * lists, they are always decided.
   */
  private static final String DECIDED_ON_DEMAND =
      """
      strong-session-read-uncommitted strong-session-read-committed strong-read-uncommitted
      strong-read-committed strong-session-snapshot-isolation strong-snapshot-isolation
      session-serializable strong-session-serializable
      """;

  private static final String DECIDED_FOR_LISTS = "cursor-stability consistent-view";

  private static final String NEED_UNREAD_ORDER =
      """
      consistent-view parallel-snapshot-isolation snapshot-isolation
      strong-session-snapshot-isolation strong-snapshot-isolation
      """;

  private final boolean isOfLists;
  private final Set<ConsistencyModel> demanded;
  private final Deaths excuses;
  private final boolean decidesAll;

  /**
   * Creates a register checker that requires the given models.
   *
   * @param demanded the models that a valid history must satisfy; at least one
   */
  public TxnChecker(Collection<ConsistencyModel> demanded) {
    this(false, demanded, Deaths.NONE, true);
  }

  private TxnChecker(
      boolean isOfLists,
      Collection<ConsistencyModel> demanded,
      Deaths excuses,
      boolean decidesAll) {
    if (demanded.isEmpty()) {
      throw new IllegalArgumentException("A transaction checker needs a consistency model.");
    }
    this.isOfLists = isOfLists;
    this.demanded = EnumSet.copyOf(demanded);
    this.excuses = excuses;
    this.decidesAll = decidesAll;
  }

  /**
   * Creates a register checker that requires the named models.
   *
   * @param names Elle's names for the models
   * @throws IllegalArgumentException if a name is unknown
   */
  public static TxnChecker ofModels(Collection<String> names) {
    return new TxnChecker(names.stream().map(ConsistencyModel::named).toList());
  }

  /** Returns a copy that checks transactions on lists. */
  public TxnChecker ofLists() {
    return new TxnChecker(true, demanded, excuses, decidesAll);
  }

  /**
   * Returns the models that are always checked for registers, as opposed to being inferred from the
   * results for other models.
   */
  public static Set<ConsistencyModel> decidedModels() {
    return models(ALWAYS_DECIDED);
  }

  /** Returns a copy that tolerates the loss of writes held only by a crashed node. */
  public TxnChecker excusing(Deaths deaths) {
    return new TxnChecker(isOfLists, demanded, deaths, decidesAll);
  }

  /**
   * Returns a copy that saves time on register histories: if no required model is stronger than
   * causal consistency, the stronger models are left undecided.
   */
  public TxnChecker decidingOnDemand() {
    return new TxnChecker(isOfLists, demanded, excuses, false);
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException if a value is written to the same key twice, or is null
   */
  @Override
  public Verdict check(List<Operation> operations) {
    TxnHistory history = new TxnHistory(operations, isOfLists);
    Findings findings = new Findings(isOfLists, modelsToDecide());
    ReadAnomalies.find(history, findings);
    if (isOfLists) {
      decideLists(history, findings);
    } else {
      decideRegisters(history, findings);
    }
    List<Anomaly> anomalies =
        new ArrayList<>(
            findings.found.anomalies(type -> findings.breaksAny(type.name(), demanded)));
    anomalies.replaceAll(anomaly -> anomaly.under(Rule.OURS));
    Map<String, Long> counts = findings.found.counts();
    counts.keySet().removeIf(type -> !findings.breaksAny(type, demanded));
    Optional<String> undecided = findings.whyUndecided(demanded);
    // Elle's rules need to be applied only if this checker did not accept the history, because they
    // are never stricter.
    if (!anomalies.isEmpty() || undecided.isPresent()) {
      new ElleInference(operations, isOfLists, demanded).attribute(anomalies, counts);
    }
    String convergence = "not-asked";
    if (history.transactions.stream().anyMatch(each -> each.operation.isFinal())) {
      AnomalyList divergences = Convergence.check(history, excuses);
      counts.putAll(divergences.counts());
      anomalies.addAll(divergences.anomalies());
      convergence = divergences.counts().isEmpty() ? "converged" : "not-converged";
    }
    anomalies.replaceAll(TxnChecker::withinLimit);
    return new Verdict(
        figures(history, findings, convergence, counts),
        anomalies,
        counts,
        undecided.map(reason -> new Undecided(reason, Rule.OURS)));
  }

  /**
   * Truncates a description that exceeds the length limit, which can happen with very long keys or
   * values.
   */
  static Anomaly withinLimit(Anomaly anomaly) {
    int excess = anomaly.reason().length() - MAX_REASON_CHARS;
    String description = anomaly.description();
    return anomaly.describedAs(PlainText.cut(description, description.length() - excess));
  }

  private static Set<ConsistencyModel> models(String names) {
    return EnumSet.copyOf(Stream.of(names.split("\\s+")).map(ConsistencyModel::named).toList());
  }

  private Set<ConsistencyModel> modelsToDecide() {
    if (isOfLists) {
      return models(ALWAYS_DECIDED + DECIDED_ON_DEMAND + DECIDED_FOR_LISTS);
    }
    Set<ConsistencyModel> models = models(DECIDED_ON_DEMAND);
    models.retainAll(demanded);
    models.addAll(decidedModels());
    if (!decidesAll) {
      models("read-committed monotonic-atomic-view read-atomic causal-cerone").stream()
          .filter(model -> demanded.stream().allMatch(model::implies))
          .findFirst()
          .ifPresent(enough -> models.removeIf(model -> !enough.implies(model)));
    }
    return models;
  }

  /**
   * Decides the models for lists. Reads reveal the version order, so cycle detection decides most
   * models.
   */
  private void decideLists(TxnHistory history, Findings findings) {
    Dependencies dependencies = new Dependencies(history).versions().sessions().realTime();
    new DependencyCycles(history, dependencies.edges, findings, type -> true).find();
    Set<ConsistencyModel> open = models(NEED_UNREAD_ORDER);
    open.removeIf(model -> findings.outcome(model) != Outcome.VALID);
    if (!open.isEmpty() && findings.isBroken(ConsistencyModel.STRICT_SERIALIZABLE)) {
      // The snapshot models also need an order for the appends that no read observed. Any acyclic
      // order proves the model. We try one, and leave the model undecided if that order has a
      // cycle.
      Findings ordered = new Findings(true, modelsToDecide());
      new DependencyCycles(history, dependencies.unreadAppends().edges, ordered, t -> true).find();
      open.removeIf(model -> ordered.outcome(model) == Outcome.VALID);
      findings.addUndecided(open, "no read shows the order of some appends");
    }
    if (findings.outcome(ConsistencyModel.STRONG_SESSION_SNAPSHOT_ISOLATION) != Outcome.VALID) {
      new Visibility(history, findings).decide();
    }
  }

  /**
   * Decides the models for registers. Reads do not reveal the version order, so it must be derived
   * or searched for.
   */
  private static void decideRegisters(TxnHistory history, Findings findings) {
    List<Edge> edges = new Dependencies(history).versions().edges;
    new DependencyCycles(history, edges, findings, findings::wouldChangeOutcome).find();
    if (findings.decides(ConsistencyModel.MONOTONIC_ATOMIC_VIEW)) {
      new Visibility(history, findings).decide();
    }
    new SerialOrders(history, edges, findings).decide();
  }

  private Map<String, Object> figures(
      TxnHistory history, Findings findings, String convergence, Map<String, Long> counts) {
    List<Operation> operations = history.transactions.stream().map(each -> each.operation).toList();
    Map<String, Object> figures = new LinkedHashMap<>();
    figures.put("transaction-count", operations.size());
    figures.putAll(Operation.Outcome.counts(operations));
    figures.put(
        "session-count", (int) operations.stream().mapToInt(Operation::process).distinct().count());
    figures.put("key-count", history.keys.size());
    figures.put("demanded", demanded.stream().map(ConsistencyModel::modelName).toList());
    Map<String, Object> levels = new LinkedHashMap<>();
    for (ConsistencyModel model : ConsistencyModel.values()) {
      levels.put(model.modelName(), level(findings.outcome(model)));
    }
    figures.put("levels", levels);
    figures.put("convergence", convergence);
    figures.put("anomaly-counts", new LinkedHashMap<>(counts));
    Map<String, Long> others = findings.found.counts();
    others.keySet().removeAll(counts.keySet());
    if (!others.isEmpty()) {
      figures.put("undemanded-anomaly-counts", others);
    }
    return figures;
  }

  private static String level(Outcome outcome) {
    return switch (outcome) {
      case VALID -> "ok";
      case UNKNOWN -> "unknown";
      case INVALID -> "violated";
    };
  }
}
