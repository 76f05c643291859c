package glomers.bench.checker;

import glomers.bench.history.Operation;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A violation and the evidence for it.
 *
 * @param kind the type of the violation, and the rule that it breaks
 * @param description what happened, in one or two sentences that make sense without the history
 * @param operations the operations that demonstrate it, in the order in which to present them
 * @param dependencies the edges of a transaction cycle, in order; empty for other anomalies
 * @param subject the values, keys and node involved
 * @param noOrder for a history that is not linearizable, the part that could be ordered; otherwise
 *     empty
 */
public record Anomaly(
    AnomalyType kind,
    String description,
    List<Operation> operations,
    List<Dependency> dependencies,
    Subject subject,
    Optional<NoOrder> noOrder) {

  /** One whose description is a line, whatever nodes said, and whose operations are listed once. */
  public Anomaly {
    description = PlainText.line(description);
    operations = operations.stream().distinct().toList();
  }

  /** A violation that is not about an order. */
  public Anomaly(
      AnomalyType kind,
      String description,
      List<Operation> operations,
      List<Dependency> dependencies,
      Subject subject) {
    this(kind, description, operations, dependencies, subject, Optional.empty());
  }

  /** A violation that is no cycle, and about nothing in particular. */
  public Anomaly(AnomalyType kind, String description, List<Operation> operations) {
    this(kind, description, operations, List.of());
  }

  /** A violation that is about nothing in particular. */
  public Anomaly(
      AnomalyType kind,
      String description,
      List<Operation> operations,
      List<Dependency> dependencies) {
    this(kind, description, operations, dependencies, Subject.NONE);
  }

  /** The same, and what it is about. */
  public Anomaly about(Subject about) {
    return new Anomaly(kind, description, operations, dependencies, about, noOrder);
  }

  public Anomaly describedAs(String words) {
    return new Anomaly(kind, words, operations, dependencies, subject, noOrder);
  }

  /** The same with a legend of its operations; final ones need none, as all know them. */
  public Anomaly withLegend() {
    String legend =
        operations.stream()
            .filter(operation -> !operation.isFinal())
            .limit(Verdict.MAX_ANOMALIES_SHOWN)
            .map(Operation::legend)
            .collect(Collectors.joining("; "));
    return legend.isEmpty() ? this : describedAs(description + " (" + legend + ")");
  }

  /** The field's name for what kind it is. */
  public String type() {
    return kind.name();
  }

  /** Whose rule it breaks. */
  public Rule rule() {
    return kind.rule();
  }

  public Anomaly under(Rule rule) {
    return new Anomaly(
        new AnomalyType(kind.name(), rule),
        description,
        operations,
        dependencies,
        subject,
        noOrder);
  }

  /** It as a reason for a verdict, in a line: its type, and what happened. */
  public String reason() {
    String difference = rule().difference();
    return type() + (difference.isEmpty() ? "" : " (" + difference + ")") + ": " + description;
  }

  /**
   * One transaction that must come before another.
   *
   * @param from the earlier one's {@link Operation#index}
   * @param to the later one's
   * @param relation Adya's name where there is one: {@code wr}, {@code ww}, {@code rw}; {@code
   *     session}, {@code real-time} or {@code causal} else
   * @param why the reads and writes that show it, in words
   */
  public record Dependency(int from, int to, String relation, String why) {

    /** A chain's beginning tells as much as its end. */
    private static final int MAX_TOLD_AT_EACH_END = 3;

    /** The reasons of a chain; of a long one those at both ends. */
    public static String words(List<Dependency> chain) {
      List<String> reasons = new ArrayList<>(chain.stream().map(Dependency::why).toList());
      int left = reasons.size() - 2 * MAX_TOLD_AT_EACH_END;
      if (left > 1) {
        reasons.subList(MAX_TOLD_AT_EACH_END, MAX_TOLD_AT_EACH_END + left).clear();
        reasons.add(MAX_TOLD_AT_EACH_END, "… " + left + " more …");
      }
      return String.join("; ", reasons);
    }
  }

  /**
   * Where a search for an order of operations got stuck. Operations are named by {@link
   * Operation#index}.
   *
   * @param prefix the longest part that could be ordered, in that order
   * @param unplaced the operation that no order has room for
   * @param concurrent what else was under way when that ended, and is not in the prefix
   * @param states all states that the object could have had then, in words
   */
  public record NoOrder(
      List<Integer> prefix, int unplaced, List<Integer> concurrent, List<String> states) {}
}
