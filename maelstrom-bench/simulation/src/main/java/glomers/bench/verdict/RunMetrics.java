package glomers.bench.verdict;

import java.util.Map;
import java.util.OptionalDouble;

/**
 * The metrics of a run of the bench or of Maelstrom. A metric that was not measured is empty;
 * Maelstrom reports neither operation latencies nor bytes.
 *
 * @param isValid whether the harness found the run valid
 * @param messagesPerOperation the messages between servers, per client operation
 * @param bytesPerOperation the size of those messages, per client operation
 * @param medianMillis the median of the workload's stable latencies
 * @param maxMillis the maximum of the workload's stable latencies
 * @param operationMedianMillis the median latency of successful operations
 * @param operationMaxMillis the maximum latency of successful operations
 * @param okFraction the fraction of operations that succeeded
 */
public record RunMetrics(
    boolean isValid,
    OptionalDouble messagesPerOperation,
    OptionalDouble bytesPerOperation,
    OptionalDouble medianMillis,
    OptionalDouble maxMillis,
    OptionalDouble operationMedianMillis,
    OptionalDouble operationMaxMillis,
    OptionalDouble okFraction) {

  /** The metrics of a run that measured nothing. */
  public static final RunMetrics NONE = of(false, Map.of());

  /** Extracts the metrics from results in the format of {@code results.json}. */
  public static RunMetrics of(boolean isValid, Map<?, ?> results) {
    // An imported history has no messages, and an aborted run may have no operations.
    Map<?, ?> traffic = isZero(results, "net", "all", "send-count") ? Map.of() : results;
    Map<?, ?> outcomes = isZero(results, "stats", "count") ? Map.of() : results;
    return new RunMetrics(
        isValid,
        number(traffic, "net", "servers", "msgs-per-op"),
        number(traffic, "net", "servers", "bytes-per-op"),
        number(results, "workload", "stable-latencies", "0.5"),
        number(results, "workload", "stable-latencies", "1"),
        number(results, "performance", "latency-millis", "0.5"),
        number(results, "performance", "latency-millis", "1"),
        number(outcomes, "availability", "ok-fraction"));
  }

  private static boolean isZero(Map<?, ?> results, String... path) {
    return number(results, path).equals(OptionalDouble.of(0));
  }

  static OptionalDouble number(Map<?, ?> results, String... path) {
    Object at = results;
    for (String key : path) {
      at = at instanceof Map<?, ?> map ? map.get(key) : null;
    }
    return at instanceof Number number
        ? OptionalDouble.of(number.doubleValue())
        : OptionalDouble.empty();
  }
}
