package glomers.bench.explain;

import glomers.bench.checker.Anomaly;
import glomers.bench.run.RunRecord;
import java.util.List;
import java.util.Optional;

/**
 * The input of a hint: what a run recorded, and what the checkers found in it.
 *
 * @param anomalies the decisive anomaly comes first
 */
public record FailedRun(RecordedRun recorded, List<Anomaly> anomalies) {

  public FailedRun(RunRecord result, List<Anomaly> anomalies) {
    this(new RecordedRun(result), anomalies);
  }

  /** Returns the first anomaly that has one of the given types. */
  Optional<Anomaly> first(String... types) {
    return anomalies.stream().filter(one -> List.of(types).contains(one.type())).findFirst();
  }
}
