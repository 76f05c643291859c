package glomers.txn;

import static glomers.txn.Trials.alone;
import static glomers.txn.Trials.calm;
import static glomers.txn.Trials.partitioned;
import static glomers.txn.Trials.storm;
import static glomers.txn.Txns.r;
import static glomers.txn.Txns.readTexts;
import static glomers.txn.Txns.run;
import static glomers.txn.Txns.step;
import static glomers.txn.Txns.w;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows what each step guarantees, and what breaks it. */
class LadderTest {

  private static final Duration RECOVERY = Duration.ofSeconds(10);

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

  @Test
  void the_last_writer_step_never_resends_a_write_lost_in_a_partition() {
    ScriptedCluster cluster = ScriptedCluster.of(step("last-writer"), 2, 1);
    cluster.isolate("n0");
    run(cluster, "n0", w("x", "1"));
    cluster.run(Duration.ofSeconds(1));
    cluster.heal();
    cluster.run(Duration.ofMinutes(1));

    assertThat(readTexts(cluster, "n0", "x")).containsExactly("1");
    assertThat(readTexts(cluster, "n1", "x")).containsExactly("null");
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

  @Test
  void two_conflicting_transactions_are_ordered_the_same_way_on_both_keys() {
    ScriptedCluster cluster = ScriptedCluster.of(step("read-uncommitted"), 2, 1);
    cluster.isolate("n0");
    run(cluster, "n0", w("x", "1"), w("y", "1"));
    run(cluster, "n1", w("y", "2"), w("x", "2"));
    cluster.heal();
    cluster.run(RECOVERY);

    for (String node : cluster.names()) {
      assertThat(readTexts(cluster, node, "x", "y")).isEqualTo(List.of("2", "2"));
    }
  }

  @Tag("integration")
  @Test
  void read_committed_is_read_atomic_but_not_causally_consistent() {
    storm("read-committed").first(2).areValid(step("read-committed"));
    partitioned("read-atomic").first(2).totallyAvailable().areValid(step("read-committed"));
    assertThat(storm("causal-cerone").anomalies(step("read-committed")))
        .containsExactly("causality-violation");
  }

  @Test
  void read_committed_can_expose_an_effect_before_its_cause() {
    ScriptedCluster cluster = ScriptedCluster.of(step("read-committed"), 3, 1);
    cluster.partition(List.of("n0"), List.of("n2"));
    run(cluster, "n0", w("x", "1"));
    cluster.run(Duration.ofSeconds(1));
    assertThat(run(cluster, "n1", r("x"), w("y", "2"))).contains(r("x", "1"));
    cluster.run(Duration.ofSeconds(1));

    assertThat(readTexts(cluster, "n2", "y", "x")).containsExactly("2", "null");
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"whole-state", "deltas"})
  void the_last_two_steps_are_causally_consistent_under_faults(String step) {
    storm("causal-cerone").first(2).areValid(step(step));
    partitioned("causal-cerone").first(2).totallyAvailable().areValid(step(step));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"read-uncommitted", "read-committed", "optimistic", "whole-state", "deltas"})
  void an_isolated_node_stays_available(String step) {
    ScriptedCluster cluster = ScriptedCluster.of(step(step), 3, 1);
    cluster.isolate("n0");
    run(cluster, "n0", w("x", "1"));
    run(cluster, "n1", w("x", "2"));
    cluster.run(Duration.ofSeconds(10));
    assertThat(readTexts(cluster, "n0", "x")).containsExactly("1");
    assertThat(readTexts(cluster, "n2", "x")).containsExactly("2");

    cluster.heal();
    cluster.run(RECOVERY);
    assertThat(readTexts(cluster, "n0", "x")).isEqualTo(readTexts(cluster, "n2", "x"));
  }
}
