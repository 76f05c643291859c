package glomers.bench.explain;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.SetChecker;
import glomers.bench.checker.SetChecker.Addition;
import glomers.bench.checker.Subject;
import glomers.bench.checker.kafka.KafkaChecker;
import glomers.bench.checker.linear.LinKvChecker;
import glomers.bench.checker.txn.TxnChecker;
import glomers.bench.fixture.BuggyNodes;
import glomers.bench.fixture.Scenes;
import glomers.bench.fixture.SmallNode;
import glomers.bench.json.Json;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.LastStep;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.StreamGuest;
import glomers.bench.options.TestOptions;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TraceSelectorTest {

  private static final String PUSH = "{\"type\":\"push\"}";
  private static final String PULL = "{\"type\":\"pull\"}";

  private static Scenes lostBroadcast() {
    return new Scenes()
        .succeeded(0, 1, "n1", "broadcast", "7", "null")
        .sent(1, 1, "n1", "n2", Fate.LOST, "{\"type\":\"gossip\",\"message\":7}")
        .finalOk(5000, 2, "n2", "read", "null", "[]");
  }

  @Test
  void the_trace_of_a_lost_broadcast_has_three_lines() {
    Scenes scenes = lostBroadcast();
    Anomaly lost =
        new SetChecker(Addition.BROADCAST, List.of("n1", "n2"), true)
            .check(scenes.history()).anomalies().stream()
                .filter(anomaly -> anomaly.type().equals("incomplete-node"))
                .findFirst()
                .orElseThrow();
    assertThat(scenes.trace(lost).text())
        .containsExactly(
            "  0.000 s  c1 → n1  broadcast 7, acknowledged",
            "  0.001 s  n1 → n2  gossip 7          lost",
            "  5.000 s  c2 → n2  read → []         still lacks 7");
  }

  @Test
  void an_imported_poll_shows_its_result_without_a_requested_offset() {
    Scenes scenes =
        new Scenes()
            .succeeded(0, 1, "n1", "poll", "{}", "{\"msgs\":{\"k\":[[0,10],[2,12]]}}")
            .succeeded(5, 1, "n1", "poll", "{}", "{\"msgs\":{}}");

    assertThat(scenes.trace(scenes.anomaly("int-poll-skip", "A poll skips 11.", 0, 1)).lines())
        .extracting(Trace.Line::what)
        .containsExactly("poll k → 10 at offset 0, 12 at offset 2", "poll → nothing");
  }

  @Test
  void unrelated_messages_and_final_reads_are_left_out() {
    Scenes scenes = lostBroadcast();
    for (int i = 0; i < 3; i++) {
      scenes.sent(
          10 + i,
          11 + i,
          "n2",
          "n1",
          Fate.DELIVERED,
          String.format(Locale.ROOT, "{\"type\":\"ping\",\"seq\":%d}", i));
    }
    scenes
        .sent(20, 20, "n1", "n2", Fate.CUT, "{\"type\":\"ping\",\"seq\":1}")
        .finalOk(5000, 1, "n1", "read", "null", "[7]");
    Anomaly lost =
        scenes.anomaly("lost", "7 is lost.", 0, 1).about(Subject.ofValue(Json.number(7)));

    assertThat(scenes.amongOthers().trace(lost).text())
        .containsExactly(
            "  0.000 s  c1 → n1  broadcast 7, acknowledged",
            "  0.001 s  n1 → n2  gossip 7          lost",
            "  5.000 s  c2 → n2  read → []         still lacks 7");
  }

  @Test
  void a_message_with_the_same_number_is_ignored_if_it_precedes_the_write() {
    Scenes scenes =
        new Scenes()
            .sent(0, 5, "n2", "n1", Fate.DELIVERED, "{\"type\":\"gossip\",\"messages\":[7]}")
            .succeeded(10, 1, "n1", "broadcast", "7", "null")
            .sent(11, 15, "n1", "n2", Fate.DELIVERED, "{\"type\":\"gossip\",\"messages\":[5,7]}")
            .sent(16, 20, "n2", "n3", Fate.DELIVERED, "{\"type\":\"ping\",\"seq\":7}")
            .finalOk(5000, 2, "n3", "read", "null", "[]");
    Anomaly lost =
        scenes.anomaly("lost", "7 is lost.", 0, 1).about(Subject.ofValue(Json.number(7)));
    assertThat(scenes.amongOthers().trace(lost).text())
        .containsExactly(
            "  0.010 s  c1 → n1  broadcast 7, acknowledged",
            "  0.011 s  n1 → n2  gossip [5 7]",
            "  0.016 s  n2 → n3  ping 7",
            "  5.000 s  c2 → n3  read → []         still lacks 7");
  }

  @Test
  void late_messages_and_messages_to_a_dead_node_are_marked() {
    Scenes scenes =
        new Scenes()
            .succeeded(0, 1, "n1", "broadcast", "7", "null")
            .sent(1, 100, "n1", "n2", Fate.DELIVERED, "{\"type\":\"gossip\",\"message\":7}")
            .sent(1, 60, "n1", "n3", Fate.GONE, "{\"type\":\"gossip\",\"message\":7}")
            .fault(50, "kill", true, "kill n3", "n3")
            .succeeded(70, 2, "n2", "read", "null", "[]")
            .succeeded(70, 3, "n3", "read", "null", "[]");
    Anomaly stale =
        scenes
            .anomaly("stale-read", "7 is missing.", 0, 1, 2)
            .about(Subject.ofValue(Json.number(7)));
    assertThat(scenes.amongOthers().trace(stale).text())
        .containsExactly(
            "  0.000 s  c1 → n1  broadcast 7, acknowledged",
            "  0.001 s  n1 → n2  gossip 7          arrives at 0.100 s",
            "  0.001 s  n1 → n3  gossip 7          not delivered: n3 is down",
            "  0.050 s  nemesis  n3 killed",
            "  0.070 s  c2 → n2  read → []         lacks 7",
            "  0.070 s  c3 → n3  read → []         lacks 7");
  }

  @Test
  void an_earlier_fault_is_shown_if_it_was_still_active() {
    Scenes scenes =
        new Scenes()
            .fault(1, "pause", true, "pause n1", "n1")
            .fault(2, "pause", true, "pause n2", "n2")
            .fault(3, "pause", false, "resumed n2", "n2")
            .succeeded(10, 1, "n1", "echo", "7", "null")
            .succeeded(11, 2, "n2", "echo", "8", "null");
    assertThat(scenes.amongOthers().trace(scenes.anomaly("no-echo", "No echo.", 0, 1)).text())
        .anySatisfy(line -> assertThat(line).contains("n1 paused"))
        .noneSatisfy(line -> assertThat(line).contains("n2 paused"));
  }

  @Test
  void a_log_entry_is_traced_by_its_key_message_and_offset() {
    Scenes scenes =
        new Scenes()
            .succeeded(0, 0, "n0", "send", "{\"key\":\"k1\",\"msg\":9}", "{\"offset\":3}")
            .sent(1, 2, "n0", "n1", Fate.LOST, "{\"type\":\"replicate\",\"log\":{\"k1\":[[3,9]]}}")
            .succeeded(5, 0, "n0", "send", "{\"key\":\"k1\",\"msg\":10}", "{\"offset\":4}")
            .sent(
                6,
                7,
                "n0",
                "n1",
                Fate.DELIVERED,
                "{\"type\":\"replicate\",\"log\":{\"k1\":[[4,10]]}}")
            .succeeded(
                100,
                1,
                "n1",
                "poll",
                "{\"offsets\":{\"k1\":3,\"k2\":0}}",
                "{\"msgs\":{\"k1\":[[4,10]],\"k2\":[[0,9]]}}");
    Anomaly lost =
        new KafkaChecker()
            .check(scenes.history()).anomalies().stream()
                .filter(anomaly -> anomaly.type().equals("lost-write"))
                .findFirst()
                .orElseThrow();
    assertThat(scenes.amongOthers().trace(lost).text())
        .containsExactly(
            "  0.000 s  c0 → n0  send 9 to k1, acknowledged at offset 3",
            "  0.001 s  n0 → n1  replicate {k1=[[3 9]]}  lost",
            "  0.100 s  c1 → n1  poll k1 from offset 3 → 10 at offset 4");
  }

  @Test
  void other_keys_do_not_displace_the_key_of_the_anomaly() {
    String reads =
        IntStream.range(0, 7).mapToObj(key -> "[\"r\"," + key + ",1]").toList().toString();
    Scenes scenes = new Scenes().succeeded(0, 0, "n0", "txn", reads, reads);
    Anomaly anomaly =
        scenes
            .anomaly("thin-air-read", "1 was not written.", 0)
            .about(Subject.ofKey(Json.number(6)));

    assertThat(scenes.trace(anomaly).text()).singleElement().asString().contains("read 6 → 1");
  }

  @Test
  void the_trace_of_a_divergence_shows_only_the_affected_key() {
    Scenes scenes =
        new Scenes()
            .succeeded(0, 0, "n0", "txn", "[[\"w\",5,1]]", "[[\"w\",5,1]]")
            .succeeded(0, 1, "n1", "txn", "[[\"w\",5,2],[\"w\",6,1]]", "[[\"w\",5,2],[\"w\",6,1]]")
            .sent(1, 50, "n0", "n1", Fate.DELIVERED, "{\"type\":\"store\",\"entries\":{\"5\":1}}")
            .sent(
                1, 50, "n1", "n0", Fate.CUT, "{\"type\":\"store\",\"entries\":{\"5\":2,\"6\":1}}");
    for (int round = 1; round <= 2; round++) {
      for (int node = 0; node <= 1; node++) {
        String output = "[[\"r\",5,1],[\"r\",6,%s]]".formatted(node == 0 ? "null" : "1");
        scenes.finalOk(
            1000 * round, node, "n" + node, "txn", "[[\"r\",5,null],[\"r\",6,null]]", output);
        scenes
            .history()
            .set(scenes.history().size() - 1, scenes.history().getLast().inFinalRound(round));
      }
    }
    Anomaly diverged =
        TxnChecker.ofModels(List.of("read-uncommitted"))
            .check(scenes.history())
            .anomalies()
            .stream()
            .filter(anomaly -> anomaly.type().equals("divergence"))
            .findFirst()
            .orElseThrow();
    assertThat(scenes.amongOthers().trace(diverged).text())
        .containsExactly(
            "  0.000 s  c1 → n1  T1: write 6=1",
            "  0.001 s  n1 → n0  store {5=2 6=1}   dropped by partition",
            "  2.000 s  c0 → n0  T4: read 6 → nothing",
            "  2.000 s  c1 → n1  T5: read 6 → 1");
  }

  @Test
  void a_stale_transaction_is_shown_with_the_partition_during_which_it_ran() {
    Scenes scenes =
        new Scenes()
            .fault(0, "partition", true, "n0 | n1")
            .succeeded(1, 0, "n0", "txn", "[[\"w\",8,2]]", "[[\"w\",8,2]]")
            .succeeded(5, 1, "n1", "txn", "[[\"r\",8,null]]", "[[\"r\",8,null]]")
            .fault(9, "partition", false, "healed")
            .fault(20, "partition", true, "one n1 | n0");
    Anomaly stale =
        TxnChecker.ofModels(List.of("strict-serializable"))
            .check(scenes.history())
            .anomalies()
            .getFirst();
    assertThat(scenes.amongOthers().trace(stale).text())
        .containsExactly(
            "  0.000 s  nemesis  partition: n0 | n1",
            "  0.001 s  c0 → n0  T0: write 8=2",
            "  0.005 s  c1 → n1  T1: read 8 → nothing");
  }

  @Test
  void the_trace_of_a_small_run_shows_retries_and_folds_repeated_messages() {
    Scenes scenes =
        new Scenes()
            .succeeded(0, 0, "n0", "add", "3", "null")
            .sent(0, 1, "c0", "n0", Fate.DELIVERED, "{\"type\":\"add\",\"msg_id\":1}")
            .copiedAt(5)
            .fault(8, "kill", true, "kill n1", "n1")
            .fault(9, "kill", false, "restarted n1", "n1");
    for (int i = 0; i < 40; i++) {
      scenes.sent(10 + i, 11 + i, "n0", "n1", Fate.DELIVERED, "{\"type\":\"told\",\"sum\":6}");
    }
    scenes.succeeded(100, 0, "n0", "read", "null", "6");
    Anomaly wrong = scenes.anomaly("wrong-sum", "n0 ended with 6.", 1);
    assertThat(scenes.trace(wrong).text())
        .containsExactly(
            "  0.000 s  c0 → n0  add 3, acknowledged",
            "  0.005 s  c0 → n0  add, retried",
            "  0.008 s  nemesis  n1 killed",
            "  0.009 s  nemesis  n1 restarted with empty memory",
            "  0.010 s  n0 → n1  told 6, 40 times",
            "  0.100 s  c0 → n0  read → 6");
  }

  /** Returns the lines of a small run's messages, all of which precede a wrong read. */
  private static List<String> messageLines(Scenes scenes) {
    scenes.succeeded(5000, 0, "n0", "read", "null", "6");
    List<String> lines = scenes.trace(scenes.anomaly("wrong-sum", "n0 ended with 6.", 0)).text();
    return lines.subList(0, lines.size() - 1);
  }

  private static Scenes withRepeatedPulls(Scenes scenes) {
    for (int i = 1; i < 20; i++) {
      scenes.sent(100 * i, 100 * i + 1, "n0", "n1", Fate.DELIVERED, PULL);
    }
    return scenes;
  }

  @Test
  void a_folded_message_follows_what_its_node_sent_earlier_at_the_same_instant() {
    Scenes scenes =
        new Scenes()
            .sent(10, 11, "n0", "n1", Fate.DELIVERED, PUSH)
            .sent(10, 12, "n0", "n1", Fate.DELIVERED, PULL);

    assertThat(messageLines(withRepeatedPulls(scenes)))
        .containsExactly("  0.010 s  n0 → n1  push", "  0.010 s  n0 → n1  pull, 20 times");
  }

  @ParameterizedTest
  @EnumSource(names = {"LOST", "CUT", "GONE", "PENDING"})
  void an_undelivered_message_follows_what_its_node_sent_earlier_at_the_same_instant(Fate fate) {
    Scenes scenes =
        new Scenes()
            .sent(10, 12, "n0", "n1", Fate.DELIVERED, PUSH)
            .sent(10, 10, "n0", "n1", fate, PULL);

    assertThat(messageLines(scenes))
        .satisfiesExactly(
            first -> assertThat(first).endsWith("push"),
            second -> assertThat(second).contains("pull"));
  }

  @Test
  void simultaneous_messages_are_not_grouped_by_type_or_ordered_by_arrival() {
    Scenes scenes =
        new Scenes()
            .sent(0, 1, "n0", "n1", Fate.DELIVERED, PULL)
            .sent(10, 15, "n0", "n1", Fate.DELIVERED, PUSH)
            .sent(10, 15, "n0", "n1", Fate.DELIVERED, PULL)
            .sent(10, 11, "n0", "n2", Fate.DELIVERED, PUSH);

    assertThat(messageLines(scenes))
        .containsExactly(
            "  0.000 s  n0 → n1  pull",
            "  0.010 s  n0 → n1  push",
            "  0.010 s  n0 → n1  pull",
            "  0.010 s  n0 → n2  push");
  }

  @Test
  void a_message_that_arrives_after_a_later_one_of_the_same_instant_shows_its_arrival() {
    Scenes scenes =
        new Scenes()
            .sent(10, 15, "n0", "n1", Fate.DELIVERED, PUSH)
            .sent(10, 12, "n0", "n1", Fate.DELIVERED, PULL);

    assertThat(messageLines(withRepeatedPulls(scenes)))
        .containsExactly(
            "  0.010 s  n0 → n1  push              arrives at 0.015 s",
            "  0.010 s  n0 → n1  pull, 20 times");
  }

  @Test
  void a_folded_message_shows_its_first_arrival_only_if_it_was_reordered() {
    Scenes inOrder =
        new Scenes()
            .sent(10, 60, "n0", "n1", Fate.DELIVERED, PULL)
            .sent(20, 70, "n0", "n1", Fate.DELIVERED, PUSH);
    Scenes reordered =
        new Scenes()
            .sent(10, 60, "n0", "n1", Fate.DELIVERED, PULL)
            .sent(10, 12, "n0", "n1", Fate.DELIVERED, PUSH);

    assertThat(messageLines(withRepeatedPulls(inOrder)).getFirst()).endsWith("pull, 20 times");
    assertThat(messageLines(withRepeatedPulls(reordered)).getFirst())
        .endsWith("pull, 20 times    arrives at 0.060 s");
  }

  @Test
  void a_shortened_trace_keeps_its_beginning_and_its_end() {
    Scenes scenes = new Scenes().succeeded(0, 0, "n0", "add", "1", "null");
    for (int i = 1; i <= 29; i++) {
      scenes.sent(i, i, "n0", "n" + i, Fate.DELIVERED, "{\"type\":\"sum\"}");
    }
    scenes.succeeded(30, 0, "n0", "read", "null", "0");

    assertThat(scenes.trace(scenes.anomaly("wrong-sum", "The sum is wrong.", 1)).text())
        .containsExactly(
            "  0.000 s  c0 → n0  add 1, acknowledged",
            "  0.030 s  c0 → n0  read → 0",
            "(29 more events not shown)");
  }

  @Test
  void a_shortened_trace_keeps_the_dropped_message_in_its_middle() {
    Scenes scenes = new Scenes().succeeded(0, 0, "n0", "add", "1", "null");
    for (int i = 1; i <= 79; i++) {
      scenes.sent(i, i, "n0", "n" + i, i == 40 ? Fate.CUT : Fate.DELIVERED, "{\"type\":\"sum\"}");
    }
    scenes.succeeded(80, 0, "n0", "read", "null", "0");

    assertThat(scenes.trace(scenes.anomaly("wrong-sum", "The sum is wrong.", 1)).text())
        .hasSize(3 + 1)
        .anyMatch(line -> line.contains("n40") && line.endsWith("dropped by partition"));
  }

  @Test
  void the_trace_of_a_counter_shows_the_replies_that_led_to_the_wrong_read() {
    Scenes scenes =
        new Scenes()
            .amongOthers()
            .sent(10, 11, "n1", "seq-kv", Fate.DELIVERED, "{\"type\":\"read\",\"key\":\"sum\"}")
            .sent(50, 51, "n0", "seq-kv", Fate.DELIVERED, "{\"type\":\"read\",\"key\":\"sum\"}")
            .sent(51, 51, "seq-kv", "n0", Fate.DELIVERED, "{\"type\":\"read_ok\",\"value\":45}")
            .finalOk(50, 0, "n0", "read", "null", "45");
    Anomaly wrong = scenes.anomaly("wrong-sum", "n0 ended with 45.", scenes.history().size() - 1);
    assertThat(scenes.trace(wrong).text())
        .containsExactly(
            "  0.050 s  c0 → n0      read → 45", "  0.050 s  n0 → seq-kv  read sum → read_ok 45");
  }

  @Test
  void a_nonlinearizable_operation_is_shown_with_the_operations_before_it() {
    Scenes scenes = new Scenes();
    for (int i = 0; i < 40; i++) {
      scenes.succeeded(
          10 * i,
          1,
          "n1",
          "write",
          String.format(Locale.ROOT, "[5,%d]", i),
          String.format(Locale.ROOT, "[5,%d]", i));
    }
    scenes.succeeded(400, 2, "n2", "read", "[5,null]", "[5,3]");
    scenes.succeeded(410, 2, "n2", "read", "[6,null]", "[6,null]");
    Anomaly refused = new LinKvChecker().check(scenes.history()).anomalies().getFirst();
    assertThat(scenes.trace(refused).text())
        .containsExactly(
            "  0.030 s  c1 → n1  write key 5=3, acknowledged",
            "  0.350 s  c1 → n1  write key 5=35, acknowledged",
            "  0.360 s  c1 → n1  write key 5=36, acknowledged",
            "  0.370 s  c1 → n1  write key 5=37, acknowledged",
            "  0.380 s  c1 → n1  write key 5=38, acknowledged",
            "  0.390 s  c1 → n1  write key 5=39, acknowledged",
            "  0.400 s  c2 → n2  read key 5 → 3    cannot be linearized");
  }

  @Test
  void a_rejected_write_is_shown_if_a_read_returned_its_value() {
    Scenes scenes = new Scenes();
    for (int i = 0; i < 10; i++) {
      scenes.succeeded(10 * i, 1, "n1", "write", "[5,0]", "[5,0]");
    }
    scenes.refused(200, 2, "n2", "write", "[5,3]", "temporarily-unavailable: timed out");
    scenes.refused(210, 2, "n2", "write", "[5,4]", "temporarily-unavailable: timed out");
    scenes.succeeded(400, 2, "n2", "read", "[5,null]", "[5,3]");
    Anomaly anomaly = new LinKvChecker().check(scenes.history()).anomalies().getFirst();
    assertThat(scenes.trace(anomaly).text())
        .contains("  0.200 s  c2 → n2  write key 5=3, temporarily-unavailable: timed out")
        .noneMatch(line -> line.contains("5=4"));
  }

  @Test
  void a_numeric_string_is_quoted_and_does_not_match_the_number() {
    Scenes scenes =
        new Scenes()
            .succeeded(0, 1, "n1", "broadcast", "7", "null")
            .succeeded(5, 1, "n1", "read", "null", "[\"7\",\"a b\",\"n1-0\",true,\"true\",8]");
    Anomaly lacking =
        scenes.anomaly("lost", "7 is lost.", 0, 1).about(Subject.ofValue(Json.number(7)));
    assertThat(scenes.trace(lacking).text())
        .containsExactly(
            "  0.000 s  c1 → n1  broadcast 7, acknowledged",
            "  0.005 s  c1 → n1  read → [\"7\" \"a b\" n1-0 true \"true\" 8]  lacks 7");
    Anomaly invented =
        scenes.anomaly("invented", "Who said \"7\"?", 1).about(Subject.ofValue(Json.text("7")));
    assertThat(scenes.amongOthers().trace(invented).text())
        .as("the number was broadcast, and nobody misses the text")
        .contains(
            "  0.000 s  c1 → n1  broadcast 7, acknowledged",
            "  0.005 s  c1 → n1  read → [\"7\" \"a b\" n1-0 true \"true\" 8]");
  }

  @Test
  void the_kill_that_lost_a_value_is_shown_but_later_kills_are_not() {
    Scenes scenes =
        new Scenes()
            .succeeded(10, 1, "n1", "add", "7", "null")
            .sent(11, 12, "n1", "n2", Fate.DELIVERED, "{\"type\":\"gossip\",\"elements\":[7]}");
    for (int i = 0; i < 3; i++) {
      scenes
          .fault(100 + 100 * i, "kill", true, "kill n1", "n1")
          .fault(120 + 100 * i, "kill", true, "kill n2", "n2")
          .fault(140 + 100 * i, "kill", false, "restarted n1", "n1")
          .fault(160 + 100 * i, "kill", false, "restarted n2", "n2");
    }
    scenes
        .finalOk(5000, 1, "n1", "read", "null", "[]")
        .finalOk(5000, 2, "n2", "read", "null", "[]");
    Anomaly lost =
        scenes.anomaly("lost", "7 is lost.", 0, 1).about(Subject.ofValue(Json.number(7)));
    assertThat(scenes.amongOthers().trace(lost).text())
        .containsExactly(
            "  0.010 s  c1 → n1  add 7, acknowledged",
            "  0.011 s  n1 → n2  gossip [7]",
            "  0.100 s  nemesis  n1 killed",
            "  0.120 s  nemesis  n2 killed",
            "  0.140 s  nemesis  n1 restarted with empty memory",
            "  0.160 s  nemesis  n2 restarted with empty memory",
            "  5.000 s  c1 → n1  read → []         still lacks 7",
            "  5.000 s  c2 → n2  read → []         still lacks 7");
  }

  @Test
  void the_trace_of_a_duplicate_id_shows_the_restart_between_its_uses() {
    Scenes scenes =
        new Scenes()
            .succeeded(0, 1, "n1", "generate", "null", "\"n1-0\"")
            .fault(10, "kill", true, "kill n1", "n1")
            .fault(20, "kill", false, "restarted n1", "n1")
            .succeeded(30, 1, "n1", "generate", "null", "\"n1-0\"")
            .fault(40, "kill", true, "kill n1", "n1");
    Anomaly twice =
        scenes.anomaly("duplicate-id", "Twice.", 0, 1).about(Subject.ofValue(Json.text("n1-0")));
    assertThat(scenes.amongOthers().trace(twice).text())
        .containsExactly(
            "  0.000 s  c1 → n1  generate → n1-0",
            "  0.010 s  nemesis  n1 killed",
            "  0.020 s  nemesis  n1 restarted with empty memory",
            "  0.030 s  c1 → n1  generate → n1-0");
  }

  @Test
  void a_message_that_a_crashed_node_had_not_read_is_marked() {
    Consumer<SmallNode> inTimer =
        node ->
            node.on(
                "init",
                init -> {
                  init.reply();
                  node.after(0, () -> node.exit("no topology yet"));
                });
    Consumer<SmallNode> inHandler = node -> node.on("topology", _ -> node.exit("bad topology"));

    // Only some seeds let the timer fire between the arrival of topology and its handler.
    assertThat(IntStream.range(0, 20).mapToObj(seed -> screenOfSetup(inTimer, seed)))
        .anyMatch(screen -> screen.contains("topology msg_id=1 not yet read when n0 failed"));
    assertThat(screenOfSetup(inHandler, 1))
        .contains("topology msg_id=1")
        .doesNotContain("not yet read");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_message_that_a_crashed_node_got_together_with_a_timer_is_marked(boolean wasTimerDue) {
    String report =
        new Scenes()
            .sent(1, 2, "c1", "n0", Fate.DELIVERED, "{\"type\":\"topology\",\"msg_id\":1}")
            .exited("n0", new LastStep(false, 3_000_000, wasTimerDue))
            .report();

    assertThat(report.lines())
        .anyMatch(line -> line.endsWith(wasTimerDue ? "may have run first" : "topology msg_id=1"));
  }

  private static String screenOfSetup(Consumer<SmallNode> node, int seed) {
    return BuggyNodes.screen(
        CheckedRun.recorded(BuggyNodes.test("broadcast", 1, "--rate 1", node).withSeed(seed)));
  }

  @ParameterizedTest
  @CsvSource({"true, 0, true", "true, 1000000, false", "false, 0, false"})
  void a_timer_is_suspected_only_if_it_was_due_in_the_step_that_read_the_message_and_crashed(
      boolean hasTimer, long delayNanos, boolean isSuspected) {
    ProgramSource program = _ -> world -> new CrashingGuest(world, hasTimer, delayNanos);
    var test = new RunSpec(TestOptions.defaults("echo", 1).withSeed(1), program, List.of());

    assertThat(test.run(RunObserver.NONE).failure().orElseThrow().lastStep())
        .map(LastStep::wasTimerDue)
        .contains(isSuspected);
  }

  /** Exits some time after its first message. Its timer, if it has one, is always due. */
  private static final class CrashingGuest extends StreamGuest {
    private final boolean hasTimer;
    private final long delayNanos;
    private long exitNanos = Long.MAX_VALUE;

    CrashingGuest(World world, boolean hasTimer, long delayNanos) {
      super(world);
      this.hasTimer = hasTimer;
      this.delayNanos = delayNanos;
    }

    @Override
    protected void addInput(byte[] line) {
      exitNanos = world.nanoTime() + delayNanos;
    }

    @Override
    protected String goOn() {
      wantsInput = true;
      wakeUpNanos = hasTimer ? world.nanoTime() + 1 : Long.MAX_VALUE;
      return world.nanoTime() >= exitNanos ? "exited" : "";
    }
  }
}
