package glomers.bench.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.fixture.TestResult;
import glomers.bench.history.Operation;
import glomers.bench.node.Guest;
import glomers.bench.program.EnabledIfTracingWorks;
import glomers.bench.program.Launch;
import glomers.bench.program.TestPrograms;
import glomers.bench.shrink.Shrunk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates native programs in C and Go by tracing them. A test without its compiler is skipped.
 */
@EnabledIfTracingWorks
@Tag("integration")
final class ThreadedProgramTest {

  private static final String TEST = "-w unique-ids --seed 1 ";
  private static final String SHORT =
      TEST + "--node-count 2 --time-limit 1 --rate 10 --availability total ";
  private static final String CONCURRENT =
      TEST + "--node-count 1 --concurrency 4 --time-limit 2 --rate 300 ";

  @TempDir static Path programs;
  @TempDir Path folder;

  private static TracedProgram load(String name) throws Exception {
    return load(name, false, PreemptionPolicy.SOMETIMES);
  }

  private static TracedProgram load(String name, boolean keepsFiles, PreemptionPolicy preemption)
      throws Exception {
    Path nodes = Files.createTempDirectory(programs, "nodes");
    return TracedProgram.load(
        Launch.of(TestPrograms.build(name, programs)), nodes, keepsFiles, preemption);
  }

  private static TestResult run(String options, String program, String... arguments)
      throws Exception {
    return TestResult.of(load(program), options, arguments);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"plain", "random", "spin", "timerfd", "alarm", "fork", "child", "nonblocking"})
  void a_correct_threaded_node_is_valid_and_reproducible(String mode) throws Exception {
    TestResult.ofSeeds(1, load("threads.c"), SHORT, mode).assertValid();
  }

  @Test
  void a_loop_that_counts_in_memory_is_not_paused_as_if_it_were_spinning() throws Exception {
    TestResult.ofSeeds(1, load("threads.c", false, PreemptionPolicy.NEVER), SHORT, "countdown")
        .assertValid();
  }

  @Test
  void a_node_may_log_more_than_a_pipe_buffer_at_once() throws Exception {
    TestResult.ofSeeds(1, load("threads.c"), SHORT, "chatty").assertValid();
  }

  @Test
  void a_node_that_logs_in_an_endless_loop_is_stopped() throws Exception {
    assertThat(run(SHORT + "--node-count 1 ", "threads.c", "endless").text())
        .contains("n0 kept writing to STDOUT or STDERR");
  }

  @Test
  void random_numbers_are_determined_by_the_seed() throws Exception {
    List<Operation> first = run(SHORT, "threads.c", "random").history();
    assertThat(run(SHORT, "threads.c", "random").history()).isEqualTo(first);
    assertThat(run(SHORT + "--seed 2", "threads.c", "random").history().getFirst().output())
        .isNotEqualTo(first.getFirst().output());
  }

  @Test
  void the_cpp_random_device_is_determined_by_the_seed() throws Exception {
    List<String> numbers = new ArrayList<>();
    for (String seed : List.of("1", "1", "2")) {
      String output = run(SHORT + "--seed " + seed + " ", "random.cpp").text();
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
    run(SHORT, "threads.c", "files", real.toString()).assertValid();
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
            + "--node-count 1 --concurrency 20 --time-limit 4 --rate 10 --nemesis-interval 0.5 --nemesis kill";
    TracedProgram keeping = load("threads.c", true, PreemptionPolicy.SOMETIMES);
    TestResult.ofSeeds(3, keeping, kills + ",disk", "synced").assertValid();
    assertThat(TestResult.ofSeeds(3, keeping, kills, "unsynced").text()).contains("duplicate-id");
    assertThat(TestResult.ofSeeds(3, load("threads.c"), kills, "synced").text())
        .contains("duplicate-id");
  }

  @Test
  void a_node_cannot_signal_a_process_outside_the_simulation() throws Exception {
    Process bystander = new ProcessBuilder("sleep", "3600").start();
    try {
      run(SHORT, "threads.c", "kill", "" + bystander.pid()).assertValid();
      assertThat(bystander.isAlive()).isTrue();
    } finally {
      bystander.destroy();
    }
  }

  @Test
  void a_crash_is_reported_with_its_signal() throws Exception {
    assertThat(run(SHORT, "threads.c", "abort").text()).contains(" was terminated by signal 6");
  }

  @ParameterizedTest
  @CsvSource({
    "listen, made the system call bind with a network address",
    "real, Two runs of seed 1 differ"
  })
  void a_program_that_cannot_be_simulated_is_rejected_without_a_verdict(String mode, String reason)
      throws Exception {
    TracedProgram program = load("threads.c");
    assertThatThrownBy(() -> TestResult.ofSeeds(1, program, SHORT, mode))
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageContainingAll(reason, "leave out --simulate");
  }

  @ParameterizedTest
  @CsvSource({
    "threads.c, split, duplicate-id",
    "node.go, split, duplicate-id",
    "node.go, counter, duplicate-id",
    "node.go, map, concurrent map writes"
  })
  void a_race_is_found_then_shrunk_to_a_source_line_and_replayed_from_its_plan(
      String program, String mode, String finding) throws Exception {
    Shrunk shrunk = TestResult.ofSeeds(10, load(program), CONCURRENT, mode).shrink();
    String text = String.join("\n", shrunk.text());
    assertThat(text)
        .contains(finding)
        .containsPattern("a thread of n0 was preempted at " + program + ":\\d+ for");
    assertThat(text.contains("needs a mutex")).as(text).isEqualTo(mode.equals("map"));
    assertThat(TestResult.replay(shrunk.plan(), load(program)).text()).contains(finding);
  }

  @Test
  void by_default_only_every_fourth_seed_preempts_threads() throws Exception {
    String test = CONCURRENT + "--time-limit 1 --rate 100 ";
    TracedProgram never = load("threads.c", false, PreemptionPolicy.NEVER);
    TracedProgram always = load("threads.c", false, PreemptionPolicy.ALWAYS);
    assertThat(run(test, "threads.c", "split").text()).contains("duplicate-id");
    TestResult.of(never, test, "split").assertValid();
    run(test + "--seed 2", "threads.c", "split").assertValid();
    assertThat(TestResult.of(always, test + "--seed 2", "split").text()).contains("duplicate-id");
  }

  @ParameterizedTest
  @ValueSource(strings = {"threads.c", "node.go"})
  void the_corrected_node_passes_under_preemption_and_pauses(String program) throws Exception {
    TestResult.ofSeeds(
            10,
            load(program, false, PreemptionPolicy.ALWAYS),
            CONCURRENT + "--nemesis pause --nemesis-interval 0.3")
        .assertValid();
  }

  @ParameterizedTest
  @ValueSource(strings = {"spin", "gosched", "signal"})
  void a_go_node_may_poll_and_wait_for_signals(String mode) throws Exception {
    TestResult.ofSeeds(2, load("node.go"), SHORT + "--concurrency 3n", mode).assertValid();
  }

  @Test
  void a_loop_that_cannot_be_preempted_reproducibly_is_rejected_with_its_source_line()
      throws Exception {
    TracedProgram program = load("node.go");
    assertThatThrownBy(() -> TestResult.of(program, SHORT, "counting"))
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageFindingMatch("n\\d computed in node.go:\\d+ for 5 s without a system call");
  }
}
