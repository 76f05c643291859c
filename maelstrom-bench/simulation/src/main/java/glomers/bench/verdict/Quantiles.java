package glomers.bench.verdict;

import glomers.bench.checker.PerformanceChecker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The quantiles of a latency, in milliseconds. */
public record Quantiles(double median, double p95, double p99, double maximum) {
  /** The names of the {@link #values}. */
  public static final List<String> NAMES = List.of("median", "95 %", "99 %", "maximum");

  /** Computes the quantiles of at least one duration, as the checkers do. */
  public static Quantiles ofNanos(LongStream nanos) {
    long[] sorted = nanos.sorted().toArray();
    return new Quantiles(
        PerformanceChecker.millis(sorted, 50),
        PerformanceChecker.millis(sorted, 95),
        PerformanceChecker.millis(sorted, 99),
        PerformanceChecker.millis(sorted, 100));
  }

  /** Extracts the latency of successful operations from a run's results. */
  public static Optional<Quantiles> ofLatency(Map<?, ?> results) {
    return read(results, "performance", "latency-millis");
  }

  /** Extracts the stable latency from a run's results. */
  public static Optional<Quantiles> ofStableLatency(Map<?, ?> results) {
    return read(results, "workload", "stable-latencies");
  }

  private static Optional<Quantiles> read(Map<?, ?> results, String checker, String key) {
    double[] millis =
        Stream.of("0.5", "0.95", "0.99", "1")
            .mapToDouble(point -> RunMetrics.number(results, checker, key, point).orElse(-1))
            .filter(value -> value >= 0)
            .toArray();
    return millis.length == NAMES.size()
        ? Optional.of(new Quantiles(millis[0], millis[1], millis[2], millis[3]))
        : Optional.empty();
  }

  public List<Double> values() {
    return List.of(median, p95, p99, maximum);
  }
}
