package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.suite.Course;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests that the editor's challenges match the course. */
final class EditorChallengesTest {

  @Test
  void the_editor_has_a_task_for_every_challenge_of_the_course() throws IOException {
    try (var in = getClass().getResourceAsStream("/glomers/web/write/challenges.js")) {
      String script = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      assertThat(Pattern.compile("(?m)^  \"?(\\d\\w?)\"?: \\{$").matcher(script).results())
          .map(entry -> entry.group(1))
          .isEqualTo(Course.challenges());
    }
  }

  @Test
  void each_challenge_gets_the_flags_and_limits_of_its_hardest_scenario() {
    assertThat(EditorChallenges.script().lines())
        .anyMatch(line -> line.contains("\"flags\":\"-w echo --node-count 1 --time-limit 10\""))
        .anyMatch(line -> line.matches(".*\"6b\"].* --nemesis partition\",\"quickRuns.*"))
        .filteredOn(line -> line.contains("\"limits\""))
        .hasSize(2);
  }
}
