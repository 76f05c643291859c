package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.program.EnabledIfTracingWorks;
import glomers.bench.program.HostTools;
import glomers.bench.program.TestPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands with native programs, which the bench traces. */
@EnabledIfTracingWorks
@Tag("integration")
final class TracingCommandsTest {

  private static final String TEST = "test -w unique-ids --simulate --seed 1 ";
  private static final String SHORT =
      TEST + "--no-store --node-count 2 --time-limit 1 --rate 10 --availability total ";

  @TempDir static Path programs;
  @TempDir Path folder;

  private static Path build(String name) throws Exception {
    return TestPrograms.build(name, programs);
  }

  private static BenchCli run(String command, String program, String... arguments)
      throws Exception {
    return BenchCli.run(command + "--bin " + build(program) + " --", arguments);
  }

  private static String hash(String output) {
    return output
        .lines()
        .filter(line -> line.contains("history hash"))
        .findFirst()
        .orElseThrow(() -> new AssertionError(output));
  }

  @Test
  void a_refused_program_gets_a_reason_and_no_verdict() throws Exception {
    BenchCli bench = run(SHORT + "--runs 1 ", "threads.c", "listen");
    assertThat(bench.status()).isEqualTo(254);
    assertThat(bench.err()).contains("made the system call bind", "leave out --simulate");
    assertThat(bench.out()).doesNotContain("VALID", "ABORTED");
  }

  @Test
  void a_script_whose_handler_starts_a_process_moves_on_to_tracing() throws Exception {
    HostTools.assumeInstalled("python3");
    Path node =
        Files.writeString(
            folder.resolve("node.py"),
            """
            import json, os, sys
            for m in map(json.loads, sys.stdin):
                body = {"type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"]}
                if body["type"] == "generate_ok":
                    body["id"] = [os.system("true"), m["src"], m["body"]["msg_id"]]
                print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
            """);

    BenchCli bench = BenchCli.run(SHORT + "--seed 1 --bin " + node);

    assertThat(bench.status()).as(bench.toString()).isZero();
    assertThat(bench.out()).containsPattern("reproduce .* --trace");
  }

  @Test
  void the_command_that_reproduces_a_race_keeps_the_preemption_policy() throws Exception {
    String test =
        TEST
            + "--node-count 1 --concurrency 4 --time-limit 1 --rate 100 --no-store --no-shrink --seed 2 --preempt always ";
    assertThat(run(test, "threads.c", "split").out())
        .contains("duplicate-id")
        .containsPattern("reproduce .* --preempt always");
  }

  @Test
  void the_option_that_keeps_files_reaches_the_nodes() throws Exception {
    String kills =
        TEST
            + "--no-store --no-shrink --node-count 1 --concurrency 20 --time-limit 4 --rate 10 --runs 3 --nemesis-interval 0.5 --nemesis kill";
    assertThat(run(kills + ",disk --keep-files ", "threads.c", "synced").out())
        .contains("3 of 3 seeds valid");
    assertThat(run(kills + " ", "threads.c", "synced").out()).contains("duplicate-id");
  }

  @Test
  void a_search_kills_raft_nodes_that_sync_files_and_finds_no_bug_in_a_correct_raft()
      throws Exception {
    BenchCli bench = run("swarm -w lin-kv --no-store --mode deep --seed 1 --runs 6 ", "raft.go");
    assertThat(bench.out())
        .as(bench.err())
        .contains("The nodes sync files", "VALID  6 of 6 seeds valid", " kills");
  }

  @Test
  void a_search_with_clock_faults_breaks_a_leader_lease() throws Exception {
    // Seed 148 is the first that fails. If it passes with another Go version, the search continues.
    String search =
        "swarm -w lin-kv --no-store --no-shrink --mode deep --seed 148 --nemesis partition,clock ";
    assertThat(run(search, "raft.go", "--bug", "lease").out())
        .containsPattern("INVALID  lin-kv, .*(nonlinearizable|wrong-refusal)");
  }

  private String runDenying(String syscalls, String mode) throws Exception {
    String command = SHORT + "--bin " + build("threads.c") + " -- " + mode;
    return TestPrograms.output(TestPrograms.denying(syscalls, programs, Main.class, command));
  }

  @ParameterizedTest
  @ValueSource(strings = {"timerfd", "fork"})
  void a_seed_gives_the_same_run_if_the_pidfd_and_affinity_calls_are_denied(String mode)
      throws Exception {
    assertThat(hash(runDenying("pidfd_open,pidfd_getfd,sched_setaffinity", mode)))
        .isEqualTo(hash(runDenying("nothing", mode)));
  }

  @ParameterizedTest
  @CsvSource({
    "personality, does not let the bench turn off address randomization, VALID  unique-ids",
    "ptrace, does not let the bench trace its child processes, as WebAssembly",
    "seccomp, did not let the bench install a seccomp filter, as WebAssembly",
    "memfd_create, did not let the bench create shared memory, as WebAssembly"
  })
  void a_denied_system_call_is_explained(String syscall, String reason, String outcome)
      throws Exception {
    assertThat(runDenying(syscall, "plain")).contains(reason, outcome).doesNotContain("Exception");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void no_node_outlives_the_bench(boolean isCrash) throws Exception {
    Path program = build("threads.c");
    Process bench =
        new ProcessBuilder(
                TestPrograms.javaCommand(
                    Main.class,
                    TEST + "--no-store --node-count 3 --time-limit 99999 --bin " + program))
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("out").toFile())
            .start();
    List<ProcessHandle> nodes = List.of();
    while (nodes.size() < 3 && bench.isAlive()) {
      Thread.sleep(50);
      nodes =
          bench
              .descendants()
              .filter(node -> node.info().command().orElse("").endsWith("threads-c"))
              .toList();
    }
    assertThat(nodes).hasSize(3);
    if (isCrash) {
      bench.destroyForcibly();
    } else {
      bench.destroy();
    }
    bench.waitFor();
    for (ProcessHandle node : nodes) {
      while (Files.exists(Path.of("/proc/" + node.pid() + "/exe"))) { // a zombie has no exe link
        Thread.sleep(50);
      }
    }
    assertThat(folder.resolve("out")).content().doesNotContain("VALID", "CRASHED", "Exception");
  }
}
