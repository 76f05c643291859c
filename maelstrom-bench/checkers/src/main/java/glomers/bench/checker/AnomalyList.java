package glomers.bench.checker;

import glomers.bench.checker.Verdict.Undecided;
import glomers.bench.history.Operation;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Collects anomalies by type. It counts all of them, but keeps only the first few of each type. A
 * bad history can contain a million anomalies, so descriptions are formatted at the end, and only
 * for those that are shown. Not thread-safe.
 */
public final class AnomalyList {

  /** An anomaly, and the index of the operation that revealed it. */
  private record Found(int operationIndex, Supplier<Anomaly> anomaly) {}

  /** Sets an anomaly's subject and operations. */
  public static final class Details {
    private Subject subject = Subject.NONE;
    private List<Operation> operations = List.of();

    private Details() {}

    public Details about(Subject what) {
      subject = what;
      return this;
    }

    public void shownBy(Operation... evidence) {
      shownBy(List.of(evidence));
    }

    public void shownBy(List<Operation> evidence) {
      operations = evidence;
    }
  }

  private final Map<AnomalyType, List<Found>> shown = new LinkedHashMap<>();
  private final Map<AnomalyType, Integer> counts = new HashMap<>();
  private final Map<String, String> warnings = new LinkedHashMap<>();
  private Optional<Undecided> undecided = Optional.empty();

  /** Creates a list that reports anomaly types in the order of their discovery. */
  public AnomalyList() {}

  /** Creates a list that reports the given types first, in the given order. */
  public AnomalyList(List<AnomalyType> order) {
    order.forEach(type -> shown.put(type, new ArrayList<>()));
  }

  /**
   * Adds an anomaly, described by a format string and its arguments. Only the first few of each
   * type are kept.
   */
  public Details add(AnomalyType type, String words, Object... values) {
    Details details = new Details();
    Supplier<String> sentence = () -> PlainText.format(words, values);
    add(type, () -> new Anomaly(type, sentence.get(), details.operations).about(details.subject));
    return details;
  }

  /** Adds an anomaly whose description is expensive to compute. */
  public void add(AnomalyType type, Supplier<String> sentence, Operation... evidence) {
    add(type, Subject.NONE, sentence, evidence);
  }

  /** Adds an anomaly with a subject and a lazily computed description. */
  public void add(
      AnomalyType type, Subject subject, Supplier<String> sentence, Operation... evidence) {
    add(type, () -> new Anomaly(type, sentence.get(), List.of(evidence)).about(subject));
  }

  /** Adds an anomaly that is created only if it is reported. */
  public void add(AnomalyType type, Supplier<Anomaly> anomaly) {
    add(type, new Found(0, anomaly));
  }

  /**
   * Adds an anomaly that the operation {@code at} revealed. If a type has too many anomalies, those
   * revealed by the earliest operations are kept.
   */
  public void add(AnomalyType type, Operation at, Supplier<Anomaly> anomaly) {
    add(type, new Found(at.index(), anomaly));
  }

  private void add(AnomalyType type, Found found) {
    counts.merge(type, 1, Integer::sum);
    List<Found> first = shown.computeIfAbsent(type, unused -> new ArrayList<>());
    first.add(found);
    first.sort(Comparator.comparingInt(Found::operationIndex)); // the sort is stable
    if (first.size() > Verdict.MAX_ANOMALIES_SHOWN) {
      first.removeLast();
    }
  }

  /** Records that a check was inconclusive. Only the first reason is reported. */
  public void addUndecided(String reason, Rule rule) {
    undecided = undecided.or(() -> Optional.of(new Undecided(reason, rule)));
  }

  /** Adds a finding that does not affect the outcome. Only the first of each type is kept. */
  public void addWarning(String type, Supplier<String> description) {
    warnings.computeIfAbsent(type, _ -> description.get());
  }

  public int count(AnomalyType type) {
    return counts.getOrDefault(type, 0);
  }

  /** Returns the number of anomalies of each type, by type name. */
  public Map<String, Long> counts() {
    Map<String, Long> byName = new LinkedHashMap<>();
    shown.keySet().stream()
        .filter(counts::containsKey)
        .forEach(type -> byName.merge(type.name(), (long) count(type), Long::sum));
    return byName;
  }

  /** Returns the anomalies that were kept. */
  public List<Anomaly> anomalies() {
    return anomalies(type -> true);
  }

  /**
   * Returns the kept anomalies of the selected types. Anomalies of other types are not formatted.
   */
  public List<Anomaly> anomalies(Predicate<AnomalyType> isWanted) {
    return shown.entrySet().stream()
        .filter(entry -> isWanted.test(entry.getKey()))
        .flatMap(entry -> entry.getValue().stream())
        .map(found -> found.anomaly.get())
        .toList();
  }

  /** Returns the verdict, which is valid if nothing was added. */
  public Verdict toVerdict(Map<String, Object> figures) {
    return new Verdict(figures, anomalies(), counts(), undecided, warnings);
  }
}
