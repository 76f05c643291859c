package glomers.bench.explain;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Subject;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.Scenes;
import glomers.bench.fixture.SmallNode;
import glomers.bench.json.Json;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.options.TestOptions;
import glomers.bench.run.SeedTest;
import glomers.bench.search.SeedRun;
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

  private static SeedRun simulate(String workload, String options, Consumer<SmallNode> node) {
    TestOptions test = TestOptions.defaults(workload, 2).withSeed(1).with(options);
    return SeedRun.recorded(new SeedTest(test, SmallNode.program(node), List.of()));
  }

  private static List<String> screen(SeedRun run) {
    return Summary.lines("", run.verdict(), run.record(), false);
  }

  @Test
  void the_report_of_an_aborted_run_starts_with_the_node_that_stopped_sending() {
    SeedRun run =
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
    assertThat(screen(run).get(2))
        .contains("It received init, and later {\"type\":\"vote\"} from n0");
    assertThat(screen(run))
        .noneMatch(line -> line.contains("availability") || line.contains("workload"));
  }

  @Test
  void a_node_that_does_not_swap_src_and_dest_is_not_reported_as_silent() {
    SeedRun run =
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
        .contains("swap src and dest")
        .doesNotContain("silent");
  }

  @Test
  void the_first_ignored_request_is_reported_if_a_node_ignores_one_request_type() {
    SeedRun run =
        simulate(
            "broadcast",
            "--time-limit 20 --concurrency 10n --recovery 1",
            node -> node.on("read", _ -> {}));

    assertThat(screen(run).get(1))
        .containsPattern(
            "read.* had not replied .* It replied to none of the \\d+ later read requests");
    assertThat(run.verdict().evidence().onsetNanos().orElseThrow()).isLessThan(2_000_000_000L);
  }

  @Test
  void a_paused_node_is_not_reported_as_silent() {
    scenes.fault(0, "pause", true, "pause n0", "n0").unanswered(1, 0, "n0", "add", "1");
    sent(1, "c0", "n0", "{'type':'add','delta':1,'msg_id':1}");
    sent(2, "c1", "n0", "{'type':'add','delta':1,'msg_id':1}");

    assertThat(scenes.report()).doesNotContain("silent", "not replied");
  }

  @Test
  void a_timeout_during_a_partition_does_not_explain_a_wrong_final_read() {
    scenes.fault(0, "partition", true, "n0 | n1").fault(6_000, "partition", false, "healed");
    scenes.unanswered(1, 0, "n0", "add", "1").finalOk(9_000, 1, "n0", "read", "null", "-1");
    sent(1, "c0", "n0", "{'type':'add','delta':1,'msg_id':1}");
    sent(9_000, "c1", "n0", "{'type':'read','msg_id':1}");
    sent(9_001, "n0", "c1", "{'type':'read_ok','value':-1,'in_reply_to':1}");

    assertThat(scenes.report(scenes.anomaly("wrong-sum", "Too low.", 1)))
        .doesNotContain("not replied");
  }

  /** Delivers a delta of 5 twice, and returns the report for a later read. */
  private String reportAfterTwoDeliveries(int secondId, Fate ofFirstReply, int read) {
    scenes.succeeded(1, 0, "n0", "add", "5", "null");
    scenes.succeeded(100, 1, "n1", "read", "null", "" + read);
    sent(2, "n0", "n1", "{'type':'plus','delta':5,'msg_id':1}");
    sent(3, "n1", "n0", ofFirstReply, "{'type':'plus_ok','in_reply_to':1}");
    sent(50, "n0", "n1", "{'type':'plus','delta':5,'msg_id':" + secondId + "}");
    return scenes.report(scenes.anomaly("overcount", "Too high.", 1));
  }

  @Test
  void a_resent_message_explains_an_overcount() {
    assertThat(reportAfterTwoDeliveries(1, Fate.CUT, 10))
        .startsWith(
            "n1 received {\"type\":\"plus\",\"delta\":5} from n0 twice with the same msg_id, at 0.002 s and 0.05 s."
                + " The first reply was dropped by a partition.");
  }

  @Test
  void a_retry_with_a_new_id_is_recognized_by_the_lost_reply() {
    assertThat(reportAfterTwoDeliveries(2, Fate.LOST, 10)).contains("twice, at 0.002 s and 0.05 s");
  }

  @Test
  void two_equal_messages_that_were_both_acknowledged_are_not_a_retry() {
    assertThat(reportAfterTwoDeliveries(2, Fate.DELIVERED, 10)).doesNotContain("twice");
  }

  @Test
  void a_retry_is_not_named_as_the_cause_of_a_larger_overcount() {
    assertThat(reportAfterTwoDeliveries(1, Fate.CUT, 11)).contains("twice").doesNotContain("Hint");
  }

  @Test
  void a_client_retry_explains_an_overcount() {
    scenes.succeeded(1, 0, "n0", "add", "5", "null").succeeded(100, 0, "n0", "read", "null", "10");
    sent(1, "c0", "n0", "{'type':'add','delta':5,'msg_id':1}");
    sent(2, "c0", "n0", "{'type':'add','delta':5,'msg_id':1}");

    assertThat(scenes.report(scenes.anomaly("overcount", "Too high.", 1)))
        .contains("twice", "The client retried it.");
  }

  @Test
  void receiving_a_value_from_two_peers_explains_a_duplicate_in_a_read() {
    scenes
        .succeeded(1, 0, "n0", "broadcast", "7", "null")
        .finalOk(100, 2, "n2", "read", "null", "[7,7]");
    sent(2, "n0", "n1", "{'type':'gossip','message':7}");
    sent(3, "n0", "n2", "{'type':'gossip','message':7}");
    sent(4, "n1", "n2", "{'type':'gossip','message':7}");

    assertThat(
            scenes.report(
                scenes.anomaly("duplicated", "Twice.", 1).about(Subject.ofValue(Json.number(7)))))
        .startsWith("n2 received value 7 from n0 at 0.003 s, and again from n1 at 0.004 s.");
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
    SeedTest test =
        new SeedTest(
            TestOptions.defaults("echo", 2).withSeed(1), SmallNode.program(bounce), List.of());

    assertThat(Runs.outcome(test).reason()).startsWith("Message storm:").contains("ball");
  }

  @Test
  void a_duplicate_full_state_message_is_not_blamed_for_an_overcount() {
    scenes
        .succeeded(1, 0, "n0", "add", "5", "null")
        .succeeded(2, 1, "n1", "add", "3", "null")
        .succeeded(100, 1, "n1", "read", "null", "11");
    sent(5, "n0", "n1", "{'type':'state','counts':{'n0':5,'n1':3},'msg_id':1}");
    sent(6, "n0", "n1", "{'type':'state','counts':{'n0':5,'n1':3},'msg_id':1}");

    assertThat(scenes.report(scenes.anomaly("overcount", "Too high.", 2))).doesNotContain("Hint");
  }

  @Test
  void flooding_is_not_blamed_if_a_read_has_more_copies_than_were_delivered() {
    scenes
        .succeeded(1, 0, "n0", "broadcast", "0", "null")
        .finalOk(100, 2, "n2", "read", "null", "[0,0,0,0,1,2]");
    sent(2, "n0", "n1", "{'type':'gossip','message':0}");
    sent(3, "n0", "n2", "{'type':'gossip','message':0}");
    sent(4, "n1", "n2", "{'type':'gossip','message':0}");

    assertThat(
            scenes.report(
                scenes.anomaly("duplicated", "Twice.", 1).about(Subject.ofValue(Json.number(0)))))
        .doesNotContain("Hint");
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
  void a_crash_is_reported_with_only_the_messages_that_followed_the_last_reply() {
    SeedRun run =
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

    assertThat(screen(run))
        .anyMatch(line -> line.startsWith("    {\"type\":\"read_ok\""))
        .noneMatch(line -> line.startsWith("    {\"type\":\"write_ok\""));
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
