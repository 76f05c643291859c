package glomers.broadcast.hub;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.broadcast.Broadcasts;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.ReadOk;
import glomers.core.testing.SlowNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Runs {@code hub} with a distant hub or leaf, while all nodes keep broadcasting. */
final class SlowNodeTest {

  private static final int INTERVAL_MILLIS = 250;

  /** Values of 70,000 bytes need downloads, but stay below the limit of a chunk per round trip. */
  @ParameterizedTest(name = "{0} at {1} ms, {2} bytes")
  @CsvSource({
    "n0, 400, 1, 1500",
    "n2, 400, 1, 1500",
    "n0, 1500, 1, 4000",
    "n2, 1500, 1, 4000",
    "n0, 400, 70000, 4000",
    "n2, 400, 70000, 4000"
  })
  void all_values_reach_all_nodes(String name, int latencyMillis, int bytes, int withinMillis) {
    var slow = new SlowNode(name, Duration.ofMillis(latencyMillis));
    var cluster = ScriptedCluster.of(slow.in(Broadcasts.hub()), /* nodes= */ 3, /* seed= */ 1);

    List<JsonNode> first = broadcastEverywhere(cluster, bytes);
    for (int i = 0; i < withinMillis / INTERVAL_MILLIS; i++) {
      cluster.run(Duration.ofMillis(INTERVAL_MILLIS));
      broadcastEverywhere(cluster, bytes);
    }

    for (String node : cluster.names()) {
      var values = cluster.askNow(node, new Read(), ReadOk.class).messages();
      assertThat(first).map(values::contains).as(node).containsOnly(true);
    }
  }

  private static List<JsonNode> broadcastEverywhere(ScriptedCluster cluster, int bytes) {
    return cluster.names().stream().map(node -> broadcast(cluster, node, bytes)).toList();
  }

  private static JsonNode broadcast(ScriptedCluster cluster, String node, int bytes) {
    JsonNode value = StringNode.valueOf(node + cluster.now() + "x".repeat(bytes));
    cluster.askNow(node, new Broadcast(value), BroadcastOk.class);
    return value;
  }
}
