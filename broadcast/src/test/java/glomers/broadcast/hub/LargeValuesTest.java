package glomers.broadcast.hub;

import static glomers.broadcast.hub.HubClusters.LATENCY;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.broadcast.Broadcasts;
import glomers.broadcast.hub.HubMessage.Values;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.ReadOk;
import glomers.core.message.WireSize;
import glomers.core.testing.MessageRecorder;
import glomers.core.testing.MessageRecorder.Recorded;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.StringNode;

/** Checks how a cluster catches up on many chunks. */
final class LargeValuesTest {

  /** Makes a value fill one chunk. */
  private static final String PADDING = "x".repeat(70_000);

  private final MessageRecorder sent = new MessageRecorder();
  private final ScriptedCluster cluster =
      ScriptedCluster.of(
              sent.in(Broadcasts.hub()),
              /* nodes= */ 5,
              /* seed= */ 1,
              "--max-message-bytes",
              "" + PADDING.length())
          .latency(LATENCY);

  /** At a latency of 1,500 ms, every chunk takes longer than its timeout. */
  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"n0, 100, 1", "n2, 100, 1", "n0, 1500, 2", "n2, 1500, 2"})
  void a_restarted_node_receives_each_chunk_once_or_twice_on_a_slow_network(
      String node, int latencyMillis, int maxCopies) {
    broadcast("n1", /* count= */ 10);
    cluster.run(Duration.ofSeconds(5));
    cluster.latency(Duration.ofMillis(latencyMillis));
    sent.clear();
    cluster.crash(node);
    cluster.restart(node);
    cluster.run(Duration.ofSeconds(60));

    assertThat(countAt(node)).isEqualTo(10);
    long chunks =
        sent.ofType(Values.class).stream().filter(reply -> !reply.segments().isEmpty()).count();
    assertThat(chunks).isBetween(10L, 10L * maxCopies);
  }

  @Test
  void a_hub_downloads_from_all_leaves_after_a_single_heartbeat() {
    cluster.names().forEach(cluster::isolate);
    cluster.names().forEach(node -> broadcast(node, /* count= */ 1));
    cluster.run(Duration.ofMillis(1_150));
    cluster.heal();
    cluster.run(Duration.ofMillis(1_400));

    assertThat(countAt("n0")).isEqualTo(5);
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(ints = {20_000, 1_000_000})
  void large_values_are_replicated_in_messages_of_bounded_length(int bytes) {
    int values = 15_000_000 / bytes; // all values must fit into one read reply
    ScriptedCluster pair =
        ScriptedCluster.of(sent.in(Broadcasts.hub()), /* nodes= */ 2, /* seed= */ 1)
            .latency(LATENCY);
    for (int i = 0; i < values; i++) {
      var value = StringNode.valueOf("x".repeat(bytes - 8) + (10_000_000 + i));
      pair.askNow("n1", new Broadcast(value), BroadcastOk.class);
    }
    pair.crash("n0");
    pair.run(Duration.ofSeconds(3));
    pair.restart("n0");
    sent.clear();
    pair.run(Duration.ofSeconds(60));

    assertThat(pair.askNow("n0", new Read(), ReadOk.class).messages()).hasSize(values);
    assertThat(sent.all())
        .map(Recorded::wireBytes)
        .isNotEmpty()
        .allSatisfy(
            size -> assertThat(size).isLessThan(WireSize.MAX_MESSAGE_BYTES + bytes + 1_000));
  }

  private void broadcast(String node, int count) {
    for (int index = 0; index < count; index++) {
      var value = StringNode.valueOf(node + index + PADDING);
      cluster.askNow(node, new Broadcast(value), BroadcastOk.class);
    }
  }

  private int countAt(String node) {
    return cluster.askNow(node, new Read(), ReadOk.class).messages().size();
  }
}
