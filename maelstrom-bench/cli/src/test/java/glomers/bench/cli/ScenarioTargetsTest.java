package glomers.bench.cli;

import static glomers.bench.program.HostTools.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.play.Lessons;
import glomers.bench.program.CommandLines;
import glomers.bench.program.TestPrograms;
import glomers.bench.project.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the Makefile builds and runs for a scenario. Stubs replace Maven and Maelstrom. */
@Tag("integration")
final class ScenarioTargetsTest {

  private static final String SOLUTION = "broadcast/src/main/java/Node.java";
  private static final String MAELSTROM_RAN = "Maelstrom ran";

  private Repository clone;

  @BeforeEach
  void createClone(@TempDir Path directory) throws IOException {
    clone = Repository.in(directory);
    for (String path :
        List.of(
            "Makefile",
            "pom.xml",
            ".mvn",
            "maelstrom-core/src/main/packaging",
            "maelstrom-bench/course/course.txt",
            "kafka-log/raft.md")) {
      clone.link(path, Path.of("../..", path).toRealPath());
    }
    Lessons.FOLDERS.values().forEach(module -> clone.write(module + "/README.md", ""));
    clone.write(SOLUTION, "");
    for (String tool : "sh awk cat date echo find grep head mkdir readlink sed touch".split(" ")) {
      clone.link("bin/" + tool, assumeInstalled(tool));
    }
    for (String program : List.of("git", "gnuplot", "dot")) {
      clone.writeExecutable("bin/" + program, "");
    }
    clone.writeExecutable(
        "bin/mvn",
        "#!/bin/sh\necho '[WARNING] Node.java:[1,1] redundant cast'\necho BUILD SUCCESS\n");
    clone.writeExecutable("bin/java", "#!/bin/sh\necho " + MAELSTROM_RAN + "\n");
    clone.writeExecutable("bin/maelstrom", "#!/bin/sh\nexec java -jar maelstrom.jar\n");
  }

  private String make(String arguments) throws IOException {
    var make = new ProcessBuilder(assumeInstalled("make").toString());
    make.command().addAll(CommandLines.split(arguments));
    make.environment().clear();
    make.environment().put("PATH", clone.root().resolve("bin").toString());
    make.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return TestPrograms.output(make.directory(clone.root().toFile()));
  }

  @ParameterizedTest
  @CsvSource({
    "5c, bin/maelstrom test",
    "1 DISK=1, bin/maelstrom test",
    "5c DISK=1, maelstrom-bench.jar test .* --max-down all",
    "5c ARGS=--simulate, maelstrom-bench.jar test",
    "'2 ARGS=--nemesis=partition,kill', maelstrom-bench.jar test",
    "all DISK=1, --harness \\S*maelstrom-bench.jar",
    "5c DISK=1 MAELSTROM=newer, newer test .* --nemesis kill"
  })
  void an_installed_maelstrom_runs_only_the_scenarios_that_it_supports(
      String arguments, String command) throws IOException {
    assertThat(make("--dry-run " + arguments)).containsPattern(command);
  }

  @ParameterizedTest
  @CsvSource({"3b, git, git", "3b, gnuplot, gnuplot-nox", "6b, dot, graphviz", "6c, dot, graphviz"})
  void maelstrom_does_not_start_until_the_programs_that_it_needs_are_installed(
      String target, String program, String packageName) throws IOException {
    clone.writeExecutable("bin/apt-get", "");
    uninstall(program);
    assertThat(make(target))
        .contains("apt-get install " + packageName + "\n")
        .doesNotContain(MAELSTROM_RAN);

    clone.writeExecutable("bin/" + program, "");
    assertThat(make(target)).contains(MAELSTROM_RAN).doesNotContain("Maelstrom needs");
  }

  @Test
  void scenarios_without_dependency_cycles_start_without_graphviz() throws IOException {
    uninstall("dot");
    assertThat(make("5c")).contains(MAELSTROM_RAN).doesNotContain("graphviz");
    assertThat(make("6a")).containsSubsequence("graphviz", MAELSTROM_RAN);
  }

  @Test
  void a_wrapper_that_may_have_its_own_programs_starts_after_a_warning() throws IOException {
    uninstall("gnuplot");
    uninstall("dot");
    clone.writeExecutable("bin/brew", "");
    clone.writeExecutable("bin/maelstrom", "#!/bin/sh\necho " + MAELSTROM_RAN + "\n");
    assertThat(make("6c")).containsSubsequence("brew install gnuplot graphviz", MAELSTROM_RAN);
  }

  private void uninstall(String program) throws IOException {
    Files.delete(clone.root().resolve("bin").resolve(program));
  }

  @ParameterizedTest
  @CsvSource({"3b", "build"})
  void an_edit_rebuilds_only_its_solution_and_shows_the_warnings(String target) throws IOException {
    make(target);
    assertThat(make(target)).doesNotContain("Building");

    String output = make("--what-if " + SOLUTION + " " + target);

    assertThat(output)
        .containsOnlyOnce("Building")
        .contains("Building broadcast.", "redundant cast");
  }

  @Test
  void always_make_rebuilds_and_runs_a_scenario() throws IOException {
    make("mnb");
    assertThat(make("--always-make mnb")).containsSubsequence("Building broadcast.", MAELSTROM_RAN);
  }

  @Test
  void an_unknown_target_gets_advice() throws IOException {
    assertThat(make("3f")).contains("There is no target '3f'");
  }

  @Test
  void a_variable_replaces_the_limits_of_a_scenario() throws IOException {
    assertThat(make("--dry-run 3d eb-one.limits=--max-millis=9"))
        .contains("limits store/latest --max-millis=9\n");
  }
}
