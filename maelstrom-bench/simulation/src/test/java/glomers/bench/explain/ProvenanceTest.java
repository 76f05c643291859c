package glomers.bench.explain;

import static glomers.bench.fixture.BuggyNodes.screen;
import static glomers.bench.fixture.BuggyNodes.test;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Subject;
import glomers.bench.checker.kafka.KafkaChecker;
import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.Explanations;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.Scenes;
import glomers.bench.fixture.SmallNode;
import glomers.bench.json.Json;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests that a trace follows a wrong value to the event that made it wrong. */
final class ProvenanceTest {

  private static String shrunkScreen(RunSpec test) {
    CheckedRun run = Runs.shrink(test).orElseThrow().run();
    Explanations.assertTraced(run);
    return screen(run);
  }

  @Tag("integration")
  @Test
  void a_doubled_sum_is_followed_through_the_store_and_the_gossip_to_its_addition() {
    assertThat(shrunkScreen(test("g-counter", 2, "--recovery 5", BuggyNodes::addsTotalsAgain)))
        .containsPattern(
            "(?s)add (\\d), ack.*value=\\1 .*n\\d → n\\d total \\1\\n.*value=\\1 .*n\\d → n\\d total \\1\\n.* read → \\d{3}");
  }

  @Test
  void a_replaced_message_shows_both_sends_that_wrote_its_key() {
    assertThat(
            shrunkScreen(
                test("kafka", 1, "--generator strict", BuggyNodes::sharesSlotsBetweenLogs)))
        .containsPattern(
            "(?s)send 101 to key \\d.*write key=slot0 value=101.*send 102 to key \\d.*write key=slot0 value=102")
        .contains("to key \"slot0\" in lin-kv", "which replaced the 101", "need different keys");
  }

  @Test
  void a_large_run_shows_only_the_messages_with_the_lost_value() {
    CheckedRun run =
        CheckedRun.recorded(
            test("broadcast", 5, "--rate 200 --loss 0.02", BuggyNodes::neverResends));

    JsonNode lost =
        run.verdict().anomalies().getFirst().subject().items().getFirst().value().orElseThrow();
    assertThat(run.trace().lines())
        .filteredOn(line -> !line.messages().isEmpty())
        .isNotEmpty()
        .allMatch(line -> line.what().equals("gossip " + lost) && line.fate().equals("lost"));
  }

  @Test
  void a_value_is_followed_over_several_hops_and_not_confused_with_a_node_or_a_longer_number() {
    Scenes scenes =
        new Scenes()
            .succeeded(10, 0, "n0", "broadcast", "1", "null")
            .sent(
                11,
                12,
                "n0",
                "n1",
                Fate.DELIVERED,
                "{\"type\":\"gossip\",\"for\":\"n1\",\"csv\":\"11,21\"}")
            .sent(13, 14, "n0", "n1", Fate.DELIVERED, "{\"type\":\"gossip\",\"csv\":\"11,1\"}")
            .sent(15, 16, "n0", "n3", Fate.DELIVERED, "{\"type\":\"gossip\",\"csv\":\"11,1\"}")
            .sent(17, 18, "n1", "n2", Fate.CUT, "{\"type\":\"gossip\",\"csv\":\"1\"}")
            .finalOk(5000, 2, "n2", "read", "null", "[]");
    Anomaly lost =
        scenes.anomaly("lost", "1 is lost.", 0, 1).about(Subject.ofValue(Json.number(1)));

    assertThat(scenes.amongOthers().trace(lost).lines())
        .flatMap(Trace.Line::messages)
        .containsExactly(1L, 3L);
  }

  @Test
  void a_proven_loss_fails_and_is_shrunk_although_maelstroms_checker_would_crash() {
    RunSpec test =
        test(
            "kafka",
            1,
            "--rules maelstrom",
            BuggyNodes.log((offset, message) -> List.of(message, offset)));

    assertThat(Runs.summary(test).validity()).isEqualTo(Validity.INVALID);
    assertThat(shrunkScreen(test)).containsSubsequence("lost-write", "send 101 to key", "phantom");
  }

  @Test
  void a_lost_log_entry_shows_the_race_for_its_offset() {
    Consumer<SmallNode> readsAndWrites =
        node -> {
          node.on(
              "send",
              send ->
                  node.ask(
                      "lin-kv",
                      next -> {
                        int offset = next.path("value").asInt(0);
                        node.ask(
                            "lin-kv",
                            _ ->
                                node.ask(
                                    "lin-kv",
                                    _ -> send.reply("offset", offset),
                                    "write",
                                    "key",
                                    "entry" + offset,
                                    "value",
                                    send.get("msg")),
                            "write",
                            "key",
                            "next",
                            "value",
                            offset + 1);
                      },
                      "read",
                      "key",
                      "next"));
          node.on(
              "poll",
              poll ->
                  readEntries(
                      node, poll, poll.get("offsets").path("0").asInt(-1), new ArrayList<>()));
          node.on("list_committed_offsets", list -> list.reply("offsets", Map.of()));
        };

    String screen =
        shrunkScreen(
            test(
                "kafka",
                2,
                "--time-limit 1 --rate 200 --latency 10 --key-count 1",
                readsAndWrites));

    for (String node : List.of("n0", "n1")) {
      assertThat(screen)
          .containsPattern(node + " → lin-kv +read next")
          .containsPattern(node + " → lin-kv +write key=next");
    }
  }

  @Test
  void a_value_that_a_node_had_shows_the_update_after_which_it_was_missing() {
    Scenes scenes =
        new Scenes()
            .succeeded(10, 0, "n0", "broadcast", "1", "null")
            .sent(5, 6, "n1", "n0", Fate.DELIVERED, "{\"type\":\"gossip\",\"all\":[]}")
            .sent(20, 21, "n1", "n0", Fate.DELIVERED, "{\"type\":\"gossip\",\"all\":[7]}")
            .finalOk(5000, 2, "n0", "read", "null", "[7]");
    Anomaly lost =
        scenes.anomaly("lost", "1 is lost.", 0, 1).about(Subject.ofValue(Json.number(1)));

    assertThat(scenes.amongOthers().trace(lost).lines())
        .flatMap(Trace.Line::messages)
        .containsExactly(1L);
  }

  @Test
  void the_handlers_of_a_request_and_of_its_duplicate_are_not_confused() {
    RunSpec test =
        test(
            "g-counter",
            1,
            "--time-limit 1 --retry 1",
            node -> node.on("add", add -> node.ask("seq-kv", _ -> add.reply(), "read", "key", 0)));
    RecordQueries run = new RecordQueries(CheckedRun.recorded(test).record());

    assertThat(run.messages().filter(Message::isToService))
        .isNotEmpty()
        .allMatch(one ->
            run.handlers().trigger(one).isPresent() && run.handlers().handled(one).isEmpty());
  }

  private static void readEntries(
      SmallNode node, SmallNode.Incoming poll, int offset, List<Object> entries) {
    node.ask(
        "lin-kv",
        entry -> {
          if (entry.has("value")) {
            entries.add(List.of(offset, entry.get("value")));
            readEntries(node, poll, offset + 1, entries);
          } else {
            poll.reply("msgs", entries.isEmpty() ? Map.of() : Map.of("0", entries));
          }
        },
        "read",
        "key",
        "entry" + offset);
  }

  @Test
  void a_message_that_is_stored_twice_quotes_the_write_and_not_the_poll() {
    Scenes scenes =
        new Scenes()
            .succeeded(1, 0, "n0", "send", "{\"key\":\"k9\",\"msg\":7}", "{\"offset\":1}")
            .succeeded(
                5,
                1,
                "n0",
                "poll",
                "{\"offsets\":{\"k9\":0,\"other\":0}}",
                "{\"msgs\":{\"k9\":[[0,7],[1,7]]}}");
    deliver(scenes, 1, "c0", "n0", "{'type':'send','key':'k9','msg':7,'msg_id':1}");
    deliver(scenes, 1, "n0", "lin-kv", "{'type':'write','key':'k9','value':[7,7],'msg_id':1}")
        .after(0, 10);
    deliver(scenes, 1, "lin-kv", "n0", "{'type':'write_ok','in_reply_to':1}");
    deliver(scenes, 1, "n0", "c0", "{'type':'send_ok','offset':1,'in_reply_to':1}").after(2, 11);
    deliver(scenes, 5, "c1", "n0", "{'type':'poll','msg_id':1}");
    deliver(scenes, 5, "n0", "lin-kv", "{'type':'read','key':'k9','msg_id':2}").after(4, 20);
    deliver(scenes, 5, "lin-kv", "n0", "{'type':'read_ok','value':[7,7],'in_reply_to':2}");
    deliver(scenes, 5, "n0", "lin-kv", "{'type':'read','key':'other','msg_id':3}").after(6, 20);
    deliver(scenes, 5, "lin-kv", "n0", "{'type':'error','code':20,'in_reply_to':3}");
    deliver(scenes, 5, "n0", "c1", "{'type':'poll_ok','in_reply_to':1}").after(8, 21);

    Trace trace = scenes.trace(new KafkaChecker().check(scenes.history()).anomalies().getFirst());

    assertThat(trace.snippets().getFirst().place()).isEqualTo("node.py:10");
    assertThat(trace.snippets()).noneMatch(one -> one.label().contains("error"));
    assertThat(trace.mostRelevant(4)).noneMatch(one -> one.what().contains("read other"));
  }

  private static Scenes deliver(Scenes scenes, int millis, String src, String dest, String body) {
    return scenes.sent(millis, millis, src, dest, Fate.DELIVERED, body.replace('\'', '"'));
  }

  @Tag("integration")
  @Test
  void a_message_that_is_unseen_because_of_malformed_polls_shows_such_a_poll() {
    RunSpec test =
        test("kafka", 1, "--rules maelstrom", BuggyNodes.log((_, message) -> List.of(message)));
    CheckedRun run = Runs.shrink(test).orElseThrow().run();

    assertThat(run.verdict().cause().orElseThrow()).contains("reply to poll is malformed");
    Explanations.assertTraced(run);
  }

  @ParameterizedTest
  @ValueSource(strings = {"7", "[7,8]"})
  void a_resend_to_another_peer_is_shown_and_replaces_the_hint_about_drops(String resent) {
    String copy = "{\"type\":\"copy\",\"value\":7}";
    Scenes scenes =
        new Scenes()
            .succeeded(0, 0, "n0", "broadcast", "7", "null")
            .sent(1, 1, "n0", "n1", Fate.CUT, copy)
            .sent(1, 1, "n0", "n2", Fate.CUT, copy)
            .sent(900, 900, "n0", "n2", Fate.DELIVERED, copy.replace("7", resent))
            .finalOk(5000, 1, "n1", "read", "null", "[]")
            .amongOthers();
    Anomaly lost =
        scenes.anomaly("lost", "7 is lost.", 0, 1).about(Subject.ofValue(Json.number(7)));
    var failed = new FailureQueries(new RecordQueries(scenes.run()), List.of(lost));

    assertThat(scenes.trace(lost).lines()).flatMap(Trace.Line::messages).contains(0L, 2L);
    assertThat(Advice.of(failed, List.of(Facts.untested(failed).orElseThrow()))).isEmpty();
  }

  @Test
  void a_malformed_reply_of_another_node_does_not_explain_a_wrong_sum() {
    CheckedRun run =
        CheckedRun.recorded(
            test(
                "g-counter",
                2,
                "--rules maelstrom --time-limit 1",
                node -> {
                  node.on("add", SmallNode.Incoming::reply);
                  node.on("read", read -> read.reply("value", node.name.equals("n0") ? 0 : "many"));
                }));

    assertThat(run.verdict().anomalyCounts()).containsKeys("wrong-sum", "malformed-reply");
    assertThat(run.verdict().cause().orElseThrow()).contains("The nodes sent no messages");
  }

  @ParameterizedTest
  @CsvSource({"6, 0, false", "9, 0, true", "9, 1, false"})
  void a_read_that_does_not_wait_for_new_data_is_reported(
      int arrivalMillis, int knownValue, boolean isReported) {
    Scenes scenes =
        new Scenes()
            .succeeded(0, 1, "n1", "add", "1", "null")
            .finalOk(5, 0, "n0", "read", "null", "0");
    deliver(
        scenes,
        2,
        "n1",
        "n0",
        String.format(Locale.ROOT, "{'type':'sync_ok','value':%d}", knownValue));
    deliver(scenes, 5, "c0", "n0", "{'type':'read','msg_id':1}");
    deliver(scenes, 5, "n0", "n1", "{'type':'sync','msg_id':1}").after(1, 10);
    scenes.sent(
        5,
        arrivalMillis,
        "n1",
        "n0",
        Fate.DELIVERED,
        "{\"type\":\"sync_ok\",\"value\":1,\"in_reply_to\":1}");
    deliver(scenes, 6, "n0", "c0", "{'type':'read_ok','value':0,'in_reply_to':1}").after(1, 11);

    assertThat(scenes.facts(scenes.anomaly("wrong-sum", "n0 ended with 0.", 1)))
        .filteredOn(fact -> fact.endsWith("“sync” to n1, had no reply yet."))
        .hasSize(isReported ? 1 : 0);
  }

  @Test
  void the_path_of_a_value_takes_precedence_over_the_writes_of_other_values() {
    Scenes scenes =
        new Scenes()
            .succeeded(0, 0, "n0", "broadcast", "6", "null")
            .succeeded(2, 0, "n0", "broadcast", "7", "null")
            .sent(3, 3, "n0", "n1", Fate.CUT, "{\"type\":\"copy\",\"value\":7}")
            .finalOk(5000, 1, "n1", "read", "null", "[6]");
    Anomaly lost =
        scenes.anomaly("lost", "7 is lost.", 1, 2).about(Subject.ofValue(Json.number(7)));

    assertThat(scenes.trace(lost).mostRelevant(3)).map(Trace.Line::what).contains("copy 7");
  }

  @Test
  void a_later_drop_that_has_the_lost_number_in_another_field_is_not_named() {
    Scenes scenes =
        new Scenes()
            .succeeded(0, 0, "n0", "broadcast", "0", "null")
            .sent(1, 1, "n0", "n1", Fate.CUT, "{\"type\":\"copy\",\"value\":0,\"hops\":0}")
            .sent(9, 9, "n0", "n1", Fate.CUT, "{\"type\":\"copy\",\"value\":3,\"hops\":0}")
            .finalOk(5000, 1, "n1", "read", "null", "[]");
    Anomaly lost =
        scenes.anomaly("lost", "0 is lost.", 0, 1).about(Subject.ofValue(Json.number(0)));

    assertThat(scenes.facts(lost)).isEmpty();
  }

  @Test
  void a_wrong_sum_names_the_drop_on_the_way_to_its_own_node() {
    Scenes scenes =
        new Scenes()
            .sent(1, 1, "n0", "n1", Fate.CUT, "{\"type\":\"total\",\"value\":3}")
            .sent(9, 9, "n1", "n0", Fate.CUT, "{\"type\":\"total\",\"value\":6}")
            .finalOk(5000, 0, "n0", "read", "null", "3");

    assertThat(scenes.facts(scenes.anomaly("wrong-sum", "n0 ended with 3.", 0)).getFirst())
        .startsWith("n1 sent “total 6” to n0");
  }

  @Test
  void a_shrunk_message_differs_from_the_offset_that_a_node_stores() {
    Consumer<SmallNode> alwaysUsesOffsetOne =
        node -> {
          BuggyNodes.sharesSlotsBetweenLogs(node);
          node.on("poll", poll -> poll.reply("msgs", Map.of()));
          node.on(
              "send",
              send -> {
                node.ask("lin-kv", _ -> {}, "write", "key", "entry", "value", send.get("msg"));
                node.ask(
                    "lin-kv", _ -> send.reply("offset", 1), "write", "key", "last", "value", 1);
              });
        };

    assertThat(shrunkScreen(test("kafka", 1, "--key-count 1", alwaysUsesOffsetOne)))
        .contains("key=entry value=101", "message 101 was acknowledged at offset 1");
  }

  @Test
  void a_lost_commit_shows_where_it_was_stored_and_where_it_was_looked_up() {
    Consumer<SmallNode> misspelling =
        node -> {
          BuggyNodes.log(List::of).accept(node);
          node.on(
              "commit_offsets",
              commit ->
                  node.ask(
                      "lin-kv",
                      _ -> commit.reply(),
                      "write",
                      "key",
                      "done/",
                      "value",
                      commit.get("offsets")));
          node.on(
              "list_committed_offsets",
              list ->
                  node.ask("lin-kv", _ -> list.reply("offsets", Map.of()), "read", "key", "done-"));
        };
    String options = "--time-limit 30 --rate 4 --concurrency 4 --key-count 1 --generator strict";

    assertThat(
            BuggyNodes.screen(
                CheckedRun.recorded(BuggyNodes.test("kafka", 1, options, misspelling))))
        .containsSubsequence("lost-commit", "commit_offsets", "write key=done/", "read done-");
  }
}
