package glomers.bench.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.checker.Verdict;
import glomers.bench.history.History;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class LinearizabilityCheckerTest {

  @Test
  void dequeuing_a_value_that_was_never_enqueued_is_not_linearizable() {
    History history = new History();
    history.ok(1, "enqueue", "a", null, 0, 10);
    history.ok(2, "dequeue", null, "b", 20, 30);
    Verdict verdict = new LinearizabilityChecker(Models.queue()).check(history.operations());

    assertThat(verdict.anomalies())
        .singleElement()
        .satisfies(anomaly ->
            assertThat(anomaly.reason())
                .isEqualTo(
                    "nonlinearizable: p2's dequeue → \"b\" at 0 s cannot be linearized: the state could"
                        + " only be [\"a\"]"));
  }

  @Test
  void a_queue_must_be_fifo_even_if_some_outcomes_are_unknown() {
    History history = new History();
    history.ok(2, "dequeue", null, "b", 20, 30);
    history.unknown(1, "enqueue", "b", 5);
    history.failed(3, "enqueue", "c", 0, 3);
    history.ok(2, "dequeue", null, null, 40, 50);

    assertThat(new LinearizabilityChecker(Models.queue()).decide(history.operations()))
        .isInstanceOfSatisfying(
            Decision.Linearizable.class, found -> assertThat(found.order()).hasSize(3));
  }

  @Test
  void back_to_back_operations_are_concurrent_unless_the_same_client_ran_both() {
    assertThat(readOfNothing(2)).isInstanceOf(Decision.Linearizable.class);
    assertThat(readOfNothing(1)).isInstanceOf(Decision.Refused.class);
  }

  /** Checks an empty read that begins at the instant at which process 1's write completes. */
  private static Decision readOfNothing(int reader) {
    History history = new History();
    history.ok(1, "write", 5, null, 1, 2);
    history.ok(reader, "read", null, null, 2, 3);
    return new LinearizabilityChecker(Models.register()).decide(history.operations());
  }

  @Test
  void keys_are_checked_independently() {
    History history = new History();
    history.ok(1, "add", List.of("x", 2), null, 0, 10);
    history.ok(1, "read", java.util.Arrays.asList("y", null), List.of("y", 2), 20, 30);
    history.ok(1, "read", java.util.Arrays.asList("x", null), List.of("x", 2), 40, 50);

    Verdict verdict = LinearizabilityChecker.perKey(Models.counter()).check(history.operations());

    assertThat(verdict.figures()).containsEntry("object-count", 2);
    assertThat(verdict.figures()).containsEntry("linearizable-count", 1);
    assertThat(verdict.anomalies().getFirst().description()).startsWith("key \"y\": p1's read → 2");
  }

  @Test
  void a_model_rejects_an_unsupported_function() {
    History history = new History();
    history.ok(1, "pop", null, 1, 0, 10);

    assertThatThrownBy(() -> new LinearizabilityChecker(Models.lock()).check(history.operations()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("A lock does not support pop");
  }

  @Tag("integration")
  @Test
  void hundreds_of_operations_of_unknown_outcome_do_not_prevent_a_decision() {
    History history = new History();
    for (int i = 0; i < 400; i++) {
      history.unknown(i, "write", i, i);
    }
    for (int i = 0; i < 300; i++) {
      history.ok(1_000, "read", null, 7 * i % 400, 1_000 + 10 * i, 1_005 + 10 * i);
    }
    LinearizabilityChecker register = new LinearizabilityChecker(Models.register());
    assertThat(register.decide(history.operations())).isInstanceOf(Decision.Linearizable.class);

    history.ok(1_000, "read", null, 7, 5_000, 5_005); // no write is left to explain this read
    assertThat(register.decide(history.operations()))
        .isInstanceOfSatisfying(
            Decision.Refused.class,
            refused -> assertThat(refused.unplaced().invokedNanos()).isEqualTo(5_000));
  }
}
