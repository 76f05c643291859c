package glomers.bench.course;

import glomers.bench.flag.Flags;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.runner.Limits;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.RunMetrics;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** The challenges of Gossip Glomers, as the resource {@code course.txt} defines them. */
public final class Course {

  /** All challenges, in the order of the course. */
  public static final List<Challenge> ALL = read();

  private Course() {}

  /** Returns the challenges' numbers, such as {@code 3c}. */
  public static List<String> challenges() {
    return ALL.stream().map(Challenge::id).toList();
  }

  /**
   * Returns the challenges that a selector such as {@code 3c}, {@code 3} or {@code all} refers to.
   */
  public static List<Challenge> select(String word) {
    return ALL.stream().filter(it -> word.equals("all") || it.id().startsWith(word)).toList();
  }

  /** Returns all valid selectors except {@code all}. */
  public static List<String> selectors() {
    return challenges().stream()
        .flatMap(id -> Stream.of(id.substring(0, 1), id))
        .distinct()
        .toList();
  }

  /**
   * Returns one line for each challenge whose limits apply to a run with these options, stating
   * whether the run met them.
   */
  public static List<String> compareWithLimits(TestOptions options, RunMetrics metrics) {
    List<String> lines = new ArrayList<>();
    for (Challenge challenge : ALL) {
      Limits limits = challenge.limits();
      if (!limits.equals(Limits.NONE)
          && conditions(options).equals(conditions(challenge.hardest().toOptions()))) {
        String result = limits.areKept(metrics) ? "passed" : "not passed";
        List<String> words = limits.compare(metrics).stream().map(Metric.Row::words).toList();
        lines.add(
            PlainText.format(
                "  challenge %s  %s: %s", challenge.id(), result, String.join("; ", words)));
      }
    }
    return lines;
  }

  /** Returns the options that a scenario's metrics depend on. */
  private static List<Object> conditions(TestOptions options) {
    return List.of(
        options.workload(),
        options.nodes().size(),
        options.load().rate(),
        options.adversity().latency().meanMillis(),
        options.adversity().nemeses());
  }

  private static List<Challenge> read() {
    Map<String, Challenge> byId = new LinkedHashMap<>();
    for (String line : text().lines().filter(line -> !line.startsWith("#")).toList()) {
      List<String> columns = Stream.of(line.split("\\|")).map(String::strip).toList();
      String id = columns.get(0).split("-")[0];
      SequencedMap<String, Settings> scenarios =
          new LinkedHashMap<>(byId.containsKey(id) ? byId.get(id).scenarios() : Map.of());
      scenarios.put(columns.get(0), Settings.parse(columns.get(1)));
      List<Double> runs = numbers(columns.get(4));
      Limits limits = Limits.parse(Flags.split(columns.get(2)));
      byId.put(
          id,
          new Challenge(
              id,
              columns.get(3),
              scenarios,
              limits,
              runs.get(0).intValue(),
              runs.get(1).intValue(),
              numbers(columns.get(5))));
    }
    return List.copyOf(byId.values());
  }

  private static List<Double> numbers(String column) {
    return Stream.of(column.split(" ")).map(Double::valueOf).toList();
  }

  private static String text() {
    try (InputStream in = Course.class.getResourceAsStream("course.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
