package glomers.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the scripts that the workspace's POM runs before it compiles. */
@Tag("integration")
class BuildScriptsTest {

  @TempDir private Path root;

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    return Files.writeString(root.resolve(name), text);
  }

  private String run(String script, String argument) throws Exception {
    String path = Path.of("../.mvn/scripts", script).toAbsolutePath().toString();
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
    run("remove-stale-output.sh", String.valueOf(failsOnWarning));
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

  @Test
  void maven_gets_the_jdk_that_make_finds_even_if_it_used_another_before() throws Exception {
    assertThat(write("my jdk/bin/javac", "").toFile().setExecutable(true)).isTrue();
    Path jdk = write("my jdk/release", "JAVA_VERSION=\"25\"\n").getParent();
    Path link = Files.createSymbolicLink(root.resolve("jdk"), write("old/release", "").getParent());

    run("link-jdk.sh", link.toString());

    assertThat(link.toRealPath()).isEqualTo(jdk.toRealPath());
  }
}
