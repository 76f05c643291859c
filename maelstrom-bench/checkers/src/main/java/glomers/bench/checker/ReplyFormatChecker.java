package glomers.bench.checker;

import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import java.util.List;
import java.util.Map;

/**
 * Checks that every reply has the format that the protocol specifies. Maelstrom is more lenient: it
 * counts an operation with a malformed reply as indeterminate, which fails the run only if
 * availability is required.
 */
public final class ReplyFormatChecker implements Checker {

  private static final AnomalyType MALFORMED_REPLY = AnomalyType.ours("malformed-reply");

  @Override
  public Verdict check(List<Operation> history) {
    AnomalyList anomalies = new AnomalyList();
    for (Operation operation : history) {
      if (operation.errorKind() == ErrorKind.MALFORMED_REPLY) {
        String text = "%s's reply to %s is malformed: %s";

        anomalies
            .add(MALFORMED_REPLY, text, operation.node(), operation.name(), operation.failure())
            .shownBy(operation);
      }
    }
    return anomalies.toVerdict(Map.of());
  }
}
