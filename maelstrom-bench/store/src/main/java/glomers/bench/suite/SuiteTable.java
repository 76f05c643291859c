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
          "latency, ms",
          "availability",
          "time");

  private static final String NOT_MEASURED = "-";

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
      return new Row(name, verdict.word(), verdict, metrics, limits, seconds);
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
          (valid - over)
              + " of "
              + seeds.size()
              + " valid"
              + (over == 0 ? "" : ", " + over + " OVER LIMIT"),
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
          cell(Metric.MESSAGES),
          cell(Metric.BYTES),
          latency(Metric.STABLE_MEDIAN, Metric.STABLE_MAXIMUM),
          latency(Metric.MEDIAN, Metric.MAXIMUM),
          metrics.okFraction().isPresent() ? Metric.OK.text(metrics) : NOT_MEASURED,
          PlainText.format("%.1f s", seconds));
    }

    private String latency(Metric median, Metric maximum) {
      boolean isMissing = cell(median).equals(NOT_MEASURED) && cell(maximum).equals(NOT_MEASURED);
      return isMissing ? NOT_MEASURED : cell(median) + ", max " + cell(maximum);
    }

    /** Formats a metric beside its limit, if it has one. */
    private String cell(Metric metric) {
      OptionalDouble value = metric.of(metrics);
      OptionalDouble limit = limits.to(metric);
      String text = value.isPresent() ? metric.number(value.getAsDouble()) : NOT_MEASURED;
      if (limit.isEmpty()) {
        return text;
      }
      String relation =
          value.isEmpty() ? "of" : value.getAsDouble() < limit.getAsDouble() ? "<" : "OVER";
      return text + " " + relation + " " + Limits.grouped(limit.getAsDouble());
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
}
