package glomers.bench.project;

import static glomers.bench.program.TestPrograms.lineWith;
import static glomers.bench.program.TestPrograms.output;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.fixture.TestResult;
import glomers.bench.launch.NamedPrograms;
import glomers.bench.launch.NodeOptions;
import glomers.bench.linux.PreemptionPolicy;
import glomers.bench.lockstep.LockstepGoProgram;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.program.HostTools;
import glomers.bench.program.TestPrograms;
import glomers.bench.shrink.Shrunk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests Go sources that run in lockstep, with the Go on the {@code PATH}. */
@Tag("integration")
final class GoLockstepTest {

  private static final Path EXPERIMENTS = TestPrograms.find("lockstep.go");
  private static final String IDS = "-w unique-ids --time-limit 1 ";

  @TempDir Path folder;

  @BeforeAll
  static void requireSupportedGo() throws IOException {
    HostTools.assumeLockstepGo();
  }

  private static TestResult experiment(String options, String... arguments) {
    return TestResult.of(NamedPrograms.simulated(EXPERIMENTS), IDS + options, arguments);
  }

  @ParameterizedTest
  @CsvSource({
    "clock, SOMETIMES, --node-count 1 --concurrency 10 --rate 2000",
    "polls, SOMETIMES, --node-count 2 --rate 50",
    "signals, SOMETIMES, '--node-count 3 --rate 50 --nemesis kill,pause --nemesis-interval 0.2'",
    "redirects, ALWAYS, --node-count 1 --rate 500 --concurrency 10",
    "allocates, SOMETIMES, --node-count 1 --rate 500"
  })
  void a_correct_node_is_valid(String name, PreemptionPolicy preemption, String options) {
    ProgramSource program =
        NamedPrograms.simulated(EXPERIMENTS, NodeOptions.DEFAULTS.withPreemption(preemption));
    TestResult.ofSeeds(2, program, IDS + options + " --seed 1", name).assertValid();
  }

  @Test
  void data_survives_a_kill_after_a_synchronous_write() {
    ProgramSource program =
        NamedPrograms.simulated(EXPERIMENTS, NodeOptions.DEFAULTS.keepingFiles());
    String options =
        IDS
            + "--node-count 2 --rate 100 --nemesis kill --nemesis-interval 0.1 --max-down 1 --seed 1";
    TestResult.ofSeeds(3, program, options, "persists").assertValid();
  }

  @Test
  void a_message_may_be_larger_than_the_buffers_of_the_connection() {
    TestResult.of(
            NamedPrograms.simulated(EXPERIMENTS), "-w echo --time-limit 1 --value-bytes 300000")
        .assertValid();
  }

  @Test
  void a_panic_and_a_deadlock_are_reported_with_their_source_lines() throws IOException {
    assertThat(experiment("--node-count 1 --seed 2", "panic").text())
        .contains(
            "n0 exited with status 2",
            "index out of range [7] with length 0 at " + lineWith("PANIC", EXPERIMENTS));
    assertThat(
            experiment(
                    "--node-count 1 --concurrency 3 --rate 50 --availability total --seed 2",
                    "deadlock")
                .text())
        .contains("waiting for a mutex at " + lineWith("DEADLOCK", EXPERIMENTS));
  }

  @ParameterizedTest
  @CsvSource({
    "node.go, split, duplicate-id",
    "node.go, map, concurrent map writes",
    "lockstep.go, append, duplicate-id"
  })
  void a_race_is_shrunk_to_a_plan_that_reproduces_it(String file, String race, String finding) {
    Path source = TestPrograms.find(file);
    String options = IDS + "--node-count 1 --concurrency 4 --rate 300 --seed 1";
    Shrunk shrunk = TestResult.ofSeeds(8, NamedPrograms.simulated(source), options, race).shrink();
    assertThat(String.join("\n", shrunk.text())).contains(finding, "preempted at " + file + ":");
    assertThat(LockstepGoProgram.hasRecorded(shrunk.plan())).isTrue();
    assertThat(TestResult.replay(shrunk.plan(), NamedPrograms.simulated(source)).text())
        .contains(finding);
  }

  @Test
  void a_node_changes_only_its_own_copies_of_files() throws IOException {
    List<String> names = List.of("changed", "kept", "removed", "tree/leaf");
    Files.createDirectory(folder.resolve("tree"));
    for (String name : names) {
      Files.writeString(folder.resolve(name), "host");
    }
    assertThat(experiment("--node-count 1", "files", folder.toString()).text())
        .contains(
            "changed=host+node,true removed=,false tree/leaf=,false renamed=new,true kept=host,true");
    try (Stream<Path> files = Files.walk(folder)) {
      assertThat(files.filter(Files::isRegularFile))
          .containsExactlyInAnyOrderElementsOf(names.stream().map(folder::resolve).toList())
          .allSatisfy(file -> assertThat(file).hasContent("host"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "socket, opens a socket, SOCKET",
    "child, starts another process, CHILD",
    "bypasses, blocks in a system call, BYPASS"
  })
  void a_node_that_leaves_the_simulation_gets_a_reason_and_no_verdict(
      String name, String reason, String marker) throws IOException {
    assertThatThrownBy(() -> experiment("--node-count 1", name))
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageContaining("in lockstep: n0 " + reason + " at " + lineWith(marker, EXPERIMENTS));
  }

  @Test
  void a_program_with_cgo_is_not_built_for_lockstep() throws Exception {
    assumeTrue(output(new ProcessBuilder("go", "env", "CGO_ENABLED")).startsWith("1"));
    Path source =
        Files.writeString(
            folder.resolve("node.go"), "package main\n\nimport \"C\"\n\nfunc main() {}\n");
    assertThatThrownBy(() ->
            NamedFile.describe(
                source, new Builder(folder.resolve("cache"), _ -> {}), Target.SIMULATION))
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageContaining("uses cgo");
  }
}
