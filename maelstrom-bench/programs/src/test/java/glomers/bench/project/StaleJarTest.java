package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.launch.NodeOptions;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the notice that the jar that {@code --bin} names is older than one of its sources. */
final class StaleJarTest {

  private static final long BUILT_MILLIS = 100_000;

  private Repository repository;
  private Path jar;

  @BeforeEach
  void buildJar(@TempDir Path directory) throws IOException {
    repository = Repository.in(directory);
    jar = repository.write("counter/target/counter.jar", "");
    Files.write(jar, Jars.referringTo(List.of(), "own.Main"));
    try (FileSystem entries = FileSystems.newFileSystem(jar)) {
      Files.createDirectories(entries.getPath("own/sum"));
      for (String name : List.of("own/Main", "own/sum/SumNode$Sum", "Library")) {
        Files.createFile(entries.getPath(name + ".class"));
      }
    }
    Files.setLastModifiedTime(jar, FileTime.fromMillis(BUILT_MILLIS));
    save("own/Main.java", BUILT_MILLIS);
  }

  private void save(String source, long millis) throws IOException {
    Path file = repository.write("counter/src/main/java/" + source, "");
    Files.setLastModifiedTime(file, FileTime.fromMillis(millis));
  }

  private static List<String> notices(Path bin, Runtimes.Mode mode) {
    List<String> notices = new ArrayList<>();
    Runtimes.of(bin, List.of(), NodeOptions.DEFAULTS, mode, notices::add);
    return notices;
  }

  @ParameterizedTest
  @EnumSource
  void one_notice_names_the_source_that_was_saved_last(Runtimes.Mode mode) throws IOException {
    save("own/Main.java", BUILT_MILLIS + 1_000);
    save("own/sum/SumNode.java", BUILT_MILLIS + 2_000);

    assertThat(notices(jar, mode))
        .containsExactly(
            "SumNode.java has changed since "
                + jar
                + " was built, so the nodes may run old code. Build the program again.");
  }

  @Test
  void a_newer_file_that_has_no_class_in_the_jar_causes_no_notice() throws IOException {
    save("own/sum/SumNode.java", BUILT_MILLIS - 1_000);
    save("own/Other.java", BUILT_MILLIS + 1_000);

    assertThat(notices(jar, Runtimes.Mode.SIMULATION)).isEmpty();
  }

  @Test
  void a_link_to_the_jar_gets_the_notice_too() throws IOException {
    save("own/Main.java", BUILT_MILLIS + 1_000);
    repository.link("node", jar);

    assertThat(notices(repository.root().resolve("node"), Runtimes.Mode.PROCESSES))
        .singleElement()
        .asString()
        .startsWith("Main.java has changed");
  }
}
