package glomers.broadcast;

import static glomers.broadcast.Broadcasts.driverOf;
import static glomers.broadcast.Broadcasts.step;
import static glomers.broadcast.Trials.ALONE;
import static glomers.broadcast.Trials.CALM;
import static glomers.broadcast.Trials.KILLED;
import static glomers.broadcast.Trials.PARTITIONED;
import static glomers.broadcast.Trials.STORM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import glomers.bench.junit.Seeds;
import glomers.bench.junit.Simulated;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import glomers.core.node.Tunable;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each step passes under the faults that it claims to tolerate, and fails under the others. */
final class GuaranteesTest {

  private static final NodeProgram<?, ?> LIST = step("list");
  private static final NodeProgram<?, ?> FLOOD = step("flood");
  private static final NodeProgram<?, ?> RETRY = step("retry");
  private static final NodeProgram<?, ?> BATCH = step("batch");
  private static final NodeProgram<?, ?> GOSSIP = step("gossip");
  private static final NodeProgram<?, ?> STAR = step("star");

  @Tag("seeded")
  @Test
  void the_list_step_is_valid_on_one_node_and_incomplete_on_several() {
    ALONE.areValid(LIST);
    CALM.allShow("incomplete-node", LIST);
  }

  @Tag("seeded")
  @Test
  void flooding_is_valid_without_faults_and_incomplete_under_partitions() {
    CALM.areValid(FLOOD);
    PARTITIONED.allShow("incomplete-node", FLOOD);
    STORM.allShow("incomplete-node", FLOOD);
  }

  @Tag("seeded")
  @Test
  void flooding_serves_stale_reads_after_a_partition_heals() {
    PARTITIONED.withBoundedStaleness().allShow("stale-read", FLOOD);
  }

  @Tag("seeded")
  @Test
  void flooding_with_retries_is_valid_unless_a_node_crashes() {
    PARTITIONED.areValid(RETRY);
    STORM.areValid(RETRY);
    KILLED.show("incomplete-node", RETRY);
  }

  @Tag("seeded")
  @Test
  void batches_are_valid_unless_a_node_crashes() {
    PARTITIONED.areValid(BATCH);
    STORM.areValid(BATCH);
    KILLED.show("incomplete-node", BATCH);
  }

  @Tag("seeded")
  @Test
  void gossip_is_valid_under_partitions_loss_pauses_and_kills() {
    PARTITIONED.areValid(GOSSIP);
    STORM.areValid(GOSSIP);
    KILLED.areValid(GOSSIP);
  }

  @Tag("seeded")
  @Test
  void the_star_step_tolerates_the_same_faults_as_gossip() {
    PARTITIONED.areValid(STAR);
    STORM.areValid(STAR);
    KILLED.areValid(STAR);
  }

  @Tag("seeded")
  @Test
  void hub_is_valid_under_network_faults_and_has_bounded_staleness() {
    CALM.withBoundedStaleness().areValid(Broadcasts.hub());
    PARTITIONED.withBoundedStaleness().areValid(Broadcasts.hub());
    STORM.areValid(Broadcasts.hub());
  }

  @Tag("seeded")
  @Simulated(
      value =
          "-w broadcast --node-count 5 --rate 50 --nemesis kill,partition"
              + " --nemesis-interval 2 --max-down 5 --latency 10 --runs 10",
      arguments = {"--data", "simulated"})
  void with_a_disk_acknowledged_values_survive_a_crash_of_all_nodes(Seeds seeds) {
    seeds.areValid(BroadcastProgram::main);
  }

  @Test
  void only_a_node_with_a_disk_guarantees_that_nothing_is_lost_when_all_nodes_crash() {
    assertThat(promisesOf("hub").durability()).isEqualTo(Durability.SURVIVORS);
    assertThat(promisesOf("hub", "--data", "simulated"))
        .extracting(Promises::down, Promises::durability)
        .containsExactly(Down.ALL, Durability.CLUSTER);
  }

  @Test
  void the_search_may_vary_the_round_and_the_node_accepts_the_ends_of_each_range() {
    List<Tunable> tunables = step("hub").tunables();

    assertThat(tunables).map(Tunable::name).contains("--round-millis");
    for (Tunable tunable : tunables) {
      Tunable.Number range = (Tunable.Number) tunable;
      for (long value : List.of(range.min(), range.max())) {
        assertThatCode(() -> driverOf("hub", "n0", /* nodes= */ 2, range.name(), "" + value))
            .doesNotThrowAnyException();
      }
    }
  }

  private static Promises promisesOf(String step, String... options) {
    return step(step).promises(Options.parse(List.of(options)));
  }
}
