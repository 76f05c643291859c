package glomers.bench.cli;

import static glomers.bench.cli.StubbedClone.BENCH;
import static glomers.bench.cli.StubbedClone.MAELSTROM_RAN;
import static glomers.bench.program.HostTools.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.flag.ShellWords;
import glomers.bench.program.TestPrograms;
import glomers.bench.project.Repository;
import glomers.bench.terminal.CommandText;
import glomers.broadcast.BroadcastProgram;
import glomers.broadcast.messages.Gossip;
import glomers.core.message.EchoVerbs;
import glomers.core.message.PeerMessage;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;
import glomers.counter.CounterProgram;
import glomers.echo.EchoNode;
import glomers.echo.EchoProgram;
import glomers.kafka.KafkaProgram;
import glomers.uniqueids.UniqueIdsProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests what the Makefile runs for a scenario. Stubs replace Maven, Maelstrom and the bench. */
@Tag("integration")
final class ScenarioTargetsTest {

  private static final String LIMITS_OF_3D =
      "--messages-per-operation 30 --median-millis 400 --max-millis 600";

  /** Replies as the broadcast program does, without the time that a JVM takes to start. */
  private static final String FAST_BROADCAST =
      """
      case $2 in
        '?') echo "unknown step '?'; known: star, hub" ;;
        *) echo 'unknown option --probe; known: --step, --round-millis' ;;
      esac\
      """;

  private static final String USES_CORE =
      "import static glomers.core.runtime.Nodes.run; new Step(name, program);";

  private Repository clone;

  @BeforeEach
  void createClone(@TempDir Path directory) throws IOException {
    clone = StubbedClone.in(directory);
  }

  private String make(String arguments, String... more) throws IOException {
    return StubbedClone.make(clone, arguments, more);
  }

  /** Puts a script that starts a real solution in the place of its module's jar. */
  private void install(String module, Class<?> program) throws IOException {
    List<String> classPath = List.of("-cp", System.getProperty("java.class.path"));
    String java = ShellWords.quote(CommandText.JAVA) + " $GLOMERS_JVM_OPTIONS ";
    String command = java + ShellWords.join(classPath) + " " + ShellWords.quote(program.getName());
    install(module, USES_CORE, "exec " + command + " \"$@\"");
  }

  /** Installs a module's jar, which runs a shell command, and the source of its main class. */
  private void install(String module, String source, String command) {
    clone.write(module + "/src/main/java/own/Main.java", source);
    clone.writeExecutable(module + "/target/" + module + ".jar", "#!/bin/sh\n" + command + "\n");
  }

  /** Returns the test tool's command in the output of a dry run, without the date of a folder. */
  private String command(String arguments, String... more) throws IOException {
    return make("--dry-run " + arguments, more)
        .lines()
        .filter(line -> line.matches("\\S*maelstrom\\S* (test|3[bd]) .*|.*\\*\\*\\*.*"))
        .map(line -> line.replaceAll("glomers/[\\w-]+-\\d{8}T\\d{6}", "DATA").strip())
        .findFirst()
        .orElseThrow();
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
  @CsvSource({"--no-store", "--store elsewhere"})
  void the_limits_apply_wherever_the_bench_saves_its_run(String flags) throws IOException {
    installBench(0);
    assertThat(make("3d", "ARGS=--simulate " + flags)).contains("bench ran: test " + LIMITS_OF_3D);
  }

  @ParameterizedTest
  @CsvSource({"--runs 20 --nemesis partition", "--runs=20"})
  void the_limits_apply_to_a_sweep(String flags) throws IOException {
    installBench(0);
    assertThat(make("3d", "ARGS=--simulate " + flags))
        .containsOnlyOnce("bench ran")
        .contains("bench ran: test " + LIMITS_OF_3D);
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
  void an_installed_bench_enforces_the_limits_of_a_run_that_is_not_saved() throws IOException {
    clone.writeExecutable(
        "bin/installed", "#!/bin/sh\nmain_class='glomers.bench.cli.Main'\necho \"ran: $*\"\n");
    assertThat(make("3d MAELSTROM=installed ARGS=--no-store"))
        .contains("ran: test " + LIMITS_OF_3D);
  }

  @Test
  void a_tilde_that_the_shell_has_not_expanded_is_the_home_directory() throws IOException {
    String home = "HOME=" + clone.root();
    assertThat(make("1 MAELSTROM=~/bin/maelstrom", home)).contains(MAELSTROM_RAN);
    assertThat(make("--dry-run 1", home, "FILE=~/my node.java"))
        .contains("'" + clone.root() + "/my node.java'");
  }

  @Test
  void maelstrom_gets_the_jdk_of_make_if_the_path_has_no_java() throws IOException {
    uninstall("java");
    clone.writeExecutable("bin/maelstrom", "#!/bin/sh\nexec java --version\n");
    assertThat(make("1")).contains(System.getProperty("java.version")).doesNotContain("Error");
  }

  @Test
  void the_download_needs_only_the_short_options_of_sha256sum_and_tar() throws IOException {
    clone.writeExecutable("bin/curl", "");
    for (String tool : List.of("sha256sum", "tar")) {
      clone.writeExecutable(
          "bin/" + tool, "#!/bin/sh\ncase $* in *--*) exit 1 ;; esac\necho " + tool + " ran\n");
    }
    assertThat(make("maelstrom")).containsSubsequence("sha256sum ran", "tar ran");
  }

  @ParameterizedTest
  @CsvSource({
    "3b, broadcast.jar -- --step hub",
    "3e, broadcast.jar -- --step hub --round-millis 500",
    "3e STEP=gossip, broadcast.jar -- --step gossip",
    "3b ARGS=--bin=mine STEP=own, --bin=mine -- --step own",
    "3b ARGS=--bin=mine, --bin=mine",
    "5c STEP=leader, kafka-log.jar -- --step leader",
    "1, echo.jar"
  })
  void the_command_names_the_step_even_if_it_is_the_default(String arguments, String end)
      throws IOException {
    install("echo", EchoProgram.class);
    install("broadcast", BroadcastProgram.class);
    install("kafka-log", KafkaProgram.class);
    assertThat(make(arguments)).contains(end + "\n" + MAELSTROM_RAN);
  }

  /** The program that a scenario tests. */
  private enum Program {
    OURS,
    BIN,
    FILE
  }

  private record Variables(
      String target, String tool, Program program, String step, boolean hasDisk, String options) {

    String[] words() {
      return new String[] {
        "MAELSTROM=" + tool,
        "FILE=" + (program == Program.FILE ? "My.java" : ""),
        "STEP=" + step,
        "DISK=" + (hasDisk ? "1" : ""),
        "ARGS=--rate 7"
            + (program == Program.BIN ? " --bin mine" : "")
            + (options.isEmpty() ? "" : " -- " + options)
      };
    }

    /** Returns what the node must receive, in this order. */
    String nodeOptions() {
      String name = step.isEmpty() && program == Program.OURS ? "hub" : step;
      boolean isTunable =
          switch (program) {
            case OURS -> name.equals("hub");
            case BIN -> step.isEmpty() && options.isEmpty();
            case FILE -> false;
          };
      String added =
          (name.isEmpty() ? "" : " --step " + name)
              + (isTunable && target.equals("3d") ? " --round-millis 0" : "")
              + (hasDisk ? " --data DATA" : "");
      String given = options.isEmpty() ? "" : " " + options;
      return program == Program.BIN ? given + added : added + given;
    }
  }

  static List<Variables> combinations() {
    List<Variables> all = new ArrayList<>();
    for (String target : List.of("3b", "3d")) {
      for (String tool : List.of("", "bin/maelstrom", BENCH)) {
        for (Program program : Program.values()) {
          for (String step : List.of("", "hub", "star")) {
            for (boolean hasDisk : List.of(false, true)) {
              for (String options : List.of("", "--round-millis 9")) {
                all.add(new Variables(target, tool, program, step, hasDisk, options));
              }
            }
          }
        }
      }
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("combinations")
  void the_variables_combine(Variables given) throws IOException {
    install("broadcast", USES_CORE, FAST_BROADCAST);

    String command = command(given.target, given.words());

    if (given.program == Program.FILE && (given.hasDisk || !given.step.isEmpty())) {
      assertThat(command).contains("STEP and DISK apply to our solutions");
      return;
    }
    String defaultTool = given.hasDisk || given.program == Program.FILE ? BENCH : "bin/maelstrom";
    assertThat(command.split(" ")[0]).endsWith(given.tool.isEmpty() ? defaultTool : given.tool);
    assertThat(command.contains("--nemesis kill")).isEqualTo(given.hasDisk);
    assertThat(command)
        .endsWith(
            " --rate 7"
                + (given.program == Program.BIN ? " --bin mine" : "")
                + (given.nodeOptions().isEmpty() ? "" : " --" + given.nodeOptions()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          STEP=hub                  |                                 | -- --step hub --round-millis 0
          STEP=hub --round-millis 9 |                                 | -- --step hub --round-millis 0 --round-millis 9
          STEP=star --a 1           | -- --a 2                        | -- --step star --a 1 --a 2
          STEP=                     | --                              | -- --step hub --round-millis 0
          STEP=                     | --rate 7 --                     | --rate 7 -- --step hub --round-millis 0
          STEP=                     | -- --a 1 -- b                   | -- --step hub --round-millis 0 --a 1 -- b
          STEP=                     | -- --step star                  | -- --step star
          STEP=star                 | -- --step 'hub'                 | -- --round-millis 0 --step 'hub'
          STEP=hub                  | -- --step hub --step star       | -- --step hub --step star
          STEP=                     | -- --step-millis 1              | -- --step hub --round-millis 0 --step-millis 1
          STEP=star                 | -- --bin x --simulate           | -- --step star --bin x --simulate
          STEP=star                 | --a 'b -- c'                    | --a 'b -- c' -- --step star
          STEP=star                 | --a "b's -- \\"" -- --c 'd -- e' | --a "b's -- \\"" -- --step star --c 'd -- e'
          STEP=star                 | -- --a b,c --d (e)%             | -- --step star --a b,c --d (e)%
          DISK=1                    | -- --data mine                  | -- --step hub --round-millis 0 --data mine
          DISK=1                    | --bin python3 -- -u node.py     | --bin python3 -- -u node.py --data DATA
          STEP=                     | --bin node -- --jitless node.js | --bin node -- --jitless node.js
          STEP=mine                 | --bin java -- --class-path a B  | --bin java -- --class-path a B --step mine
          """)
  void the_node_gets_the_arguments_after_the_first_unquoted_dashes(
      String variable, String arguments, String end) throws IOException {
    install("broadcast", USES_CORE, FAST_BROADCAST);
    assertThat(command("3d", variable, "ARGS=" + Objects.toString(arguments, "")))
        .endsWith("broadcast.jar " + end);
  }

  @Test
  void the_list_of_all_scenarios_has_the_node_options_of_args() throws IOException {
    install("broadcast", BroadcastProgram.class);
    make("list", "ARGS=-- --max-memory-mib 50");
    assertThat(clone.root().resolve("target/scenarios.txt"))
        .content()
        .contains(
            "broadcast.jar -- --step hub --round-millis 500 --max-memory-mib 50 | --messages");
  }

  @Test
  void the_heading_names_the_step_that_runs() throws IOException {
    install("broadcast", BroadcastProgram.class);
    assertThat(make("3b STEP=flood", "ARGS=-- --step star")).contains(": step star\n");
  }

  @Test
  void the_heading_names_a_simpler_step_only_beside_the_last_step() throws IOException {
    install("broadcast", BroadcastProgram.class);
    clone.write("broadcast/README.md", Files.readString(Path.of("../../broadcast/README.md")));

    assertThat(make("3d")).contains("; the simpler STEP=batch also passes\n");
    assertThat(make("3d STEP=gossip")).contains("GossipNode.java\n"); // gossip fails 3d
  }

  @ParameterizedTest
  @CsvSource({"3b", "3d", "3d STEP=own", "list", "all", "simulate"})
  void a_program_that_does_not_use_the_launcher_of_core_is_not_started(String arguments)
      throws IOException {
    installBench(0);
    install("broadcast", "// " + USES_CORE, "touch started");
    assertThat(make(arguments)).doesNotContain("Error", "--step hub");
    assertThat(clone.root().resolve("started")).doesNotExist();
  }

  @Test
  void a_program_without_steps_is_not_started_for_its_default_step() throws IOException {
    install("echo", "import glomers.core.runtime.Nodes;\n// Step 1: reply.", "touch started");
    assertThat(make("1")).contains(MAELSTROM_RAN);
    assertThat(clone.root().resolve("started")).doesNotExist();
  }

  @Test
  void a_program_is_started_for_its_steps_once_after_each_build() throws IOException {
    install("broadcast", USES_CORE, "echo >> starts; echo 'unknown option --step; known:'");
    Path jar = clone.root().resolve("broadcast/target/broadcast.jar");
    Files.setLastModifiedTime(jar, FileTime.from(Instant.EPOCH));
    make("3b 3d");
    assertThat(clone.root().resolve("starts")).content().hasLineCount(1);

    install("broadcast", USES_CORE, FAST_BROADCAST);
    assertThat(command("3b")).endsWith("-- --step hub");
  }

  @Test
  void a_program_that_failed_to_start_is_queried_again() throws IOException {
    install("broadcast", USES_CORE, "[ -e repaired ] || exit 1\n" + FAST_BROADCAST);
    Path jar = clone.root().resolve("broadcast/target/broadcast.jar");
    Files.setLastModifiedTime(jar, FileTime.from(Instant.EPOCH));
    assertThat(command("3b")).doesNotContain("--step");

    clone.write("repaired", "");
    assertThat(command("3b")).endsWith("-- --step hub");
  }

  @Test
  void a_recipe_for_another_jar_keeps_its_node_options() throws IOException {
    install("broadcast", BroadcastProgram.class);
    Path makefile = clone.root().resolve("Makefile");
    String changed =
        Files.readString(makefile)
            .replace("--bin broadcast/target/broadcast.jar", "--bin mine.jar")
            .replace("--round-millis 0", "--fanout 3");
    Files.delete(makefile);
    Files.writeString(makefile, changed);

    assertThat(command("3d")).contains("--bin mine.jar").endsWith(" --fanout 3");
  }

  /** Has steps of its own, and a thread that never ends. Its default step has no options. */
  public static final class ProgramWithThread {
    public static void main(String[] commandLine) {
      Executors.newSingleThreadScheduledExecutor()
          .scheduleAtFixedRate(() -> System.err.println("tick"), 0, 1, TimeUnit.MILLISECONDS);
      var echo = NodeProgram.of(EchoVerbs.Request.class, EchoNode::new);
      Nodes.run(commandLine, new Step("first", echo), new Step("mine", echo));
    }
  }

  @ParameterizedTest
  @CsvSource({"3d, mine", "3d STEP=mine, mine", "3d STEP=first, first"})
  void a_readers_own_steps_are_named_and_get_no_options_that_they_reject(
      String arguments, String step) throws IOException {
    install("broadcast", ProgramWithThread.class);
    assertThat(make(arguments)).contains("broadcast.jar -- --step " + step + "\n" + MAELSTROM_RAN);
  }

  /** Has a default step that reads --round-millis, and fails as the file "failure" says. */
  public static final class ProgramWithRounds {
    public static void main(String[] commandLine) throws IOException {
      String failure = Files.readString(Path.of("failure"));
      var mine =
          NodeProgram.of(
              EchoVerbs.Request.class,
              PeerMessage.class,
              (context, options) -> {
                Duration round =
                    options.millis("--round-millis", 200, failure.equals("minimum") ? 1 : 0);
                if (failure.equals("own-check") && round.isZero() || failure.equals("always")) {
                  throw new IllegalArgumentException("cannot start");
                }
                return new EchoNode(context);
              });
      Nodes.run(commandLine, new Step("mine", mine));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "minimum, --step mine",
    "own-check, --step mine",
    "never, --step mine --round-millis 0",
    "always, --step mine --round-millis 0"
  })
  void a_readers_own_step_gets_no_value_that_it_rejects(String failure, String end)
      throws IOException {
    install("broadcast", ProgramWithRounds.class);
    clone.write("failure", failure);
    assertThat(make("3d STEP=mine")).contains(end + "\n" + MAELSTROM_RAN);
  }

  @ParameterizedTest
  @CsvSource({"STEP=turns", "ARGS=-- --step sum", "ARGS=-- --data mine --step seq-kv"})
  void a_step_without_a_disk_is_refused_before_the_run(String variable) throws IOException {
    installBench(0);
    install("g-counter", CounterProgram.class);
    assertThat(make("4 DISK=1", variable))
        .contains("has no disk. Leave out DISK, or set STEP to quiescent.", "Error 2")
        .doesNotContain("bench ran");
  }

  @ParameterizedTest
  @CsvSource({"4", "4 STEP=quiescent", "4 STEP=turns ARGS=--bin=mine", "2 STEP=counting"})
  void disk_is_not_refused_unless_our_program_rejects_it(String arguments) throws IOException {
    installBench(0);
    install("g-counter", CounterProgram.class);
    install("unique-ids", UniqueIdsProgram.class);
    assertThat(make(arguments, "DISK=1", "MAELSTROM=" + BENCH)).contains("bench ran");
  }

  /** Has one step, which uses its disk only if it has no peers. */
  public static final class ProgramWithSingleDisk {
    public static void main(String[] commandLine) {
      var solo =
          NodeProgram.of(
              EchoVerbs.Request.class,
              context -> {
                if (context.peers().isEmpty()) {
                  context.journal(Gossip.class, _ -> {});
                }
                return new EchoNode(context);
              });
      Nodes.run(commandLine, new Step("solo", solo));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "3a, ARGS=, bench ran",
    "3b, ARGS=--node-count=1, bench ran",
    "3b, ARGS=--node-count  1, bench ran",
    "3b, ARGS=, has no disk. Leave out DISK."
  })
  void whether_a_step_has_a_disk_is_decided_for_the_cluster_of_the_scenario(
      String target, String variable, String output) throws IOException {
    installBench(0);
    install("broadcast", ProgramWithSingleDisk.class);
    assertThat(make(target, "DISK=1", variable)).contains(output);
  }

  @Test
  void a_step_whose_query_fails_with_an_unknown_value_gets_no_tuning() throws IOException {
    install("broadcast", USES_CORE, FAST_BROADCAST.replace("option --probe", "shape"));
    assertThat(command("3d", "STEP=hub --shape tree")).endsWith("-- --step hub --shape tree");
  }

  @Test
  void a_builtin_of_the_shell_may_be_the_test_tool() throws IOException {
    assertThat(make("3b MAELSTROM=echo")).contains("\ntest -w broadcast").doesNotContain("Error");
  }

  /** Never reaches the launcher. */
  public static final class BlockedProgram {
    public static void main(String[] commandLine) throws InterruptedException {
      new CountDownLatch(1).await();
    }
  }

  @Test
  void a_program_that_blocks_is_listed_without_a_step() throws IOException {
    install("g-counter", BlockedProgram.class);
    make("list");
    assertThat(clone.root().resolve("target/scenarios.txt")).content().contains("g-counter.jar\n");
    // The time limit is remembered, so that no later command waits again.
    assertThat(clone.root().resolve("g-counter/target/steps.txt"))
        .content()
        .contains("self-destruct");
  }

  @Test
  void a_program_does_not_read_the_input_of_make() throws IOException {
    install("echo", USES_CORE, "[ -p /dev/stdin ] && touch waited");
    assertThat(make("1")).contains(MAELSTROM_RAN);
    assertThat(make("1 STEP=own")).contains(MAELSTROM_RAN);
    assertThat(clone.root().resolve("waited")).doesNotExist();
  }

  @Test
  void the_tests_of_one_module_are_announced_and_only_surefire_logs_its_progress()
      throws IOException {
    clone.write("broadcast/src/test/java/NodeTest.java", "");
    clone.link("bin/paste", assumeInstalled("paste"));
    clone.writeExecutable("bin/mvn", "#!/bin/sh\necho \"mvn ran: $*\"\n");
    assertThat(make("test MODULE=broadcast"))
        .startsWith("Compiling broadcast")
        .contains("-Dtest=NodeTest.java", "defaultLogLevel=warn", "plugin.surefire=info");
    assertThat(make("test")).contains("mvn ran").doesNotContain("LogLevel");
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
        "3c STEP=flod | list, flood, retry, batch, gossip, star, hub",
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
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "1 practice/MyEcho.java | make 1 FILE=practice/MyEcho.java",
        "practice/MyEcho.java echoer | make echoer FILE=practice/MyEcho.java",
        "1 Missing.java TIME_LIMIT=5 | make 1 TIME_LIMIT=5 FILE=Missing.java",
        "1 FILE= practice/MyEcho.java | make 1 FILE=practice/MyEcho.java",
        "3c solutions | make 3c FILE=solutions",
        "1 FILE practice/MyEcho.java | make 1 FILE=practice/MyEcho.java",
        "1 my nodes/MyEcho.java | make 1 FILE='my nodes/MyEcho.java'",
        "1 file=practice/MyEcho.java | make 1 FILE=practice/MyEcho.java",
        "1 File=practice/MyEcho.java | make 1 FILE=practice/MyEcho.java",
        "3c step=flood | make 3c STEP=flood",
        "play step=flood | make play STEP=flood",
        "3c args=--name= STEP=flood | make 3c STEP=flood ARGS=--name="
      })
  void a_word_that_make_would_ignore_is_rejected_with_the_right_command(
      String arguments, String command) throws IOException {
    clone.write("practice/MyEcho.java", "");
    clone.write("solutions/main.go", "");
    assertThat(make(arguments))
        .contains("\n  " + command + "\n", "Error 2")
        .doesNotContain("Building", "BUILD", MAELSTROM_RAN);
  }

  @Test
  void a_second_file_is_rejected() throws IOException {
    assertThat(make("1 FILE=First.java Second.java"))
        .contains("There is no target 'Second.java'. FILE takes one path", "Error 2");
  }

  @Test
  void a_lowercase_variable_of_the_environment_is_allowed() throws IOException {
    ProcessBuilder make = StubbedClone.command(clone, "1");
    make.environment().putAll(Map.of("file", "Node.java", "step", "1", "args", "-v"));
    assertThat(TestPrograms.output(make)).contains(MAELSTROM_RAN);
  }

  private String makeWithEnvironment(String name, String value, String arguments)
      throws IOException {
    ProcessBuilder make = StubbedClone.command(clone, arguments);
    make.environment().put(name, value);
    return TestPrograms.output(make);
  }

  @ParameterizedTest
  @CsvSource({
    "STEP, flood, 3c, -- --step flood",
    "STEP, flood, broadcast, -- --step flood",
    "STEP, flood, play, -- --step flood",
    "STEP, flood, --file own.mk own, -- --step flood",
    "STEP, flood, 3c STEP=retry, -- --step retry",
    "FILE, Mine.java, 1, maelstrom-bench.jar 1 Mine.java",
    "FILE, Mine.java, swarm, make swarm runs our solutions",
    "DISK, 1, 4, --data glomers/goc-"
  })
  void a_target_that_runs_nodes_takes_its_variables_from_the_environment(
      String name, String value, String arguments, String expected) throws IOException {
    clone.write("own.mk", "include Makefile\nown: 3c\n");
    assertThat(makeWithEnvironment(name, value, "--dry-run " + arguments)).contains(expected);
  }

  @Test
  void a_wrong_value_of_disk_in_the_environment_is_rejected_before_the_build() throws IOException {
    assertThat(makeWithEnvironment("DISK", "/dev/sda", "4"))
        .contains("DISK must be 1 or unset, not '/dev/sda'", "Error 2")
        .doesNotContain("Building", "BUILD");
  }

  @ParameterizedTest
  @CsvSource({"build", "test", "help"})
  void a_target_that_runs_no_nodes_ignores_these_variables_of_the_environment(String target)
      throws IOException {
    ProcessBuilder make = StubbedClone.command(clone, target);
    make.environment().putAll(Map.of("FILE", "notes.txt", "STEP", "2", "DISK", "/dev/sda"));
    assertThat(TestPrograms.output(make)).isNotBlank().doesNotContain("***");
  }

  @Test
  void a_readers_own_target_may_have_the_name_of_a_directory() throws IOException {
    clone.write("own/pom.xml", "");
    clone.write("own.mk", "include Makefile\n.PHONY: own\nown: 1\n\t@echo own rule ran\n");
    assertThat(make("--file own.mk 1 own")).contains(MAELSTROM_RAN, "own rule ran");
  }

  @ParameterizedTest
  @CsvSource({
    "DISK=",
    "TIME_LIMIT=+5",
    "TIME_LIMIT=",
    "TIME=",
    "PORT=0",
    "profile=a/b.c",
    "disk=1"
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
        """);
    assertThat(make("3b"))
        .containsOnlyOnce("cannot find symbol")
        .doesNotContain("stack trace", "\u001b", "\r", MAELSTROM_RAN);
  }
}
