package glomers.bench.run;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.Operation;
import java.util.Set;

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

  /** Returns whether an operation got a reply that can be wrong, which an error cannot. */
  public static boolean isEvidence(Operation operation) {
    return operation.isOk() || operation.errorKind() == Operation.ErrorKind.MALFORMED_REPLY;
  }
}
