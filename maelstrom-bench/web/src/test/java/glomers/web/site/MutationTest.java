package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import glomers.web.Programs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.JsonNode;

/**
 * Tests that each screen's Check tests all that the screen asks for, with typical bugs, mutants and
 * rewrites of its solution. By default, it checks all typical bugs and a seeded sample of the
 * others. The property {@code mutants.seed} selects another sample, and {@code mutants} selects all
 * programs of one screen, or of {@code all}.
 */
@Tag("integration")
@Order(1)
final class MutationTest extends SharedBrowser {

  private static final int SAMPLE_SIZE = 12;

  private static final String OUTCOME =
      """
      byId("feedback").className === "good" ? "accepted"
        : byId("feedback").querySelector(".hint")?.dataset.kind
          ?? (/^Line \\d+: /.test(byId("feedback").querySelector("p").textContent) ? "line" : "no hint")
      """;

  private static final Map<String, String> MUTANTS = new LinkedHashMap<>();

  @BeforeAll
  void start() throws IOException, InterruptedException {
    site.useOneWorker();
    tutorial.open("init");
    // The live cluster would start two more workers for each program. ReplayTest covers it.
    site.run("void (playSoon = adoptBench = () => {})");
    for (JsonNode mutant : site.browser.evaluate(Programs.text("mutants.js") + "allMutants()")) {
      String name = mutant.path("name").asString();
      assertThat(MUTANTS.put(name, mutant.path("program").asString()))
          .as("another mutant named %s", name)
          .isNull();
    }
  }

  /** Returns the expected outcome of each mutant, by its name. */
  private static Map<String, String> outcomes() throws IOException {
    Map<String, String> outcomes = new LinkedHashMap<>();
    Programs.read("mutants.txt")
        .forEach((screen, table) ->
            table
                .lines()
                .filter(line -> !line.startsWith(" "))
                .map(line -> line.split(" +", 2))
                .forEach(row -> outcomes.put(screen + " " + row[1], row[0])));
    return outcomes;
  }

  private static String screenOf(String name) {
    return name.split(" ")[0];
  }

  private static Stream<String> selected(Collection<String> names) {
    if (System.getProperty("mutants") instanceof String screen) {
      assertThat(
              screen.equals("all")
                  || MUTANTS.keySet().stream().map(MutationTest::screenOf).anyMatch(screen::equals))
          .as("%s is \"all\", or the ID of a screen with code", screen)
          .isTrue();
      return names.stream().filter(name -> screen.equals("all") || screen.equals(screenOf(name)));
    }
    List<String> shuffled = new ArrayList<>(names);
    Collections.shuffle(shuffled, new Random(Long.getLong("mutants.seed", 1)));
    return shuffled.stream().limit(SAMPLE_SIZE);
  }

  private void assertOutcome(String name, String code, String expected) {
    site.run("openScreen(screenAt(%s))", screenOf(name));
    tutorial.write(code);
    site.run("setFeedback(current, ''), checkGoal()");
    String result = site.text("#feedback");
    assertThat(site.run(OUTCOME)).as("%s: %s", name, result).isEqualTo(expected);
  }

  @Test
  void every_mutant_has_an_expected_outcome_and_an_accepted_one_has_a_reason() throws IOException {
    assertThat(outcomes().keySet()).containsExactlyInAnyOrderElementsOf(MUTANTS.keySet());
    assertThat(Programs.text("mutants.txt")).doesNotContainPattern("(?m)^accepted .*\\n(?! +\\S)");
  }

  @TestFactory
  Stream<DynamicTest> a_mutant_is_rejected_with_its_hint_unless_it_is_equivalent()
      throws IOException {
    Map<String, String> outcomes = outcomes();
    return selected(MUTANTS.keySet())
        .map(name ->
            dynamicTest(name, () -> assertOutcome(name, MUTANTS.get(name), outcomes.get(name))));
  }

  @TestFactory
  Stream<DynamicTest> a_rewrite_is_accepted_only_if_it_is_correct() throws IOException {
    Map<String, String> rewrites = Programs.read("rewrites.txt");
    return selected(rewrites.keySet()).map(name -> testOfChange(name, rewrites.get(name)));
  }

  @TestFactory
  Stream<DynamicTest> a_typical_wrong_solution_gets_the_hint_for_its_cause() throws IOException {
    return Programs.read("bugs.txt").entrySet().stream()
        .map(bug -> testOfChange(bug.getKey(), bug.getValue()));
  }

  /** Returns the test of a changed solution, whose name starts with its screen and its outcome. */
  private DynamicTest testOfChange(String name, String diff) {
    return dynamicTest(
        name,
        () ->
            assertOutcome(
                name, tutorial.changedSolution(screenOf(name), diff), name.split(" ")[1]));
  }
}
