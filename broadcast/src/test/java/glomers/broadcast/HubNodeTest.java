package glomers.broadcast;

import static glomers.broadcast.Broadcasts.broadcast;
import static glomers.broadcast.Broadcasts.read;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.junit.Seeds;
import glomers.bench.script.ScriptedCluster;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.ReadOk;
import glomers.core.message.WireSize;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.StringNode;

class HubNodeTest {

  private static final Duration LATENCY = Duration.ofMillis(100);

  private static ScriptedCluster cluster(int size, long seed, int roundMillis) {
    return ScriptedCluster.of(
            new HubProgram(), size, seed, "--round-millis", Integer.toString(roundMillis))
        .latency(LATENCY);
  }

  private static void assertAllHave(ScriptedCluster cluster, int values) {
    List<Integer> all = IntStream.range(0, values).boxed().toList();
    for (String node : cluster.names()) {
      assertThat(read(cluster, node)).as("values of " + node).isEqualTo(all);
    }
  }

  private static void assertAllHaveTheSame(ScriptedCluster cluster, int count) {
    List<Integer> values = read(cluster, "n0");
    assertThat(values).hasSize(count);
    assertThat(cluster.names())
        .allSatisfy(node -> assertThat(read(cluster, node)).isEqualTo(values));
  }

  private static void millis(ScriptedCluster cluster, long millis) {
    cluster.run(Duration.ofMillis(millis));
  }

  @Test
  void a_value_goes_to_the_hub_and_from_there_to_all_leaves() {
    ScriptedCluster cluster = cluster(4, 1, 280);
    millis(cluster, 5_000);

    broadcast(cluster, "n2", 0);
    millis(cluster, 481); // two hops and a round
    assertAllHave(cluster, 1);
    millis(cluster, 3_000);

    assertThat(takeLinks(cluster, "push"))
        .containsExactly("n2 -> n0", "n0 -> n1", "n0 -> n2", "n0 -> n3");
  }

  @Test
  void replies_without_new_values_open_no_round() {
    ScriptedCluster cluster = cluster(3, 1, 280);
    cluster.isolate("n0");
    millis(cluster, 3_000);
    assertThat(takeLinks(cluster, "push")).isEmpty();
  }

  /** Returns the sender and the receiver of each traced message of a type. */
  private static List<String> takeLinks(ScriptedCluster cluster, String type) {
    return cluster.takeTrace().stream()
        .filter(line -> line.contains("\"type\":\"" + type + "\""))
        .map(line -> line.substring(0, line.indexOf(" {")))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n0", "n3"})
  void a_value_takes_one_hop_in_direct_mode(String origin) {
    ScriptedCluster cluster = cluster(4, 1, 0);
    broadcast(cluster, origin, 0);
    millis(cluster, 101);
    assertAllHave(cluster, 1);
  }

  @Test
  void the_hub_still_relays_in_batches_in_direct_mode() {
    ScriptedCluster cluster = cluster(3, 1, 0);
    for (int value = 0; value < 10; value++) {
      broadcast(cluster, "n1", value);
      millis(cluster, 10);
    }
    millis(cluster, 1_000);
    assertThat(takeLinks(cluster, "push")).containsOnlyOnce("n0 -> n2");
  }

  @Test
  void the_pushes_after_a_lost_one_cause_one_pull_without_waiting_for_a_heartbeat() {
    ScriptedCluster cluster = cluster(2, 1, 280).latency(Duration.ofMillis(10));
    millis(cluster, 100);
    for (int lost = 0; lost < 40; lost += 20) {
      cluster.isolate("n1");
      broadcast(cluster, "n1", lost);
      millis(cluster, 50);
      cluster.heal();
      cluster.takeTrace();
      IntStream.range(lost + 1, lost + 20).forEach(value -> broadcast(cluster, "n1", value));
      millis(cluster, 200);

      assertAllHave(cluster, lost + 20);
      assertThat(takeLinks(cluster, "pull")).containsExactly("n0 -> n1");
    }
  }

  @Test
  void an_idle_cluster_sends_only_heartbeats_and_their_replies() {
    ScriptedCluster cluster = cluster(25, 1, 280);
    IntStream.range(0, 25).forEach(i -> broadcast(cluster, "n" + i, i));
    millis(cluster, 5_000);
    assertAllHave(cluster, 25);
    long before = cluster.messagesBetweenNodes();

    millis(cluster, 60_000);

    assertThat(cluster.messagesBetweenNodes() - before).isEqualTo(2 * 24 * 60_000 / 1_200);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 25})
  void every_value_reaches_every_node(int size) {
    ScriptedCluster cluster = cluster(size, 1, 280);
    for (int i = 0; i < 100; i++) {
      broadcast(cluster, "n" + i % size, i);
      millis(cluster, 10);
    }
    millis(cluster, 2_000);
    assertAllHave(cluster, 100);
  }

  @Test
  void each_chunk_follows_as_soon_as_the_previous_one_has_arrived() {
    ScriptedCluster cluster =
        ScriptedCluster.of(new HubProgram(), 2, 1, "--max-message-bytes", "300").latency(LATENCY);
    IntStream.range(0, 200).forEach(i -> broadcast(cluster, "n0", i)); // 10 per message
    millis(cluster, 5_500);
    assertAllHave(cluster, 200);
  }

  @Tag("integration")
  @Test
  void the_largest_value_reaches_all_nodes_and_survives_a_crash_of_all_nodes() {
    ScriptedCluster cluster = ScriptedCluster.of(new HubProgram(), 2, 1, "--data", "simulated");
    String value = "x".repeat(WireSize.MAX_REQUEST_BYTES);
    var refused =
        cluster.ask("n1", new Broadcast(StringNode.valueOf(value)), BroadcastOk.class).error();
    assertThat(refused.text()).startsWith("a request is limited to 9437184 bytes");
    var largest = StringNode.valueOf(value.substring(500)); // leaves room for the envelope
    cluster.ask("n1", new Broadcast(largest), BroadcastOk.class);
    millis(cluster, 5_000);
    cluster.names().forEach(cluster::crash);
    cluster.names().forEach(cluster::restart);
    millis(cluster, 5_000);
    for (String node : cluster.names()) {
      ReadOk read = cluster.askNow(node, new Read(), ReadOk.class);
      assertThat(read.messages().contains(largest)).as(node).isTrue();
    }
  }

  @Test
  void a_value_may_be_any_json_and_duplicates_are_stored_once() {
    ScriptedCluster cluster = cluster(2, 1, 280);
    var value = JsonMapper.shared().readTree("{\"a\":[1,null,2.5]}");
    cluster.askNow("n0", new Broadcast(value), BroadcastOk.class);
    cluster.askNow("n0", new Broadcast(value), BroadcastOk.class);
    cluster.askNow("n1", new Broadcast(value), BroadcastOk.class);
    millis(cluster, 2_000);

    for (String node : cluster.names()) {
      assertThat(cluster.askNow(node, new Read(), ReadOk.class).messages())
          .extracting(JsonNode::toString)
          .containsExactly(value.toString());
    }
  }

  @Tag("integration")
  @Test
  void under_load_the_round_length_determines_the_messages_per_operation() {
    ScriptedCluster cluster = cluster(25, 1, 300);
    millis(cluster, 2_000);
    long before = cluster.messagesBetweenNodes();
    Random random = new Random(1);
    for (int i = 0; i < 1_000; i++) { // 50 values a second, which is 100 operations a second
      broadcast(cluster, "n" + random.nextInt(25), i);
      millis(cluster, 20);
    }
    double perOperation = (cluster.messagesBetweenNodes() - before) / 2_000.0;
    millis(cluster, 2_000);

    assertAllHave(cluster, 1_000);
    assertThat(perOperation).isLessThan(1.03 * expectedMessagesPerOperation(300));
  }

  /** Adds the pushes to the hub, the rounds and the heartbeats, at 100 operations a second. */
  private static double expectedMessagesPerOperation(int roundMillis) {
    return (50 + 24 * 1_000.0 / roundMillis + 2 * 24 / 1.2) / 100;
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(ints = {260, 1_100})
  void variable_latency_costs_few_extra_messages(int roundMillis) {
    ScriptedCluster cluster = cluster(25, 1, roundMillis).exponentialLatency(LATENCY);
    millis(cluster, 2_000);
    long before = cluster.messagesBetweenNodes();
    broadcastForSeconds(cluster, new Random(1), 20);
    double perOperation = (cluster.messagesBetweenNodes() - before) / 2_000.0;
    millis(cluster, 5_000);

    assertAllHaveTheSame(cluster, 1_000);
    assertThat(perOperation).isLessThan(2.2);
  }

  /** An overloaded machine delays every message, which must not make the hub look dead. */
  @Tag("integration")
  @ParameterizedTest
  @ValueSource(ints = {500, 1_500})
  void a_network_that_has_slowed_down_costs_few_extra_messages(int latencyMillis) {
    ScriptedCluster cluster = cluster(25, 1, 260);
    Random random = new Random(1);
    millis(cluster, 2_000);
    long fast = messagesInSeconds(cluster, random, 4);
    cluster.latency(Duration.ofMillis(latencyMillis));
    broadcastForSeconds(cluster, random, 4);
    long settling = messagesInSeconds(cluster, random, 4);
    long slow = messagesInSeconds(cluster, random, 4);
    millis(cluster, 10_000);

    assertAllHaveTheSame(cluster, 800);
    assertThat(settling).isLessThan(2 * fast);
    assertThat(slow).isLessThan(fast * 5 / 4);
  }

  /** The leaves suspect the hub until its first reply arrives. */
  @Tag("integration")
  @Test
  void a_network_that_is_slow_from_the_start_at_most_doubles_the_messages() {
    List<Long> counts = new ArrayList<>();
    for (Duration latency : List.of(LATENCY, Duration.ofMillis(1_500))) {
      ScriptedCluster cluster = cluster(25, 1, 900).latency(latency);
      cluster.names().forEach(cluster::crash); // their first heartbeats had no latency
      cluster.names().forEach(cluster::restart);
      broadcastForSeconds(cluster, new Random(1), 20);
      millis(cluster, 10_000);
      assertAllHaveTheSame(cluster, 1_000);
      counts.add(cluster.messagesBetweenNodes());
    }
    assertThat(counts.getLast()).isLessThan(2 * counts.getFirst());
  }

  private static long messagesInSeconds(ScriptedCluster cluster, Random random, int seconds) {
    long before = cluster.messagesBetweenNodes();
    broadcastForSeconds(cluster, random, seconds);
    return cluster.messagesBetweenNodes() - before;
  }

  @Test
  void values_survive_the_compaction_of_the_journal() {
    ScriptedCluster cluster = ScriptedCluster.of(new HubProgram(), 1, 1, "--data", "simulated");
    for (int i = 0; i < 30; i++) {
      var value = StringNode.valueOf("x".repeat(50_000) + i);
      cluster.ask("n0", new Broadcast(value), BroadcastOk.class);
      millis(cluster, 1_000);
      if (i % 15 == 14) {
        cluster.crash("n0");
        cluster.restart("n0");
      }
    }
    millis(cluster, 1_000);
    assertThat(cluster.askNow("n0", new Read(), ReadOk.class).messages().size()).isEqualTo(30);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void a_restarted_hub_replicates_as_quickly_as_before(int seed) {
    ScriptedCluster cluster = cluster(2, seed, 260);
    broadcast(cluster, "n1", 0);
    millis(cluster, 2_000);
    cluster.crash("n0");
    cluster.restart("n0");
    millis(cluster, 500);
    broadcast(cluster, "n1", 1);
    millis(cluster, 500);
    broadcast(cluster, "n0", 2);
    millis(cluster, 500);
    assertThat(read(cluster, "n1")).containsExactly(0, 1, 2);
  }

  @Test
  void leaves_keep_replicating_while_the_hub_is_isolated_and_all_converge_after_healing() {
    ScriptedCluster cluster = cluster(25, 1, 280);
    broadcast(cluster, "n3", 0);
    millis(cluster, 2_000);
    cluster.isolate("n0");
    broadcast(cluster, "n0", 1);
    broadcast(cluster, "n7", 2);
    broadcast(cluster, "n24", 3);
    millis(cluster, 4_000);

    for (int i = 1; i < 25; i++) {
      assertThat(read(cluster, "n" + i)).containsExactly(0, 2, 3);
    }
    assertThat(read(cluster, "n0")).containsExactly(0, 1);

    cluster.heal();
    millis(cluster, 2_000);
    assertAllHave(cluster, 4);
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(ints = {250, 950})
  void messages_per_operation_return_to_normal_after_a_partition(int roundMillis) {
    ScriptedCluster cluster = cluster(25, 1, roundMillis);
    Random random = new Random(1);
    millis(cluster, 2_000);
    cluster.partition(cluster.names().subList(0, 8), cluster.names().subList(8, 25));
    broadcastForSeconds(cluster, random, 10);
    cluster.heal();
    broadcastForSeconds(cluster, random, 5);
    long before = cluster.messagesBetweenNodes();
    broadcastForSeconds(cluster, random, 10);

    double perOperation = (cluster.messagesBetweenNodes() - before) / 1_000.0;
    assertThat(perOperation).isLessThan(1.2 * expectedMessagesPerOperation(roundMillis));
  }

  private static void broadcastForSeconds(ScriptedCluster cluster, Random random, int seconds) {
    for (int i = 0; i < 50 * seconds; i++) { // equivalent to 100 operations a second
      broadcast(cluster, "n" + random.nextInt(25), random.nextInt());
      millis(cluster, 20);
    }
  }

  @Test
  void each_side_of_a_partition_keeps_replicating() {
    ScriptedCluster cluster = cluster(25, 1, 280);
    List<String> names = new ArrayList<>(cluster.names());
    Collections.shuffle(names, new Random(5));
    List<String> some = names.subList(0, 5);
    List<String> others = names.subList(5, 25);
    millis(cluster, 2_000);
    cluster.partition(some, others);
    broadcast(cluster, some.getFirst(), 0);
    broadcast(cluster, others.getFirst(), 1);
    millis(cluster, 4_000);

    assertThat(some).allSatisfy(node -> assertThat(read(cluster, node)).containsExactly(0));
    assertThat(others).allSatisfy(node -> assertThat(read(cluster, node)).containsExactly(1));

    cluster.heal();
    millis(cluster, 2_000);
    assertAllHave(cluster, 2);
  }

  @ParameterizedTest
  @CsvSource({"37, 3000", "250, 3000", "500, 3000", "1000, 6000"})
  void an_idle_side_without_the_hub_replicates_a_value_within_the_guaranteed_time(
      int roundMillis, int promisedMillis) {
    ScriptedCluster cluster = cluster(25, 1, roundMillis).latency(Duration.ofMillis(1));
    broadcast(cluster, "n0", 0);
    broadcast(cluster, "n8", 1);
    millis(cluster, 10_000);
    List<String> side = List.of("n4", "n5", "n8", "n10", "n12", "n16", "n20", "n24");
    List<String> others = new ArrayList<>(cluster.names());
    others.removeAll(side);
    cluster.partition(side, others);

    broadcast(cluster, "n8", 2);
    millis(cluster, promisedMillis);

    assertThat(side).allSatisfy(node -> assertThat(read(cluster, node)).containsExactly(0, 1, 2));
  }

  @Test
  void a_restarted_node_recovers_its_values_from_its_peers() {
    for (String victim : List.of("n0", "n1", "n2")) {
      ScriptedCluster cluster = cluster(3, 1, 280);
      broadcast(cluster, victim, 0);
      broadcast(cluster, "n1", 1);
      millis(cluster, 2_000);
      cluster.crash(victim);
      millis(cluster, 1_000);
      cluster.restart(victim);
      millis(cluster, 2_000);
      broadcast(cluster, victim, 2);
      millis(cluster, 2_000);
      assertAllHave(cluster, 3);
    }
  }

  @Tag("seeded")
  @ParameterizedTest
  @ValueSource(ints = {2, 5, 25})
  void nothing_is_lost_or_invented_under_partitions_loss_and_duplication(int size) {
    for (int seed = 0; seed < Seeds.atMost(200 / size); seed++) {
      ScriptedCluster cluster = cluster(size, seed, 280).linkFaults(0.2, 0.2);
      Random random = new Random(seed);
      int values = 0;
      for (int phase = 0; phase < 4; phase++) {
        List<String> names = new ArrayList<>(cluster.names());
        Collections.shuffle(names, random);
        int split = 1 + random.nextInt(size - 1);
        cluster.partition(names.subList(0, split), names.subList(split, size));
        for (int i = 0; i < 30; i++) {
          broadcast(cluster, "n" + random.nextInt(size), values++);
          millis(cluster, random.nextInt(100));
        }
        cluster.heal();
        millis(cluster, random.nextInt(2_000));
      }
      millis(cluster, 10_000);
      assertAllHave(cluster, values);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"n0", "n1", "n3"})
  void a_node_that_restarts_in_a_quiet_cluster_soon_receives_all_values(String victim) {
    ScriptedCluster cluster = cluster(4, 1, 280);
    for (int i = 0; i < 8; i++) {
      broadcast(cluster, "n" + i % 4, i);
    }
    millis(cluster, 5_000);
    cluster.crash(victim);
    millis(cluster, 5_000);
    cluster.restart(victim);
    millis(cluster, 2_000);
    assertAllHave(cluster, 8);
  }

  @Test
  void a_hub_that_restarts_during_a_partition_receives_all_values_after_healing() {
    ScriptedCluster cluster = cluster(3, 1, 280);
    broadcast(cluster, "n1", 0);
    millis(cluster, 5_000);
    cluster.crash("n0");
    cluster.isolate("n0");
    cluster.restart("n0");
    millis(cluster, 5_000);
    cluster.heal();
    millis(cluster, 2_000);
    assertAllHave(cluster, 1);
  }

  @Test
  void a_leaf_that_restarts_recovers_a_value_that_it_received_from_another_leaf() {
    ScriptedCluster cluster = cluster(3, 1, 280);
    millis(cluster, 3_000);
    cluster.isolate("n0");
    broadcast(cluster, "n2", 0);
    millis(cluster, 2_000); // by now n2 suspects the hub, and has sent the value to n1
    assertThat(read(cluster, "n1")).containsExactly(0);

    cluster.crash("n1");
    cluster.heal();
    cluster.restart("n1");
    millis(cluster, 4_000);

    assertAllHave(cluster, 1);
  }

  @Test
  void a_restarted_hub_recovers_a_value_from_a_leaf_after_a_one_way_partition() {
    ScriptedCluster cluster = cluster(3, 1, 280);
    millis(cluster, 3_000);
    broadcast(cluster, "n2", 0);
    millis(cluster, 700); // by now n1 has the value
    cluster.crash("n0");
    cluster.crash("n2");
    cluster.isolateInbound("n1");
    cluster.restart("n0");
    cluster.restart("n2");
    millis(cluster, 5_000); // n0 receives the heartbeats of n1, but its replies are dropped
    cluster.heal();
    millis(cluster, 2_000);

    assertAllHave(cluster, 1);
  }

  /** The delayed message describes the state of a node that has since restarted empty. */
  @Tag("seeded")
  @ParameterizedTest
  @ValueSource(strings = {"from-a-dead-hub", "to-a-dead-hub", "from-a-dead-leaf"})
  void a_delayed_message_from_before_a_restart_does_not_stop_replication(String plan) {
    Seeds.of(Path.of("src/test/resources/late", plan + ".json")).areValid(new HubProgram());
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(ints = {20_000, 1_000_000})
  void large_values_are_replicated_in_messages_of_bounded_length(int bytes) {
    int values = 15_000_000 / bytes; // all values must fit into one read reply
    ScriptedCluster cluster = cluster(2, 1, 280);
    for (int i = 0; i < values; i++) {
      var value = StringNode.valueOf("x".repeat(bytes - 8) + (10_000_000 + i));
      cluster.askNow("n1", new Broadcast(value), BroadcastOk.class);
    }
    cluster.crash("n0");
    millis(cluster, 3_000);
    cluster.restart("n0");
    cluster.takeTrace();
    millis(cluster, 60_000);

    assertThat(cluster.askNow("n0", new Read(), ReadOk.class).messages()).hasSize(values);
    assertThat(cluster.takeTrace())
        .allSatisfy(line -> assertThat(line.length()).isLessThan((1 << 20) + bytes + 1_000));
  }
}
