package glomers.counter.quiescent;

import static glomers.counter.Counters.add;
import static glomers.counter.Counters.clusterOf;
import static glomers.counter.Counters.read;
import static glomers.counter.Counters.readAll;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.core.testing.MessageRecorder;
import glomers.counter.Counters;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how quickly a whole cluster converges, and how many messages that takes. */
class ConvergenceTest {

  private static final Duration ROUND = Duration.ofMillis(250);
  private static final Duration LONG = Duration.ofSeconds(30);

  private long addedEverywhere;

  @Test
  void a_single_add_among_three_nodes_costs_at_most_seven_messages() {
    ScriptedCluster cluster = idleCluster(/* nodes= */ 3);
    add(cluster, "n2", 7);
    cluster.run(LONG);
    assertThat(readAll(cluster)).containsOnly(7L);
    assertThat(cluster.takeTrace()).hasSizeLessThanOrEqualTo(7);
  }

  @Test
  void a_single_node_sends_no_messages() {
    ScriptedCluster cluster = clusterOf("quiescent", /* nodes= */ 1);
    add(cluster, "n0", 5);
    cluster.run(LONG);
    assertThat(cluster.takeTrace()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5, 25})
  void all_nodes_converge_and_then_stop_sending(int size) {
    ScriptedCluster cluster = clusterOf("quiescent", size);
    cluster.latency(Duration.ofMillis(50));
    for (int i = 0; i < 500; i++) {
      add(cluster, "n" + i % size, i);
      cluster.run(Duration.ofMillis(10));
    }
    cluster.run(LONG);
    assertThat(readAll(cluster)).containsOnly(499 * 500 / 2L);
    cluster.takeTrace();
    cluster.run(LONG);
    assertThat(cluster.takeTrace()).isEmpty();
  }

  @Test
  void three_nodes_agree_within_two_rounds_of_the_last_add() {
    ScriptedCluster cluster = idleCluster(/* nodes= */ 3);
    long added = 0;
    for (int i = 0; i < 1_000; i++) {
      add(cluster, "n" + i % 3, 1);
      added++;
      cluster.run(Duration.ofMillis(7));
      if (i % 100 == 99) {
        cluster.run(ROUND.multipliedBy(2));
        assertThat(readAll(cluster)).containsOnly(added);
      }
    }
  }

  @Test
  void an_unreachable_node_gets_one_retry_per_rotation_and_catches_up_after_healing() {
    ScriptedCluster cluster = idleCluster(/* nodes= */ 2);
    cluster.isolate("n1");
    add(cluster, "n0", 5);
    add(cluster, "n1", 6);
    cluster.run(ROUND.multipliedBy(101));
    // With two nodes, one rotation and the wait for a reply take two rounds.
    assertThat(cluster.takeTrace()).hasSize(2 * 51);

    cluster.heal();
    cluster.run(ROUND.multipliedBy(3));
    assertThat(readAll(cluster)).containsExactly(11L, 11L);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void three_nodes_converge_within_four_rounds_of_healing(long seed) {
    ScriptedCluster cluster = ScriptedCluster.of(Counters.quiescent(), /* nodes= */ 3, seed);
    for (int i = 0; i < 600; i++) {
      if (i % 150 == 0) {
        cluster.isolate("n" + i / 150 % 3);
      } else if (i % 150 == 149) {
        cluster.heal();
      }
      add(cluster, "n" + i % 3, 1);
      if (i % 150 == 149) {
        cluster.run(ROUND.multipliedBy(4));
        assertThat(readAll(cluster)).containsOnly(i + 1L);
      } else {
        cluster.run(Duration.ofMillis(10 + seed));
      }
    }
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 6, 9})
  void a_healed_partition_converges_within_three_seconds_under_continuous_load(int size) {
    ScriptedCluster cluster = idleCluster(size);
    List<String> names = cluster.names();
    cluster.partition(names.subList(0, size / 2), names.subList(size / 2, size));
    addEverywhere(cluster, Duration.ofSeconds(10));
    cluster.heal();
    long sumAtHeal = addEverywhere(cluster, Duration.ZERO);
    addEverywhere(cluster, Duration.ofSeconds(3));
    assertThat(readAll(cluster)).allMatch(sum -> sum >= sumAtHeal, "at least " + sumAtHeal);
  }

  @Test
  void a_final_reply_does_not_make_its_receiver_look_unreachable() {
    ScriptedCluster cluster = idleCluster(/* nodes= */ 2);
    add(cluster, "n0", 1);
    cluster.run(LONG); // n1 sends the final reply
    cluster.takeTrace();
    cluster.latency(ROUND.multipliedBy(2));
    for (int i = 0; i < 2; i++) {
      add(cluster, "n1", 1);
      cluster.run(ROUND);
    }
    assertThat(cluster.takeTrace()).as("one message per add").hasSize(2);
  }

  @Test
  void gossip_stops_although_two_nodes_are_connected_only_through_a_third() {
    ScriptedCluster cluster = idleCluster(/* nodes= */ 3);
    cluster.partition(List.of("n0"), List.of("n2"));
    add(cluster, "n0", 5);
    cluster.run(LONG);
    cluster.takeTrace();
    cluster.run(LONG);
    assertThat(cluster.takeTrace()).isEmpty();
  }

  /** Adds 1 at each node every 10 ms, and returns the total added so far. */
  private long addEverywhere(ScriptedCluster cluster, Duration span) {
    Duration end = cluster.now().plus(span);
    while (cluster.now().compareTo(end) < 0) {
      cluster.names().forEach(node -> add(cluster, node, 1));
      addedEverywhere += cluster.names().size();
      cluster.run(Duration.ofMillis(10));
    }
    return addedEverywhere;
  }

  @Test
  void an_unreachable_node_does_not_delay_gossip_and_receives_few_messages() {
    MessageRecorder sent = new MessageRecorder();
    ScriptedCluster cluster =
        ScriptedCluster.of(sent.in(Counters.quiescent()), /* nodes= */ 3, /* seed= */ 1);
    cluster.run(LONG);
    sent.clear();
    cluster.isolate("n2");
    long added = 0;
    for (int i = 0; i < 100; i++) {
      add(cluster, "n0", 1);
      added++;
      cluster.run(ROUND.multipliedBy(2));
      assertThat(read(cluster, "n1")).isEqualTo(added);
    }
    // In 200 rounds, each of the two other nodes sends about one message every three rounds.
    assertThat(sent.all())
        .filteredOn(message -> message.dest().equals("n2"))
        .isNotEmpty()
        .hasSizeLessThan(140);
  }

  @Test
  void an_update_is_relayed_around_a_partition_even_after_its_origin_crashes() {
    ScriptedCluster cluster = idleCluster(/* nodes= */ 3);
    cluster.partition(List.of("n0"), List.of("n2"));
    add(cluster, "n0", 5);
    cluster.run(ROUND.multipliedBy(2));
    cluster.crash("n0");
    cluster.run(Duration.ofSeconds(5));
    assertThat(read(cluster, "n2")).isEqualTo(5);
  }

  private static ScriptedCluster idleCluster(int size) {
    ScriptedCluster cluster = clusterOf("quiescent", size);
    cluster.run(LONG);
    cluster.takeTrace();
    return cluster;
  }
}
