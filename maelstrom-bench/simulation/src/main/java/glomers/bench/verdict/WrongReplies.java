package glomers.bench.verdict;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Rule;
import glomers.bench.checker.RuleSet;
import glomers.bench.history.Operation;
import glomers.bench.recording.RunRecord;
import glomers.bench.text.PlainText;
import glomers.core.message.ErrorCode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** Distinguishes the anomalies that replies prove from those that more time could resolve. */
public final class WrongReplies {

  /**
   * The anomaly types which mean that no later read returned a write. They can be established only
   * at the end of the run.
   */
  private static final Set<String> NEEDS_WHOLE_RUN = Set.of("unseen", "lost", "lost-write");

  private WrongReplies() {}

  /**
   * Returns whether replies before the final phase prove an anomaly, so that nothing later in the
   * run can refute it.
   */
  public static boolean prove(Anomaly anomaly) {
    return !NEEDS_WHOLE_RUN.contains(anomaly.type())
        && anomaly.operations().stream().noneMatch(Operation::isFinal)
        && anomaly.operations().stream().anyMatch(WrongReplies::isEvidence);
  }

  /**
   * Returns the operations that show an anomaly. In a history that is not linearizable, that is the
   * operation that cannot be ordered.
   */
  public static List<Operation> evidence(Anomaly anomaly) {
    return anomaly.operations().stream()
        .filter(one -> anomaly.noOrder().stream().allMatch(gap -> gap.unplaced() == one.index()))
        .toList();
  }

  /**
   * Returns the time by which incorrect replies had proved an anomaly. Returns empty if the anomaly
   * concerns availability, or became evident only at the end of the run.
   */
  public static OptionalLong provenNanos(Anomaly anomaly) {
    if (!prove(anomaly)) {
      return OptionalLong.empty();
    }
    return evidence(anomaly).stream()
        .filter(WrongReplies::isEvidence)
        .mapToLong(Operation::completedNanos)
        .max();
  }

  /**
   * Returns the first anomaly that breaks the given rules, and that replies had proved before a run
   * was aborted.
   */
  public static Optional<Anomaly> beforeAbort(
      RunRecord run, List<Anomaly> anomalies, RuleSet rules) {
    if (run.failure().isEmpty()) {
      return Optional.empty();
    }

    return anomalies.stream()
        .filter(one -> rules == RuleSet.ALL || one.rule() == Rule.MAELSTROM)
        .filter(one -> provenNanos(one).isPresent())
        .min(Comparator.comparingLong(one -> provenNanos(one).orElseThrow()));
  }

  /** Returns whether an operation got a reply that can be wrong, which an error cannot. */
  public static boolean isEvidence(Operation operation) {
    return operation.isOk() || operation.errorKind() == Operation.ErrorKind.MALFORMED_REPLY;
  }

  /**
   * Returns whether a node did not understand an operation, or sent a reply that its client did not
   * understand. A delay can explain any other failure, because the node may not have been ready.
   */
  public static boolean isRejection(Operation operation) {
    return operation.errorKind() == Operation.ErrorKind.MALFORMED_REPLY
        || Stream.of(ErrorCode.NOT_SUPPORTED, ErrorCode.MALFORMED_REQUEST)
            .anyMatch(code -> operation.error().startsWith(PlainText.label(code) + ":"));
  }
}
