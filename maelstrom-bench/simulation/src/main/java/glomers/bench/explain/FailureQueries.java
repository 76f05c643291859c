package glomers.bench.explain;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.Operation;
import glomers.bench.recording.RunRecord;
import glomers.bench.verdict.WrongReplies;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Queries over what the checkers found in a failed run.
 *
 * @param anomalies the anomalies, starting with the one that decides the verdict
 * @param original the run before shrinking, or else the recorded run
 */
record FailureQueries(RecordQueries recorded, List<Anomaly> anomalies, RunRecord original) {

  /** The types of anomalies that do not concern any request. */
  private static final Set<String> WITHOUT_REQUESTS =
      Set.of("invariant", RunRecord.Violation.FAILED_RETRY);

  FailureQueries(RecordQueries recorded, List<Anomaly> anomalies) {
    this(recorded, anomalies, recorded.record());
  }

  boolean isAborted() {
    return recorded.record().failure().isPresent();
  }

  /** Returns the anomaly that decides the verdict; empty if the run was aborted. */
  Optional<Anomaly> anomaly() {
    return anomalies.stream().findFirst().filter(_ -> !isAborted());
  }

  /** Returns the operations that show the decisive anomaly. */
  List<Operation> operations() {
    return anomaly().map(WrongReplies::evidence).orElse(List.of());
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
   * Returns the first anomaly that counts, and that replies had proved before the run was aborted.
   * Earlier releases did not record the operations that were still in progress, whose effects look
   * like anomalies. An anomaly therefore has to precede every request without an operation.
   */
  Optional<Anomaly> anomalyBeforeAbort() {
    RunRecord record = recorded.record();
    return WrongReplies.beforeAbort(record, anomalies, record.options().demands().rules())
        .filter(anomaly ->
            recorded
                .messages()
                .filter(one -> one.isFromClient() && !one.isSetup())
                .takeWhile(
                    one -> one.sentNanos() <= WrongReplies.provenNanos(anomaly).orElseThrow())
                .allMatch(one -> recorded.operationOf(one).isPresent()));
  }
}
