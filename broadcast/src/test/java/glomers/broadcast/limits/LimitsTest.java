package glomers.broadcast.limits;

import static glomers.broadcast.Broadcasts.broadcast;
import static glomers.broadcast.Broadcasts.clusterOf;
import static glomers.broadcast.Broadcasts.driverOf;
import static glomers.broadcast.Broadcasts.read;
import static glomers.broadcast.Broadcasts.step;
import static glomers.broadcast.Broadcasts.valuesAt;
import static glomers.core.testing.Errors.assertError;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.ReadOk;
import glomers.core.message.BroadcastVerbs.Topology;
import glomers.core.message.BroadcastVerbs.TopologyOk;
import glomers.core.message.ErrorCode;
import glomers.core.message.Message;
import glomers.core.testing.NodeDriver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.StringNode;

/** A full node refuses its clients' values, and the cluster recovers from any partition. */
final class LimitsTest {

  /** Far more large writes than fit into a node. Ends a test if the limit is broken. */
  private static final int MAX_WRITES = 1_000;

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"list", "flood", "retry", "batch", "gossip", "star", "hub"})
  void nodes_that_all_fill_up_during_a_partition_recover(String step) {
    for (int nodes = 2; nodes <= 5; nodes++) {
      long seed = nodes;
      SplittableRandom random = new SplittableRandom(seed);
      ScriptedCluster cluster =
          ScriptedCluster.of(step(step), nodes, seed, "--max-memory-mib", "1");
      cluster.names().forEach(cluster::isolate);
      List<JsonNode> accepted = new ArrayList<>();
      for (String node : cluster.names()) {
        fill(cluster, node, random, accepted);
      }
      cluster.run(Duration.ofSeconds(1));
      cluster.heal();
      cluster.run(Duration.ofSeconds(8));

      if (step.equals("list") || step.equals("flood")) { // these never resend an old value
        broadcast(cluster, "n1", -1);
        cluster.run(Duration.ofSeconds(1));
        accepted = List.of(IntNode.valueOf(-1));
      }
      for (String node : step.equals("list") ? List.of("n1") : cluster.names()) {
        var values = cluster.askNow(node, new Read(), ReadOk.class).messages();
        assertThat(values.containsAll(accepted)).as("%s, seed %d", node, seed).isTrue();
      }
    }
  }

  /** Broadcasts strings at a node until it refuses one. */
  private static void fill(
      ScriptedCluster cluster, String node, SplittableRandom random, List<JsonNode> accepted) {
    for (int i = 0; i < MAX_WRITES; i++) {
      JsonNode value =
          StringNode.valueOf(accepted.size() + "x".repeat(random.nextInt(10_000, 40_000)));
      var call = cluster.ask(node, new Broadcast(value), BroadcastOk.class);
      if (!call.isOk()) {
        assertThat(call.error().is(ErrorCode.TEMPORARILY_UNAVAILABLE)).isTrue();
        return;
      }
      accepted.add(value);
    }
    throw new AssertionError(node + " refused none of " + MAX_WRITES + " writes");
  }

  @Tag("integration")
  @Test
  void two_neighbors_whose_pending_calls_exceed_the_limit_acknowledge_each_other() {
    ScriptedCluster cluster = clusterOf("retry", /* nodes= */ 4, "--max-memory-mib", "1");
    Map<String, List<String>> line =
        Map.of(
            "n0",
            List.of("n1"),
            "n1",
            List.of("n0", "n2"),
            "n2",
            List.of("n1", "n3"),
            "n3",
            List.of("n2"));
    cluster.names().forEach(node -> cluster.askNow(node, new Topology(line), TopologyOk.class));
    cluster.partition(List.of("n1"), List.of("n2"));
    int count = 5_400; // a pending call takes seven times the memory of its value
    for (int value = 0; value < count; value++) {
      broadcast(cluster, value % 2 == 0 ? "n0" : "n3", value);
      cluster.run(Duration.ofNanos(1_000));
    }
    cluster.heal();
    cluster.run(Duration.ofSeconds(1));

    assertThat(cluster.names())
        .allSatisfy(node -> assertThat(read(cluster, node).size()).isEqualTo(count));
  }

  @Test
  void retry_refuses_values_while_its_pending_calls_fill_the_memory() {
    ScriptedCluster cluster = clusterOf("retry", /* nodes= */ 2, "--max-memory-mib", "1");
    cluster.isolate("n1");

    // 1 MiB holds about 10,000 integers, but only 1,000 pending calls.
    for (int i = 0; i < 1_500; i++) {
      cluster.ask("n0", new Broadcast(IntNode.valueOf(i)), BroadcastOk.class);
    }
    var refused = cluster.ask("n0", new Broadcast(IntNode.valueOf(-1)), BroadcastOk.class);
    assertThat(refused.error().is(ErrorCode.TEMPORARILY_UNAVAILABLE)).isTrue();

    cluster.heal();
    cluster.run(Duration.ofSeconds(1));
    broadcast(cluster, "n0", -1);
  }

  /** Only n1 keeps running, which is cheaper to simulate than a partition. */
  @Tag("integration")
  @ParameterizedTest(name = "{0} nodes, {1} MiB")
  @CsvSource({"250, 96", "25, 1"})
  void the_unanswered_pulls_of_an_isolated_leaf_do_not_make_it_refuse_values(
      int nodes, String mib) {
    ScriptedCluster cluster = clusterOf("hub", nodes, "--max-memory-mib", mib);
    for (int i = 0; i < nodes; i++) {
      broadcast(cluster, "n" + i, i);
    }
    cluster.run(Duration.ofMillis(300));
    cluster.names().stream().filter(node -> !node.equals("n1")).forEach(cluster::crash);

    for (int i = 1; i <= 500; i++) {
      cluster.run(Duration.ofMillis(50));
      broadcast(cluster, "n1", -i);
    }

    assertThat(read(cluster, "n1")).hasSize(nodes + 500);
  }

  @Test
  void values_that_arrive_in_replies_do_not_use_the_share_of_the_own_clients() {
    ScriptedCluster cluster = clusterOf("hub", /* nodes= */ 5, "--max-memory-mib", "1");
    List<JsonNode> accepted = new ArrayList<>();
    cluster.isolate("n4");
    List.of("n0", "n1").forEach(node -> fill(cluster, node, new SplittableRandom(1), accepted));
    cluster.run(Duration.ofSeconds(1));
    cluster.heal();
    cluster.run(Duration.ofSeconds(3));

    broadcast(cluster, "n4", 7);

    assertThat(cluster.askNow("n4", new Read(), ReadOk.class).messages().size())
        .isEqualTo(accepted.size() + 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "flood", "retry", "batch", "gossip", "star", "hub"})
  void a_full_node_refuses_a_value_and_its_duplicate_but_acknowledges_a_stored_value_again(
      String step) {
    NodeDriver node = driverOf(step, "n0", /* nodes= */ 1, "--max-memory-mib", "1");
    Message<?> stored = node.submit(bulky("stored"));
    Message<?> refused = node.submit(bulky("refused"));

    assertError(node.replyTo(refused), ErrorCode.TEMPORARILY_UNAVAILABLE);
    assertError(node.retry(refused), ErrorCode.TEMPORARILY_UNAVAILABLE);
    assertThat(node.retry(stored)).isEqualTo(new BroadcastOk());
    assertThat(valuesAt(node).size()).isOne();
  }

  /** Returns the broadcast of a short value that counts as 0.6 MiB of memory. */
  private static Broadcast bulky(String name) {
    ArrayNode value = JsonNodeFactory.instance.arrayNode().add(name);
    IntStream.range(0, 4_000).forEach(_ -> value.addArray());
    return new Broadcast(value);
  }
}
