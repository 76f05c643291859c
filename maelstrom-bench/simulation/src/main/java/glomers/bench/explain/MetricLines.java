package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.recording.RunRecord;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.OutcomeCounts;
import glomers.bench.verdict.Quantiles;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.RunVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/** Lays out the {@linkplain Metric metrics} of a run for the terminal. */
public final class MetricLines {
  private MetricLines() {}

  static List<String> of(RunVerdict verdict, RunRecord record) {
    if (record.checkedHistory().isEmpty()) {
      return List.of();
    }
    RunMetrics metrics = verdict.metrics();
    List<String> lines = new ArrayList<>();
    if (metrics.messagesPerOperation().isPresent()) {
      String bytes = Metric.BYTES.text(metrics);
      lines.add(
          format(
              "  messages      %s per operation (%,d between servers)%s",
              Metric.MESSAGES.text(metrics),
              record.network().servers().sendCount(),
              bytes.isEmpty() ? "" : ", " + bytes + " bytes per operation"));
    }
    Quantiles.ofLatency(verdict.results())
        .ifPresent(latency ->
            lines.add(
                format(
                    "  latency       median %s, 95 %% within %s, 99 %% within %s, maximum %s",
                    Metric.MEDIAN.text(metrics),
                    Metric.MEDIAN.text(OptionalDouble.of(latency.p95())),
                    Metric.MEDIAN.text(OptionalDouble.of(latency.p99())),
                    Metric.MAXIMUM.text(metrics))));
    if (metrics.medianMillis().isPresent()) {
      lines.add(
          stableLatency(Metric.STABLE_MEDIAN.text(metrics), Metric.STABLE_MAXIMUM.text(metrics)));
    }
    lines.add(
        format(
            "  availability  %s (%s)",
            Metric.OK.text(metrics), OutcomeCounts.of(verdict.results()).describe()));
    return lines;
  }

  /** Returns the line of the stable latency, given its formatted median and maximum. */
  public static String stableLatency(String median, String maximum) {
    return format("  propagation   stable latency: median %s, maximum %s", median, maximum);
  }
}
