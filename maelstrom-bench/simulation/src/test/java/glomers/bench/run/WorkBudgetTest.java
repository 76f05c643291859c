package glomers.bench.run;

import static glomers.bench.fixture.BuggyNodes.screen;
import static glomers.bench.fixture.BuggyNodes.test;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.RuleSet;
import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.Explanations;
import glomers.bench.fixture.ImitatedProcesses;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.SmallNode;
import glomers.bench.history.Operation;
import glomers.bench.recording.RunRecord;
import glomers.bench.seed.CheckedRun;
import glomers.bench.shrink.Shrunk;
import glomers.bench.verdict.Validity;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests which runs exceed the budget of work, and what their verdicts and explanations are. */
final class WorkBudgetTest {

  @Test
  void a_loop_has_no_verdict_and_is_shrunk_to_one_operation() {
    Shrunk shrunk =
        Runs.shrink(test("broadcast", 3, "--rules all", BuggyNodes::forwardsForever)).orElseThrow();

    assertThat(shrunk.run().verdict().validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(shrunk.headline()).isEqualTo("Smallest run with the storm: 2 nodes, 1 operation");
    assertThat(screen(shrunk.run()))
        .contains("sent “broadcast ", "After a lap of 2 messages", "the loop begins again");
    Explanations.assertTraced(shrunk.run());
  }

  /** Forwards each broadcast under its client's name, to all peers or only from the first node. */
  private static void relay(SmallNode node, boolean isEndless) {
    Set<JsonNode> values = new LinkedHashSet<>();
    node.on("read", read -> read.reply("messages", values));
    node.on(
        "broadcast",
        request -> {
          if (values.add(request.get("message")) || isEndless) {
            for (String peer : node.others) {
              node.print(
                  "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":%s}"
                      .formatted(request.src, peer, request.body));
            }
          }
          request.reply();
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5})
  void a_loop_under_the_clients_name_is_a_storm_of_the_nodes(int nodes) {
    CheckedRun run =
        CheckedRun.recorded(
            test("broadcast", nodes, "--rules maelstrom", node -> relay(node, true)));

    assertThat(run.record().isRunaway()).isTrue();
    assertThat(run.verdict().validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(screen(run))
        .containsPattern("Message storm of .*: n\\d sent “broadcast \\d+” to n\\d")
        .containsPattern("n\\d sent a message under the name c\\d");
  }

  @Test
  void a_relay_that_ends_passes_with_maelstroms_count_of_messages() {
    CheckedRun run =
        CheckedRun.recorded(test("broadcast", 3, "--rules maelstrom", node -> relay(node, false)));

    assertThat(run.verdict().validity()).isEqualTo(Validity.VALID);
    assertThat(run.verdict().metrics().messagesPerOperation()).hasValue(0);
    assertThat(screen(run)).containsPattern("n\\d sent a message under the name c\\d");
  }

  @Test
  void a_loop_after_a_long_quiet_time_ends_as_early() {
    Consumer<SmallNode> startsLate =
        node -> {
          node.on("echo", echo -> echo.reply("echo", echo.get("echo")));
          node.on("ball", ball -> node.send(ball.src, "ball"));
          node.after(600_000, () -> node.send(node.others.getFirst(), "ball"));
        };

    RunRecord run =
        test("echo", 2, "--time-limit 700 --rate 0.01", startsLate).run(RunObserver.NONE);

    assertThat(run.isRunaway()).isTrue();
    assertThat(run.network().servers().sendCount()).isLessThan(20_000);
  }

  @Test
  void a_wrong_reply_before_a_loop_is_the_verdict_if_it_counts() {
    Consumer<SmallNode> inventing =
        node -> {
          node.on("read", read -> read.reply("messages", List.of(-1)));
          node.on("ball", ball -> node.send(ball.src, "ball"));
          node.after(900, () -> node.send(node.others.getFirst(), "ball"));
        };

    CheckedRun run = CheckedRun.recorded(test("broadcast", 2, "--recovery 20", inventing));

    assertThat(run.verdict().validity(RuleSet.ALL)).isEqualTo(Validity.INVALID);
    assertThat(run.verdict().validity(RuleSet.MAELSTROM)).isEqualTo(Validity.UNKNOWN);
    assertThat(screen(run)).containsSubsequence("invented", "Message storm");
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void exponential_growth_fails_and_shows_the_sizes(boolean asProcesses) {
    RunSpec test = test("broadcast", 3, "--rate 2 --rules maelstrom", BuggyNodes::keepsDuplicates);

    CheckedRun run =
        CheckedRun.recorded(
            asProcesses ? test.withProgram(new ImitatedProcesses(test.program(), 0, false)) : test);

    assertThat(run.verdict().validity()).isEqualTo(Validity.INVALID);
    assertThat(screen(run))
        .contains("The gossip messages kept growing", "it had received one of", " characters");
    assertThat(run.record().network().servers().byteCount()).isLessThan(20_000_000);
    Explanations.assertTraced(run);
  }

  @Tag("integration")
  @Test
  void the_large_values_of_recovery_operations_may_be_sent_to_every_node() {
    Consumer<SmallNode> direct =
        node -> {
          Set<JsonNode> values = new LinkedHashSet<>();
          node.on("gossip", gossip -> values.add(gossip.get("value")));
          node.on("read", read -> read.reply("messages", values));
          node.on(
              "broadcast",
              request -> {
                values.add(request.get("message"));
                node.others.forEach(
                    other -> node.send(other, "gossip", "value", request.get("message")));
                request.reply();
              });
        };
    // The main phase of this seed has no write, which would have added to the budget.
    String options =
        "--concurrency 1 --time-limit 1 --rate 3 --idle 0.93 --recovery-deadline 10 --value-bytes 500000";
    RunRecord run = test("broadcast", 7, options, direct).withSeed(2810).run(RunObserver.NONE);

    assertThat(run.history())
        .filteredOn(one -> one.function().equals("broadcast"))
        .isNotEmpty()
        .allMatch(Operation::isRecovery);
    assertThat(run.isRunaway()).isFalse();
  }

  @Test
  void linear_growth_that_begins_late_is_only_a_storm() {
    Consumer<SmallNode> recordsItsRoute =
        node -> {
          node.on("echo", echo -> echo.reply("echo", echo.get("echo")));
          node.on(
              "ball",
              ball ->
                  node.send(
                      ball.src,
                      "ball",
                      "route",
                      ball.get("route").asString() + " next".repeat(20)));
          node.after(5_000, () -> node.send(node.others.getFirst(), "ball", "route", ""));
        };

    CheckedRun run =
        CheckedRun.recorded(test("echo", 2, "--time-limit 9 --rate 0.2", recordsItsRoute));

    assertThat(screen(run)).doesNotContain("exponentially");
    assertThat(run.verdict().validity()).isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void sizes_that_only_vary_are_not_called_growth() {
    Consumer<SmallNode> varies =
        node -> {
          node.on("echo", echo -> echo.reply("echo", echo.get("echo")));
          int[] sent = {0};
          Consumer<String> send =
              peer -> node.send(peer, "ball", "data", "x".repeat(10_000 << sent[0]++ % 3));
          node.on("ball", ball -> send.accept(ball.src));
          node.after(100, () -> send.accept(node.others.getFirst()));
        };

    CheckedRun run = CheckedRun.recorded(test("echo", 2, "--time-limit 1 --rate 2", varies));

    assertThat(screen(run)).contains("Message storm").doesNotContain("kept growing");
  }

  @Test
  void an_exchange_that_is_paced_by_the_network_passes() {
    Consumer<SmallNode> syncsAgainAtOnce =
        node -> {
          node.on("echo", echo -> echo.reply("echo", echo.get("echo")));
          node.on("sync", sync -> sync.reply());
          node.after(100, () -> node.others.forEach(peer -> sync(node, peer)));
        };

    RunSpec test = test("echo", 5, "--time-limit 3 --rate 5 --latency 5", syncsAgainAtOnce);

    assertThat(Runs.summary(test).validity()).isEqualTo(Validity.VALID);
  }

  private static void sync(SmallNode node, String peer) {
    node.ask(peer, _ -> sync(node, peer), "sync");
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"true, UNKNOWN", "false, VALID"})
  void a_large_cluster_may_repeat_its_latest_message_but_not_every_value(
      boolean rotates, Validity expected) {
    Consumer<SmallNode> resends =
        node -> {
          node.on("echo", echo -> echo.reply("echo", echo.get("echo")));
          node.on("value", _ -> {});
          int[] round = {0};
          node.every(
              10,
              () -> {
                int value = rotates ? round[0]++ % 10 : 0;
                node.others.forEach(peer -> node.ask(peer, _ -> {}, "value", "value", value));
              });
        };

    RunSpec test = test("echo", 12, "--time-limit 1 --rate 2", resends);

    assertThat(Runs.summary(test).validity()).isEqualTo(expected);
  }

  @Test
  void recovery_probes_may_be_flooded_like_any_other_value() {
    Consumer<SmallNode> floods =
        node -> {
          Set<JsonNode> values = new LinkedHashSet<>();
          node.on("read", read -> read.reply("messages", values));
          node.on(
              "broadcast",
              request -> {
                if (values.add(request.get("message"))) {
                  node.others.forEach(peer ->
                      node.ask(peer, _ -> {}, "broadcast", "message", request.get("message")));
                }
                request.reply();
              });
        };

    RunSpec test =
        test("broadcast", 17, "--time-limit 1 --rate 1 --latency 10 --recovery-deadline 5", floods);

    assertThat(test.run(RunObserver.NONE).isRunaway()).isFalse();
  }

  @Test
  void periodic_gossip_is_no_loop() {
    int nodes = 5;
    int millis = 10;
    Consumer<SmallNode> gossips =
        node -> {
          node.on("echo", echo -> echo.reply("echo", echo.get("echo")));
          node.on("gossip", _ -> {});
          Runnable round = () -> node.others.forEach(peer -> node.send(peer, "gossip"));
          Runnable begin = () -> node.every(millis, round);
          node.after(100, () -> node.after(node.all.indexOf(node.name) * millis / nodes, begin));
        };

    CheckedRun run = CheckedRun.recorded(test("echo", nodes, "--time-limit 1 --rate 5", gossips));

    assertThat(screen(run)).doesNotContain("loop");
  }

  @Tag("integration")
  @Test
  void long_chains_of_requests_to_a_service_pass_if_they_end_in_replies() {
    Consumer<SmallNode> scans =
        node ->
            node.on("echo", echo -> scan(node, 1_000, () -> echo.reply("echo", echo.get("echo"))));

    assertThat(Runs.summary(test("echo", 1, "--time-limit 3", scans)).validity())
        .isEqualTo(Validity.VALID);
  }

  private static void scan(SmallNode node, int left, Runnable then) {
    node.ask(
        "lin-kv",
        _ -> (left == 0 ? then : (Runnable) () -> scan(node, left - 1, then)).run(),
        "read",
        "key",
        left);
  }

  @ParameterizedTest
  @CsvSource({"5, 5, 0", "2, 100, 50000", "25, 100, 0"})
  @Tag("integration")
  void a_chatty_program_passes(int nodes, int millis, int valueBytes) {
    Consumer<SmallNode> sendsEverything =
        node -> {
          Set<JsonNode> values = new LinkedHashSet<>();
          node.on("read", read -> read.reply("messages", values));
          node.on(
              "broadcast",
              request -> {
                values.add(request.get("message"));
                request.reply();
              });
          node.on(
              "gossip",
              gossip -> {
                gossip.get("values").forEach(values::add);
                gossip.reply();
              });
          node.every(
              millis,
              () ->
                  node.others.forEach(peer -> node.ask(peer, _ -> {}, "gossip", "values", values)));
        };

    RunSpec test =
        test("broadcast", nodes, "--recovery 5 --value-bytes " + valueBytes, sendsEverything);

    assertThat(Runs.summary(test).validity()).isEqualTo(Validity.VALID);
  }
}
