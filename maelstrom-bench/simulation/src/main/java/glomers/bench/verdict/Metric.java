package glomers.bench.verdict;

import static glomers.bench.text.PlainText.format;

import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.DoubleStream;

/** A metric of a run, with the value, name, unit and explanation that all views show. */
public enum Metric {
  MESSAGES(
      "Messages per operation",
      "%,.2f",
      RunMetrics::messagesPerOperation,
      "Messages between nodes and services, divided by the number of client operations. Counting stops where a run on Maelstrom would end."),
  BYTES(
      "Bytes per operation",
      "%,.0f",
      RunMetrics::bytesPerOperation,
      "Total size of those messages, divided by the number of client operations."),
  MEDIAN(
      "Latency, median",
      "%,.1f ms",
      RunMetrics::operationMedianMillis,
      "Time from request to reply, for successful operations."),
  MAXIMUM(
      "Latency, maximum",
      "%,.1f ms",
      RunMetrics::operationMaxMillis,
      "Latency of the slowest successful operation."),
  STABLE_MEDIAN(
      "Stable latency, median",
      "%,.0f ms",
      RunMetrics::medianMillis,
      "Time from when a value was first acknowledged or read to the start of the last read that missed it, or 0 if none did."),
  STABLE_MAXIMUM(
      "Stable latency, maximum",
      "%,.0f ms",
      RunMetrics::maxMillis,
      "Stable latency of the slowest value that was not lost."),
  OK(
      "Availability",
      "%.2f %%",
      metrics -> metrics.okFraction().stream().map(Metric::percent).findFirst(),
      "The share of all operations that succeeded.");

  private static final double HIGHEST_PARTIAL_PERCENT = 99.99;

  private final String title;
  private final String format;
  private final Function<RunMetrics, OptionalDouble> value;
  private final String meaning;

  Metric(String title, String format, Function<RunMetrics, OptionalDouble> value, String meaning) {
    this.title = title;
    this.format = format;
    this.value = value;
    this.meaning = meaning;
  }

  /**
   * One metric of one run.
   *
   * @param value the value with its unit; {@link #NOT_MEASURED} if it was not measured
   * @param limit the limit; empty if none was set
   * @param isKept whether the value is within the limit; true if there is no limit
   * @param meaning how the metric is measured
   */
  public record Row(String name, String value, String limit, boolean isKept, String meaning) {

    public static final String NOT_MEASURED = "none";

    /** Formats the metric with its limit. */
    public String words() {
      return format(
          "%s %s, %s%s", name.toLowerCase(Locale.ROOT), value, isKept ? "" : "NOT ", limit);
    }

    @Override
    public String toString() {
      return format("%-24s %10s  %-15s %s", name, value, limit, outcome());
    }

    /** Formats the limit and whether it was kept, for a view that already shows the value. */
    public String limitWords() {
      String remark = value.equals(NOT_MEASURED) ? " (not measured)" : "";
      return format("%s %s: %s%s", name.toLowerCase(Locale.ROOT), limit, outcome(), remark);
    }

    private String outcome() {
      return isKept ? "kept" : "MISSED";
    }
  }

  /** Returns how the metric is measured, in whole sentences. */
  public String meaning() {
    return meaning;
  }

  /** Returns the text that follows a number, such as {@code " ms"}; empty for a plain number. */
  public String unit() {
    return format(format.replaceFirst("[^ ]*", ""));
  }

  public String title() {
    return title;
  }

  public OptionalDouble of(RunMetrics metrics) {
    return value.apply(metrics);
  }

  /** Returns this metric's value in each seed that measured it. */
  public DoubleStream of(List<RunMetrics> seeds) {
    return seeds.stream().map(value).flatMapToDouble(OptionalDouble::stream);
  }

  /** Returns the median over seeds; for an even count, the higher of the two middle values. */
  public OptionalDouble median(List<RunMetrics> seeds) {
    return of(seeds).sorted().skip(of(seeds).count() / 2).findFirst();
  }

  /** Formats a run's value with its unit; empty if it was not measured. */
  public String text(RunMetrics metrics) {
    return text(of(metrics));
  }

  /** Formats a value with its unit; empty if it was not measured. */
  public String text(OptionalDouble measured) {
    return measured.isPresent() ? format(format, measured.getAsDouble()) : "";
  }

  /** Formats a value for a table whose heading has the unit. */
  public String number(double measured) {
    return format(format.split(" ")[0], measured);
  }

  /** Converts a fraction to a percentage that is never rounded up to 100. */
  private static double percent(double fraction) {
    return fraction < 1 ? Math.min(100 * fraction, HIGHEST_PARTIAL_PERCENT) : 100;
  }
}
