package glomers.bench.verdict;

import glomers.bench.checker.AnomalyList;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Checker;
import glomers.bench.checker.Verdict;
import glomers.bench.history.Operation;
import glomers.bench.node.log.Invariants;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import java.util.List;
import java.util.Map;

/** Turns invariant reports that contradict each other into anomalies. */
record InvariantChecker(List<Invariants.Conflict> conflicts) implements Checker {

  private static final AnomalyType INVARIANT = AnomalyType.ours("invariant");
  private static final int MAX_CHARS = 100;

  @Override
  public Verdict check(List<Operation> history) {
    AnomalyList anomalies = new AnomalyList();
    for (Invariants.Conflict conflict : conflicts) {
      anomalies.add(
          INVARIANT,
          "\"%s\" is %s, but %s",
          PlainText.cut(conflict.key(), MAX_CHARS),
          describe(conflict.first()),
          describe(conflict.second()));
    }
    return anomalies.toVerdict(Map.of());
  }

  private static String describe(Invariants.Report report) {
    return PlainText.format(
        "%s according to %s at %s",
        PlainText.cut(report.value(), MAX_CHARS), report.node(), Seconds.of(report.timeNanos()));
  }
}
