package glomers.broadcast.hub;

import static glomers.broadcast.Broadcasts.broadcast;
import static glomers.broadcast.Broadcasts.read;
import static glomers.broadcast.Broadcasts.step;
import static glomers.broadcast.hub.HubClusters.LATENCY;
import static glomers.broadcast.hub.HubClusters.assertAllHave;
import static glomers.broadcast.hub.HubClusters.hubCluster;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.junit.Seeds;
import glomers.bench.script.ScriptedCluster;
import glomers.broadcast.Broadcasts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster converges after faults, and a node without a disk recovers its values from peers. */
final class RecoveryTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void a_restarted_hub_replicates_as_quickly_as_before(int seed) {
    ScriptedCluster cluster =
        ScriptedCluster.of(step("hub"), /* nodes= */ 2, seed).latency(LATENCY);
    broadcast(cluster, "n1", 0);
    cluster.run(Duration.ofSeconds(2));
    cluster.crash("n0");
    cluster.restart("n0");
    cluster.run(Duration.ofMillis(500));
    broadcast(cluster, "n1", 1);
    cluster.run(Duration.ofMillis(500));
    broadcast(cluster, "n0", 2);
    cluster.run(Duration.ofMillis(500));
    assertThat(read(cluster, "n1")).containsExactly(0, 1, 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n0", "n1", "n3"})
  void a_node_that_restarts_in_a_quiet_cluster_soon_receives_all_values(String victim) {
    ScriptedCluster cluster = hubCluster(/* nodes= */ 4);
    for (int i = 0; i < 8; i++) {
      broadcast(cluster, "n" + i % 4, i);
    }
    cluster.run(Duration.ofSeconds(5));
    cluster.crash(victim);
    cluster.run(Duration.ofSeconds(5));
    cluster.restart(victim);
    cluster.run(Duration.ofSeconds(2));
    assertAllHave(cluster, /* count= */ 8);
  }

  @Test
  void a_hub_that_restarts_during_a_partition_receives_all_values_after_healing() {
    ScriptedCluster cluster = hubCluster(/* nodes= */ 3);
    broadcast(cluster, "n1", 0);
    cluster.run(Duration.ofSeconds(5));
    cluster.crash("n0");
    cluster.isolate("n0");
    cluster.restart("n0");
    cluster.run(Duration.ofSeconds(5));
    cluster.heal();
    cluster.run(Duration.ofSeconds(2));
    assertAllHave(cluster, /* count= */ 1);
  }

  @Test
  void a_leaf_that_restarts_recovers_a_value_that_it_received_from_another_leaf() {
    ScriptedCluster cluster = hubCluster(/* nodes= */ 3);
    cluster.run(Duration.ofSeconds(3));
    cluster.isolate("n0");
    broadcast(cluster, "n2", 0);
    cluster.run(Duration.ofSeconds(2)); // by now n2 suspects the hub, and has sent the value to n1
    assertThat(read(cluster, "n1")).containsExactly(0);

    cluster.crash("n1");
    cluster.heal();
    cluster.restart("n1");
    cluster.run(Duration.ofSeconds(4));

    assertAllHave(cluster, /* count= */ 1);
  }

  @Test
  void a_restarted_hub_recovers_a_value_from_a_leaf_after_a_one_way_partition() {
    ScriptedCluster cluster = hubCluster(/* nodes= */ 3);
    cluster.run(Duration.ofSeconds(3));
    broadcast(cluster, "n2", 0);
    cluster.run(Duration.ofMillis(700)); // by now n1 has the value
    cluster.crash("n0");
    cluster.crash("n2");
    cluster.isolateInbound("n1");
    cluster.restart("n0");
    cluster.restart("n2");
    cluster.run(
        Duration.ofSeconds(5)); // n0 receives the heartbeats of n1, but its replies are dropped
    cluster.heal();
    cluster.run(Duration.ofSeconds(2));

    assertAllHave(cluster, /* count= */ 1);
  }

  /** The delayed message describes the state of a node that has since restarted empty. */
  @Tag("seeded")
  @ParameterizedTest
  @ValueSource(strings = {"from-a-dead-hub", "to-a-dead-hub", "from-a-dead-leaf"})
  void a_delayed_message_from_before_a_restart_does_not_stop_replication(String plan) {
    Seeds.of(Path.of("src/test/resources/late", plan + ".json")).areValid(Broadcasts.hub());
  }

  @Tag("seeded")
  @ParameterizedTest
  @ValueSource(ints = {2, 5, 25})
  void nothing_is_lost_or_invented_under_partitions_loss_and_duplication(int size) {
    for (int seed = 0; seed < Seeds.times(50 / size); seed++) {
      ScriptedCluster cluster =
          ScriptedCluster.of(step("hub"), size, seed)
              .latency(LATENCY)
              .linkFaults(/* loss= */ 0.2, /* duplication= */ 0.2);
      Random random = new Random(seed);
      int values = 0;
      for (int phase = 0; phase < 4; phase++) {
        List<String> names = new ArrayList<>(cluster.names());
        Collections.shuffle(names, random);
        int split = 1 + random.nextInt(size - 1);
        cluster.partition(names.subList(0, split), names.subList(split, size));
        for (int i = 0; i < 30; i++) {
          broadcast(cluster, "n" + random.nextInt(size), values++);
          cluster.run(Duration.ofMillis(random.nextInt(100)));
        }
        cluster.heal();
        cluster.run(Duration.ofMillis(random.nextInt(2_000)));
      }
      cluster.run(Duration.ofSeconds(10));
      assertAllHave(cluster, values);
    }
  }
}
