package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates native programs in C and Go by tracing them. A test without its compiler is skipped.
 */
@EnabledOnOs(
    value = OS.LINUX,
    architectures = {"amd64", "aarch64"})
final class NativeProgramTest {

  private static final String TEST = "test -w unique-ids --simulate --seed 1 ";
  private static final String SHORT =
      TEST + "--no-store --node-count 2 --time-limit 1 --rate 10 --availability total ";
  private static final String CONCURRENT =
      TEST + "--node-count 1 --concurrency 4 --time-limit 2 --rate 300 --shrink-seconds 3600 ";

  private static final Map<String, Path> BUILT = new ConcurrentHashMap<>();

  @TempDir static Path programs;
  @TempDir Path folder;

  private static synchronized Path build(String name) throws Exception {
    if (!BUILT.containsKey(name)) {
      Files.copy(
          TestPrograms.find("cli/native", name),
          programs.resolve(name),
          StandardCopyOption.REPLACE_EXISTING);
      String output = name.replace('.', '-');
      String compiler =
          name.endsWith(".go") ? "go build" : name.endsWith(".c") ? "cc -g -pthread" : "c++";
      Process process;
      try {
        process =
            new ProcessBuilder((compiler + " -o " + output + " " + name).split(" "))
                .directory(programs.toFile())
                .redirectErrorStream(true)
                .start();
      } catch (IOException e) {
        assumeTrue(false, "there is no " + compiler.split(" ")[0]);
        throw e;
      }
      assertThat(process.waitFor()).as(outputOf(process)).isZero();
      BUILT.put(name, programs.resolve(output));
    }
    return BUILT.get(name);
  }

  private static String outputOf(Process process) throws IOException {
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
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

  /** Returns the command that runs the bench as a process. */
  private static List<String> bench(String arguments) {
    String java = ProcessHandle.current().info().command().orElse("java");
    List<String> words =
        new ArrayList<>(
            List.of(java, "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED"));
    words.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    words.addAll(List.of(arguments.split(" ")));
    return words;
  }

  private Path script(String content) throws IOException {
    Path script = Files.writeString(folder.resolve("run"), content);
    assertThat(script.toFile().setExecutable(true)).isTrue();
    return script;
  }

  @Tag("thorough")
  @Test
  void a_search_kills_raft_nodes_that_sync_files_and_finds_no_bug_in_a_correct_raft()
      throws Exception {
    BenchCli bench =
        run(
            "swarm -w lin-kv --no-store --mode deep --seed 1 --runs 6 --seed-time 3600 ",
            "raft.go");
    assertThat(bench.out())
        .as(bench.err())
        .contains("The nodes sync files", "VALID  6 of 6 seeds valid", " kills");
  }

  @Tag("thorough")
  @Test
  void a_search_with_clock_faults_breaks_a_leader_lease() throws Exception {
    String search =
        "swarm -w lin-kv --no-store --no-shrink --mode deep --seed 1 --time 3600 --seed-time 3600 --nemesis partition,clock ";
    assertThat(run(search, "raft.go", "--bug", "lease").out())
        .containsPattern("INVALID  lin-kv, .*(nonlinearizable|wrong-refusal)");
  }

  // A sweep runs its first seed twice, and refuses the program if the two runs differ.
  @ParameterizedTest
  @ValueSource(
      strings = {"plain", "random", "spin", "timerfd", "alarm", "fork", "child", "nonblocking"})
  void a_correct_threaded_node_is_valid_and_reproducible(String mode) throws Exception {
    BenchCli bench = run(SHORT + "--runs 1 ", "threads.c", mode);
    assertThat(bench.out()).as(bench.err()).contains("VALID  1 of 1 seeds valid");
  }

  @Test
  @Tag("thorough")
  void a_loop_that_counts_in_memory_is_not_paused_as_if_it_were_spinning() throws Exception {
    assertThat(run(SHORT + "--runs 1 --preempt never ", "threads.c", "countdown").out())
        .contains("1 of 1 seeds valid");
  }

  @Test
  @Tag("thorough")
  void a_node_may_log_more_than_a_pipe_buffer_at_once() throws Exception {
    assertThat(run(SHORT + "--runs 1 ", "threads.c", "chatty").out())
        .contains("1 of 1 seeds valid");
  }

  @Test
  @Tag("thorough")
  void a_node_that_logs_in_an_endless_loop_is_stopped() throws Exception {
    assertThat(run(SHORT + "--node-count 1 ", "threads.c", "endless").out())
        .contains("n0 kept writing to STDOUT or STDERR");
  }

  @Test
  void random_numbers_are_determined_by_the_seed() throws Exception {
    String first = hash(run(SHORT, "threads.c", "random").out());
    assertThat(hash(run(SHORT, "threads.c", "random").out())).isEqualTo(first);
    assertThat(hash(run(SHORT + "--seed 2 ", "threads.c", "random").out())).isNotEqualTo(first);
  }

  @Test
  @Tag("thorough")
  void the_cpp_random_device_is_determined_by_the_seed() throws Exception {
    List<String> numbers = new ArrayList<>();
    for (String seed : List.of("1", "1", "2")) {
      String output = run(SHORT + "--seed " + seed + " ", "random.cpp").out();
      numbers.add(
          output.lines().filter(line -> line.matches(" +number \\d+")).findFirst().orElseThrow());
    }
    assertThat(numbers.get(1)).isEqualTo(numbers.get(0)).isNotEqualTo(numbers.get(2));
  }

  @Test
  void each_node_changes_its_own_copy_of_the_users_files() throws Exception {
    Path real = folder.toRealPath();
    Files.createDirectory(real.resolve("sub"));
    for (String name : List.of("a", "b", "sub/c")) {
      Files.writeString(real.resolve(name), name.substring(name.length() - 1));
    }
    Files.createSymbolicLink(real.resolve("link"), Path.of("a"));
    BenchCli bench = run(SHORT, "threads.c", "files", real.toString());
    assertThat(bench.status()).as(bench.toString()).isZero();
    try (Stream<Path> files = Files.walk(real)) {
      assertThat(files.map(file -> real.relativize(file).toString()))
          .containsExactlyInAnyOrder("", "a", "b", "link", "sub", "sub/c");
    }
    assertThat(real.resolve("a")).hasContent("a");
    assertThat(real.resolve("b")).hasContent("b");
  }

  @Test
  void a_kill_loses_only_what_was_not_synced() throws Exception {
    String kills =
        TEST
            + "--no-store --no-shrink --node-count 1 --concurrency 20 --time-limit 4 --rate 10 --runs 3 --nemesis-interval 0.5 --nemesis kill";
    assertThat(run(kills + ",disk --keep-files ", "threads.c", "synced").out())
        .contains("3 of 3 seeds valid");
    assertThat(run(kills + " --keep-files ", "threads.c", "unsynced").out())
        .contains("duplicate-id");
    assertThat(run(kills + " ", "threads.c", "synced").out()).contains("duplicate-id");
  }

  @Test
  void a_node_cannot_signal_a_process_outside_the_simulation() throws Exception {
    Process bystander = new ProcessBuilder("sleep", "3600").start();
    try {
      assertThat(run(SHORT, "threads.c", "kill", "" + bystander.pid()).status()).isZero();
      assertThat(bystander.isAlive()).isTrue();
    } finally {
      bystander.destroy();
    }
  }

  @Test
  void a_crash_is_reported_with_its_signal() throws Exception {
    assertThat(run(SHORT, "threads.c", "abort").out()).contains(" was terminated by signal 6");
  }

  @ParameterizedTest
  @CsvSource({
    "listen, made the system call bind with a network address",
    "real, Two runs of seed 1 differ"
  })
  void a_program_that_cannot_be_simulated_is_rejected_without_a_verdict(String mode, String reason)
      throws Exception {
    BenchCli bench = run(SHORT + "--runs 1 ", "threads.c", mode);
    assertThat(bench.status()).isEqualTo(254);
    assertThat(bench.err()).contains(reason, "leave out --simulate");
    assertThat(bench.out()).doesNotContain("VALID", "CRASHED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"exec %s", "cd / && %s 2>> /tmp/node.log", "cat | %s | tee out.log"})
  void a_wrapper_script_is_traced_with_its_program(String line) throws Exception {
    Path script = script("#!/bin/sh\n" + line.formatted(build("threads.c")) + "\n");
    BenchCli bench = BenchCli.run(SHORT + "--runs 1 --bin " + script);
    assertThat(bench.out()).as(bench.err()).contains("1 of 1 seeds valid");
  }

  @Test
  void a_rejected_script_is_not_started_again_without_tracing() throws Exception {
    Path notes = Files.writeString(folder.resolve("notes"), "kept");
    Path script =
        script("#!/bin/sh\nrm %s\nmkfifo pipe\nexec %s\n".formatted(notes, build("threads.c")));
    BenchCli bench = BenchCli.run(SHORT + "--bin " + script);
    assertThat(bench.err()).contains("made the system call mknod");
    assertThat(script.toFile().setExecutable(false, false)).isTrue();
    assertThat(BenchCli.run(SHORT + "--bin " + script).err()).contains("chmod +x");
    assertThat(notes).hasContent("kept");
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rm NOTES; exec python3 PYTHON               | changes files before it starts its interpreter",
        "python3 -c pass; rm NOTES; exec NATIVE      | Simulating",
        "cp -a NOTES NOTES.old; rm NOTES; exec NATIVE | Simulating",
        "python3 -c \"import signal; signal.pause()\" & rm NOTES; sleep 1; exec NATIVE | Simulating"
      })
  void a_wrapper_script_that_changes_files_is_traced(String line, String start) throws Exception {
    assumeTrue(
        new ProcessBuilder("sh", "-c", "python3 -V").start().waitFor() == 0, "there is no python3");
    Path notes = Files.writeString(folder.resolve("notes"), "kept");
    Path python =
        Files.writeString(
            folder.resolve("node.py"),
            """
            import json, sys
            for number, m in enumerate(map(json.loads, sys.stdin)):
                body = {"type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"]}
                body.update({"id": [m["dest"], number]} if number else {})
                print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
            """);
    Path script =
        script(
            "#!/bin/sh\n"
                + line.replace("NOTES", notes.toString())
                    .replace("PYTHON", python.toString())
                    .replace("NATIVE", build("threads.c").toString()));
    ProcessBuilder bench = new ProcessBuilder(bench(SHORT + "--bin " + script));
    String output = outputOf(bench.redirectErrorStream(true).start());
    assertThat(output.lines().findFirst().orElse("")).as(output).contains(start);
    assertThat(output).contains("\nVALID");
    assertThat(notes).hasContent("kept");
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({
    "threads.c, split, duplicate-id",
    "node.go, split, duplicate-id",
    "node.go, counter, duplicate-id",
    "node.go, map, concurrent map writes"
  })
  void a_race_is_found_then_shrunk_to_a_source_line_and_replayed_from_its_plan(
      String program, String mode, String finding) throws Exception {
    BenchCli sweep = run(CONCURRENT + "--runs 10 --store " + folder + " ", program, mode);
    assertThat(sweep.out())
        .contains(finding)
        .containsPattern("a thread of n0 was preempted at " + program + ":\\d+ for");
    assertThat(sweep.out().contains("needs a mutex")).as(sweep.out()).isEqualTo(mode.equals("map"));
    Path plan = folder.resolve("latest/shrunk/plan.json");
    assertThat(
            BenchCli.run("test --no-store --no-shrink --bin " + build(program) + " --plan " + plan)
                .out())
        .contains(finding);
  }

  @Test
  void by_default_only_every_fourth_seed_preempts_threads() throws Exception {
    String test = CONCURRENT + "--time-limit 1 --rate 100 --no-store --no-shrink ";
    assertThat(run(test, "threads.c", "split").out()).contains("duplicate-id");
    assertThat(run(test + "--preempt never ", "threads.c", "split").status()).isZero();
    assertThat(run(test + "--seed 2 ", "threads.c", "split").status()).isZero();
    assertThat(run(test + "--seed 2 --preempt always ", "threads.c", "split").out())
        .contains("duplicate-id", "--preempt always");
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(strings = {"threads.c", "node.go"})
  void the_corrected_node_passes_under_preemption_and_pauses(String program) throws Exception {
    assertThat(
            run(
                    CONCURRENT
                        + "--runs 10 --preempt always --no-store --nemesis pause --nemesis-interval 0.3 ",
                    program)
                .out())
        .contains("10 of 10 seeds valid");
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(strings = {"spin", "gosched", "signal"})
  void a_go_node_may_poll_and_wait_for_signals(String mode) throws Exception {
    BenchCli bench = run(SHORT + "--runs 2 --concurrency 3n ", "node.go", mode);
    assertThat(bench.out()).as(bench.err()).contains("2 of 2 seeds valid");
  }

  @Test
  @Tag("thorough")
  void a_loop_that_cannot_be_preempted_reproducibly_is_rejected_with_its_source_line()
      throws Exception {
    BenchCli bench = run(SHORT, "node.go", "counting");
    assertThat(bench.status()).isEqualTo(254);
    assertThat(bench.err())
        .containsPattern("n\\d computed in node.go:\\d+ for 5 s without a system call");
  }

  @Test
  @Tag("thorough")
  void tracing_a_script_shows_a_bug_that_the_prelude_hides() throws Exception {
    assumeTrue(
        new ProcessBuilder("sh", "-c", "node --version").start().waitFor() == 0,
        "there is no node");
    String node =
        """
        #!/usr/bin/env node
        const lines = require('readline').createInterface({ input: process.stdin });
        (async () => {
          %s
          for await (const line of lines) {
            const { src, dest, body } = JSON.parse(line);
            const id = body.type === 'init' ? undefined : crypto.randomUUID();
            console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, id } }));
          }
        })();
        """;
    String command = SHORT + "--runs 1 --no-shrink --trace --bin ";
    assertThat(BenchCli.run(command + script(node.formatted(""))).out())
        .contains("1 of 1 seeds valid");
    Path late = script(node.formatted("await require('fs/promises').readFile(__filename);"));
    assertThat(BenchCli.run(command + late).out()).contains("did not reply to init");
  }

  private String runDenying(String syscalls, String mode) throws Exception {
    List<String> words = bench(SHORT + "--bin " + build("threads.c") + " -- " + mode);
    words.addAll(0, List.of(build("deny.c").toString(), syscalls));
    return outputOf(new ProcessBuilder(words).redirectErrorStream(true).start());
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(strings = {"timerfd", "fork"})
  void a_seed_gives_the_same_run_if_the_pidfd_and_affinity_calls_are_denied(String mode)
      throws Exception {
    assertThat(hash(runDenying("pidfd_open,pidfd_getfd,sched_setaffinity", mode)))
        .isEqualTo(hash(runDenying("nothing", mode)));
  }

  @Tag("thorough")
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

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void no_node_outlives_the_bench(boolean isCrash) throws Exception {
    Path program = build("threads.c");
    Process bench =
        new ProcessBuilder(
                bench(TEST + "--no-store --node-count 3 --time-limit 99999 --bin " + program))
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
