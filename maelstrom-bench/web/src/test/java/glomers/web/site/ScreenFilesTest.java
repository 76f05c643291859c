package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.course.Course;
import glomers.web.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests the tutorial's Markdown files, and their conversion to the page's data. */
final class ScreenFilesTest {

  private static final int MAX_WORDS = 150;

  private static final String SCREEN =
      """
      ---
      id: first
      challenge: 3d
      section: anchor
      ---

      # Title

      Text.

      ## Goal

      Goal.

      ## Start

      ```js
      one();
      two();
      ```

      ## Solution

      ```diff
       one();
      -two();
      +three();
      ```

      ## Hints

      - `loss delay`: Call `three`.
      """;

  @TempDir Path folder;

  private static List<JsonNode> screens(Path tutorial) throws IOException {
    return Tutorial.read(tutorial, path -> path).stream()
        .<JsonNode>map(Tutorial.Screen::data)
        .toList();
  }

  private static List<JsonNode> screens() throws IOException {
    return screens(Path.of("../..", Tutorial.FOLDER));
  }

  private JsonNode convert(UnaryOperator<String> change) throws IOException {
    Path chapter = Files.createDirectories(folder.resolve("1-chapter"));
    Files.writeString(folder.resolve("hints.md"), "# Hints\n## Hints\n- `loss storm`: Common.");
    Files.writeString(
        chapter.resolve("chapter.md"), "---\nid: one\nlesson: a/b.md\njava: A.java\n---\n# One");
    Files.writeString(chapter.resolve("10-first.md"), change.apply(SCREEN));
    return screens(folder).getFirst();
  }

  @Test
  void no_screen_has_more_than_150_words() throws IOException {
    assertThat(screens())
        .allSatisfy(screen -> {
          String html = screen.path("text").asString() + screen.path("goal").asString();
          assertThat(html.replaceAll("<[^>]*>", "").strip().split("\\s+").length)
              .as("words of %s", screen.path("id"))
              .isLessThanOrEqualTo(MAX_WORDS);
        });
  }

  /** Saved programs and released addresses refer to a challenge by its number. */
  @Test
  void each_challenge_has_an_editable_screen_whose_id_is_its_number() throws IOException {
    assertThat(screens())
        .filteredOn(screen -> screen.path("id").equals(screen.at("/test/challenge")))
        .noneMatch(screen -> screen.has("solutionMoves"))
        .map(screen -> screen.path("id").asString())
        .isEqualTo(Course.challenges());
  }

  /** A dropped message is part of many failures whose cause is another bug. */
  @Test
  void a_screen_that_gives_the_retries_has_no_hint_for_a_loss_alone() throws IOException {
    assertThat(screens())
        .filteredOn(screen -> screen.at("/chapter/id").asString().equals("transactions"))
        .isNotEmpty()
        .noneMatch(screen -> screen.path("hints").has("loss"));
  }

  @Test
  void each_challenge_has_a_typical_wrong_solution() throws IOException {
    assertThat(Programs.read("bugs.txt").keySet())
        .map(bug -> bug.split(" ")[0])
        .containsAll(Course.challenges());
  }

  @Test
  void each_screen_links_to_a_section_of_its_lesson_and_to_java_code() throws IOException {
    Path site = SiteBrowser.SITE;
    assumeTrue(Files.exists(site.resolve("index.html")), "the site is not built; run make site");
    for (JsonNode screen : screens()) {
      String[] lesson = screen.path("lesson").asString().split("#");
      assertThat(site.resolve(lesson[0].replace("README", "index").replace(".md", ".html")))
          .content()
          .as("the lesson of %s", screen.path("id"))
          .containsPattern("(id|name)=\"" + lesson[1] + "\"");
      assertThat(Path.of("../..", screen.path("java").asString())).exists();
    }
  }

  @Test
  void a_file_becomes_a_screen_whatever_its_line_endings() throws IOException {
    JsonNode screen = convert(text -> text);
    assertThat(screen.path("solution").asString()).isEqualTo("one();\nthree();\n");
    assertThat(screen.at("/test/limits").asString()).contains("--messages-per-operation 30");
    assertThat(screen.at("/hints/loss").asString()).isEqualTo("Call <code>three</code>.");
    assertThat(screen.at("/hints/storm").asString()).isEqualTo("Common.");
    assertThat(convert(text -> text.replace("\n", "\r\n"))).isEqualTo(screen);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -two();        | -four();     | not in the program exactly once
          '## Goal'      | '## Aim'     | unknown section "Aim"
          section:       | anchor:      | unknown setting "anchor"
          challenge: 3d  | challenge: 9 | challenge "9", which does not exist
          challenge: 3d  | step: none   | step "none", which its lesson lacks
          challenge: 3d  | nodes: three | not an integer
          id: first      | id: passed   | ID that is already in use
          `loss delay`:  | loss:        | hint that is not of the form
          ```diff        | ```moves     | needs a "Check" section
          """)
  void a_broken_file_fails_the_build_with_its_name_and_the_problem(
      String correct, String broken, String problem) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> convert(text -> text.replace(correct, broken)))
        .withMessageContainingAll("10-first.md", problem);
  }
}
