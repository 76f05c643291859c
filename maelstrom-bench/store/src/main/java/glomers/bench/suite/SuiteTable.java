package glomers.bench.suite;

import glomers.bench.runner.Limits;
import glomers.bench.runner.Ruling;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The summary of a suite, with one row per scenario. It is a Markdown table with aligned columns,
 * so it is readable in a terminal and can be pasted into a document.
 */
public final class SuiteTable {

  private static final List<String> HEADINGS =
      List.of(
          "scenario",
          "verdict",
          "messages/op",
          "bytes/op",
          "stable latency, ms",
          "operation latency, ms",
          "ok",
          "time");

  private static final double ROUND_FROM = 100;

  private SuiteTable() {}

  /**
   * The result of one scenario.
   *
   * @param verdict the verdict as text
   * @param validity the verdict, which is not {@link Validity#VALID} if a limit was exceeded
   * @param metrics the metrics to show
   * @param limits the limits on those metrics
   * @param seconds the elapsed time
   */
  public record Row(
      String name,
      String verdict,
      Validity validity,
      RunMetrics metrics,
      Limits limits,
      double seconds) {

    public static Row ofRun(
        String name, Validity validity, RunMetrics metrics, Limits limits, double seconds) {
      Validity verdict = Ruling.validityUnderLimits(validity, metrics, limits);
      return new Row(
          name,
          verdict == validity ? verdict.word() : "OVER LIMIT",
          verdict,
          metrics,
          limits,
          seconds);
    }

    /**
     * Summarizes several seeds. Most metrics show the median; maximum latencies show the highest
     * value, and the success rate shows the lowest.
     */
    public static Row ofSeeds(
        String name, Validity validity, List<RunMetrics> seeds, Limits limits, double seconds) {
      long valid = seeds.stream().filter(RunMetrics::isValid).count();
      long over =
          seeds.stream()
              .filter(RunMetrics::isValid)
              .filter(seed -> Ruling.validityUnderLimits(Validity.VALID, seed, limits).isFailure())
              .count();
      return new Row(
          name,
          valid + " of " + seeds.size() + " valid" + (over == 0 ? "" : ", " + over + " OVER LIMIT"),
          validity,
          new RunMetrics(
              valid == seeds.size(),
              Metric.MESSAGES.median(seeds),
              Metric.BYTES.median(seeds),
              Metric.STABLE_MEDIAN.median(seeds),
              Metric.STABLE_MAXIMUM.of(seeds).max(),
              Metric.MEDIAN.median(seeds),
              Metric.MAXIMUM.of(seeds).max(),
              seeds.stream().flatMapToDouble(seed -> seed.okFraction().stream()).min()),
          limits,
          seconds);
    }

    private List<String> cells() {
      return List.of(
          name,
          verdict,
          beside(metrics.messagesPerOperation(), limits.messagesPerOperation(), "%.2f"),
          text(metrics.bytesPerOperation(), "%,.0f"),
          latency(metrics.medianMillis(), metrics.maxMillis(), limits),
          latency(metrics.operationMedianMillis(), metrics.operationMaxMillis(), Limits.NONE),
          text(Metric.OK.of(metrics), "%.2f %%"),
          PlainText.format("%.1f s", seconds));
    }
  }

  /**
   * Formats the table.
   *
   * @param color whether to use terminal colours
   */
  public static List<String> lines(List<Row> rows, boolean color) {
    List<String> lines = aligned(HEADINGS, 2, rows.stream().map(Row::cells).toList());
    int from = lines.getFirst().indexOf("verdict");
    int to = lines.getFirst().indexOf(" | ", from);
    for (int i = 0; i < rows.size(); i++) {
      String line = lines.get(i + 2); // skip the headings and the separator line
      String verdict = rows.get(i).validity().paint(line.substring(from, to), color);
      lines.set(i + 2, line.substring(0, from) + verdict + line.substring(to));
    }
    return lines;
  }

  /**
   * Formats any table.
   *
   * @param texts the number of left-aligned columns; the remaining columns are numbers, aligned
   *     right
   */
  static List<String> aligned(List<String> headings, int texts, List<List<String>> rows) {
    String format = "|";
    String rule = "|";
    for (int i = 0; i < headings.size(); i++) {
      int width = headings.get(i).length();
      for (List<String> row : rows) {
        width = Math.max(width, row.get(i).length());
      }
      format += (i < texts ? " %-" : " %") + width + "s |";
      // Each cell has two characters of padding. A colon in the separator line right-aligns a
      // numeric column.
      rule += "-".repeat(width + 1) + (i < texts ? "-|" : ":|");
    }
    List<String> lines =
        new ArrayList<>(List.of(PlainText.format(format, headings.toArray()), rule));
    for (List<String> row : rows) {
      lines.add(PlainText.format(format, row.toArray()));
    }
    return lines;
  }

  /** Formats a median and a maximum latency. */
  private static String latency(OptionalDouble median, OptionalDouble max, Limits limits) {
    String both =
        millis(median, limits.medianMillis()) + ", max " + millis(max, limits.maxMillis());
    return median.isEmpty() && limits.medianMillis().isEmpty() && limits.maxMillis().isEmpty()
        ? "-"
        : both;
  }

  private static String millis(OptionalDouble value, OptionalDouble limit) {
    return beside(value, limit, value.orElse(0) >= ROUND_FROM ? "%.0f" : "%.1f");
  }

  private static String beside(OptionalDouble value, OptionalDouble limit, String format) {
    String text = text(value, format);
    if (limit.isEmpty()) {
      return text;
    }
    String relation =
        value.isEmpty() ? "of" : value.getAsDouble() < limit.getAsDouble() ? "<" : "OVER";
    return text + " " + relation + " " + Limits.grouped(limit.getAsDouble()).replace(",", "");
  }

  private static String text(OptionalDouble value, String format) {
    return value.isPresent() ? PlainText.format(format, value.getAsDouble()) : "-";
  }
}
