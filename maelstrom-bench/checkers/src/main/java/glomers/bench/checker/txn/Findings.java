package glomers.bench.checker.txn;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyList;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Subject;
import glomers.bench.checker.Verdict.Outcome;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects the anomalies of a history, and derives the outcome for each consistency model. */
final class Findings {

  /** A description names at most this many transactions. */
  static final int MAX_NAMED_TRANSACTIONS = 6;

  final AnomalyList found = new AnomalyList();
  private final boolean isOfLists;
  private final Set<ConsistencyModel> decided;
  private final Set<ConsistencyModel> broken = EnumSet.noneOf(ConsistencyModel.class);
  private final Map<ConsistencyModel, String> undecided = new EnumMap<>(ConsistencyModel.class);
  private final Map<String, Set<ConsistencyModel>> brokenByType = new HashMap<>();

  /**
   * Creates an empty set of findings.
   *
   * @param decided the models that will be checked; any other model is reported as satisfied only
   *     if one of these implies it
   */
  Findings(boolean isOfLists, Set<ConsistencyModel> decided) {
    this.isOfLists = isOfLists;
    this.decided = decided;
  }

  /**
   * Records an anomaly from the {@link AnomalyTable}. The supplier is called only if the anomaly is
   * reported.
   */
  void add(String type, Supplier<Anomaly> anomaly) {
    found.add(AnomalyType.ofMaelstrom(type), anomaly);
    broken.addAll(brokenBy(type));
  }

  void add(String type, Subject subject, String description, Transaction... shown) {
    add(AnomalyType.ofMaelstrom(type), subject, description, shown);
  }

  void add(AnomalyType type, Subject subject, String description, Transaction... shown) {
    found
        .add(type, "%s", description)
        .about(subject)
        .shownBy(Stream.of(shown).map(each -> each.operation).toList());
    broken.addAll(brokenBy(type.name()));
  }

  void addUndecided(Set<ConsistencyModel> models, String reason) {
    models.forEach(model -> undecided.put(model, reason));
    if (models.contains(ConsistencyModel.SERIALIZABLE)) {
      ConsistencyModel.serial().forEach(same -> undecided.put(same, reason));
    }
  }

  Set<ConsistencyModel> brokenBy(String type) {
    return brokenByType.computeIfAbsent(type, none -> AnomalyTable.brokenBy(type, isOfLists));
  }

  boolean breaksAny(String type, Set<ConsistencyModel> models) {
    return !Collections.disjoint(brokenBy(type), models);
  }

  /**
   * Returns whether finding an anomaly of this type would change the result: it violates a checked
   * model, and at least one model that is not yet known to be violated.
   */
  boolean wouldChangeOutcome(String type) {
    return breaksAny(type, decided) && !broken.containsAll(brokenBy(type));
  }

  boolean decides(ConsistencyModel model) {
    return decided.contains(model);
  }

  boolean isBroken(ConsistencyModel model) {
    return broken.contains(model);
  }

  Outcome outcome(ConsistencyModel model) {
    boolean isKept =
        decided.stream()
            .anyMatch(one -> one.implies(model) && !undecided.containsKey(one) && !isBroken(one));
    return isBroken(model) ? Outcome.INVALID : isKept ? Outcome.VALID : Outcome.UNKNOWN;
  }

  /** Explains why one of the models is undecided; empty if all of them were decided. */
  Optional<String> whyUndecided(Set<ConsistencyModel> models) {
    String inferred =
        "no stronger model is known to hold, and no weaker model is known to be violated";
    return models.stream()
        .filter(model -> outcome(model) == Outcome.UNKNOWN)
        .map(m -> "cannot decide " + m.modelName() + ": " + undecided.getOrDefault(m, inferred))
        .findFirst();
  }
}
