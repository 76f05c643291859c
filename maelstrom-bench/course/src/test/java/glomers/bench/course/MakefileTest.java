package glomers.bench.course;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the rules of the Makefile are those that {@code course.txt} defines. */
class MakefileTest {

  /** Matches a rule's first line and its recipe. */
  private static final Pattern RULE = Pattern.compile("(?m)^[\\w-]+:.*(\n\t.*)*");

  private record Scenario(
      String challenge, String target, String module, String flags, String limits, String options) {

    static Scenario parse(String line) {
      List<String> columns = Stream.of((line + "| ").split("\\|")).map(String::strip).toList();
      String[] solution = columns.get(6).split(" ");
      String challenge = columns.get(0).split("-")[0];
      return new Scenario(
          challenge, solution[0], solution[1], columns.get(1), columns.get(2), columns.get(7));
    }

    String rule() {
      String jar = module + "/target/" + module + ".jar";
      String test = flags + " --bin " + jar;
      return (target + ": $(call built," + module + ")")
          + ("\n\t$(call maelstrom-test," + test + ")");
    }
  }

  @Test
  void the_makefile_has_exactly_the_scenarios_of_the_course_and_their_aliases() throws IOException {
    List<Scenario> scenarios =
        Files.readAllLines(Path.of("course.txt")).stream()
            .filter(line -> !line.startsWith("#"))
            .map(Scenario::parse)
            .toList();
    List<String> expected = new ArrayList<>(scenarios.stream().map(Scenario::rule).toList());
    scenarios.stream()
        .filter(scenario -> !scenario.options.isEmpty())
        .map(scenario -> scenario.target + ": solution-options = " + scenario.options)
        .forEach(expected::add);
    scenarios.stream()
        .filter(scenario -> !scenario.limits.isEmpty())
        .map(scenario -> scenario.target + ": course-limits = " + scenario.limits)
        .forEach(expected::add);
    expected.addAll(aliases(scenarios, Scenario::challenge, Scenario::target));
    expected.addAll(aliases(scenarios, Scenario::module, Scenario::challenge));

    assertThat(rulesOfMakefile()).containsExactlyInAnyOrderElementsOf(expected);
  }

  private static List<String> aliases(
      List<Scenario> scenarios,
      Function<Scenario, String> alias,
      Function<Scenario, String> prerequisite) {
    return scenarios.stream()
        .collect(groupingBy(alias, mapping(prerequisite, toList())))
        .entrySet()
        .stream()
        .map(rule ->
            rule.getKey() + ": " + rule.getValue().stream().distinct().collect(joining(" ")))
        .toList();
  }

  /** Returns the rules without comments, and with continued lines joined. */
  private static List<String> rulesOfMakefile() throws IOException {
    String text =
        Files.readString(Path.of("../../Makefile"))
            .replaceAll(" *#.*", "")
            .replaceAll("\\s*\\\\\n\\s*", " ");
    return RULE.matcher(text).results().map(MatchResult::group).toList();
  }
}
