package glomers.counter.quiescent;

import static glomers.counter.Counters.add;
import static glomers.counter.Counters.read;
import static glomers.counter.Counters.readAll;
import static glomers.counter.Counters.takeTrace;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the gossip between nodes, message by message. A round takes 250 ms. */
class GossipTest {

  private static final Duration ROUND = Duration.ofMillis(250);
  private static final Duration LONG = Duration.ofSeconds(30);

  private long addedEverywhere;

  @Test
  void nodes_exchange_their_slots_at_startup_and_then_stop_sending() {
    ScriptedCluster cluster = ScriptedCluster.of(new QuiescentProgram(), 2, 1);
    cluster.run(LONG);
    assertThat(takeTrace(cluster))
        .containsExactly(
            gossip("n0 -> n1", "\"n0\":0", "\"n0\""),
            gossip("n1 -> n0", "\"n1\":0", "\"n1\""),
            gossip("n0 -> n1", "\"n0\":0,\"n1\":0", "\"n0\""),
            gossip("n1 -> n0", "\"n0\":0,\"n1\":0", "\"n1\""),
            gossip("n0 -> n1", "\"n0\":0,\"n1\":0", "\"n0\",\"n1\""),
            gossip("n1 -> n0", "\"n0\":0,\"n1\":0", "\"n0\",\"n1\""));
  }

  @Test
  void a_single_add_costs_one_message_and_one_acknowledgement() {
    ScriptedCluster cluster = introduced(2);
    add(cluster, "n0", 5);
    cluster.run(LONG);
    assertThat(takeTrace(cluster))
        .containsExactly(
            gossip("n0 -> n1", "\"n0\":5,\"n1\":0", "\"n0\""),
            gossip("n1 -> n0", "\"n0\":5,\"n1\":0", "\"n0\",\"n1\""));
  }

  @Test
  void adds_in_one_round_are_batched_and_acknowledgements_piggyback_on_updates() {
    ScriptedCluster cluster = introduced(2);
    add(cluster, "n0", 5);
    add(cluster, "n0", 6);
    cluster.run(ROUND);
    add(cluster, "n1", 1);
    cluster.run(LONG);
    assertThat(takeTrace(cluster))
        .containsExactly(
            gossip("n0 -> n1", "\"n0\":11,\"n1\":0", "\"n0\""),
            gossip("n1 -> n0", "\"n0\":11,\"n1\":1", "\"n1\""),
            gossip("n0 -> n1", "\"n0\":11,\"n1\":1", "\"n0\",\"n1\""));
  }

  /** Returns the expected trace line of a gossip message, which lists zero slots separately. */
  private static String gossip(String way, String slots, String knownBy) {
    Map<Boolean, List<String>> isUnused =
        Stream.of(slots.split(",")).collect(Collectors.partitioningBy(slot -> slot.endsWith(":0")));
    return "%s {\"type\":\"gossip\",\"counter\":{%s},\"unusedSlots\":[%s],\"knownBy\":[%s]}"
        .formatted(
            way,
            String.join(",", isUnused.get(false)),
            String.join(",", isUnused.get(true)).replace(":0", ""),
            knownBy);
  }

  @Test
  void a_single_add_among_three_nodes_costs_at_most_seven_messages() {
    ScriptedCluster cluster = introduced(3);
    add(cluster, "n2", 7);
    cluster.run(LONG);
    assertThat(readAll(cluster)).containsOnly(7L);
    assertThat(cluster.takeTrace()).hasSizeLessThanOrEqualTo(7);
  }

  @Test
  void an_add_of_zero_causes_no_gossip() {
    ScriptedCluster cluster = introduced(3);
    add(cluster, "n0", 0);
    cluster.run(LONG);
    assertThat(cluster.takeTrace()).isEmpty();
  }

  @Test
  void reads_cost_no_messages() {
    ScriptedCluster cluster = introduced(5);
    readAll(cluster);
    cluster.run(LONG);
    assertThat(cluster.takeTrace()).isEmpty();
  }

  @Test
  void a_single_node_sends_no_messages() {
    ScriptedCluster cluster = ScriptedCluster.of(new QuiescentProgram(), 1, 1);
    add(cluster, "n0", 5);
    cluster.run(LONG);
    assertThat(cluster.takeTrace()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5, 25})
  void all_nodes_converge_and_then_stop_sending(int size) {
    ScriptedCluster cluster = ScriptedCluster.of(new QuiescentProgram(), size, 1);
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
    ScriptedCluster cluster = introduced(3);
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

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"2, 1", "3, 1", "5, 2", "25, 4"})
  void a_node_sends_to_at_most_the_square_root_of_its_peers_per_round(int size, int perRound) {
    ScriptedCluster cluster = ScriptedCluster.of(new QuiescentProgram(), size, 1);
    cluster.latency(Duration.ofMillis(100)).linkFaults(0.3, 0.3);
    for (int i = 0; i < 1_000; i++) {
      if (i == 300) {
        cluster.isolate("n0");
      } else if (i == 700) {
        cluster.heal();
      }
      add(cluster, "n" + i % size, 1);
      cluster.run(Duration.ofMillis(20));
    }
    long rounds = cluster.now().dividedBy(ROUND);
    assertThat(cluster.messagesBetweenNodes()).isLessThanOrEqualTo(size * rounds * perRound);
  }

  @Test
  void an_unreachable_node_gets_one_retry_per_rotation_and_catches_up_after_healing() {
    ScriptedCluster cluster = introduced(2);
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
    ScriptedCluster cluster = ScriptedCluster.of(new QuiescentProgram(), 3, seed);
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
    ScriptedCluster cluster = introduced(size);
    List<String> names = cluster.names();
    cluster.partition(names.subList(0, size / 2), names.subList(size / 2, size));
    addEverywhere(cluster, Duration.ofSeconds(10));
    cluster.heal();
    long sumAtHeal = addEverywhere(cluster, Duration.ZERO);
    addEverywhere(cluster, Duration.ofSeconds(3));
    assertThat(readAll(cluster)).allMatch(sum -> sum >= sumAtHeal, "at least " + sumAtHeal);
  }

  @Test
  void a_busy_node_contacts_all_peers_before_it_repeats_one() {
    ScriptedCluster cluster = introduced(10);
    addEverywhere(cluster, ROUND.multipliedBy(3));
    assertThat(cluster.takeTrace())
        .filteredOn(line -> line.startsWith("n0 "))
        .map(line -> line.split(" ")[2])
        .containsExactlyInAnyOrderElementsOf(cluster.names().subList(1, 10));
  }

  @Test
  void a_final_reply_does_not_make_its_receiver_look_unreachable() {
    ScriptedCluster cluster = introduced(2);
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
    ScriptedCluster cluster = introduced(3);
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
    ScriptedCluster cluster = introduced(3);
    cluster.isolate("n2");
    long added = 0;
    for (int i = 0; i < 100; i++) {
      add(cluster, "n0", 1);
      added++;
      cluster.run(ROUND.multipliedBy(2));
      assertThat(read(cluster, "n1")).isEqualTo(added);
    }
    // In 200 rounds, each of the two other nodes sends about one message every three rounds.
    assertThat(cluster.takeTrace()).filteredOn(line -> line.contains("-> n2")).hasSizeLessThan(140);
  }

  @Test
  void an_update_is_relayed_around_a_partition_even_after_its_origin_crashes() {
    ScriptedCluster cluster = introduced(3);
    cluster.partition(List.of("n0"), List.of("n2"));
    add(cluster, "n0", 5);
    cluster.run(ROUND.multipliedBy(2));
    cluster.crash("n0");
    cluster.run(Duration.ofSeconds(5));
    assertThat(read(cluster, "n2")).isEqualTo(5);
  }

  private static ScriptedCluster introduced(int size) {
    ScriptedCluster cluster = ScriptedCluster.of(new QuiescentProgram(), size, 1);
    cluster.run(LONG);
    cluster.takeTrace();
    return cluster;
  }
}
