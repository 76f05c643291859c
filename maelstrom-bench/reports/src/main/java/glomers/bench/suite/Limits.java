package glomers.bench.suite;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import glomers.bench.options.TestOptions;
import glomers.bench.run.RunFigures;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * What a scenario demands beyond a valid history. A figure has to be below its limit; one without a
 * limit may be anything, and one that a limit is set to must be there.
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record Limits(
    @JsonProperty("messages-per-operation") OptionalDouble messagesPerOperation,
    @JsonProperty("median-millis") OptionalDouble medianMillis,
    @JsonProperty("max-millis") OptionalDouble maxMillis) {

  /** Nothing beyond a valid history. */
  public static final Limits NONE =
      new Limits(OptionalDouble.empty(), OptionalDouble.empty(), OptionalDouble.empty());

  /** What the course demands of a broadcast among 25 nodes, 100 ms apart, by its challenges. */
  private static final Map<String, Limits> OF_COURSE =
      new TreeMap<>(Map.of("3d", of(30, 400, 600), "3e", of(20, 1_000, 2_000)));

  private static Limits of(double messages, double medianMillis, double maxMillis) {
    return new Limits(
        OptionalDouble.of(messages), OptionalDouble.of(medianMillis), OptionalDouble.of(maxMillis));
  }

  /**
   * Whether a run has passed those of the course's challenges that set limits, a line for each;
   * none if it was run with other flags than theirs.
   */
  public static List<String> ofCourse(TestOptions options, RunFigures figures) {
    boolean isMeant =
        options.workload().equals("broadcast")
            && options.nodes().size() == 25
            && options.load().rate() == 100
            && options.adversity().latency().meanMillis() == 100
            && options.adversity().nemeses().isEmpty();
    List<String> lines = new ArrayList<>();
    if (isMeant) {
      OF_COURSE.forEach((challenge, limits) -> {
        String result = limits.areKept(figures) ? "passed" : "not passed";
        List<String> words = limits.compare(figures).stream().map(Figure.Row::words).toList();
        lines.add("  challenge %s  %s: %s".formatted(challenge, result, String.join("; ", words)));
      });
    }
    return lines;
  }

  OptionalDouble to(Figure figure) {
    return switch (figure) {
      case MESSAGES -> messagesPerOperation;
      case STABLE_MEDIAN -> medianMillis;
      case STABLE_MAXIMUM -> maxMillis;
      default -> OptionalDouble.empty();
    };
  }

  /** The figures that there are limits to. */
  public List<Figure.Row> compare(RunFigures figures) {
    return Figure.rows(figures, this).stream().filter(row -> !row.limit().isEmpty()).toList();
  }

  public boolean areKept(RunFigures figures) {
    return compare(figures).stream().allMatch(Figure.Row::isKept);
  }

  /**
   * A limit with all digits that it was given with, and no others: {@code 1,000} or {@code 1.5}.
   * Rounded, 1.5 would read 2, and a figure of 1.6 that misses it would seem to keep it.
   */
  public static String grouped(double limit) {
    int decimals =
        Double.isFinite(limit) ? BigDecimal.valueOf(limit).stripTrailingZeros().scale() : 0;
    return ("%,." + Math.max(0, decimals) + "f").formatted(limit);
  }
}
