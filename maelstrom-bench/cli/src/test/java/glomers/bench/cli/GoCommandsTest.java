package glomers.bench.cli;

import static glomers.bench.program.TestPrograms.lineWith;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.cli.options.Programs;
import glomers.bench.launch.NodeOptions;
import glomers.bench.lockstep.GoOverlay;
import glomers.bench.lockstep.LockstepGoProgram;
import glomers.bench.plan.Plan;
import glomers.bench.program.EnabledIfTracingWorks;
import glomers.bench.program.HostTools;
import glomers.bench.program.TestPrograms;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.wasm.WasmProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands with Go sources, on Linux and with macOS imitated. */
@Tag("integration")
final class GoCommandsTest {

  private static final Path EXPERIMENTS = TestPrograms.find("lockstep.go");
  private static final String IDS = "test -w unique-ids --simulate --no-store --time-limit 1 ";
  private static final Map<String, String> ON_A_MAC =
      Map.of("JAVA_TOOL_OPTIONS", "-Dos.name=Darwin");

  /** A plan as earlier releases stored it for {@code flood.go}, which they ran as WebAssembly. */
  private static final Path RELEASED_PLAN =
      Path.of("src/test/resources/released/go-as-webassembly.json");

  @TempDir Path folder;

  @BeforeAll
  static void requireSupportedGo() throws IOException {
    HostTools.assumeLockstepGo();
  }

  @Test
  void a_seed_determines_all_randomness_whatever_the_environment() throws Exception {
    String command = IDS + "--node-count 3 --rate 200 --seed 1 --bin " + EXPERIMENTS + " -- random";
    String first = BenchCli.run(command).out();
    assertThat(first).contains("VALID  unique-ids").doesNotContain("INVALID");
    Map<String, String> padding = new HashMap<>(ON_A_MAC);
    IntStream.range(0, 60).forEach(index -> padding.put("PADDING" + index, "x".repeat(10_000)));
    String second = BenchCli.inOwnJvm(folder, padding, command).out();
    assertThat(find("history hash +(\\w+)", second)).isEqualTo(find("history hash +(\\w+)", first));
  }

  private static String find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  @Test
  void a_plan_that_was_recorded_in_lockstep_is_replayed_in_lockstep() {
    BenchCli bench =
        BenchCli.run(
            "test -w unique-ids --simulate --time-limit 1 --node-count 1 --concurrency 4 --rate 300"
                + " --runs 8 --seed 1 --store %s --bin %s -- append"
                    .formatted(folder, EXPERIMENTS));
    String plan = find("reproduce .*--plan (\\S+)", bench.out());
    assertThat(BenchCli.run("test --no-store --bin " + EXPERIMENTS + " --plan " + plan).out())
        .contains("duplicate-id");
  }

  @Test
  void the_plan_of_a_replayed_failure_is_replayed_in_lockstep() {
    String check =
        "2 %s --simulate --no-quick --no-shrink --time-limit 1 --node-count 1 --concurrency 4"
                .formatted(EXPERIMENTS)
            + " --rate 300 --runs 8 --seed 1 --store %s -- append".formatted(folder);
    BenchCli.run(check);

    String second = BenchCli.run(check).out();

    assertThat(second).contains("fails in the replay of an earlier failure");
    Plan plan = Programs.plan(Path.of(find("reproduce .*--plan (\\S+)", second)), _ -> {});
    assertThat(LockstepGoProgram.hasRecorded(plan)).isTrue();
  }

  @Test
  void synced_data_survives_a_kill_and_unsynced_data_may_be_lost() {
    String search =
        "swarm -w lin-kv --no-store --no-shrink --mode deep --seed 1 --bin "
            + TestPrograms.find("raft.go");
    assertThat(BenchCli.run(search + " --runs 4").out())
        .contains("The nodes sync files", "VALID  4 of 4 seeds valid", " kills");
    assertThat(BenchCli.run(search + " -- --bug ack-before-sync").out())
        .contains("INVALID  lin-kv");
  }

  @Test
  @EnabledIfTracingWorks
  void a_check_traces_a_program_that_lockstep_refuses() throws IOException {
    BenchCli bench =
        BenchCli.run(
            "2 %s --no-store --no-quick --simulate --time-limit 1 --rate 20 -- spins"
                .formatted(EXPERIMENTS));
    assertThat(bench.out())
        .as(bench.toString())
        .contains(
            "without letting another goroutine run at "
                + lineWith("SPIN", EXPERIMENTS)
                + ", so the bench traces",
            "\nVALID  2 passes");
  }

  @Test
  @EnabledIfTracingWorks
  void a_suite_goes_on_if_lockstep_refuses_one_of_its_programs_during_a_run() throws IOException {
    String options = "-w unique-ids --node-count 1 --time-limit 1 --rate 20 --bin " + EXPERIMENTS;
    Path list =
        Files.write(
            folder.resolve("list.txt"),
            List.of("first | " + options + " -- random", "second | " + options + " -- spins"));

    BenchCli bench = BenchCli.run("suite --simulate --runs 1 " + list);

    assertThat(bench.out())
        .as(bench.toString())
        .containsSubsequence("refused       second, seed 1", "2 of 2 valid");
  }

  @ParameterizedTest
  @ValueSource(strings = {"go1.21.13", "go1.99.0", "devel go1.26-abcdef"})
  void a_go_that_the_overlay_does_not_fit_gets_one_line_and_processes_on_a_mac(String version)
      throws Exception {
    assertThat(checkOnAMac(version, "runtime/proc.go"))
        .containsOnlyOnce("Cannot simulate")
        .contains("and this is " + version + ", so the nodes run as processes", "as processes in")
        .contains(GoOverlay.NEWEST_RELEASE, "weaker than a simulation")
        .doesNotContain("use Linux");
  }

  @Test
  void an_unknown_release_runs_in_lockstep_and_names_the_feature_that_it_lacks() throws Exception {
    assertThat(checkOnAMac("go1.99.0", "sync/rwmutex.go"))
        .containsOnlyOnce("has not been tested with go1.99.0")
        .contains("the bench cannot preempt at mutexes.", "simulated in", "\nVALID")
        .doesNotContain("Cannot simulate");
  }

  /** Runs a check with a Go that reports another version, and omits a file from its listings. */
  private String checkOnAMac(String version, String omittedFile) throws Exception {
    Path tools = Files.createDirectory(folder.resolve("tools"));
    String script =
        """
        #!/bin/sh
        real() { GOTOOLCHAIN=local '%s' "$@"; }
        case "$*" in
          *GOVERSION*) real "$@" | sed '1s/.*/%s/' ;;
          *-find*) real "$@" | grep -vx '%s' ;;
          *) exec '%1$s' "$@" ;;
        esac
        """;
    Path go =
        Files.writeString(
            tools.resolve("go"),
            script.formatted(HostTools.assumeInstalled("go"), version, omittedFile));
    assertThat(go.toFile().setExecutable(true)).isTrue();
    Map<String, String> environment = new HashMap<>(ON_A_MAC);
    environment.put("PATH", tools + ":" + System.getenv("PATH"));
    String check = "1 %s --no-store --no-quick --time-limit 1".formatted(EXPERIMENTS);
    return BenchCli.inOwnJvm(folder, environment, check).out();
  }

  @Test
  void a_check_on_a_mac_shrinks_a_failure_and_changes_no_file_of_the_repository() throws Exception {
    Path repository = Files.createDirectories(folder.resolve("my solutions/broadcast")).getParent();
    Files.copy(TestPrograms.find("flood.go"), repository.resolve("broadcast/main.go"));
    Files.writeString(repository.resolve("go.mod"), "module solutions\n\ngo 1.19\n");
    BenchCli bench = BenchCli.inOwnJvm(repository, ON_A_MAC, "3c --store ../store");
    assertThat(bench.out())
        .as(bench.toString())
        .contains("simulated in", "Smallest failing run: 2 nodes", "dropped by partition")
        .containsPattern("reproduce .*broadcast' --plan");
    try (Stream<Path> files = Files.walk(repository)) {
      assertThat(files.filter(Files::isRegularFile)).hasSize(2);
    }
  }

  @Test
  void a_go_package_replays_a_plan_of_an_earlier_release_as_webassembly() throws Exception {

    Path project = Files.createDirectory(folder.resolve("project"));
    Files.copy(TestPrograms.find("flood.go"), project.resolve("main.go"));
    Files.writeString(
        project.resolve("signals.go"),
        """
        package main

        import ("os"; "os/signal")

        func init() {
          stopped, interrupts := make(chan os.Signal, 1), make(chan os.Signal, 1)
          signal.Notify(stopped, os.Interrupt)
          signal.Notify(interrupts, os.Interrupt)
          signal.Stop(stopped)
          go func() { <-interrupts; os.Exit(1) }()
        }
        """);
    Plan plan = Programs.plan(RELEASED_PLAN, _ -> {});
    RunSpec replay =
        RunSpec.of(plan, Programs.replaying(plan, project, NodeOptions.DEFAULTS).start());
    assertThat(replay.program()).isInstanceOf(WasmProgram.class);
    assertThat(CheckedRun.recorded(replay).verdict().reasons())
        .anyMatch(reason -> reason.contains("value 1 is lost: n1 acknowledged it at 0 s, but n0"));
  }

  @Test
  @EnabledIfTracingWorks
  void every_command_traces_a_program_with_cgo_and_prints_a_command_that_does_so_too()
      throws IOException {
    Path project = Files.createDirectory(folder.resolve("project"));
    Files.copy(TestPrograms.find("flood.go"), project.resolve("main.go"));
    Files.writeString(project.resolve("c.go"), "package main\n\nimport \"C\"\n");
    Files.writeString(project.resolve("go.mod"), "module node\n\ngo 1.22\n");
    String options =
        " -w broadcast --node-count 2 --time-limit 2 --rate 20 --loss 0.9 --seed 1 --no-shrink --no-store --bin "
            + project;
    for (String command : List.of("swarm --runs 1", "test --simulate")) {
      BenchCli bench = BenchCli.run(command + options);
      assertThat(bench.out())
          .as(bench.toString())
          .contains("INVALID")
          .containsPattern("reproduce .* --trace");
    }
  }
}
