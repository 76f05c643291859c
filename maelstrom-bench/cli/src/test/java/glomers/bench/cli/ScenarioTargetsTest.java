package glomers.bench.cli;

import static glomers.bench.program.HostTools.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.flag.ShellWords;
import glomers.bench.play.Lessons;
import glomers.bench.program.CommandLines;
import glomers.bench.program.TestPrograms;
import glomers.bench.project.Repository;
import glomers.bench.terminal.CommandText;
import glomers.broadcast.BroadcastProgram;
import glomers.echo.EchoProgram;
import glomers.kafka.KafkaProgram;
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

/**
 * Tests what the Makefile builds and runs for a scenario. Stubs replace Maven, Maelstrom and the
 * bench.
 */
@Tag("integration")
final class ScenarioTargetsTest {

  private static final String SOLUTION = "broadcast/src/main/java/Node.java";
  private static final String MAELSTROM_RAN = "Maelstrom ran";

  private static final String BENCH = "maelstrom-bench/target/maelstrom-bench.jar";
  private static final String LIMITS_OF_3D =
      "--messages-per-operation 30 --median-millis 400 --max-millis 600";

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
    for (String tool :
        "sh awk cat date echo find grep head mkdir printf readlink sed touch".split(" ")) {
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

  private String make(String arguments, String... more) throws IOException {
    var make = new ProcessBuilder(assumeInstalled("make").toString());
    make.command().addAll(CommandLines.split(arguments));
    make.command().addAll(List.of(more));
    make.environment().clear();
    make.environment().put("PATH", clone.root().resolve("bin").toString());
    make.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return TestPrograms.output(make.directory(clone.root().toFile()));
  }

  /** Puts a script that starts a real solution in the place of its module's jar. */
  private void install(String module, Class<?> program) throws IOException {
    clone.writeExecutable(
        module + "/target/" + module + ".jar",
        "#!/bin/sh\nexec "
            + ShellWords.join(
                List.of(
                    CommandText.JAVA,
                    "-cp",
                    System.getProperty("java.class.path"),
                    program.getName()))
            + " \"$@\"\n");
  }

  /** Installs a bench that prints its arguments, and exits with the given status. */
  private void installBench(int status) throws IOException {
    clone.writeExecutable(BENCH, "#!/bin/sh\necho \"bench ran: $*\"\nexit " + status + "\n");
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
        .contains("limits store/latest --max-millis=9;");
    assertThat(make("--dry-run 3d eb-one.limits=--max-millis=9 ARGS=--simulate"))
        .contains("test --max-millis=9 -w broadcast");
  }

  @Test
  void the_bench_enforces_the_limits_within_its_test() throws IOException {
    installBench(1);
    assertThat(make("3d MAELSTROM=" + BENCH))
        .contains("\n" + BENCH + " test -w broadcast", "Error 1")
        .contains("\nmake also passes the course's limits, which are listed below, as flags.\n")
        .containsOnlyOnce("bench ran")
        .containsOnlyOnce(LIMITS_OF_3D)
        .contains("bench ran: test " + LIMITS_OF_3D + " -w broadcast");
    assertThat(make("3d DISK=1")).contains("bench ran: test -w").doesNotContain(LIMITS_OF_3D);
  }

  @ParameterizedTest
  @CsvSource({"--runs 20 --nemesis partition", "--runs=20", "--no-store", "--store elsewhere"})
  void the_limits_do_not_apply_if_no_run_is_saved_in_the_store(String flags) throws IOException {
    installBench(0);
    assertThat(make("3d", "ARGS=--simulate " + flags))
        .containsOnlyOnce("bench ran")
        .doesNotContain(LIMITS_OF_3D, "limits", "Error");
  }

  @Test
  void the_limits_are_checked_after_maelstrom_has_saved_a_run() throws IOException {
    installBench(1);
    assertThat(make("3d")).contains(MAELSTROM_RAN).doesNotContain("bench ran", "Error");

    clone.link("bin/ln", assumeInstalled("ln"));
    clone.writeExecutable("bin/java", "#!/bin/sh\nmkdir store && ln -s run store/latest\n");
    assertThat(make("3d"))
        .containsOnlyOnce(LIMITS_OF_3D)
        .contains("bench ran: limits store/latest " + LIMITS_OF_3D, "Error 1")
        .doesNotContain("readlink");
  }

  @Test
  void a_recipe_can_check_limits_after_its_test() throws IOException {
    installBench(1);
    clone.link("bin/ln", assumeInstalled("ln"));
    clone.writeExecutable("bin/java", "#!/bin/sh\nmkdir store && ln -s run store/latest\n");
    clone.write(
        "own.mk",
        """
        mnb:
        \t$(call maelstrom-test,-w broadcast --bin broadcast/target/broadcast.jar)
        \t$(call check-limits,--max-millis 50)
        """);

    assertThat(make("-f Makefile -f own.mk mnb"))
        .contains("bench ran: limits store/latest --max-millis 50", "Error 1");
  }

  @ParameterizedTest
  @CsvSource({
    "3b, broadcast.jar -- --step hub",
    "3e, broadcast.jar -- --step hub --round-millis 500",
    "3e STEP=gossip, broadcast.jar -- --step gossip",
    "3b ARGS=--bin=mine STEP=own, --bin=mine -- --step own",
    "3b ARGS=--bin=mine, --bin=mine",
    "5c STEP=linger, kafka-log.jar -- --step linger",
    "1, echo.jar"
  })
  void the_command_names_the_step_even_if_it_is_the_default(String arguments, String end)
      throws IOException {
    install("echo", EchoProgram.class);
    install("broadcast", BroadcastProgram.class);
    install("kafka-log", KafkaProgram.class);
    assertThat(make(arguments)).contains(end + "\n" + MAELSTROM_RAN);
  }

  @Test
  void a_program_without_help_does_not_read_the_input_of_make() throws IOException {
    clone.writeExecutable("echo/target/echo.jar", "#!/bin/sh\n[ -p /dev/stdin ] && touch waited\n");
    assertThat(make("1")).contains(MAELSTROM_RAN);
    assertThat(make("1 STEP=own")).contains(MAELSTROM_RAN);
    assertThat(clone.root().resolve("waited")).doesNotExist();
  }

  @Test
  void the_default_step_does_not_override_the_node_options_in_args() throws IOException {
    install("broadcast", BroadcastProgram.class);
    assertThat(make("3b", "ARGS=-- --step flood")).contains("broadcast.jar -- --step flood\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "3c STEP=flod | list, flood, retry, gossip, star, hub",
        "3c STEP=raft | broadcast has no step 'raft'",
        "1 STEP=flood | echo has only one solution",
        "3c MAELSTROM=bin/ | Cannot find the program bin/",
        "3c MAELSTROM=./pom.xml | Cannot find the program ./pom.xml"
      })
  void a_wrong_step_or_test_tool_is_rejected_before_the_test(String arguments, String error)
      throws IOException {
    install("echo", EchoProgram.class);
    install("broadcast", BroadcastProgram.class);
    assertThat(make(arguments)).contains(error, "Error").doesNotContain(" test -w");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "3c DISK=0 | DISK must be 1 or unset, not '0'",
        "3c TIME_LIMIT=5s | TIME_LIMIT must be a positive integer",
        "3c TIME_LIMIT=0 | TIME_LIMIT must be a positive integer",
        "3c TIME_LIMIT=1/2 FILE=Node.java | TIME_LIMIT must be a positive integer",
        "simulate SEEDS=-1 | SEEDS must be a positive integer",
        "swarm TIME=1m | TIME must be a positive integer",
        "serve PORT=65536 | PORT must be an integer from 0 to 65535",
        "test MODULE=brodcast | broadcast",
        "all STEP=flood | Each module has its own steps"
      })
  void a_wrong_value_is_rejected_before_the_build(String arguments, String error)
      throws IOException {
    clone.write("broadcast/src/test/java/NodeTest.java", "");
    assertThat(make(arguments)).contains(error, "Error 2").doesNotContain("Building", "BUILD");
  }

  @ParameterizedTest
  @CsvSource({
    "DISK=true",
    "DISK=",
    "TIME_LIMIT=+5",
    "TIME_LIMIT=",
    "SEEDS=5 --seed 7",
    "TIME=5*60",
    "TIME=",
    "PORT=0"
  })
  void an_unusual_value_that_works_is_accepted(String variable) throws IOException {
    assertThat(make("1", variable)).contains(MAELSTROM_RAN);
  }

  @Test
  void all_scenarios_may_run_one_step_of_another_program() throws IOException {
    installBench(0);
    assertThat(make("simulate STEP=own ARGS=--bin=mine")).contains("bench ran: suite");
  }

  @Test
  void a_failed_build_shows_each_error_once_and_no_escape_codes() throws IOException {
    clone.writeExecutable(
        "bin/mvn",
        """
        #!/bin/sh
        cat << END
        [INFO] Building Maelstrom core 1.0.0-SNAPSHOT [1/7]
        [ERROR] COMPILATION ERROR :
        [ERROR] Node.java:[1,1] cannot find symbol
        [INFO] BUILD FAILURE
        [ERROR] Node.java:[1,1] cannot find symbol
        [ERROR] To see the full stack trace of the errors, re-run Maven with the -e switch.
        END
        case $MAVEN_OPTS in *-Djansi.noreset=true*) ;; *) printf '\\033[0m' >&2 ;; esac
        """);
    assertThat(make("3b"))
        .containsOnlyOnce("cannot find symbol")
        .doesNotContain("stack trace", "\u001b", "\r", MAELSTROM_RAN);
    assertThat(make("format")).doesNotContain("\u001b");
  }
}
