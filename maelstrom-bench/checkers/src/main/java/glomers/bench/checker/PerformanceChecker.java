package glomers.bench.checker;

import glomers.bench.history.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Measures the latency of successful operations, overall and by function. Never fails a run. */
public final class PerformanceChecker implements Checker {

  /** The precision of reported latencies: slightly more than three decimal digits. */
  private static final int SIGNIFICANT_BITS = 11;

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
    long[] sorted = sortedMicros(operations);
    Map<String, Object> quantiles = new LinkedHashMap<>();
    quantiles.put("0.5", millis(sorted, 50));
    quantiles.put("0.95", millis(sorted, 95));
    quantiles.put("0.99", millis(sorted, 99));
    quantiles.put("1", millis(sorted, 100));
    return quantiles;
  }

  /** Returns the latencies of the successful operations, in ascending order. */
  public static long[] sortedMicros(List<Operation> operations) {
    return operations.stream()
        .filter(Operation::isOk)
        .mapToLong(one -> (one.completedNanos() - one.invokedNanos()) / 1_000)
        .sorted()
        .toArray();
  }

  /** Returns a latency percentile, rounded up. */
  public static double millis(long[] sortedMicros, int percent) {
    long rank = ((long) sortedMicros.length * percent + 99) / 100;
    long micros = sortedMicros[(int) rank - 1];
    int droppedBits = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(micros) - SIGNIFICANT_BITS);
    return (micros | (1L << droppedBits) - 1) / 1e3;
  }
}
