package glomers.bench.runner;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import glomers.bench.flag.Flag;
import glomers.bench.flag.Flags;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.RunMetrics;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * The performance limits of a scenario. A metric that has a limit must be measured, and must be
 * below the limit.
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record Limits(
    @JsonProperty("messages-per-operation") @Flag(value = "--messages-per-operation", label = "N")
        OptionalDouble messagesPerOperation,
    @JsonProperty("median-millis") @Flag(value = "--median-millis", label = "MS")
        OptionalDouble medianMillis,
    @JsonProperty("max-millis") @Flag(value = "--max-millis", label = "MS")
        OptionalDouble maxMillis) {

  /** No limits. */
  public static final Limits NONE =
      new Limits(OptionalDouble.empty(), OptionalDouble.empty(), OptionalDouble.empty());

  /**
   * Parses options of the {@code limits} command, by name.
   *
   * @throws IllegalArgumentException if an option is invalid
   */
  public static Limits parse(Map<String, String> words) {
    return Flags.build(Limits.class, Flags.parse(words, Limits.class));
  }

  /** Returns the limits as words of a command line. */
  public List<String> words() {
    List<String> words = new ArrayList<>();
    messagesPerOperation.ifPresent(
        limit -> Collections.addAll(words, "--messages-per-operation", Flags.text(limit)));
    medianMillis.ifPresent(
        limit -> Collections.addAll(words, "--median-millis", Flags.text(limit)));
    maxMillis.ifPresent(limit -> Collections.addAll(words, "--max-millis", Flags.text(limit)));
    return words;
  }

  public Limits ofMessages() {
    return new Limits(messagesPerOperation, OptionalDouble.empty(), OptionalDouble.empty());
  }

  public Limits ofLatency() {
    return new Limits(OptionalDouble.empty(), medianMillis, maxMillis);
  }

  /** Returns the limit of a metric; empty if it has none. */
  public OptionalDouble to(Metric metric) {
    return switch (metric) {
      case MESSAGES -> messagesPerOperation;
      case STABLE_MEDIAN -> medianMillis;
      case STABLE_MAXIMUM -> maxMillis;
      default -> OptionalDouble.empty();
    };
  }

  /** Returns the metrics that were measured or have a limit. */
  public List<Metric.Row> rows(RunMetrics metrics) {
    List<Metric.Row> rows = new ArrayList<>();
    for (Metric metric : Metric.values()) {
      OptionalDouble value = metric.of(metrics);
      OptionalDouble limit = to(metric);
      if (value.isPresent() || limit.isPresent()) {
        rows.add(
            new Metric.Row(
                metric.title(),
                value.isPresent() ? metric.text(value) : Metric.Row.NOT_MEASURED,
                limit.isPresent() ? "below " + grouped(limit.getAsDouble()) + metric.unit() : "",
                isKept(value, limit),
                metric.meaning()));
      }
    }
    return rows;
  }

  /** Returns the metrics that have a limit. */
  public List<Metric.Row> compare(RunMetrics metrics) {
    return rows(metrics).stream().filter(row -> !row.limit().isEmpty()).toList();
  }

  public boolean areKept(RunMetrics metrics) {
    return missed(metrics).isEmpty();
  }

  public List<Metric.Row> missed(RunMetrics metrics) {
    return rows(metrics).stream().filter(row -> !row.isKept()).toList();
  }

  /** Lists the metrics that missed their limits, each with its value and its limit. */
  public String describeMissed(RunMetrics metrics) {
    return PlainText.join(missed(metrics).stream().map(Metric.Row::words), "; ");
  }

  /** Returns whether a value keeps a limit. An absent limit is always kept. */
  public static boolean isKept(OptionalDouble value, OptionalDouble limit) {
    return limit.isEmpty() || value.isPresent() && value.getAsDouble() < limit.getAsDouble();
  }

  /**
   * Formats a limit without rounding, such as {@code 1,000} or {@code 1.5}. If 1.5 were shown as 2,
   * a value of 1.6 would appear to meet it.
   */
  public static String grouped(double limit) {
    int decimals =
        Double.isFinite(limit) ? BigDecimal.valueOf(limit).stripTrailingZeros().scale() : 0;
    return PlainText.format("%,." + Math.max(0, decimals) + "f", limit);
  }
}
