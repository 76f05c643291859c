package glomers.broadcast;

import static glomers.broadcast.Broadcasts.broadcast;
import static glomers.broadcast.Broadcasts.driverOf;
import static glomers.broadcast.Broadcasts.read;
import static glomers.broadcast.Broadcasts.step;
import static glomers.broadcast.Broadcasts.valuesAt;
import static glomers.core.testing.NodeDriver.to;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Topology;
import glomers.core.message.BroadcastVerbs.TopologyOk;
import glomers.core.node.NodeProgram;
import glomers.core.testing.NodeDriver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.IntNode;

/** Shows what each step adds to the previous one, and what breaks it. */
final class StepsTest {

  private static final NodeProgram<?, ?> LIST = step("list");
  private static final NodeProgram<?, ?> FLOOD = step("flood");
  private static final NodeProgram<?, ?> RETRY = step("retry");
  private static final NodeProgram<?, ?> BATCH = step("batch");
  private static final NodeProgram<?, ?> GOSSIP = step("gossip");
  private static final NodeProgram<?, ?> STAR = step("star");
  private static final NodeProgram<?, ?> HUB = step("hub");

  private static void seconds(ScriptedCluster cluster, int seconds) {
    cluster.run(Duration.ofSeconds(seconds));
  }

  /** Broadcasts a value at n1, and returns what n2 reads. */
  private static List<Integer> elsewhereAfterBroadcast(NodeProgram<?, ?> step) {
    ScriptedCluster cluster = ScriptedCluster.of(step, /* nodes= */ 3, /* seed= */ 1);
    broadcast(cluster, "n1", 7);
    seconds(cluster, 10);
    return read(cluster, "n2");
  }

  /** Broadcasts a value at n1 during a partition, and returns what n2 reads after it heals. */
  private static List<Integer> elsewhereAfterPartition(NodeProgram<?, ?> step) {
    ScriptedCluster cluster = ScriptedCluster.of(step, /* nodes= */ 3, /* seed= */ 1);
    cluster.isolate("n1");
    broadcast(cluster, "n1", 7);
    seconds(cluster, 3);
    cluster.heal();
    seconds(cluster, 10);
    return read(cluster, "n2");
  }

  /** Restarts n2 after it has received a value, and returns what it reads. */
  private static List<Integer> afterRestart(NodeProgram<?, ?> step) {
    ScriptedCluster cluster = ScriptedCluster.of(step, /* nodes= */ 3, /* seed= */ 1);
    broadcast(cluster, "n1", 7);
    seconds(cluster, 10);
    cluster.crash("n2");
    seconds(cluster, 1);
    cluster.restart("n2");
    seconds(cluster, 10);
    return read(cluster, "n2");
  }

  /** Measures messages per value with 25 nodes, a value every 20 ms and 100 ms of latency. */
  private static double messagesPerValue(NodeProgram<?, ?> step, int values) {
    ScriptedCluster cluster =
        ScriptedCluster.of(step, /* nodes= */ 25, /* seed= */ 1).latency(Duration.ofMillis(100));
    seconds(cluster, 3);
    long before = cluster.messagesBetweenNodes();
    for (int i = 0; i < values; i++) {
      broadcast(cluster, "n" + i % 25, i);
      cluster.run(Duration.ofMillis(20));
    }
    return (cluster.messagesBetweenNodes() - before) / (double) values;
  }

  @Test
  void the_list_step_keeps_a_value_on_one_node_and_flooding_reaches_all_nodes() {
    assertThat(elsewhereAfterBroadcast(LIST)).isEmpty();
    assertThat(elsewhereAfterBroadcast(FLOOD)).containsExactly(7);
  }

  @Test
  void a_partition_loses_a_flooded_value_but_only_delays_the_later_steps() {
    assertThat(elsewhereAfterPartition(FLOOD)).isEmpty();
    assertThat(elsewhereAfterPartition(RETRY)).containsExactly(7);
    assertThat(elsewhereAfterPartition(BATCH)).containsExactly(7);
    assertThat(elsewhereAfterPartition(GOSSIP)).containsExactly(7);
    assertThat(elsewhereAfterPartition(STAR)).containsExactly(7);
    assertThat(elsewhereAfterPartition(HUB)).containsExactly(7);
  }

  @Test
  void a_restarted_node_recovers_its_values_with_gossip_but_not_with_retries() {
    assertThat(afterRestart(RETRY)).isEmpty();
    assertThat(afterRestart(BATCH)).isEmpty();
    assertThat(afterRestart(GOSSIP)).containsExactly(7);
    assertThat(afterRestart(STAR)).containsExactly(7);
    assertThat(afterRestart(HUB)).containsExactly(7);
  }

  @Tag("integration")
  @Test
  void gossip_sends_far_fewer_messages_than_retries_and_the_hub_sends_fewer_still() {
    double retry = messagesPerValue(RETRY, /* values= */ 25); // every value costs the same
    double gossip = messagesPerValue(GOSSIP, /* values= */ 200);
    double hub = messagesPerValue(HUB, /* values= */ 200);
    assertThat(gossip).isLessThan(retry / 3);
    assertThat(hub).isLessThan(0.75 * gossip);
  }

  @Tag("integration")
  @Test
  void batches_in_a_star_need_far_fewer_messages_than_retries() {
    double retry = messagesPerValue(RETRY, /* values= */ 25);
    assertThat(messagesPerValue(BATCH, /* values= */ 200)).isLessThan(retry / 5);
  }

  @Test
  void gossip_stops_once_all_nodes_have_converged() {
    ScriptedCluster cluster = ScriptedCluster.of(GOSSIP, /* nodes= */ 5, /* seed= */ 1);
    broadcast(cluster, "n1", 7);
    seconds(cluster, 10);
    long before = cluster.messagesBetweenNodes();
    seconds(cluster, 600);
    assertThat(cluster.messagesBetweenNodes()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "flood", "retry", "batch", "gossip", "star", "hub"})
  void a_single_node_stores_each_json_value_once(String step) {
    NodeDriver node = driverOf(step, "n0", /* nodes= */ 1);
    JsonNode value = JsonMapper.shared().readTree("{\"a\":[1,null,true]}");
    assertThat(node.ask(new Topology(Map.of()))).isEqualTo(new TopologyOk());
    assertThat(node.ask(new Broadcast(value))).isEqualTo(new BroadcastOk());
    assertThat(node.ask(new Broadcast(value))).isEqualTo(new BroadcastOk());
    node.advance(Duration.ofSeconds(10));

    assertThat(valuesAt(node)).containsExactly(value);
    assertThat(node.takeSent()).isEmpty();
  }

  @Test
  void flooding_forwards_a_value_once_to_each_neighbor_except_its_sender() {
    NodeDriver node = driverOf("flood", "n1", /* nodes= */ 4);
    var forward = new FloodNode.Forward(IntNode.valueOf(7));
    node.ask(new Topology(Map.of("n1", List.of("n0", "n2"))));
    node.receive("n0", forward);
    node.receive("n2", forward);

    assertThat(node.takeSent()).containsExactly(to("n2", forward));
  }
}
