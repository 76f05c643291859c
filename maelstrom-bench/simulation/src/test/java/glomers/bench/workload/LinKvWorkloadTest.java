package glomers.bench.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import glomers.bench.options.TestOptions;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LinKvWorkloadTest {

  private final Random random = new Random(1);

  private static Operation ended(int process, Outcome outcome) {
    return new Operation(
        0,
        process,
        "n0",
        "cas",
        Json.parse("[0, [1, 2]]"),
        0,
        outcome,
        1,
        Json.nothing(),
        "",
        false);
  }

  private static Workload workload(int nodes, int concurrency) {
    TestOptions options = TestOptions.defaults("lin-kv", nodes);
    return new LinKvWorkload(
        options.with("--concurrency " + concurrency + " --time-limit 10 --rate 10 --recovery 10"));
  }

  private int keyOf(Workload workload, int worker) {
    return workload.next(0, worker, random).input().get(0).asInt();
  }

  @Test
  void each_group_of_2n_workers_has_its_own_key() {
    Workload workload = workload(3, 12);

    for (int worker = 0; worker < 12; worker++) {
      assertThat(keyOf(workload, worker)).isEqualTo(worker / 6);
      assertThat(workload.next(0, worker, random).function().equals("read"))
          .isEqualTo(worker % 6 < 3);
    }
  }

  @Test
  void a_group_moves_to_a_new_key_after_more_than_twenty_processes_have_used_its_key() {
    Workload workload = workload(3, 12);

    for (int process = 6; process < 6 + 12 * 14; process += 12) {
      workload.completed(ended(process, Outcome.INFO));
      workload.completed(ended(process, Outcome.FAIL));
    }
    assertThat(keyOf(workload, 11)).isEqualTo(1);
    workload.completed(ended(7, Outcome.INFO));
    assertThat(keyOf(workload, 11)).isEqualTo(2);
    assertThat(keyOf(workload, 0)).isEqualTo(0);
  }

  @Test
  void a_group_of_more_than_twenty_clients_keeps_its_key_until_an_outcome_is_unknown() {
    Workload workload = workload(25, 50);

    assertThat(keyOf(workload, 0)).isEqualTo(0);
    workload.completed(ended(0, Outcome.INFO));
    assertThat(keyOf(workload, 0)).isEqualTo(1);
  }

  @Test
  void a_worker_count_that_is_not_a_multiple_of_the_group_size_is_rejected() {
    assertThatThrownBy(() -> workload(3, 8).next(0, 0, random))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("a multiple of 6");
  }

  @Test
  void operations_planned_for_a_larger_cluster_can_run_on_a_smaller_one() {
    assertThatCode(() -> workload(4, 10).completed(ended(9, Outcome.INFO)))
        .doesNotThrowAnyException();
  }
}
