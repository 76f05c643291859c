package glomers.bench.explain;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.Operation;
import glomers.bench.run.RunRecord;
import glomers.bench.run.WrongReplies;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What a run recorded, and what the checkers found in it.
 *
 * @param anomalies the anomalies, starting with the one that decides the verdict
 */
record FailedRun(RecordedRun recorded, List<Anomaly> anomalies) {

  /** The types of anomalies that do not concern any request. */
  private static final Set<String> WITHOUT_REQUESTS =
      Set.of("invariant", RunRecord.Violation.NOT_REPEATABLE, RunRecord.Violation.FAILED_RETRY);

  boolean isAborted() {
    return recorded.record().failure().isPresent();
  }

  /** Returns the anomaly that decides the verdict; empty if the run was aborted. */
  Optional<Anomaly> anomaly() {
    return anomalies.stream().findFirst().filter(_ -> !isAborted());
  }

  /** Returns the operations that show the decisive anomaly. */
  List<Operation> operations() {
    return anomaly().map(FailedRun::operations).orElse(List.of());
  }

  /**
   * Returns the operations that show an anomaly. In a history that is not linearizable, that is the
   * operation that cannot be ordered.
   */
  static List<Operation> operations(Anomaly anomaly) {
    return anomaly.operations().stream()
        .filter(one -> anomaly.noOrder().stream().allMatch(gap -> gap.unplaced() == one.index()))
        .toList();
  }

  /** Returns when the last operation that shows the decisive anomaly completed. */
  long endNanos() {
    return operations().stream().mapToLong(Operation::completedNanos).max().orElse(Long.MAX_VALUE);
  }

  /**
   * Returns whether the run failed because requests did not succeed, rather than because of a wrong
   * reply.
   */
  boolean isAboutAvailability() {
    return anomaly()
        .map(first ->
            !WITHOUT_REQUESTS.contains(first.type())
                && first.noOrder().isEmpty()
                && first.dependencies().isEmpty()
                && first.operations().stream().noneMatch(Operation::isOk)
                && recorded.operations().anyMatch(one -> !one.isOk()))
        .orElse(true);
  }

  /** Returns whether a final read shows the decisive anomaly. */
  boolean isAboutFinalState() {
    return operations().stream().anyMatch(Operation::isFinal);
  }

  /**
   * Returns the time by which incorrect replies had proved an anomaly. Returns empty if the anomaly
   * concerns availability, or became evident only at the end of the run.
   */
  static OptionalLong establishedNanos(Anomaly anomaly) {
    if (!WrongReplies.prove(anomaly)) {
      return OptionalLong.empty();
    }
    return operations(anomaly).stream()
        .filter(WrongReplies::isEvidence)
        .mapToLong(Operation::completedNanos)
        .max();
  }

  /**
   * Returns the first anomaly that replies had proved before the run was aborted. The history of
   * such a run lacks the operations that were still in progress, and their effects would look like
   * anomalies. An anomaly therefore counts only if it precedes all of those operations.
   */
  Optional<Anomaly> anomalyBeforeAbort() {
    if (!isAborted() || anomalies.isEmpty() || !recorded.isComplete()) {
      return Optional.empty();
    }
    long openNanos =
        recorded
            .messages()
            .filter(one -> one.isFromClient() && !one.isSetup())
            .filter(one -> recorded.operationOf(one).isEmpty())
            .mapToLong(Message::sentNanos)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    return anomalies.stream()
        .filter(one -> establishedNanos(one).orElse(Long.MAX_VALUE) < openNanos)
        .min(Comparator.comparingLong(one -> establishedNanos(one).orElseThrow()));
  }
}
