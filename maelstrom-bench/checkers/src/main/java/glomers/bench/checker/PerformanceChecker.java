package glomers.bench.checker;

import glomers.bench.history.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Measures the latency of successful operations, overall and by function. Never fails a run. */
public final class PerformanceChecker implements Checker {

  @Override
  public Verdict check(List<Operation> history) {
    Map<String, List<Operation>> byFunction =
        history.stream()
            .filter(Operation::isOk)
            .collect(Collectors.groupingBy(Operation::function, TreeMap::new, Collectors.toList()));
    Map<String, Object> metrics = new LinkedHashMap<>();
    if (!byFunction.isEmpty()) {
      metrics.put("latency-millis", quantiles(history));
      Map<String, Object> each = new LinkedHashMap<>();
      byFunction.forEach((function, operations) -> each.put(function, quantiles(operations)));
      metrics.put("latency-millis-by-function", each);
    }
    return Verdict.ofFigures(metrics);
  }

  private static Map<String, Object> quantiles(List<Operation> operations) {
    long[] sorted = sortedNanos(operations);
    Map<String, Object> quantiles = new LinkedHashMap<>();
    quantiles.put("0.5", millis(sorted, 50));
    quantiles.put("0.95", millis(sorted, 95));
    quantiles.put("0.99", millis(sorted, 99));
    quantiles.put("1", millis(sorted, 100));
    return quantiles;
  }

  /** Returns the latencies of the successful operations, in ascending order. */
  private static long[] sortedNanos(List<Operation> operations) {
    return operations.stream()
        .filter(Operation::isOk)
        .mapToLong(one -> one.completedNanos() - one.invokedNanos())
        .sorted()
        .toArray();
  }

  /**
   * Returns a percentile of some durations by the nearest rank, to the microsecond; 0 if there are
   * none.
   */
  public static double millis(long[] sortedNanos, int percent) {
    int rank = (int) (((long) sortedNanos.length * percent + 99) / 100);
    return rank == 0 ? 0 : sortedNanos[rank - 1] / 1_000 / 1e3;
  }
}
