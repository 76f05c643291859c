package glomers.bench.explain;

import static glomers.bench.fixture.BuggyNodes.screen;
import static glomers.bench.fixture.BuggyNodes.test;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.Scenes;
import glomers.bench.fixture.SmallNode;
import glomers.bench.json.Json;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.origin.BlockedThread;
import glomers.bench.node.origin.Origin;
import glomers.bench.recording.Origins;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.ActiveRun;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests that a screen has the lines that help, and no others. */
final class SummaryTest {

  /** A broadcast node that passes each value to its peers, which do nothing with it. */
  private static Consumer<SmallNode> broadcast(Consumer<SmallNode> onShare, boolean shares) {
    return node -> {
      List<JsonNode> values = new ArrayList<>();
      node.on("read", read -> read.reply("messages", values));
      node.on("share", _ -> onShare.accept(node));
      node.on(
          "broadcast",
          request -> {
            values.add(request.get("message"));
            request.reply();
            if (shares) {
              node.others.forEach(peer -> node.send(peer, "share", "value", values.getLast()));
            }
          });
    };
  }

  private static CheckedRun shrunk(Consumer<SmallNode> node) {
    return Runs.shrink(test("broadcast", 2, "--rate 20", node)).orElseThrow().run();
  }

  private static void logException(SmallNode node) {
    node.log("TypeError: no peer");
    node.log("    at handle (/app/node.js:7:1)");
  }

  @Test
  void the_table_of_messages_is_left_to_the_report_if_the_trace_has_them_all() {
    CheckedRun run = shrunk(broadcast(_ -> {}, true));

    assertThat(screen(run)).contains("share").doesNotContain("Messages by type");
    assertThat(run.verdict().evidence().lines()).contains("Messages by type, with their replies:");
  }

  @Test
  void the_table_of_messages_is_shown_if_the_trace_lacks_some() {
    CheckedRun run =
        CheckedRun.recorded(test("broadcast", 2, "--rate 50", broadcast(_ -> {}, true)));

    assertThat(screen(run)).contains("Messages by type");
  }

  @Test
  void the_reply_to_a_read_is_quoted_only_if_the_missing_value_reached_its_node() {
    assertThat(quotedReplies(shrunk(broadcast(_ -> {}, true)))).contains("read_ok.go:1");
    assertThat(quotedReplies(shrunk(broadcast(_ -> {}, false))))
        .containsExactly("broadcast_ok.go:1");
  }

  @Test
  void a_failure_has_the_anomaly_then_the_trace_and_then_the_source() {
    CheckedRun run = shrunk(broadcast(_ -> {}, true));

    assertThat(String.join("\n", Summary.findings(run.verdict(), withSources(run))))
        .containsSubsequence("  - lost: ", "share", "still lacks", "--> ")
        .contains(quotedReplies(run).stream().map("--> "::concat).toList());
  }

  @Test
  void the_trace_of_a_shrunk_run_has_the_commit_that_erased_the_commit_of_another_key() {
    Consumer<SmallNode> keepsOneCommit =
        node -> {
          BuggyNodes.log(List::of).accept(node);
          var latest = new AtomicReference<JsonNode>(Json.object());
          node.on(
              "commit_offsets",
              commit -> {
                latest.set(commit.get("offsets"));
                commit.reply();
              });
          node.on("list_committed_offsets", list -> list.reply("offsets", latest.get()));
        };
    RunSpec test =
        test(
            "kafka",
            1,
            "--time-limit 5 --rate 200 --concurrency 4 --generator strict --rules all",
            keepsOneCommit);

    String screen = screen(Runs.shrink(test).orElseThrow().run());

    assertThat(screen).contains("lost-commit").doesNotContain("other keys", "not shown");
    assertThat(screen.lines().filter(line -> line.contains("→ n0 commit_offsets"))).hasSize(2);
  }

  @Test
  void a_quoted_request_without_a_reply_names_the_thread_that_still_waits_at_its_line() {
    RunRecord run =
        new Scenes()
            .sent(0, 1, "n0", "n1", TracedMessage.Fate.CUT, "{\"type\":\"copy\",\"msg_id\":1}")
            .run();
    Origin call = Origin.UNKNOWN.at(List.of(new Origin.Frame("main.go", 38, "forward")));
    var origins =
        new Origins(
            Map.of(run.messages().getFirst().id(), call), Map.of(), Map.of(), Set.of(), Map.of());
    BlockedThread caller = BlockedThread.at(call, BlockedThread.Reason.RPC_REPLY, true);

    assertThat(labelOfFirstMessage(run.withOrigins(origins, Map.of("n0", List.of(caller)))))
        .isEqualTo("n0 sent copy to n1; a goroutine was still waiting here when the run ended");
    assertThat(labelOfFirstMessage(run.withOrigins(origins, Map.of("n1", List.of(caller)))))
        .isEqualTo("n0 sent copy to n1");
  }

  private static String labelOfFirstMessage(RunRecord record) {
    var run = new RecordQueries(record);
    return Snippets.ofSender(run, run.messages().findFirst().orElseThrow()).label();
  }

  private static List<String> quotedReplies(CheckedRun run) {
    return TraceSelector.of(run.verdict(), withSources(run)).snippets().stream()
        .map(Snippet::place)
        .toList();
  }

  /** Gives each type of reply a source file of its own. */
  private static RunRecord withSources(CheckedRun run) {
    Map<Long, Origin> senders = new HashMap<>();
    for (Message reply :
        new RecordQueries(run.record()).messages().filter(Message::isReply).toList()) {
      senders.put(
          reply.traced().id(),
          Origin.UNKNOWN.at(List.of(new Origin.Frame(reply.type() + ".go", 1, "handle"))));
    }
    var origins = new Origins(senders, Map.of(), Map.of(), Set.of(), Map.of());
    return run.record().withOrigins(origins, Map.of());
  }

  @Test
  void a_node_that_stops_after_an_exception_gets_the_handled_message_and_no_hint_about_replies() {
    Consumer<SmallNode> throwing =
        node -> {
          logException(node);
          node.hang();
        };

    String screen =
        screen(
            CheckedRun.recorded(
                test(
                    "broadcast",
                    2,
                    "--rate 50 --nemesis partition --nemesis-interval 0.5",
                    broadcast(throwing, true))));

    assertThat(screen)
        .containsPattern("→ (n\\d) share .*then \\1 logged its exception")
        .doesNotContain("Every request needs a reply");
  }

  @Test
  void a_handler_that_replies_and_then_throws_has_its_request_in_the_trace() {
    Consumer<SmallNode> throwing =
        node ->
            node.on(
                "topology",
                request -> {
                  request.reply();
                  logException(node);
                  node.exit("");
                });

    assertThat(CheckedRun.recorded(test("broadcast", 1, "--rate 1", throwing)).trace().lines())
        .anyMatch(line -> line.what().startsWith("topology"));
  }

  @Test
  void an_exit_in_the_setup_is_not_blamed_on_a_node_that_was_still_starting() {
    Consumer<SmallNode> failing =
        node ->
            node.on(
                "init",
                _ ->
                    node.after(
                        node.name.equals("n1") ? 3_000 : 8_000, () -> node.exit("no main class")));

    assertThat(screen(CheckedRun.recorded(test("broadcast", 3, "--rate 1", failing))))
        .startsWith(" - n1 exited with status 1")
        .doesNotContain("no matching reply", "Every request needs a reply");
  }

  @Test
  void
      clients_that_crash_on_purpose_are_named_in_the_metrics_and_are_no_failures_in_the_progress() {
    var active = new AtomicReference<ActiveRun>();
    var observer =
        new RunObserver() {
          @Override
          public void starts(ActiveRun run) {
            active.set(run);
          }

          @Override
          public void saw(Packet packet, TracedMessage.Fate fate, long nowNanos) {}
        };
    CheckedRun run =
        CheckedRun.check(
            test(
                    "kafka",
                    1,
                    "--rate 50 --generator strict --rules maelstrom",
                    BuggyNodes.log(List::of))
                .run(observer),
            _ -> {});

    assertThat(Summary.lines("", run.verdict(), run.record(), false).getLast())
        .containsPattern(
            "availability  9\\d\\.\\d+ %.* 0 unknown, \\d in which the workload crashed a client");
    assertThat(active.get().progress()).endsWith(" 0 not ok");
  }
}
