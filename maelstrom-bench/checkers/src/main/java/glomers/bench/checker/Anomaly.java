package glomers.bench.checker;

import glomers.bench.history.Operation;
import glomers.bench.text.PlainText;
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

  /** Reduces the description to one line of safe characters, and removes duplicate operations. */
  public Anomaly {
    description = PlainText.line(description);
    operations = operations.stream().distinct().toList();
  }

  /** Creates an anomaly that has no details from a linearizability search. */
  public Anomaly(
      AnomalyType kind,
      String description,
      List<Operation> operations,
      List<Dependency> dependencies,
      Subject subject) {
    this(kind, description, operations, dependencies, subject, Optional.empty());
  }

  /** Creates an anomaly that has neither a dependency cycle nor a subject. */
  public Anomaly(AnomalyType kind, String description, List<Operation> operations) {
    this(kind, description, operations, List.of(), Subject.NONE);
  }

  /** Returns a copy with the given subject. */
  public Anomaly about(Subject about) {
    return new Anomaly(kind, description, operations, dependencies, about, noOrder);
  }

  public Anomaly describedAs(String words) {
    return new Anomaly(kind, words, operations, dependencies, subject, noOrder);
  }

  /**
   * Returns a copy whose description also gives the node and time of each operation outside the
   * final phase.
   */
  public Anomaly withLegend() {
    String legend =
        operations.stream()
            .filter(operation -> !operation.isFinal())
            .limit(Verdict.MAX_ANOMALIES_SHOWN)
            .map(Operation::legend)
            .collect(Collectors.joining("; "));
    return legend.isEmpty() ? this : describedAs(description + " (" + legend + ")");
  }

  /** Returns the name of the anomaly's type, such as {@code G1a}. */
  public String type() {
    return kind.name();
  }

  /** Returns how Maelstrom treats this anomaly. */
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

  /** Formats the anomaly's type and description as one line. */
  public String reason() {
    String difference = rule().difference();
    return type() + (difference.isEmpty() ? "" : " (" + difference + ")") + ": " + description;
  }

  /**
   * An edge of a cycle: one transaction must precede another.
   *
   * @param from the earlier transaction's {@link Operation#index}
   * @param to the later transaction's index
   * @param relation Adya's {@code wr}, {@code ww} or {@code rw}, or else {@code session}, {@code
   *     real-time} or {@code causal}
   * @param why a description of the reads and writes that prove the dependency
   */
  public record Dependency(int from, int to, String relation, String why) {}

  /**
   * The point at which a search for a linearization got stuck. Operations are identified by {@link
   * Operation#index}.
   *
   * @param prefix the longest sequence of operations that could be linearized
   * @param unplaced the operation that cannot be linearized
   * @param concurrent the operations outside the prefix that were in progress when {@code unplaced}
   *     completed
   * @param states the possible states of the object at that point
   */
  public record NoOrder(
      List<Integer> prefix, int unplaced, List<Integer> concurrent, List<String> states) {}
}
