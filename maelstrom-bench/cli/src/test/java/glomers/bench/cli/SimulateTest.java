package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.program.HostTools;
import glomers.broadcast.BroadcastProgram;
import glomers.broadcast.broken.NeverGossips;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests simulations end to end, from the command line to the printed output. */
final class SimulateTest {

  private static final String OPTIONS =
      " -w broadcast --node-count 3 --time-limit 5 --rate 10 --seed 4 --bin ";

  @TempDir Path directory;

  private Path folder(Class<?> program) throws IOException {
    return ProgramFolder.naming(program, directory);
  }

  @Test
  void logging_the_messages_of_a_simulation_does_not_change_its_history() throws IOException {
    String commandLine = "test --simulate --no-store" + OPTIONS + folder(BroadcastProgram.class);
    BenchCli silent = BenchCli.run(commandLine);
    BenchCli talking = BenchCli.run(commandLine, "--log-net-send", "--log-net-recv");
    assertThat(silent.status()).as(silent.toString()).isZero();
    assertThat(silent.out()).doesNotContain("send {", "recv {");
    assertThat(talking.out()).contains("send {", "recv {", hashLine(silent));
  }

  private static String hashLine(BenchCli bench) {
    return bench
        .out()
        .lines()
        .filter(line -> line.contains("history hash"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void seeds_with_the_same_failure_are_grouped_under_one_reproduce_command() throws IOException {
    BenchCli bench =
        BenchCli.run("test --simulate --no-store --runs 2" + OPTIONS + folder(NeverGossips.class));
    assertThat(bench.status()).isEqualTo(1);
    assertThat(bench.out())
        .contains(
            "2 of 2 seeds failed",
            "INVALID  broadcast, 2 seeds, first seed 4: lost: ",
            "reproduce     maelstrom-bench test -w broadcast",
            "--simulate --seed 4\n")
        .doesNotContain("--seed 5");
  }

  @Test
  void trade_off_implies_simulate_and_accepts_a_seed_count() throws IOException {
    BenchCli bench =
        BenchCli.run(
            "trade-off --vary --round-millis --values 100,300 --runs 1"
                + OPTIONS
                + folder(BroadcastProgram.class));
    assertThat(bench.status()).as(bench.toString()).isZero();
    assertThat(bench.out()).contains("| 100 | ").contains("| 300 | ").contains("| 1 of 1 |");
  }

  @Test
  void trade_off_reports_why_its_runs_failed() throws IOException {
    BenchCli bench =
        BenchCli.run(
            "trade-off --vary --round-millis --values none"
                + OPTIONS
                + folder(BroadcastProgram.class));
    assertThat(bench.status()).isEqualTo(1);
    assertThat(bench.out())
        .contains("| 0 of 3 |")
        .containsPattern("ABORTED  --round-millis none, 3 seeds, first seed 4: .*--round-millis");
  }

  @Tag("integration")
  @Test
  void a_sweep_gives_up_after_five_aborted_seeds_unless_it_writes_a_results_file(
      @TempDir Path folder) throws IOException {
    HostTools.assumeInstalled("python3");
    Path node = Files.writeString(folder.resolve("node.py"), "def f(:\n");
    String sweep =
        "test --simulate --no-store -w echo --node-count 1 --runs 7 --seed 1 --bin " + node;
    assertThat(BenchCli.run(sweep).out())
        .contains("the remaining 2 seeds are skipped", "5 of 5 seeds failed");
    assertThat(BenchCli.run(sweep + " --results " + folder.resolve("seeds")).out())
        .contains("7 of 7 seeds failed");
  }
}
