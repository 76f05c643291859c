package glomers.bench.checker;

import glomers.bench.history.Operation;
import glomers.bench.text.PlainText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Checks that no request ends in an unexpected exception. Maelstrom does not fail such a run; it
 * counts the operation as indeterminate. Other errors are deliberate replies, and are allowed.
 *
 * @param exceptions the first exception that each node logged, if any, by node name
 * @param isUndisturbed whether the run had no faults that could explain a missing reply
 * @param isWarning whether an exception is a warning instead of an anomaly
 */
public record ExceptionChecker(
    Map<String, String> exceptions, boolean isUndisturbed, boolean isWarning) implements Checker {

  private static final AnomalyType EXCEPTION = AnomalyType.ours("exception");

  /**
   * Matches timeouts, which are expected when a peer is unreachable. Maelstrom's client libraries
   * report them with the same error code as any other exception.
   */
  private static final Pattern TIMEOUT =
      Pattern.compile("deadline exceeded|timed?[ -]?out", Pattern.CASE_INSENSITIVE);

  @Override
  public Verdict check(List<Operation> history) {
    List<Operation> failed = history.stream().filter(this::isFailure).toList();
    AnomalyList anomalies = new AnomalyList();
    if (failed.isEmpty()) {
      warnOfLoggedException(anomalies);
      return anomalies.toVerdict(Map.of());
    }
    Operation first = failed.getFirst();
    String exception = exceptionOf(first.node()).orElse(first.error());
    String description =
        PlainText.format(
            "%,d of %s failed with an exception: %s (%s)",
            failed.size(), PlainText.count(history.size(), "operation"), exception, first.legend());
    if (isWarning) {
      anomalies.addWarning(EXCEPTION.name(), () -> description);
    } else {
      anomalies
          .add(EXCEPTION, "%s", description)
          .shownBy(failed.stream().limit(Verdict.MAX_ANOMALIES_SHOWN).toList());
    }
    return anomalies.toVerdict(Map.of("count", failed.size()));
  }

  /** An exception in the handler of a peer's message, or in a timer, fails no client's request. */
  private void warnOfLoggedException(AnomalyList anomalies) {
    exceptions.keySet().stream()
        .sorted()
        .filter(node -> isUndisturbed && exceptionOf(node).isPresent())
        .findFirst()
        .ifPresent(node ->
            anomalies.addWarning(
                "logged-exception",
                () -> node + " printed a stack trace: " + exceptions.get(node)));
  }

  private boolean isFailure(Operation operation) {
    return switch (operation.errorKind()) {
      case CRASHED -> !TIMEOUT.matcher(operation.error()).find();
      case NO_ANSWER -> isUndisturbed && exceptionOf(operation.node()).isPresent();
      default -> false;
    };
  }

  private Optional<String> exceptionOf(String node) {
    return Optional.ofNullable(exceptions.get(node)).filter(text -> !TIMEOUT.matcher(text).find());
  }
}
