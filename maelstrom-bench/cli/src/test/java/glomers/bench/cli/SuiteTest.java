package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.broadcast.BroadcastProgram;
import glomers.broadcast.broken.NeverGossips;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests suites of scenarios, in virtual and in real time. */
@Order(1)
@Tag("integration")
final class SuiteTest {

  private static final String BROADCAST =
      "-w broadcast --node-count 3 --time-limit 5 --rate 10 --bin ";

  @TempDir Path directory;

  private Path list(String... lines) throws IOException {
    return Files.writeString(directory.resolve("list.txt"), String.join("\n", lines));
  }

  private Path folder(Class<?> program) throws IOException {
    return ProgramFolder.naming(program, directory.resolve(program.getSimpleName()));
  }

  @Test
  void a_simulated_suite_continues_after_a_failure_and_prints_the_reproduce_command()
      throws IOException {
    Path list =
        list(
            "broken | " + BROADCAST + folder(NeverGossips.class),
            "good | " + BROADCAST + folder(BroadcastProgram.class) + " -- --round-millis 100");
    BenchCli bench = BenchCli.run("suite " + list + " --simulate --runs 2 --seed 8");

    assertThat(bench.status()).as(bench.toString()).isEqualTo(1);
    assertThat(bench.out())
        .contains("INVALID  broken, 2 seeds, first seed 8: ")
        .containsPattern("test -w broadcast .*NeverGossips .* --simulate --seed 8\n")
        .containsPattern("\\| broken +\\| 0 of 2 valid \\|")
        .containsPattern("\\| good +\\| 2 of 2 valid \\|")
        .contains("1 of 2 valid and within their limits");
  }

  @Test
  void scenarios_that_differ_only_in_their_checks_share_a_simulation_but_not_a_verdict()
      throws IOException {
    String calm = BROADCAST + folder(BroadcastProgram.class) + " --latency 5";
    String strict = calm + " --max-stale 0.15";
    String simulated = " --simulate --no-shrink --runs 6";
    String alone = BenchCli.run("suite " + list("strict | " + strict) + simulated).out();

    Path both = list("calm | " + calm, "strict | " + strict);
    BenchCli together = BenchCli.run("suite " + both + simulated);

    assertThat(together.out())
        .contains("strict has the same options as calm, so each seed is simulated once for both")
        .containsPattern("\\| calm +\\| 6 of 6 valid \\|");
    assertThat(verdicts(together.out(), "strict"))
        .as("some seeds are valid and some are not")
        .contains("INVALID")
        .isEqualTo(verdicts(alone, "strict"));
  }

  /** Returns the output about a scenario's seeds, and its table row without the duration. */
  private static String verdicts(String out, String scenario) {
    return out.lines()
        .filter(
            line -> line.contains("  " + scenario + ", ") || line.startsWith("| " + scenario + " "))
        .map(line -> line.replaceFirst("[^|]*\\|$", ""))
        .collect(Collectors.joining("\n"));
  }

  @Test
  void a_seed_that_exceeds_a_limit_is_reported_with_a_complete_reproduce_command()
      throws IOException {
    Path list =
        list(
            "slow | "
                + BROADCAST
                + folder(BroadcastProgram.class)
                + " -- --round-millis 900 | --max-millis 1");
    BenchCli bench = BenchCli.run("suite " + list + " --simulate --runs 1");

    assertThat(bench.status()).isEqualTo(1);
    assertThat(bench.out())
        .containsPattern("INVALID  slow, seed 1: stable latency, maximum \\d+ ms, NOT below 1 ms\n")
        .containsPattern("--seed 1 --max-millis 1 -- --round-millis 900\n")
        .contains("0 of 1 valid, 1 OVER LIMIT")
        .containsPattern("\\d+ OVER 1 \\|");
  }

  @Test
  void real_time_scenarios_run_sequentially_in_separate_processes() throws IOException {
    String options = "--node-count 1 --time-limit 1 --rate 20 --store " + directory.resolve("st");
    Path list =
        list(
            "wrong | -w echo --bin " + program("a", ShellNode.wrongEcho()) + " " + options,
            "dies | -w echo --bin " + program("b", ShellNode.EXITS_AT_ONCE) + " " + options,
            "good | -w echo --bin " + program("c", ShellNode.echo()) + " " + options);
    BenchCli bench = BenchCli.runProcesses("suite --no-shrink " + list);
    assertThat(bench.out()).doesNotContain("failing run");

    assertThat(bench.status()).as(bench.toString()).isEqualTo(1);
    assertThat(bench.out())
        .contains("wrong-echo: ", "VALID  echo, 1 node")
        .containsPattern("\\| wrong +\\| INVALID +\\| +0.00 \\| .* 100.00 % ")
        .containsPattern("\\| dies +\\| ABORTED +\\|")
        .containsPattern("\\| good +\\| VALID +\\| +0.00 \\| .* 100.00 % ")
        .contains("1 of 3 valid and within their limits");
  }

  @Test
  void limits_are_checked_although_a_users_file_has_the_name_latest() throws IOException {
    Path store = Files.createDirectories(directory.resolve("st"));
    Files.writeString(store.resolve("latest"), "notes");
    String options = " --node-count 1 --time-limit 1 --rate 20 --store " + store;
    String scenario = "echo | -w echo --bin " + program("a", ShellNode.echo()) + options;

    BenchCli bench =
        BenchCli.runProcesses("suite " + list(scenario + " | --messages-per-operation 1"));

    assertThat(bench.out()).containsPattern("\\| echo +\\| VALID +\\| +0.00 ");
    assertThat(store.resolve("latest")).hasContent("notes");
  }

  private Path program(String name, String script) throws IOException {
    return ShellNode.write(Files.createDirectories(directory.resolve(name)), script);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "a | -w echo --frobnicate; --simulate; In scenario a: Unknown option: '--frobnicate'. A node's own options follow '--'. All",
        "a | -w echo --bin /no/such; --simulate; In scenario a: There is no file /no/such",
        "a | -w echo | --median 1; --harness /bin/sh; In scenario a: --median is unknown.",
        "a | -w echo --no-store; --harness /bin/sh; Leave out --no-store in a.",
        "a | -w echo; --runs 3; --runs and --seed need --simulate",
        "a | -w echo; --simulate --runs 0; --runs must be positive",
        "a | -w echo; --simulate --harness /bin/sh; --simulate does not work with --harness",
        "a | -w echo; --harness /no/such; There is no program /no/such. Correct --harness",
        "a | -w echo; --harness no-such-program; Cannot run no-such-program",
        "a; --simulate; Line 1 of the list must be NAME | OPTIONS OF test",
      })
  void an_invalid_suite_is_rejected_before_any_scenario_runs(
      String line, String options, String sentence) throws IOException {
    BenchCli bench = BenchCli.run("suite " + list(line) + " " + options);
    assertThat(bench.err()).contains(sentence).doesNotContain("\tat ");
    assertThat(bench.out()).doesNotContain("Simulating").doesNotContain("Testing");
    assertThat(bench.status()).isEqualTo(254);
  }

  @Test
  void a_list_in_another_encoding_is_refused_with_that_reason(@TempDir Path directory)
      throws IOException {
    Path list =
        Files.writeString(directory.resolve("list.txt"), "# café\n", StandardCharsets.ISO_8859_1);
    assertThat(BenchCli.run("suite --simulate", list.toString()).err()).contains("not UTF-8");
  }
}
