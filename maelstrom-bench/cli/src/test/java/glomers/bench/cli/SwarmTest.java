package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.cli.options.TestFlags;
import glomers.bench.cli.options.TestedProgram;
import glomers.bench.launch.NodeOptions;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Settings;
import glomers.bench.run.RunSpec;
import glomers.bench.swarm.Configuration;
import glomers.bench.swarm.Probe;
import glomers.bench.swarm.SearchSpace;
import glomers.broadcast.BroadcastProgram;
import glomers.broadcast.Broadcasts;
import glomers.broadcast.broken.NeverResends;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SwarmTest {

  @TempDir Path directory;

  private String swarm() throws IOException {
    return swarm(BroadcastProgram.class);
  }

  private String swarm(Class<?> main) throws IOException {
    return "swarm -w broadcast --no-store --no-shrink --time-limit 10 --seed 1 --bin "
        + ProgramFolder.naming(main, directory);
  }

  /** Returns the first failure's reproduce command, starting at {@code test}. */
  private static String firstCommand(BenchCli bench) {
    return bench
        .out()
        .lines()
        .filter(line -> line.contains("  reproduce  "))
        .findFirst()
        .orElseThrow()
        .replaceFirst(".*? test ", "test ");
  }

  @Tag("integration")
  @Test
  void a_swarm_finds_a_bug_and_the_printed_command_reproduces_it() throws IOException {
    BenchCli swarm =
        BenchCli.run(
            swarm(NeverResends.class) + " --runs 10 --coverage --node-count 5 -- --step flood");
    assertThat(swarm.status()).as(swarm.toString()).isEqualTo(1);
    assertThat(swarm.out()).contains("of 10 seeds failed", "| --nemesis partition ");
    String reason =
        swarm
            .out()
            .lines()
            .filter(line -> line.startsWith("INVALID  broadcast, "))
            .findFirst()
            .get();
    BenchCli test =
        BenchCli.run(firstCommand(swarm).replaceFirst("test ", "test --no-store --no-shrink "));
    assertThat(test.status()).as(test.toString()).isEqualTo(1);
    assertThat(test.out()).contains(reason.replaceFirst(".*?: ", "  - "));
  }

  @Test
  void the_command_line_of_a_configuration_parses_to_the_same_test_options() throws IOException {
    var program = new TestedProgram(Path.of(swarm().replaceFirst(".* ", "")), NodeOptions.DEFAULTS);
    var space =
        new SearchSpace(
            ProgramSource.of(Broadcasts.step("hub")),
            Settings.parse("-w broadcast --time-limit 2"),
            List.of());
    for (long seed = 0; seed < 20; seed++) {
      for (Configuration configuration :
          List.of(space.sampleBroad(seed), space.sampleDeep(seed, Probe.NONE))) {
        RunSpec test = configuration.toSpec(space.program());
        TestFlags flags =
            TestFlags.parse(
                List.of(program.testCommand(test).replaceFirst(".*? test ", "").split(" ")), false);

        assertThat(flags.read(flags.seed)).isEqualTo(test.options());
        assertThat(flags.arguments).isEqualTo(test.arguments());
        assertThat(test.options().load().timeLimitSeconds()).isEqualTo(2);
      }
    }
  }

  @Tag("integration")
  @Test
  void a_swarm_stops_at_its_time_limit_and_reports_its_coverage() throws IOException {
    BenchCli bench = BenchCli.run(swarm() + " --time 2 --seed-time 1 --keep-going --coverage");
    assertThat(bench.out())
        .contains("| feature ", "| --node-count ")
        .containsPattern("\\d+ of \\d+ seeds (valid|failed)"); // seeds may time out
  }

  @Tag("integration")
  @Test
  void seeds_that_take_too_long_leave_the_verdict_unknown() throws IOException {
    BenchCli bench =
        BenchCli.run(swarm().replace("-limit 10", "-limit 100000") + " --runs 2 --seed-time 1");
    assertThat(bench.out())
        .contains(
            "2 seeds, first seed 1: the simulation took more than 1 s of processor time",
            "UNKNOWN  0 of 2 seeds failed, 2 unfinished");
    assertThat(bench.status()).isEqualTo(2);
  }

  @Test
  void a_seed_count_of_zero_is_rejected() throws IOException {
    BenchCli bench = BenchCli.run(swarm() + " --runs 0");
    assertThat(bench.status()).isEqualTo(254);
    assertThat(bench.err()).contains("--runs must be positive");
  }
}
