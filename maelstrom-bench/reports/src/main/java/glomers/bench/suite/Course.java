package glomers.bench.suite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalDouble;

/** The scenarios of Gossip Glomers, as the resource {@code course.txt} defines them. */
public final class Course {

  private static final List<Scenario> SCENARIOS = read();

  private Course() {}

  /** Returns the challenges, such as {@code 3c}, in the order of the course. */
  public static List<String> challenges() {
    return SCENARIOS.stream().map(Course::challenge).distinct().toList();
  }

  /** Returns the scenarios of a challenge. The last scenario is the hardest. */
  public static List<Scenario> scenarios(String challenge) {
    return SCENARIOS.stream().filter(scenario -> challenge(scenario).equals(challenge)).toList();
  }

  /** Returns the limits on the metrics of a challenge. */
  public static Limits limits(String challenge) {
    List<String> words = scenarios(challenge).getLast().limits();
    return new Limits(
        number(words, "--messages-per-operation"),
        number(words, "--median-millis"),
        number(words, "--max-millis"));
  }

  private static OptionalDouble number(List<String> words, String option) {
    return words.contains(option)
        ? OptionalDouble.of(Double.parseDouble(words.get(words.indexOf(option) + 1)))
        : OptionalDouble.empty();
  }

  private static String challenge(Scenario scenario) {
    return scenario.name().split("-")[0];
  }

  private static List<Scenario> read() {
    try (InputStream in = Course.class.getResourceAsStream("course.txt")) {
      return Scenario.list(new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
