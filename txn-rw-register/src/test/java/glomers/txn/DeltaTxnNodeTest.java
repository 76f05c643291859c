package glomers.txn;

import static glomers.txn.Txns.json;
import static glomers.txn.Txns.nothing;
import static glomers.txn.Txns.r;
import static glomers.txn.Txns.readTexts;
import static glomers.txn.Txns.run;
import static glomers.txn.Txns.start;
import static glomers.txn.Txns.w;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.core.message.ErrorCode;
import glomers.core.message.TxnVerbs.Function;
import glomers.core.message.TxnVerbs.Operation;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.message.TxnVerbs.Txn;
import glomers.core.message.TxnVerbs.TxnOk;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.txn.deltas.DeltaMessage;
import glomers.txn.deltas.DeltaTxnNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the last step through its clients and through the messages between its nodes. */
class DeltaTxnNodeTest {

  private static ScriptedCluster cluster(int nodes, String... arguments) {
    ScriptedCluster cluster = ScriptedCluster.of(Txns.deltas(), nodes, 1, arguments);
    cluster.run(Duration.ofSeconds(2));
    cluster.takeTrace(); // the initial exchange
    return cluster;
  }

  @Test
  void operations_come_back_in_order_with_the_values_that_were_read() {
    assertThat(run(cluster(1), "n0", r("x"), w("x", "1"), r("x"), w("x", "2"), r("x"), r("y")))
        .containsExactly(
            r("x", "null"), w("x", "1"), r("x", "1"), w("x", "2"), r("x", "2"), r("y", "null"));
    assertThat(run(cluster(1), "n0")).isEmpty();
  }

  @Test
  void keys_and_values_may_be_any_json_value_at_every_node() {
    ScriptedCluster cluster = cluster(2);
    List<String> texts =
        List.of(
            "null",
            "true",
            "0",
            "-1.5",
            "123456789012345678901234567890",
            "6.5E+300",
            "''",
            "'null'",
            "[]",
            "[1,[2,{}]]",
            "{'a':{'b':null}}");
    for (String key : texts) {
      for (String value : texts) {
        run(cluster, "n0", new Operation(Function.WRITE, json(key), json(value)));
        cluster.run(Duration.ofMillis(200));
        Operation read = new Operation(Function.READ, json(key), nothing());
        assertThat(run(cluster, "n0", read).getFirst().value()).isEqualTo(json(value));
        assertThat(run(cluster, "n1", read).getFirst().value()).isEqualTo(json(value));
      }
    }
  }

  @Tag("integration")
  @Test
  void the_largest_transaction_survives_a_full_restart_and_a_larger_one_is_rejected() {
    ScriptedCluster cluster = cluster(2, "--data", "simulated");
    int chars = WireSize.MAX_REQUEST_BYTES - REQUEST_BYTES;
    var refused =
        cluster.ask("c1", 7, "n0", new Txn(List.of(w("x", text('b', chars + 1)))), TxnOk.class);
    assertThat(refused.error().text()).contains("9437184 bytes", "9437185");
    assertThat(readTexts(cluster, "n0", "x")).containsExactly("null");

    String largest = text('a', chars);
    var taken = cluster.ask("c1", 8, "n0", new Txn(List.of(w("x", largest))), TxnOk.class);
    cluster.run(Duration.ofSeconds(1));
    assertThat(taken.isOk()).isTrue();
    assertThat(readTexts(cluster, "n1", "x").equals(List.of(largest))).isTrue();

    cluster.names().forEach(cluster::crash);
    cluster.names().forEach(cluster::restart);
    cluster.run(Duration.ofSeconds(1));
    for (String node : cluster.names()) {
      assertThat(readTexts(cluster, node, "x").equals(List.of(largest))).as(node).isTrue();
    }
    // Imitate a new test on the same folder, whose client reuses the name and msg_id.
    var next = cluster.ask("c1", 8, "n0", new Txn(List.of(r("y"))), TxnOk.class);
    cluster.run(Duration.ofSeconds(1)); // the reply waits for the compaction of the journal
    assertThat(next.reply().txn()).containsExactly(r("y", "null"));
  }

  /** The size of a request that writes an empty string. */
  private static final int REQUEST_BYTES =
      "{'src':'c1','dest':'n0','body':{'type':'txn','msg_id':7,'txn':[['w','x','']]}}".length()
          + 21 * WireSize.TOKEN_BYTES;

  private static String text(char character, int length) {
    return '"' + String.valueOf(character).repeat(length) + '"';
  }

  @Test
  void a_duplicated_transaction_takes_effect_once_and_gets_the_same_reply() {
    ScriptedCluster cluster = cluster(1, "--step-millis", "2");
    Txn increment = new Txn(List.of(r("x"), w("x", "1")));
    cluster.ask("c1", 101, "n0", increment, TxnOk.class);
    cluster.run(Duration.ofMillis(1));
    var first = cluster.ask("c1", 101, "n0", increment, TxnOk.class); // a concurrent duplicate
    cluster.run(Duration.ofMillis(10));
    run(cluster, "n0", w("x", "2"));
    var again = cluster.ask("c1", 101, "n0", increment, TxnOk.class);

    assertThat(first.reply().txn()).containsExactly(r("x", "null"), w("x", "1"));
    assertThat(again.reply()).isEqualTo(first.reply());
    assertThat(readTexts(cluster, "n0", "x")).containsExactly("2");
  }

  @Test
  void overlapping_transactions_on_one_node_are_serialized_in_commit_order() {
    ScriptedCluster cluster = cluster(1, "--step-millis", "2");
    var first = start(cluster, "n0", r("x"), w("y", "1"), w("x", "1"));
    var second = start(cluster, "n0", r("x"), w("x", "2"));
    cluster.run(Duration.ofMillis(3));
    assertThat(second.reply().txn()).containsExactly(r("x", "null"), w("x", "2"));
    assertThat(first.isDone()).isFalse();
    cluster.run(Duration.ofMillis(3));
    assertThat(first.reply().txn()).containsExactly(r("x", "2"), w("y", "1"), w("x", "1"));
  }

  @Test
  void partitioned_nodes_stay_available_but_can_lose_updates() {
    ScriptedCluster cluster = cluster(2);
    cluster.isolate("n0");
    assertThat(run(cluster, "n0", r("x"), w("x", "1"))).contains(r("x", "null"));
    assertThat(run(cluster, "n1", r("x"), w("x", "2"))).contains(r("x", "null"));
    cluster.heal();
    cluster.run(Duration.ofSeconds(2));

    assertThat(readTexts(cluster, "n0", "x"))
        .as("one of the two updates is gone")
        .isEqualTo(readTexts(cluster, "n1", "x"))
        .containsAnyOf("1", "2");
  }

  @Test
  void a_write_replicates_quickly_and_the_nodes_then_stop_sending() {
    ScriptedCluster cluster = cluster(2);
    run(cluster, "n0", r("x"));
    cluster.run(Duration.ofSeconds(1));
    assertThat(cluster.takeTrace()).as("reads cost nothing").isEmpty();

    run(cluster, "n0", w("x", "1"));
    cluster.run(Duration.ofMillis(100));
    assertThat(readTexts(cluster, "n1", "x")).containsExactly("1");
    cluster.run(Duration.ofSeconds(10));
    assertThat(cluster.takeTrace()).as("three pulls and their deltas").hasSize(6);
  }

  @Tag("integration")
  @Test
  void two_nodes_under_load_send_at_most_one_message_per_twenty_transactions() {
    ScriptedCluster cluster = cluster(2);
    int transactions = 5_000;
    for (int i = 0; i < transactions; i++) {
      run(cluster, "n" + i % 2, r("x"), w("k" + i % 7, "" + i));
      cluster.run(Duration.ofMillis(1));
    }
    assertThat(cluster.takeTrace()).hasSizeLessThanOrEqualTo(transactions / 20);
  }

  @Test
  void an_unreachable_peer_costs_few_messages_and_later_gets_only_the_latest_versions() {
    ScriptedCluster cluster = cluster(2);
    cluster.isolate("n1");
    for (int i = 0; i < 4_000; i++) {
      run(cluster, "n0", w("k" + i % 10, "" + i));
      cluster.run(Duration.ofMillis(5));
    }
    assertThat(cluster.takeTrace().size()).as("messages in 20 s").isBetween(20, 80);
    cluster.heal();
    cluster.run(Duration.ofSeconds(1));

    assertThat(String.join("", cluster.takeTrace()).split("\"value\"", -1))
        .as("at most two versions of each key")
        .hasSizeLessThanOrEqualTo(1 + 2 * 10);
    assertThat(readTexts(cluster, "n1", "k0", "k9")).containsExactly("3990", "3999");
  }

  @Test
  void an_effect_is_never_visible_before_its_cause_even_through_a_third_node() {
    ScriptedCluster cluster = cluster(3);
    cluster.partition(List.of("n0"), List.of("n2"));
    run(cluster, "n0", w("x", "1"));
    cluster.run(Duration.ofMillis(500));
    assertThat(run(cluster, "n1", r("x"), w("y", "2"))).contains(r("x", "1"));
    for (int i = 0; i < 100; i++) {
      cluster.run(Duration.ofMillis(5));
      assertThat(readTexts(cluster, "n2", "y", "x")).isNotEqualTo(List.of("2", "null"));
    }
    assertThat(readTexts(cluster, "n2", "y", "x")).containsExactly("2", "1");
  }

  @Test
  void a_restarted_node_does_not_merge_a_delta_that_was_computed_for_its_predecessor() {
    ScriptedCluster cluster = cluster(2);
    run(cluster, "n0", w("x", "1"));
    cluster.run(Duration.ofMillis(500));
    cluster.latency(Duration.ofMillis(100));
    run(cluster, "n0", w("y", "2"));
    runUntilSent(cluster, "\"key\":\"y\"");
    cluster.crash("n1");
    cluster.restart("n1");
    for (int i = 0; i < 200; i++) {
      cluster.run(Duration.ofMillis(5));
      assertThat(readTexts(cluster, "n1", "y", "x")).isNotEqualTo(List.of("2", "null"));
    }
    assertThat(readTexts(cluster, "n1", "y", "x")).containsExactly("2", "1");
  }

  /** Runs until a message that contains the text is in transit. */
  private static void runUntilSent(ScriptedCluster cluster, String text) {
    cluster.takeTrace();
    while (cluster.takeTrace().stream().noneMatch(line -> line.contains(text))) {
      assertThat(cluster.now()).isLessThan(Duration.ofMinutes(1));
      cluster.run(Duration.ofMillis(1));
    }
  }

  @Test
  void a_write_replicates_although_its_pull_overtakes_an_older_delta() {
    ScriptedCluster cluster = ScriptedCluster.of(new LateDeltasAtN1(), 2, 1);
    cluster.run(Duration.ofMillis(500));
    run(cluster, "n0", w("x", "1"));
    cluster.run(Duration.ofSeconds(3));
    assertThat(readTexts(cluster, "n1", "x")).containsExactly("1");
  }

  private static final class LateDeltasAtN1 extends TamperedProgram {
    @Override
    public Node<Request, DeltaMessage> create(Context context, Options options) {
      Duration delay = Duration.ofSeconds(context.self().equals("n1") ? 1 : 0);
      return super.create(
          intercepted(
              context, (delta, deliver) -> context.after(delay, () -> deliver.accept(delta))),
          options);
    }
  }

  @Test
  void a_node_that_restarts_in_an_idle_cluster_catches_up() {
    ScriptedCluster cluster = cluster(2);
    run(cluster, "n0", w("x", "1"));
    restartAfterSync(cluster, "n0");
    assertThat(readTexts(cluster, "n0", "x")).containsExactly("1");
  }

  @Test
  void a_restarted_node_recovers_its_old_writes_from_a_peer_after_writing_new_ones() {
    ScriptedCluster cluster = cluster(3);
    run(cluster, "n0", w("x", "1"));
    cluster.run(Duration.ofSeconds(1));
    cluster.crash("n1"); // the first peer that n0 pulls from
    cluster.crash("n0");
    cluster.restart("n0");
    run(cluster, "n0", w("y", "2"));
    cluster.run(Duration.ofSeconds(1));
    assertThat(readTexts(cluster, "n0", "x", "y")).containsExactly("1", "2");
  }

  @Test
  void a_restarted_node_receives_a_small_delta_from_only_one_peer() {
    ScriptedCluster cluster = cluster(5).latency(Duration.ofMillis(10));
    run(cluster, "n0", w("x", "1"));
    cluster.run(Duration.ofSeconds(2));
    cluster.takeTrace();
    restartAfterSync(cluster, "n4");
    assertThat(cluster.takeTrace()).filteredOn(line -> line.contains("\"value\"")).hasSize(1);
  }

  @Test
  void a_node_reports_pending_work_until_its_peers_have_replied() {
    List<DeltaTxnNode> nodes = new ArrayList<>();
    var program =
        NodeProgram.of(
            Request.class,
            DeltaMessage.class,
            (context, options) -> {
              nodes.add(new DeltaTxnNode(context, options));
              return nodes.getLast();
            });
    ScriptedCluster cluster = ScriptedCluster.of(program, 2, 1);
    cluster.isolate("n0");
    run(cluster, "n0", w("x", "1"));
    cluster.run(Duration.ofSeconds(1));
    assertThat(nodes).anyMatch(node -> node.waitsFor().isPresent());
    cluster.heal();
    cluster.run(Duration.ofSeconds(1));
    assertThat(nodes).allMatch(node -> node.waitsFor().isEmpty());
  }

  @ParameterizedTest(name = "{0} registers")
  @CsvSource({"2", "30"})
  void replication_keeps_up_with_writes_that_exceed_one_message_per_round_trip(int registers) {
    ScriptedCluster cluster =
        cluster(2, "--max-message-bytes", "1000").latency(Duration.ofMillis(100));
    for (int i = 0; i < 500; i++) {
      run(cluster, "n1", w("k" + i % registers, text('v', 600)), w("count", "" + i));
      cluster.run(Duration.ofMillis(20));
      int lag = i - Txns.read(cluster, "n0", "count").getFirst().asInt(0);
      assertThat(lag).as("writes that n0 is missing").isLessThan(100);
    }
  }

  @ParameterizedTest(name = "{0} writes in between")
  @CsvSource({"1", "30"}) // the second case compacts the journal
  void a_retry_after_a_restart_does_not_overwrite_a_newer_value(int writes) {
    ScriptedCluster cluster = cluster(1, "--data", "simulated");
    Txn first = new Txn(List.of(w("x", "1")));
    cluster.ask("c7", 1, "n0", first, TxnOk.class);
    for (int i = 0; i < writes; i++) {
      start(cluster, "n0", w("x", "2"), w("padding", text('v', 50_000)));
    }
    restartAfterSync(cluster, "n0");

    var retry = cluster.ask("c7", 1, "n0", first, TxnOk.class);
    assertThat(retry.error().is(ErrorCode.TIMEOUT)).as("an indefinite error").isTrue();
    assertThat(readTexts(cluster, "n0", "x")).containsExactly("2");
  }

  @Test
  void a_node_that_restarts_from_its_disk_still_has_the_causes_of_its_writes() {
    ScriptedCluster cluster = cluster(2, "--data", "simulated");
    start(cluster, "n0", w("x", "1"));
    cluster.run(Duration.ofSeconds(1));
    cluster.isolate("n1");
    start(cluster, "n1", r("x"), w("y", "2"));
    restartAfterSync(cluster, "n1");
    assertThat(readTexts(cluster, "n1", "y", "x")).containsExactly("2", "1");
  }

  private static void restartAfterSync(ScriptedCluster cluster, String node) {
    cluster.run(Duration.ofSeconds(1));
    cluster.crash(node);
    cluster.restart(node);
    cluster.run(Duration.ofSeconds(1));
  }

  @Test
  void a_transfer_completes_although_the_receiver_has_overwritten_part_of_it() {
    ScriptedCluster cluster = cluster(2, "--max-message-bytes", "1000").linkFaults(0.3, 0);
    String half = "'" + "v".repeat(600) + "'";
    for (int i = 0; i < 30; i++) { // message loss varies the order of the two transfers
      run(cluster, "n0", w("x" + i, half), w("y", half));
      cluster.run(Duration.ofMillis(1));
      run(cluster, "n1", w("y", "2"));
      cluster.run(Duration.ofSeconds(5));
      assertThat(readTexts(cluster, "n1", "x" + i)).doesNotContain("null");
    }
  }

  @Test
  void a_rolling_restart_loses_no_writes() {
    ScriptedCluster cluster = cluster(3);
    run(cluster, "n0", w("x", "1"));
    for (int round = 0; round < 6; round++) {
      cluster.run(Duration.ofSeconds(2));
      String node = "n" + round % 3;
      cluster.crash(node);
      run(cluster, "n" + (round + 1) % 3, w("k" + round, "1"));
      cluster.run(Duration.ofSeconds(1));
      cluster.restart(node);
    }
    cluster.run(Duration.ofSeconds(2));

    for (String node : cluster.names()) {
      assertThat(readTexts(cluster, node, "x", "k0", "k1", "k2", "k3", "k4", "k5"))
          .containsOnly("1");
    }
  }

  @Tag("integration")
  @ParameterizedTest(name = "{1} values of {2} bytes, {3} in a transaction, messages of {0} bytes")
  @CsvSource({"1048576, 200, 20000, 10", "1048576, 4, 1000000, 4", "50000, 18, 50000, 1"})
  void no_message_exceeds_the_size_limit_by_more_than_a_single_value(
      int maxBytes, int values, int bytes, int together) {
    ScriptedCluster cluster = cluster(3, "--max-message-bytes", "" + maxBytes).linkFaults(0.2, 0.2);
    cluster.crash("n2");
    String value = "\"" + "v".repeat(bytes) + "\"";
    for (int i = 0; i < values; i += together) {
      Operation[] writes =
          IntStream.range(i, i + together)
              .mapToObj(k -> w("k" + k, value))
              .toArray(Operation[]::new);
      run(cluster, "n0", writes);
      cluster.run(Duration.ofMillis(1));
    }
    cluster.run(Duration.ofSeconds(5));
    cluster.restart("n2");
    cluster.run(Duration.ofSeconds(10));

    assertThat(cluster.takeTrace())
        .allSatisfy(line -> assertThat(line.length()).isLessThan(Math.max(maxBytes, bytes + 1000)));
    for (String node : cluster.names()) {
      for (int i = 0; i < values; i++) {
        assertThat(readTexts(cluster, node, "k" + i)).as(node).containsOnly(value);
      }
    }
  }
}
