package glomers.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the scripts that the workspace's POM runs. */
@Tag("integration")
class BuildScriptsTest {

  @TempDir private Path root;

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    return Files.writeString(root.resolve(name), text);
  }

  private String run(String script, String argument) throws Exception {
    String path = Path.of("../.mvn", script).toAbsolutePath().toString();
    var builder = new ProcessBuilder("sh", path, argument);
    builder.environment().put("JAVA_HOME", root.resolve("my jdk").toString());
    Process process = builder.directory(root.toFile()).redirectErrorStream(true).start();
    String output = process.inputReader().readAllAsString();
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  private boolean keepsOutput() throws Exception {
    return keepsOutput(false);
  }

  private boolean keepsOutput(boolean failsOnWarning) throws Exception {
    Path copy = write("maelstrom-bench/target/classes/old.txt", "");
    run("scripts/remove-stale-output.sh", String.valueOf(failsOnWarning));
    return Files.exists(copy);
  }

  @Test
  void output_is_discarded_only_if_it_may_contain_a_stale_file() throws Exception {
    write("pom.xml", "");
    write("maelstrom-bench/pom.xml", "");
    write("maelstrom-bench/cli/pom.xml", "");
    Path resource = write("maelstrom-bench/cli/src/main/resources/old.txt", "");
    assertThat(keepsOutput()).as("built by an earlier release").isFalse();

    Files.writeString(resource, "edited");
    write("maelstrom-bench/cli/src/main/resources/new.txt", "");
    assertThat(keepsOutput()).as("after an edit and an addition").isTrue();

    Files.delete(resource);
    assertThat(keepsOutput()).as("after a deletion").isFalse();

    write("maelstrom-bench/cli/pom.xml", "edited");
    assertThat(keepsOutput()).as("after a change of a POM").isFalse();

    assertThat(keepsOutput(true)).as("when warnings become fatal").isFalse();
    assertThat(keepsOutput(true)).as("while warnings stay fatal").isTrue();
    assertThat(keepsOutput(false)).as("when warnings are allowed again").isTrue();
  }

  /** Runs the script for the first time, in a workspace with two modules. */
  private void startBuild() throws Exception {
    for (String module : List.of(".", "echo", "maelstrom-bench", "maelstrom-bench/cli")) {
      write(module + "/pom.xml", "");
    }
    run("scripts/remove-stale-output.sh", "false");
  }

  /** Writes a file at a later time than the build's start, however coarse the clock is. */
  private Path writeLater(String name) throws IOException {
    FileTime start = Files.getLastModifiedTime(root.resolve("target/build-inputs.txt"));
    while (Files.getLastModifiedTime(write(name, "")).compareTo(start) <= 0) {
      Thread.onSpinWait();
    }
    return root.resolve(name);
  }

  @ParameterizedTest
  @CsvSource({
    "echo/src/main, echo/target/classes",
    "echo/src/test, echo/target/test-classes",
    "maelstrom-bench/cli/src/main, maelstrom-bench/target/classes"
  })
  void a_source_that_is_older_than_its_class_discards_only_the_classes_of_its_source_folder(
      String sources, String discarded) throws Exception {
    write(sources + "/java/Node.java", "");
    startBuild();
    List<Path> outputs = new ArrayList<>();
    for (String module : List.of("echo", "maelstrom-bench")) {
      outputs.add(write(module + "/target/classes/Node.class", ""));
      outputs.add(write(module + "/target/test-classes/Node.class", ""));
    }

    Files.setLastModifiedTime(writeLater(sources + "/java/Node.java"), FileTime.fromMillis(0));
    run("scripts/remove-stale-output.sh", "false");

    assertThat(outputs)
        .filteredOn(Files::notExists)
        .containsExactly(root.resolve(discarded + "/Node.class"));
  }

  @Test
  void an_interruption_discards_only_the_classes_of_the_modules_that_were_being_built()
      throws Exception {
    startBuild();
    Path incomplete = write("echo/target/classes/old.txt", "");
    Path site = write("echo/target/site/index.html", "");
    writeLater("echo/target/echo-1.jar");
    Path marker = write("target/interrupted", "");

    assertThat(keepsOutput()).as("of another module").isTrue();

    assertThat(incomplete).doesNotExist();
    assertThat(marker).doesNotExist();
    assertThat(site).exists();
  }

  @ParameterizedTest
  @ValueSource(strings = {"java", "javac", "javadoc"})
  void maven_runs_the_programs_of_the_jdk_that_make_finds(String program) throws Exception {
    write("my jdk/release", "JAVA_VERSION=\"25\"\n");
    for (String name : List.of("javac", program)) {
      Path stub = write("my jdk/bin/" + name, "#!/bin/sh\necho \"" + name + " received $1\"\n");
      assertThat(stub.toFile().setExecutable(true)).isTrue();
    }

    assertThat(run("bin/" + program, "two words")).isEqualTo(program + " received two words\n");
  }
}
