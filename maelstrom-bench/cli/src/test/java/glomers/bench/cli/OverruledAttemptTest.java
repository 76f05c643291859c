package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.cli.options.TestedProgram;
import glomers.bench.cli.output.FailureOutput;
import glomers.bench.fixture.ImitatedProcesses;
import glomers.bench.fixture.SmallNode;
import glomers.bench.launch.NodeOptions;
import glomers.bench.options.TestOptions;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Policy;
import glomers.bench.runner.Ruling;
import glomers.bench.runner.RunAttempt;
import glomers.bench.runner.Runner;
import glomers.bench.runner.Series;
import glomers.bench.store.RunFolder;
import glomers.bench.terminal.Terminal;
import glomers.bench.verdict.Validity;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an attempt is shown and saved even if its outcome does not count. */
final class OverruledAttemptTest {
  @TempDir Path store;

  @Test
  void each_attempt_with_processes_on_a_busy_machine_gets_a_line_and_a_report() {
    var screen = new ByteArrayOutputStream();
    var output =
        new FailureOutput(
            new Terminal(new PrintStream(screen, true, StandardCharsets.UTF_8), false, false),
            new TestedProgram(Path.of("node"), NodeOptions.DEFAULTS),
            Optional.of(store));
    var silent =
        new ImitatedProcesses(SmallNode.program(node -> node.on("echo", _ -> {})), 0.99, true);
    var test = new RunSpec(TestOptions.defaults("echo", 1).withSeed(1), silent, List.of());

    CombinedResult result =
        Runner.run(
            List.of(Series.ofSeeds("scenario", test, 2, Limits.NONE)),
            Policy.CHECK,
            new Runner.Listener() {
              @Override
              public void finished(RunAttempt run) {}

              @Override
              public void overruled(RunAttempt attempt, Ruling ruling) {
                output.showOverruled(attempt, ruling);
              }
            });

    assertThat(result.validity()).isEqualTo(Validity.UNKNOWN);
    List<Path> reports =
        RunFolder.all(store).stream().map(run -> run.resolve("index.html")).toList();
    assertThat(reports).hasSize(2).allMatch(Files::exists);
    assertThat(screen.toString(StandardCharsets.UTF_8))
        .containsSubsequence(
            "retry alone   scenario, seed 1, as processes on a 99 % busy machine",
            reports.getFirst().toString(),
            "not counted   scenario, seed 1",
            reports.getLast().toString());
    assertThat(reports.getLast())
        .content(StandardCharsets.UTF_8)
        .contains("seed 1 (not counted by its check)");
    assertThat(BenchCli.run("analyze --store " + store).out())
        .contains("Its check did not count this run");
  }
}
