package glomers.broadcast;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.ReadOk;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.StringNode;

/** Checks how a node catches up on many chunks. Each value here fills one chunk. */
class HubBacklogTest {

  private static final String PADDING = "x".repeat(70_000);

  private final ScriptedCluster cluster =
      ScriptedCluster.of(new HubProgram(), 5, 1, "--max-message-bytes", "" + PADDING.length())
          .latency(Duration.ofMillis(100));

  private void broadcast(String node, int count) {
    for (int index = 0; index < count; index++) {
      var value = StringNode.valueOf(node + index + PADDING);
      cluster.askNow(node, new Broadcast(value), BroadcastOk.class);
    }
  }

  private int countAt(String node) {
    return cluster.askNow(node, new Read(), ReadOk.class).messages().size();
  }

  private long takeChunkCount() {
    return cluster.takeTrace().stream().filter(line -> line.length() > PADDING.length()).count();
  }

  /** At a latency of 1,500 ms, every chunk takes longer than its timeout. */
  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"n0, 100, 1", "n2, 100, 1", "n0, 1500, 2", "n2, 1500, 2"})
  void a_restarted_node_receives_each_chunk_once_or_twice_on_a_slow_network(
      String node, int latencyMillis, int maxCopies) {
    broadcast("n1", 10);
    cluster.run(Duration.ofSeconds(5));
    cluster.latency(Duration.ofMillis(latencyMillis));
    cluster.takeTrace();
    cluster.crash(node);
    cluster.restart(node);
    cluster.run(Duration.ofSeconds(60));

    assertThat(countAt(node)).isEqualTo(10);
    assertThat(takeChunkCount()).isBetween(10L, 10L * maxCopies);
  }

  @Test
  void a_large_value_reaches_the_hub_in_one_message() {
    broadcast("n1", 1);
    cluster.run(Duration.ofMillis(101));

    assertThat(countAt("n0")).isOne();
  }

  @Test
  void a_hub_downloads_from_all_leaves_after_a_single_heartbeat() {
    cluster.names().forEach(cluster::isolate);
    cluster.names().forEach(node -> broadcast(node, 1));
    cluster.run(Duration.ofMillis(1_150));
    cluster.heal();
    cluster.run(Duration.ofMillis(1_400));

    assertThat(countAt("n0")).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({"n1 n2 n3", "n1 n2 n4", "n1 n3 n4", "n2 n3 n4"})
  void a_download_continues_from_the_last_source_that_is_still_reachable(String crashed) {
    broadcast("n1", 10);
    cluster.run(Duration.ofSeconds(5));
    cluster.crash("n0");
    cluster.restart("n0");
    cluster.run(Duration.ofMillis(1_550)); // all leaves have offered their values
    List.of(crashed.split(" ")).forEach(cluster::crash);
    assertThat(countAt("n0")).isZero();
    cluster.run(Duration.ofMillis(3_000));

    assertThat(countAt("n0")).isPositive();
  }

  @Test
  void a_long_download_does_not_hold_back_the_values_of_another_source() {
    cluster.isolate("n0");
    cluster.isolate("n1");
    broadcast("n1", 30);
    broadcast("n4", 1);
    cluster.run(Duration.ofMillis(1_150));
    cluster.heal();
    cluster.partition(List.of("n1"), List.of("n2", "n3", "n4"));
    cluster.run(Duration.ofSeconds(3));

    var values = cluster.askNow("n0", new Read(), ReadOk.class).messages();
    assertThat(values).extracting(value -> value.asString().substring(0, 2)).contains("n4");
  }

  @Test
  void a_late_chunk_does_not_start_a_second_download() {
    broadcast("n1", 20);
    cluster.run(Duration.ofSeconds(8));
    cluster.takeTrace();
    cluster.crash("n2");
    cluster.restart("n2");
    cluster.run(Duration.ofMillis(250)); // n2 has requested the first chunk
    cluster.pause("n0");
    cluster.run(Duration.ofSeconds(2));
    cluster.resume("n0");
    cluster.run(Duration.ofSeconds(8));

    assertThat(countAt("n2")).isEqualTo(20);
    assertThat(takeChunkCount()).isEqualTo(21);
  }
}
