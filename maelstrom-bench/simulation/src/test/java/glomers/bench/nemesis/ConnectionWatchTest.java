package glomers.bench.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.history.ConnectedPeriod;
import glomers.bench.network.Partition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ConnectionWatchTest {

  private final Set<String> down = new HashSet<>();
  private Partition partition = Partition.NONE;
  private long now;
  private final Connections connections =
      new Connections(
          List.of("n0", "n1", "n2", "n3", "n4"),
          node -> !down.contains(node),
          (receiver, sender) -> !partition.cuts(sender, receiver));
  private final ConnectionWatch majorities = new ConnectionWatch(() -> now, connections::majority);
  private final ConnectionWatch sides =
      new ConnectionWatch(() -> now, before -> connections.sides());

  private void at(long nanos, Runnable change) {
    now = nanos;
    change.run();
    majorities.update();
    sides.update();
  }

  private List<ConnectedPeriod> majoritiesAt(long nanos) {
    now = nanos;
    return majorities.periods();
  }

  private List<ConnectedPeriod> sidesAt(long nanos) {
    now = nanos;
    return sides.periods();
  }

  private static ConnectedPeriod period(long from, long to, String... nodes) {
    return new ConnectedPeriod(Set.of(nodes), from, to);
  }

  @Test
  void without_faults_the_majority_consists_of_all_nodes() {
    at(0, () -> {});
    assertThat(majoritiesAt(9)).containsExactly(period(0, 9, "n0", "n1", "n2", "n3", "n4"));
  }

  @Test
  void a_crash_ends_a_majority_period_only_if_the_node_was_a_member() {
    at(0, () -> down.add("n4"));
    at(5, () -> down.add("n1"));
    at(6, () -> down.remove("n4"));
    at(7, () -> down.add("n4"));
    assertThat(majoritiesAt(9))
        .containsExactly(period(0, 5, "n0", "n1", "n2", "n3"), period(5, 9, "n0", "n2", "n3"));
  }

  @Test
  void neither_half_is_a_majority_until_a_restarted_node_joins_it() {
    at(0, () -> down.add("n4"));
    at(
        5,
        () ->
            partition =
                new Partition(
                    Map.of(
                        "n0", Set.of("n2", "n3"),
                        "n1", Set.of("n2", "n3"),
                        "n2", Set.of("n0", "n1"),
                        "n3", Set.of("n0", "n1"))));
    at(8, () -> down.remove("n4"));
    at(9, () -> partition = Partition.NONE);
    assertThat(majoritiesAt(9))
        .containsExactly(period(0, 5, "n0", "n1", "n2", "n3"), period(8, 9, "n0", "n1", "n4"));
  }

  @Test
  void a_node_that_can_send_but_not_receive_is_not_connected() {
    at(0, () -> partition = new Partition(Map.of("n0", Set.of("n1", "n2"))));
    assertThat(majoritiesAt(4)).containsExactly(period(0, 4, "n1", "n2", "n3", "n4"));
  }

  private static Partition halves(Set<String> first, Set<String> second) {
    Map<String, Set<String>> unheard = new HashMap<>();
    first.forEach(node -> unheard.put(node, second));
    second.forEach(node -> unheard.put(node, first));
    return new Partition(unheard);
  }

  @Test
  void without_a_partition_all_running_nodes_are_on_one_side() {
    at(0, () -> {});
    at(3, () -> down.add("n2"));
    at(5, () -> down.remove("n2"));
    assertThat(sidesAt(9))
        .containsExactly(
            period(0, 3, "n0", "n1", "n2", "n3", "n4"),
            period(3, 5, "n0", "n1", "n3", "n4"),
            period(5, 9, "n0", "n1", "n2", "n3", "n4"));
  }

  @Test
  void a_crash_on_one_side_of_a_partition_does_not_affect_the_other_side() {
    at(0, () -> partition = halves(Set.of("n0", "n1"), Set.of("n2", "n3", "n4")));
    at(4, () -> down.add("n3"));
    assertThat(sidesAt(9))
        .containsExactlyInAnyOrder(
            period(0, 9, "n0", "n1"), period(0, 4, "n2", "n3", "n4"), period(4, 9, "n2", "n4"));
  }

  @Test
  void nodes_with_indirect_or_one_way_connections_are_on_no_side() {
    at(0, () -> partition = new Partition(Map.of("n0", Set.of("n1"))));
    at(4, () -> partition = new Partition(Map.of("n0", Set.of("n1"), "n1", Set.of("n0"))));
    at(6, () -> down.add("n1"));
    assertThat(sidesAt(9)).containsExactly(period(6, 9, "n0", "n2", "n3", "n4"));
  }
}
