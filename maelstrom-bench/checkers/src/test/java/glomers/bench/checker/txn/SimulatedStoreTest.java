package glomers.bench.checker.txn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Verdict;
import glomers.bench.checker.txn.SimulatedStore.Isolation;
import glomers.bench.checker.txn.SimulatedStore.Replication;
import glomers.bench.checker.txn.SimulatedStore.Setting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the checker on simulated stores with known bugs. */
@Tag("integration")
class SimulatedStoreTest {
  @Test
  void a_serial_store_is_strictly_serializable() {
    Verdict verdict = judge(Setting.of(1, 5_000, Isolation.SERIAL, Replication.NONE));
    assertThat(levels(verdict)).doesNotContainValue("violated").doesNotContainValue("unknown");
  }

  @Test
  void causal_replication_is_causally_consistent_and_converges() {
    Verdict verdict =
        judge(Setting.of(5, 5_000, Isolation.SERIAL, Replication.CAUSAL).withFinalPhase());
    assertStrongest(verdict, ConsistencyModel.CAUSAL);
    assertThat(verdict.figures()).containsEntry("convergence", "converged");
  }

  @Test
  void causal_replication_stays_valid_when_outcomes_are_unknown() {
    Verdict verdict =
        judge(
            Setting.of(3, 5_000, Isolation.SERIAL, Replication.CAUSAL)
                .withFailures(0.1, false)
                .withFinalPhase());
    assertStrongest(verdict, ConsistencyModel.CAUSAL);
    assertThat((Integer) verdict.figures().get("session-count")).isGreaterThan(300);
    assertThat(verdict.figures()).containsEntry("convergence", "converged");
  }

  @Test
  void replication_out_of_order_is_not_causal() {
    Verdict verdict =
        judge(Setting.of(3, 5_000, Isolation.SERIAL, Replication.UNORDERED).withFinalPhase());
    assertStrongest(verdict, ConsistencyModel.READ_ATOMIC);
    assertThat(counts(verdict)).containsKey("causality-violation");
    assertThat(verdict.figures()).containsEntry("convergence", "converged");
  }

  @Test
  void a_partly_replicated_transaction_causes_a_fractured_read() {
    Verdict verdict = judge(Setting.of(2, 5_000, Isolation.SERIAL, Replication.HALVES));
    assertStrongest(verdict, ConsistencyModel.READ_COMMITTED);
    assertThat(counts(verdict)).containsKey("fractured-read");
  }

  @Test
  void replicas_diverge_if_the_last_write_to_arrive_wins() {
    Verdict verdict =
        judge(Setting.of(2, 2_000, Isolation.SERIAL, Replication.BY_ARRIVAL).withFinalPhase());
    assertThat(verdict.isValid()).isFalse();
    assertThat(counts(verdict)).containsKey("divergence");
  }

  @Test
  void replicas_that_never_communicate_are_causally_consistent_but_diverge() {
    Verdict verdict =
        judge(Setting.of(2, 2_000, Isolation.SERIAL, Replication.NONE).withFinalPhase());
    assertStrongest(verdict, ConsistencyModel.CAUSAL);
    assertThat(verdict.isValid()).isFalse();
    assertThat(counts(verdict)).containsKey("divergence");
  }

  @Test
  void snapshots_without_validation_lose_updates() {
    Verdict verdict = judge(Setting.of(1, 2_000, Isolation.SNAPSHOT, Replication.NONE));
    assertStrongest(verdict, ConsistencyModel.CAUSAL, ConsistencyModel.PREFIX);
    assertThat(counts(verdict)).containsKey("lost-update");
  }

  @Test
  void reads_without_a_snapshot_satisfy_monotonic_atomic_view_but_not_read_atomic() {
    Verdict verdict = judge(Setting.of(1, 2_000, Isolation.READ_COMMITTED, Replication.NONE));
    assertStrongest(verdict, ConsistencyModel.MONOTONIC_ATOMIC_VIEW);
    assertThat(counts(verdict)).containsKeys("unrepeatable-read", "fractured-read");
  }

  @Test
  void writes_visible_before_commit_are_intermediate_reads() {
    Verdict verdict = judge(Setting.of(1, 2_000, Isolation.READ_UNCOMMITTED, Replication.NONE));
    assertThat(levels(verdict)).containsEntry("read-committed", "violated");
    assertThat(counts(verdict)).containsKeys("G1b");
  }

  @Test
  void visible_writes_of_aborted_transactions_are_aborted_reads() {
    Verdict verdict =
        judge(Setting.of(1, 2_000, Isolation.SERIAL, Replication.NONE).withFailures(0.02, true));
    assertStrongest(verdict, ConsistencyModel.READ_UNCOMMITTED);
    assertThat(counts(verdict)).containsOnlyKeys("G1a");
  }

  private static Verdict judge(Setting setting) {
    return new TxnChecker(List.of(ConsistencyModel.READ_UNCOMMITTED))
        .check(SimulatedStore.history(setting, 7));
  }

  /** Asserts that exactly the given models, and those that they imply, are satisfied. */
  private static void assertStrongest(Verdict verdict, ConsistencyModel... strongest) {
    for (ConsistencyModel model : TxnChecker.decidedModels()) {
      if (model != ConsistencyModel.SERIALIZABLE) {
        boolean isKept = Stream.of(strongest).anyMatch(one -> one.implies(model));
        assertThat(levels(verdict)).containsEntry(model.modelName(), isKept ? "ok" : "violated");
      }
    }
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> levels(Verdict verdict) {
    return (Map<String, Object>) verdict.figures().get("levels");
  }

  /** Returns the anomaly counts, including those that no required model forbids. */
  private static Map<String, Object> counts(Verdict verdict) {
    Map<String, Object> counts = new LinkedHashMap<>();
    for (String figure : List.of("anomaly-counts", "undemanded-anomaly-counts")) {
      if (verdict.figures().get(figure) instanceof Map<?, ?> some) {
        some.forEach((type, count) -> counts.put((String) type, count));
      }
    }
    return counts;
  }
}
