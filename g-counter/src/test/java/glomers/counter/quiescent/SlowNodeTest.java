package glomers.counter.quiescent;

import static glomers.counter.Counters.add;
import static glomers.counter.Counters.readAll;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.core.testing.SlowNode;
import glomers.counter.Counters;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code quiescent} with a distant n0, while the other nodes keep adding. */
final class SlowNodeTest {

  private static final int DISTANT_DELTA = 1_000_000;

  @ParameterizedTest(name = "{0} nodes, {1} ms")
  @CsvSource({"3, 400", "5, 400", "5, 1500"})
  void additions_spread_in_both_directions_and_the_cluster_then_stops_sending(
      int nodes, int latencyMillis) {
    var slow = new SlowNode("n0", Duration.ofMillis(latencyMillis));
    var cluster = ScriptedCluster.of(slow.in(Counters.quiescent()), nodes, /* seed= */ 1);

    add(cluster, "n0", DISTANT_DELTA);
    for (int i = 0; i < 40; i++) {
      cluster.names().stream().skip(1).forEach(node -> add(cluster, node, 1));
      cluster.run(Duration.ofMillis(100));
    }
    assertThat(readAll(cluster)).allMatch(value -> value > DISTANT_DELTA);

    cluster.run(Duration.ofSeconds(10));
    assertThat(readAll(cluster)).containsOnly(DISTANT_DELTA + 40L * (nodes - 1));
    cluster.takeTrace();
    cluster.run(Duration.ofSeconds(10));
    assertThat(cluster.takeTrace()).isEmpty();
  }
}
