package glomers.bench.page;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import glomers.bench.checker.kafka.PollLag;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.store.StoredRun;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.OutcomeCounts;
import glomers.bench.verdict.Quantiles;
import glomers.bench.workload.WorkloadKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * The latency quantiles that a report shows. Its scripts only draw them.
 *
 * @param quantiles the names of the quantiles in each row and window
 * @param rows the table below the plots
 * @param plots the plots of quantiles over time
 */
record LatencyData(List<String> quantiles, List<Row> rows, List<Plot> plots) {
  private static final long SECOND_NANOS = 1_000_000_000;
  private static final int MAX_WINDOWS = 200;
  private static final String LAG = "poll lag";
  private static final String LAG_MEANING =
      "Poll lag shows how far polls are behind the sends. For each key of a poll, it is the age of the oldest message that the poll left unread, or 0 if there is none. Lag is not a violation.";

  record Row(String name, String note, long count, List<String> millis) {
    /** Formats quantiles with the precision of a metric. */
    static Row of(String name, String note, long count, Quantiles quantiles, Metric metric) {
      return new Row(name, note, count, quantiles.values().stream().map(metric::number).toList());
    }
  }

  record Plot(
      String name,
      String heading,
      String caption,
      boolean isLogarithmic,
      long windowSeconds,
      List<Window> windows) {}

  /** The quantiles of the samples in one interval, at the mean time of those samples. */
  record Window(double seconds, List<Double> millis, List<String> texts) {}

  static LatencyData of(StoredRun run) {
    Map<?, ?> results = Json.convert(run.results(), Map.class);
    List<Row> rows = new ArrayList<>();
    Quantiles.ofLatency(results)
        .ifPresent(all ->
            rows.add(
                Row.of(
                    "all successful operations",
                    "",
                    OutcomeCounts.of(results).ok(),
                    all,
                    Metric.MEDIAN)));
    run.history().stream()
        .filter(operation -> !OutcomeCounts.isClientCrash(operation))
        .collect(groupingBy(LatencyData::kind, TreeMap::new, toList()))
        .forEach((kind, operations) ->
            rows.add(
                Row.of(
                    kind,
                    "",
                    operations.size(),
                    quantiles(operations, LatencyData::nanos),
                    Metric.MEDIAN)));
    Quantiles.ofStableLatency(results)
        .ifPresent(stable ->
            rows.add(
                Row.of(
                    "stable latency",
                    "Counts the stable values. From some point on, clients saw such a value in every read.",
                    run.results().at("/workload/stable-count").asLong(0),
                    stable,
                    Metric.STABLE_MEDIAN)));

    List<Plot> plots = new ArrayList<>();
    List<Operation> successful = run.history().stream().filter(Operation::isOk).toList();
    long seconds =
        1
            + successful.stream().mapToLong(Operation::invokedNanos).max().orElse(0)
                / SECOND_NANOS
                / MAX_WINDOWS;
    if (!successful.isEmpty()) {
      plots.add(
          new Plot(
              "latency quantiles",
              "Latency quantiles",
              "The successful operations are grouped in windows of "
                  + seconds
                  + " s. For example, 95 % of a window's operations took no longer than the line “95\u00a0%” shows. With few operations, the upper lines coincide.",
              true,
              seconds,
              windows(successful, seconds, Operation::invokedNanos, LatencyData::nanos)));
    }
    List<PollLag> lags = lags(run);
    if (!lags.isEmpty()) {
      rows.add(
          Row.of(
              LAG,
              "Counts each key of each poll before the final reads.",
              lags.size(),
              quantiles(lags, PollLag::lagNanos),
              Metric.MEDIAN));
      boolean isZero = lags.stream().allMatch(lag -> lag.lagNanos() == 0);
      plots.add(
          new Plot(
              LAG,
              isZero ? "Poll lag: none in this run" : "Poll lag",
              LAG_MEANING,
              false,
              seconds,
              windows(lags, seconds, PollLag::polledNanos, PollLag::lagNanos)));
    }
    return new LatencyData(Quantiles.NAMES, rows, plots);
  }

  /** Returns no lags unless the checker has measured them, because it rejects some histories. */
  private static List<PollLag> lags(StoredRun run) {
    return run.workload() == WorkloadKind.KAFKA
            && run.results().path("workload").has("realtime-lag-millis")
        ? PollLag.of(run.history().stream().filter(operation -> !operation.isRecovery()).toList())
        : List.of();
  }

  /** Returns the name under which a report shows an operation. */
  static String name(Operation operation) {
    return operation.isRecovery() ? "recovery " + operation.name() : operation.name();
  }

  private static String kind(Operation operation) {
    return name(operation)
        + switch (operation.outcome()) {
          case OK -> ", ok";
          case FAIL -> ", failed";
          case INFO -> ", unknown";
        };
  }

  private static long nanos(Operation operation) {
    return operation.completedNanos() - operation.invokedNanos();
  }

  private static <T> Quantiles quantiles(List<T> samples, ToLongFunction<T> nanos) {
    return Quantiles.ofNanos(samples.stream().mapToLong(nanos));
  }

  private static <T> List<Window> windows(
      List<T> samples, long seconds, ToLongFunction<T> timeNanos, ToLongFunction<T> valueNanos) {
    Map<Long, List<T>> byWindow =
        samples.stream()
            .collect(
                groupingBy(
                    sample -> timeNanos.applyAsLong(sample) / SECOND_NANOS / seconds,
                    TreeMap::new,
                    toList()));
    List<Window> windows = new ArrayList<>();
    for (List<T> window : byWindow.values()) {
      List<Double> millis = quantiles(window, valueNanos).values();
      windows.add(
          new Window(
              window.stream().mapToLong(timeNanos).average().orElseThrow() / SECOND_NANOS,
              millis,
              millis.stream().map(Metric.MEDIAN::number).toList()));
    }
    return windows;
  }
}
