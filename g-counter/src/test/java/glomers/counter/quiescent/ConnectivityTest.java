package glomers.counter.quiescent;

import static glomers.counter.Counters.add;
import static glomers.counter.Counters.clusterOf;
import static glomers.counter.Counters.read;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.testing.ConnectivityGraph;
import glomers.counter.Counters;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the last step's declared guarantees in partitions of every shape. */
final class ConnectivityTest {

  private static final Promises PROMISES = Counters.quiescent().promises(Options.parse(List.of()));
  private static final Duration STALENESS = PROMISES.staleness().orElseThrow();

  @Tag("integration")
  @Test
  void the_guarantees_hold_on_every_graph_of_up_to_five_nodes() {
    assertThat(ConnectivityGraph.all()).allSatisfy(ConnectivityTest::checkGuarantees);
  }

  /** Lets each node write in turn, in an idle cluster that has not yet noticed the partition. */
  private static void checkGuarantees(ConnectivityGraph graph) {
    ScriptedCluster cluster = idleCluster(graph.nodes().size());
    int writes = 0;
    for (String writer : graph.nodes()) {
      graph.applyTo(cluster::partition);
      writes++;
      add(cluster, writer, 1);
      cluster.run(STALENESS);
      assertReads(cluster, graph.componentOf(writer), writes);

      cluster.heal();
      cluster.run(PROMISES.recovery());
      assertReads(cluster, graph.nodes(), writes);
    }

    // Concurrent adds spread more slowly, because each of them resets the lists.
    graph.applyTo(cluster::partition);
    graph.nodes().forEach(node -> add(cluster, node, 1));
    cluster.run(STALENESS);
    for (String node : graph.nodes()) {
      assertReads(cluster, List.of(node), writes + graph.componentOf(node).size());
    }
  }

  @ParameterizedTest(name = "{0} nodes")
  @ValueSource(ints = {9, 25})
  void two_nodes_that_are_partitioned_from_a_large_cluster_stay_fresh(int size) {
    ScriptedCluster cluster = idleCluster(size);
    List<String> pair = cluster.names().subList(size - 2, size);
    String writer = pair.getLast();
    for (int writes = 1; writes <= 5; writes++) {
      cluster.partition(pair, cluster.names().subList(0, size - 2));
      add(cluster, writer, 1);
      cluster.run(STALENESS);
      assertReads(cluster, pair, writes);
      cluster.heal();
      cluster.run(PROMISES.recovery());
    }
  }

  private static ScriptedCluster idleCluster(int size) {
    ScriptedCluster cluster = clusterOf("quiescent", size).latency(PROMISES.longestLatency());
    cluster.run(PROMISES.recovery());
    return cluster;
  }

  private static void assertReads(ScriptedCluster cluster, List<String> nodes, int expected) {
    for (String node : nodes) {
      assertThat(read(cluster, node)).as("the read at %s", node).isEqualTo(expected);
    }
  }
}
