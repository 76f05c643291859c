package glomers.txn;

import static glomers.txn.Trials.alone;
import static glomers.txn.Trials.busy;
import static glomers.txn.Trials.calm;
import static glomers.txn.Trials.partitioned;
import static glomers.txn.Trials.storm;
import static glomers.txn.Trials.stormWithRetries;
import static glomers.txn.Txns.step;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.junit.Seeds;
import glomers.bench.junit.Simulated;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each step passes under the faults that it claims to tolerate, and fails under the others. */
final class GuaranteesTest {

  @Tag("seeded")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "one-node",
        "last-writer",
        "read-uncommitted",
        "read-committed",
        "optimistic",
        "whole-state",
        "deltas"
      })
  void every_step_is_strict_serializable_on_one_node(String step) {
    alone("strict-serializable").first(2).totallyAvailable().areValid(step(step));
  }

  @Tag("seeded")
  @Test
  void nodes_without_replication_show_only_divergence_and_lost_writes() {
    calm("read-uncommitted").allShow("divergence", step("one-node"));
    assertThat(calm("causal-cerone").anomalies(step("one-node")))
        .containsExactly("divergence", "lost-write");
  }

  @Tag("seeded")
  @Test
  void last_writer_wins_converges_only_if_no_message_is_lost() {
    calm("read-uncommitted").first(2).areValid(step("last-writer"));
    partitioned("read-uncommitted").allShow("divergence", step("last-writer"));
  }

  @Tag("integration")
  @Test
  void read_uncommitted_allows_intermediate_reads_but_no_write_cycles() {
    storm("read-uncommitted").first(2).areValid(step("read-uncommitted"));
    partitioned("read-uncommitted").first(2).totallyAvailable().areValid(step("read-uncommitted"));
    calm("read-committed").allShow("G1b", step("read-uncommitted"));
    assertThat(storm("causal-cerone").anomalies(step("read-uncommitted")))
        .contains("G1b", "fractured-read")
        .doesNotContain("G0", "G1a", "internal", "divergence");
  }

  @Tag("integration")
  @Test
  void read_committed_is_read_atomic_but_not_causally_consistent() {
    storm("read-committed").first(2).areValid(step("read-committed"));
    partitioned("read-atomic").first(2).totallyAvailable().areValid(step("read-committed"));
    assertThat(storm("causal-cerone").anomalies(step("read-committed")))
        .containsExactly("causality-violation");
  }

  @Tag("integration")
  @Test
  void optimistic_is_read_committed_and_totally_available_under_faults() {
    storm("read-committed").areValid(step("optimistic"));
    partitioned("read-atomic").totallyAvailable().areValid(step("optimistic"));
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"whole-state", "deltas"})
  void the_last_two_steps_are_causally_consistent_under_faults(String step) {
    storm("causal-cerone").first(2).areValid(step(step));
    partitioned("causal-cerone").first(2).totallyAvailable().areValid(step(step));
  }

  @Tag("integration")
  @Test
  void deltas_has_bounded_staleness_under_load_and_under_faults_with_retries() {
    busy("causal-cerone").first(1).withBoundedStaleness().areValid(Txns.deltas());
    stormWithRetries("causal-cerone").first(2).withBoundedStaleness().areValid(Txns.deltas());
  }

  @Tag("seeded")
  @Simulated(
      value =
          "-w txn-rw-register --node-count 3 --concurrency 6 --rate 100"
              + " --consistency-models causal-cerone --nemesis kill,partition --nemesis-interval 2"
              + " --max-down 3 --latency 10 --runs 10",
      arguments = {"--data", "simulated"})
  void with_a_disk_acknowledged_writes_survive_a_crash_of_all_nodes(Seeds seeds) {
    seeds.areValid(TxnProgram::main);
  }

  @Test
  void only_a_node_with_a_disk_guarantees_that_nothing_is_lost_when_all_nodes_crash() {
    assertThat(promisesOf("deltas").durability()).isEqualTo(Durability.SURVIVORS);
    assertThat(promisesOf("deltas", "--data", "simulated"))
        .extracting(Promises::down, Promises::durability)
        .containsExactly(Down.ALL, Durability.CLUSTER);
  }

  @Test
  void deltas_guarantees_causal_consistency_after_crashes_only_with_a_disk() {
    assertThat(promisesOf("deltas").consistencyModelsAfterKills())
        .containsExactly("read-committed");
    assertThat(promisesOf("deltas", "--data", "simulated").consistencyModelsAfterKills())
        .isEqualTo(promisesOf("deltas").consistencyModels());
  }

  @Test
  void optimistic_guarantees_total_availability_unless_it_aborts() {
    assertThat(promisesOf("optimistic").isTotallyAvailable()).isTrue();
    assertThat(promisesOf("optimistic", "--on-conflict", "abort").isTotallyAvailable()).isFalse();
  }

  private static Promises promisesOf(String step, String... options) {
    return step(step).promises(Options.parse(List.of(options)));
  }
}
