package glomers.bench.explain;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Runs;
import glomers.bench.fixture.Scenes;
import glomers.bench.fixture.SmallNode;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.options.TestOptions;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that a report starts with the first wrong event, if the run has one. */
final class OnsetTest {

  private final Scenes scenes = new Scenes();

  private void sent(int millis, String src, String dest, Fate fate, String body) {
    scenes.sent(millis, millis, src, dest, fate, body.replace('\'', '"'));
  }

  private void sent(int millis, String src, String dest, String body) {
    sent(millis, src, dest, Fate.DELIVERED, body);
  }

  private static CheckedRun simulate(String workload, String options, Consumer<SmallNode> node) {
    TestOptions test = TestOptions.defaults(workload, 2).withSeed(1).with(options);
    return CheckedRun.recorded(new RunSpec(test, SmallNode.program(node), List.of()));
  }

  private static List<String> screen(CheckedRun run) {
    return Summary.lines("", run.verdict(), run.record(), false);
  }

  @Test
  void the_report_of_an_aborted_run_starts_with_the_node_that_stopped_sending() {
    CheckedRun run =
        simulate(
            "echo",
            "--time-limit 1",
            node -> {
              node.on("vote", _ -> {});
              node.on(
                  "init",
                  _ ->
                      node.every(
                          250,
                          () -> {
                            if (node.name.equals("n0")) {
                              node.ask("n1", _ -> {}, "vote");
                            }
                          }));
            });

    assertThat(screen(run).get(1)).startsWith("  - n1 stayed silent: it sent nothing at all");
    assertThat(String.join("\n", screen(run)))
        .containsPattern("→ n1 +init")
        .containsPattern("n0 → n1 +vote");
    assertThat(screen(run))
        .noneMatch(line -> line.contains("availability") || line.contains("workload"));
  }

  @Test
  void a_node_that_does_not_swap_src_and_dest_is_not_reported_as_silent() {
    CheckedRun run =
        simulate(
            "echo",
            "--time-limit 1",
            node ->
                node.on(
                    "init",
                    init ->
                        node.print(
                            "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"init_ok\",\"in_reply_to\":1}}"
                                .formatted(init.src, node.name))));

    assertThat(String.join("\n", screen(run)))
        .contains("A node sent init_ok with \"src\":\"c", "a reply swaps src and dest")
        .doesNotContain("silent");
  }

  @Test
  void the_first_ignored_request_is_reported_if_a_node_ignores_one_request_type() {
    CheckedRun run =
        simulate(
            "broadcast",
            "--time-limit 20 --concurrency 10n --recovery 1",
            node -> node.on("read", _ -> {}));

    assertThat(screen(run).get(1)).containsPattern("read.* sent no matching reply");
    assertThat(run.verdict().evidence().events().getFirst().timeNanos()).isLessThan(2_000_000_000L);
  }

  @Test
  void a_paused_node_is_not_reported_as_silent() {
    scenes.fault(0, "pause", true, "pause n0", "n0").unanswered(1, 0, "n0", "add", "1");
    sent(1, "c0", "n0", "{'type':'add','delta':1,'msg_id':1}");
    sent(2, "c1", "n0", "{'type':'add','delta':1,'msg_id':1}");

    assertThat(scenes.report()).doesNotContain("silent", "no matching reply");
  }

  @Test
  void a_timeout_during_a_partition_does_not_explain_a_wrong_final_read() {
    scenes.fault(0, "partition", true, "n0 | n1").fault(6_000, "partition", false, "healed");
    scenes.unanswered(1, 0, "n0", "add", "1").finalOk(9_000, 1, "n0", "read", "null", "-1");
    sent(1, "c0", "n0", "{'type':'add','delta':1,'msg_id':1}");
    sent(9_000, "c1", "n0", "{'type':'read','msg_id':1}");
    sent(9_001, "n0", "c1", "{'type':'read_ok','value':-1,'in_reply_to':1}");

    assertThat(scenes.report(scenes.anomaly("wrong-sum", "Too low.", 1)))
        .doesNotContain("no matching reply");
  }

  @Test
  void a_storm_is_explained_even_in_a_run_that_keeps_no_messages() {
    Consumer<SmallNode> bounce =
        node -> {
          node.on(
              "echo",
              _ -> IntStream.range(0, 100).forEach(_ -> node.send(node.others.getFirst(), "ball")));
          node.on("ball", ball -> node.send(ball.src, "ball"));
        };
    RunSpec test =
        new RunSpec(
            TestOptions.defaults("echo", 2).withSeed(1), SmallNode.program(bounce), List.of());

    assertThat(Runs.summary(test).reason()).startsWith("Message storm").contains("ball");
  }

  @Test
  void a_silence_after_the_anomaly_is_not_the_first_wrong_event() {
    scenes.succeeded(1, 0, "n0", "echo", "1", "2").unanswered(20_000, 1, "n0", "echo", "1");
    sent(1, "c0", "n0", "{'type':'echo','msg_id':1}");
    sent(2, "n0", "c0", "{'type':'echo_ok','in_reply_to':1}");
    sent(20_000, "c1", "n0", "{'type':'echo','msg_id':1}");
    sent(20_001, "c2", "n0", "{'type':'echo','msg_id':1}");

    assertThat(scenes.report(scenes.anomaly("wrong-echo", "Wrong.", 0))).doesNotContain("silent");
    assertThat(scenes.report(scenes.anomaly("availability", "Low.", 1))).contains("n0 fell silent");
  }

  @Test
  void the_trace_of_a_crash_shows_the_last_message_that_the_node_received() {
    CheckedRun run =
        simulate(
            "echo",
            "--node-count 1 --time-limit 2",
            node -> {
              boolean[] hasReplied = new boolean[1];
              node.on(
                  "echo",
                  echo -> {
                    if (hasReplied[0]) {
                      node.ask("lin-kv", _ -> node.exit("bad value"), "read", "key", 1);
                    } else {
                      hasReplied[0] = true;
                      node.ask(
                          "lin-kv",
                          _ -> echo.reply("echo", echo.get("echo")),
                          "write",
                          "key",
                          1,
                          "value",
                          2);
                    }
                  });
            });

    assertThat(screen(run)).anyMatch(line -> line.contains("read 1 → read_ok 2"));
  }

  @Test
  void a_node_that_copies_its_input_is_not_told_that_it_sent_nothing() {
    boolean[] hasCopied = new boolean[1];
    Consumer<SmallNode> copier =
        node ->
            node.on(
                "init",
                init -> {
                  if (!hasCopied[0]) {
                    hasCopied[0] = true;
                    node.print(
                        "{\"src\":\"%s\",\"dest\":\"n0\",\"body\":%s}"
                            .formatted(init.src, init.body));
                  }
                });

    assertThat(screen(simulate("echo", "--node-count 1", copier)))
        .noneMatch(line -> line.contains("No node sent") || line.contains("silent"));
    assertThat(screen(simulate("echo", "--node-count 1", node -> node.on("init", _ -> {}))))
        .anyMatch(line -> line.contains("No node sent any message"));
  }
}
