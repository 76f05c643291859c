package glomers.broadcast.hub;

import static glomers.broadcast.Broadcasts.broadcast;
import static glomers.broadcast.Broadcasts.read;
import static glomers.broadcast.Broadcasts.step;
import static glomers.broadcast.hub.HubClusters.assertAllHave;
import static glomers.broadcast.hub.HubClusters.hubCluster;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.testing.ConnectivityGraph;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that reads are at most 3 s stale, in idle clusters where no traffic reveals a fault. */
class ConnectivityTest {

  private static final Duration MAX_STALENESS = Duration.ofSeconds(3);

  /** Lets each node in turn broadcast at the moment of the partition, and again 3 s later. */
  private static void assertFresh(ConnectivityGraph graph, int roundMillis, int idleMillis) {
    for (String origin : graph.nodes()) {
      ScriptedCluster cluster = hubCluster(graph.nodes().size(), roundMillis);
      cluster.run(Duration.ofMillis(idleMillis));
      graph.applyTo(cluster::partition);
      List<String> reachable = graph.componentOf(origin);
      for (int value = 0; value < 2; value++) {
        broadcast(cluster, origin, value);
        if (value == 0) {
          cluster.run(MAX_STALENESS);
        } else {
          runUntilAllHave(cluster, reachable, value);
        }
        for (String node : reachable) {
          assertThat(read(cluster, node))
              .as("%s to %s in %s, after %d ms", origin, node, graph, idleMillis)
              .contains(value);
        }
      }
    }
  }

  /** Runs for at most 3 s. Ending early saves simulating most of the messages of a bypass. */
  private static void runUntilAllHave(ScriptedCluster cluster, List<String> nodes, int value) {
    int slices = 5;
    for (int i = 0; i < slices; i++) {
      cluster.run(MAX_STALENESS.dividedBy(slices));
      if (nodes.stream().allMatch(node -> read(cluster, node).contains(value))) {
        return;
      }
    }
  }

  private static void assertFresh(List<ConnectivityGraph> graphs, int roundMillis) {
    Random random = new Random(1);
    graphs.forEach(graph -> assertFresh(graph, roundMillis, random.nextInt(2_000, 4_000)));
  }

  /** Rounds of 500 ms are the longest for which the bound is 3 s. */
  @Tag("integration")
  @ParameterizedTest
  @ValueSource(ints = {0, 500})
  void a_value_reaches_all_connected_nodes_in_every_graph_of_up_to_five_nodes(int roundMillis) {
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
        new ConnectivityGraph(List.of("n0", "n1", "n2", "n3", "n4"), links),
        roundMillis,
        /* idleMillis= */ 2_601);
  }

  /** Nodes that start together beat together, which hides the longest waits for a heartbeat. */
  @Tag("integration")
  @ParameterizedTest
  @ValueSource(ints = {0, 500})
  void a_value_crosses_a_chain_of_five_nodes_that_started_at_different_times(int roundMillis) {
    Random random = new Random(1);
    for (int trial = 0; trial < 500; trial++) {
      ScriptedCluster cluster = hubCluster(/* nodes= */ 5, roundMillis);
      for (String node : cluster.names()) {
        cluster.crash(node);
        cluster.restart(node);
        cluster.run(Duration.ofMillis(random.nextLong(Heartbeats.INTERVAL_MILLIS)));
      }
      cluster.run(MAX_STALENESS);
      List<String> chain = new ArrayList<>(cluster.names());
      Collections.shuffle(chain, random);
      for (int i = 0; i + 2 < chain.size(); i++) {
        cluster.partition(List.of(chain.get(i)), chain.subList(i + 2, chain.size()));
      }

      broadcast(cluster, chain.getFirst(), 7);
      cluster.run(MAX_STALENESS);

      assertThat(read(cluster, chain.getLast())).as("trial %d: %s", trial, chain).contains(7);
    }
  }

  @Test
  void a_leaf_that_is_cut_off_only_from_the_hub_receives_values_from_another_leaf() {
    var links = List.of(List.of("n0", "n1"), List.of("n1", "n2"));
    assertFresh(
        new ConnectivityGraph(List.of("n0", "n1", "n2"), links),
        /* roundMillis= */ 250,
        /* idleMillis= */ 1_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 25, 61})
  void a_restarted_leaf_finds_the_only_other_survivor(int size) {
    ScriptedCluster cluster = hubCluster(size);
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
    ScriptedCluster cluster = hubCluster(/* nodes= */ 3);
    cluster.isolateInbound("n0");
    broadcast(cluster, "n1", 0);
    for (int value = 1; value <= 10; value++) {
      broadcast(cluster, "n0", value);
      cluster.run(MAX_STALENESS.dividedBy(10));
    }
    assertThat(read(cluster, "n2")).contains(0);
  }

  @Test
  void leaves_keep_replicating_while_the_hub_is_isolated_and_all_converge_after_healing() {
    ScriptedCluster cluster = hubCluster(/* nodes= */ 25);
    broadcast(cluster, "n3", 0);
    cluster.run(Duration.ofSeconds(2));
    cluster.isolate("n0");
    broadcast(cluster, "n0", 1);
    broadcast(cluster, "n7", 2);
    broadcast(cluster, "n24", 3);
    cluster.run(Duration.ofSeconds(4));

    for (int i = 1; i < 25; i++) {
      assertThat(read(cluster, "n" + i)).containsExactly(0, 2, 3);
    }
    assertThat(read(cluster, "n0")).containsExactly(0, 1);

    cluster.heal();
    cluster.run(Duration.ofSeconds(2));
    assertAllHave(cluster, /* count= */ 4);
  }

  @Test
  void each_side_of_a_partition_keeps_replicating() {
    ScriptedCluster cluster = hubCluster(/* nodes= */ 25);
    List<String> names = new ArrayList<>(cluster.names());
    Collections.shuffle(names, new Random(5));
    List<String> some = names.subList(0, 5);
    List<String> others = names.subList(5, 25);
    cluster.run(Duration.ofSeconds(2));
    cluster.partition(some, others);
    broadcast(cluster, some.getFirst(), 0);
    broadcast(cluster, others.getFirst(), 1);
    cluster.run(Duration.ofSeconds(4));

    assertThat(some).allSatisfy(node -> assertThat(read(cluster, node)).containsExactly(0));
    assertThat(others).allSatisfy(node -> assertThat(read(cluster, node)).containsExactly(1));

    cluster.heal();
    cluster.run(Duration.ofSeconds(2));
    assertAllHave(cluster, /* count= */ 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {37, 250, 500, 1_000})
  void an_idle_side_without_the_hub_replicates_a_value_within_the_guaranteed_time(int roundMillis) {
    Promises promises =
        step("hub").promises(Options.parse(List.of("--round-millis", "" + roundMillis)));
    Duration bound = Duration.ofMillis(Math.max(MAX_STALENESS.toMillis(), 6 * roundMillis));
    assertThat(promises.staleness()).as("3 s, or six rounds if that is longer").contains(bound);

    ScriptedCluster cluster =
        hubCluster(/* nodes= */ 25, roundMillis).latency(Duration.ofMillis(1));
    broadcast(cluster, "n0", 0);
    broadcast(cluster, "n8", 1);
    cluster.run(Duration.ofSeconds(10));
    List<String> side = List.of("n4", "n5", "n8", "n10", "n12", "n16", "n20", "n24");
    List<String> others = new ArrayList<>(cluster.names());
    others.removeAll(side);
    cluster.partition(side, others);

    broadcast(cluster, "n8", 2);
    cluster.run(bound);

    assertThat(side).allSatisfy(node -> assertThat(read(cluster, node)).containsExactly(0, 1, 2));
  }
}
