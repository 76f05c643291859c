package glomers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a reader can rewrite the node of an exercise without breaking another step. */
final class ExercisesTest {

  private static final Pattern RESTORED_FILE = Pattern.compile("`git restore (\\S+\\.java)`");
  private static final Pattern COMMENT = Pattern.compile("(?s:/\\*.*?\\*/)|//.*");

  @ParameterizedTest
  @ValueSource(strings = {"unique-ids", "broadcast", "g-counter", "kafka-log", "txn-rw-register"})
  void only_the_entry_point_uses_the_node_that_an_exercise_changes(String module)
      throws IOException {
    Path root = Path.of("../..");
    String lesson = Files.readString(root.resolve(module).resolve("README.md"));
    Path node = root.resolve(RESTORED_FILE.matcher(lesson).results().findFirst().get().group(1));
    String className = node.getFileName().toString().replace(".java", "");

    for (Path source : javaFiles(root.resolve(module).resolve("src/main/java"))) {
      if (!source.equals(node) && !isEntryPoint(source)) {
        String code = COMMENT.matcher(Files.readString(source)).replaceAll("");
        assertThat(code.contains(className)).as("%s uses %s", source, className).isFalse();
      }
    }
  }

  private static boolean isEntryPoint(Path source) {
    return source.toString().endsWith("Program.java") || source.endsWith("Wiring.java");
  }

  private static List<Path> javaFiles(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(".java")).toList();
    }
  }
}
