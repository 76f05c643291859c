package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.cli.options.TestedProgram;
import glomers.bench.cli.output.FailureOutput;
import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.Runs;
import glomers.bench.launch.NodeOptions;
import glomers.bench.node.Guest;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Runner;
import glomers.bench.runner.Series;
import glomers.bench.store.RunFolder;
import glomers.bench.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what is printed and saved below a verdict. */
@Tag("integration")
final class FailureOutputTest {
  @TempDir Path store;

  private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
  private final Terminal terminal =
      new Terminal(new PrintStream(screen, true, StandardCharsets.UTF_8), false, false);
  private final List<String> screensAtHangs = new CopyOnWriteArrayList<>();
  private final RunSpec hanging =
      BuggyNodes.test(
          "echo",
          1,
          "--rate 1000",
          node ->
              node.on(
                  "echo",
                  _ -> {
                    screensAtHangs.add(screen());
                    throw Guest.Breakdown.ofHang(" in node.py:7", "");
                  }));

  private String screen() {
    return screen.toString(StandardCharsets.UTF_8);
  }

  private FailureOutput output() {
    return new FailureOutput(
        terminal, new TestedProgram(Path.of("node"), NodeOptions.DEFAULTS), Optional.of(store));
  }

  private static CombinedResult check(RunSpec test) {
    return Runner.run(List.of(Series.of(test)), Runs.UNTIMED_CHECK, Runner.Listener.NONE);
  }

  @Test
  void the_line_of_a_hang_is_printed_once_and_before_its_replay() {
    output().explain(check(hanging).failures().getFirst(), List::of, _ -> {});

    assertThat(screensAtHangs).hasSize(2).last().asString().contains("n0 hung in node.py:7");
    assertThat(screen()).containsOnlyOnce("n0 hung in node.py:7").contains("report");
  }

  @Test
  void a_stored_hang_is_shrunk_on_request() {
    assertThat(output().shrinkStored(check(hanging).failures().getFirst(), store)).isTrue();
    assertThat(screen()).startsWith("Smallest failing run");
  }

  @Test
  void a_stricter_failure_adds_no_second_line_about_models() {
    CombinedResult result =
        check(
            BuggyNodes.test(
                "txn-rw-register",
                2,
                "--consistency-models read-committed --rules maelstrom",
                BuggyNodes::keepsWritesToItself));

    result.tally().notes().forEach(terminal::println);
    output().explainStricter(result.stricterFailure().orElseThrow(), result.tally().notes());

    assertThat(screen()).contains("failing run").containsOnlyOnce("  model ");
  }

  @Test
  void heavy_traffic_without_a_loop_is_not_called_a_loop() {
    String state = "x".repeat(200_000);
    RunSpec test =
        BuggyNodes.test(
            "echo",
            2,
            "--time-limit 600 --rate 0.1",
            node -> {
              node.on("echo", echo -> echo.reply("echo", echo.get("echo")));
              node.every(
                  20,
                  () ->
                      node.others.forEach(
                          peer -> node.send(peer, "gossip", "state", node.millis() + state)));
            });

    output()
        .print(
            check(test).failures().getFirst(),
            Optional.empty(),
            Optional.empty(),
            "",
            List.of(),
            List.of());

    assertThat(screen())
        .contains("send fewer or smaller messages", "--processes")
        .doesNotContain("fix the loop");
  }

  @Test
  void a_sweep_explains_and_saves_a_hang(@TempDir Path directory) throws IOException {
    Path node =
        Files.writeString(
            directory.resolve("Echo.java"),
            """
            import glomers.bench.node.Guest;
            import glomers.core.message.EchoVerbs.Request;
            import glomers.core.runtime.Nodes;

            void main(String[] options) {
              Nodes.run(options, Request.class, _ -> _ -> { throw Guest.Breakdown.ofHang("", ""); });
            }
            """);

    BenchCli bench =
        BenchCli.run(
            "test -w echo --node-count 1 --simulate --runs 2 --seed 1 --bin "
                + node
                + " --store "
                + store);

    assertThat(bench.out()).containsSubsequence("\nSeed 1: ", "n0 hung", "  report ");
    assertThat(RunFolder.all(store)).hasSize(1);
  }
}
