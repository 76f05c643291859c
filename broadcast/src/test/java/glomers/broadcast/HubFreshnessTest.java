package glomers.broadcast;

import static glomers.broadcast.Broadcasts.broadcast;
import static glomers.broadcast.Broadcasts.read;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.core.testing.ConnectivityGraph;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that reads are at most 3 s stale, in idle clusters where no traffic reveals a fault. */
class HubFreshnessTest {

  private static final Duration MAX_STALENESS = Duration.ofSeconds(3);

  private static ScriptedCluster cluster(int size, int roundMillis) {
    return ScriptedCluster.of(new HubProgram(), size, 1, "--round-millis", "" + roundMillis)
        .latency(Duration.ofMillis(100));
  }

  /** Lets each node in turn broadcast at the moment of the partition, and again 3 s later. */
  private static void assertFresh(ConnectivityGraph graph, int roundMillis, int idleMillis) {
    for (String origin : graph.nodes()) {
      ScriptedCluster cluster = cluster(graph.nodes().size(), roundMillis);
      cluster.run(Duration.ofMillis(idleMillis));
      graph.applyTo(cluster::partition);
      for (int value = 0; value < 2; value++) {
        broadcast(cluster, origin, value);
        cluster.run(MAX_STALENESS);
        for (String node : graph.componentOf(origin)) {
          assertThat(read(cluster, node))
              .as("%s to %s in %s, after %d ms", origin, node, graph, idleMillis)
              .contains(value);
        }
      }
    }
  }

  private static void assertFresh(List<ConnectivityGraph> graphs, int roundMillis) {
    Random random = new Random(1);
    graphs.forEach(graph -> assertFresh(graph, roundMillis, random.nextInt(2_000, 4_000)));
  }

  @Tag("integration")
  @Test
  void a_value_reaches_all_connected_nodes_in_a_sample_of_graphs() {
    assertFresh(ConnectivityGraph.sample(20), 250);
  }

  /** Rounds of 500 ms are the longest for which the bound is 3 s. */
  @Tag("integration")
  @ParameterizedTest
  @ValueSource(ints = {0, 500})
  void a_value_reaches_all_connected_nodes_in_every_graph(int roundMillis) {
    assertFresh(ConnectivityGraph.all(), roundMillis);
  }

  /**
   * The chain forms just after a heartbeat's reply, so the leaves notice it as late as possible.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 500})
  void a_value_crosses_a_chain_that_has_the_hub_in_the_middle(int roundMillis) {
    var links =
        List.of(List.of("n1", "n4"), List.of("n0", "n4"), List.of("n0", "n3"), List.of("n2", "n3"));
    assertFresh(
        new ConnectivityGraph(List.of("n0", "n1", "n2", "n3", "n4"), links), roundMillis, 2_601);
  }

  @Test
  void a_leaf_that_is_cut_off_only_from_the_hub_receives_values_from_another_leaf() {
    var links = List.of(List.of("n0", "n1"), List.of("n1", "n2"));
    assertFresh(new ConnectivityGraph(List.of("n0", "n1", "n2"), links), 250, 1_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 25, 61})
  void a_restarted_leaf_finds_the_only_other_survivor(int size) {
    ScriptedCluster cluster = cluster(size, 250);
    String survivor = cluster.names().getLast();
    String restarted = cluster.names().get(size - 2);
    cluster.names().subList(0, size - 2).forEach(cluster::crash);
    broadcast(cluster, survivor, 7);
    for (int restart = 0; restart < 6; restart++) {
      cluster.crash(restarted);
      cluster.restart(restarted);
      cluster.run(MAX_STALENESS);
      assertThat(read(cluster, restarted)).containsExactly(7);
    }
  }

  @Test
  void leaves_bypass_a_hub_that_sends_but_does_not_receive() {
    ScriptedCluster cluster = cluster(3, 250);
    cluster.isolateInbound("n0");
    broadcast(cluster, "n1", 0);
    for (int value = 1; value <= 10; value++) {
      broadcast(cluster, "n0", value);
      cluster.run(MAX_STALENESS.dividedBy(10));
    }
    assertThat(read(cluster, "n2")).contains(0);
  }
}
