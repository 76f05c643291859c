package glomers.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the scripts that the workspace's POM runs before it compiles. */
class BuildScriptsTest {

  @TempDir private Path root;

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    return Files.writeString(root.resolve(name), text);
  }

  private String run(String script, Map<String, String> environment) throws Exception {
    var builder =
        new ProcessBuilder("sh", Path.of("src/main/packaging", script).toAbsolutePath().toString());
    builder.environment().putAll(environment);
    Process process = builder.directory(root.toFile()).redirectErrorStream(true).start();
    String output = process.inputReader().readAllAsString();
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  private boolean keepsOutput() throws Exception {
    Path copy = write("maelstrom-bench/target/classes/old.txt", "");
    run("remove-stale-output.sh", Map.of());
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
  }

  @Test
  void the_second_maven_gets_the_options_of_the_first_and_its_failure_is_reported()
      throws Exception {
    Path maven = write("bin/mvn", "#!/bin/sh\nprintf '<%s>' \"$@\"\nexit 7\n");
    assertThat(maven.toFile().setExecutable(true)).isTrue();
    Path settings = write("my settings.xml", "");
    Map<String, String> environment =
        Map.ofEntries(
            Map.entry("JAVA_HOME", System.getProperty("java.home")),
            Map.entry("BUILD_MAVEN_HOME", root.toString()),
            Map.entry("BUILD_REPOSITORY", "my repository"),
            Map.entry("BUILD_SETTINGS", settings.toString()),
            Map.entry("BUILD_OFFLINE", "offline=true"),
            Map.entry("BUILD_GOALS", "goals=[test]"),
            Map.entry("BUILD_PROFILES", "profiles=[mirror, thorough]"),
            Map.entry("BUILD_INACTIVE_PROFILES", "profiles=[site]"),
            Map.entry("BUILD_PROJECTS", "projects=[]"),
            Map.entry("BUILD_EXCLUDED_PROJECTS", "projects=[]"),
            Map.entry("MAVEN_CMD_LINE_ARGS", "-o test -Dhttps.proxyPort=8080"));

    assertThat(run("compile-on-new-jdk.sh", environment))
        .contains("The second Maven failed")
        .contains(
            "<--offline>", "<--settings><" + settings + ">", "<-Dmaven.repo.local=my repository>")
        .contains("<mirror>", "<thorough>", "<!site>", "<-Dhttps.proxyPort=8080>")
        .doesNotContain("--projects");
  }
}
