package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.play.Lessons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the Java excerpts in the documentation against their source files.
 *
 * <p>The comment {@code <!-- source: PATH -->} above a Java block names the file, relative to the
 * page. Indentation and blank lines are ignored, and the line {@code // …} stands for omitted code.
 */
@Tag("integration")
final class ExcerptsTest {

  private static final Pattern JAVA_BLOCK =
      Pattern.compile("(?:<!-- (source|file): (\\S+) -->\n)?```java\n(.*?)```", Pattern.DOTALL);

  private static final int MAX_LINES = 25;

  @ParameterizedTest
  @MethodSource("glomers.bench.cli.ReadmeTest#allPages")
  void every_excerpt_matches_its_source_file(Path page) throws IOException {
    for (MatchResult block : javaBlocks(page)) {
      if ("source".equals(block.group(1))) {
        String source = Files.readString(page.resolveSibling(block.group(2)));
        assertThat(firstMismatch(block.group(3), source))
            .as("lines in %s that are not in %s; copy them again", page, block.group(2))
            .isEmpty();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void every_java_block_of_a_lesson_is_short_and_names_its_source(Path lesson) throws IOException {
    for (MatchResult block : javaBlocks(lesson)) {
      assertThat(block.group(1)).as("the source comment above%n%s", block.group()).isNotNull();
      if (block.group(1).equals("source")) {
        assertThat(block.group(3).lines()).hasSizeLessThanOrEqualTo(MAX_LINES);
      }
    }
  }

  @Test
  void an_excerpt_may_omit_lines_only_at_an_ellipsis() {
    String source = "  a();\n\n  b();\n  c();\n";
    assertThat(firstMismatch("a();\nb();\n", source)).isEmpty();
    assertThat(firstMismatch("a();\n  // …\nc();\n", source)).isEmpty();
    assertThat(firstMismatch("a();\nc();\n", source)).contains(List.of("a();", "c();"));
    assertThat(firstMismatch("c();\n// …\na();\n", source)).contains(List.of("a();"));
  }

  static Stream<Path> lessons() {
    Stream<String> readmes = Lessons.FOLDERS.values().stream().map(folder -> folder + "/README.md");
    return Stream.concat(readmes, Stream.of(Lessons.RAFT)).map(path -> Path.of("../..", path));
  }

  private static List<MatchResult> javaBlocks(Path page) throws IOException {
    return JAVA_BLOCK.matcher(Files.readString(page)).results().toList();
  }

  /**
   * Returns the first part of an excerpt that does not appear in the source after the preceding
   * parts. Parts are separated by ellipses.
   */
  private static Optional<List<String>> firstMismatch(String excerpt, String source) {
    List<String> remaining = significantLines(source);
    for (String part : excerpt.split("(?m)^ *// …$")) {
      List<String> lines = significantLines(part);
      int index = Collections.indexOfSubList(remaining, lines);
      if (index < 0) {
        return Optional.of(lines);
      }
      remaining = remaining.subList(index + lines.size(), remaining.size());
    }
    return Optional.empty();
  }

  private static List<String> significantLines(String text) {
    return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
  }
}
