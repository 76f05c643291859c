package glomers.bench.checker;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Histories;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CounterCheckerTest {

  private final Histories history = new Histories();

  private Verdict verdict(String... nodes) {
    return new CounterChecker(List.of(nodes), false).check(history.list());
  }

  private static List<String> types(Verdict verdict) {
    return verdict.anomalies().stream().map(Anomaly::type).toList();
  }

  @Test
  void the_sum_of_all_acknowledged_additions_is_valid() {
    history
        .ok("n0", "add", "3", 0, 1, "3")
        .bad("n1", "add", "100", 2, Outcome.FAIL, 3)
        .ok("n1", "add", "4", 4, 5, "4")
        .finalRead("n0", 100, 101, "7")
        .finalRead("n1", 100, 101, "7");
    Verdict verdict = verdict("n0", "n1");
    assertThat(verdict.isValid()).isTrue();
    assertThat(verdict.figures())
        .containsEntry("acceptable", List.of(List.of(7L, 7L)))
        .containsEntry("final-reads", Map.of("n0", 7L, "n1", 7L));
  }

  @Test
  void a_wrong_sum_counts_once_for_each_node_that_returns_it() {
    history.ok("n0", "add", "3", 0, 1, "3");
    for (int client = 0; client < 2; client++) {
      history.finalRead("n0", 100, 101, "0").finalRead("n1", 100, 101, "0");
    }
    assertThat(verdict("n0", "n1").anomalyCounts()).containsEntry("wrong-sum", 2L);
  }

  @Test
  void an_addition_of_unknown_outcome_may_or_may_not_count() {
    history
        .ok("n0", "add", "10", 0, 1, "10")
        .bad("n0", "add", "1", 2, Outcome.INFO, 5002)
        .bad("n0", "add", "4", 2, Outcome.INFO, 5002);
    ReachableSums sums = new ReachableSums(10);
    sums.addPossible(1);
    sums.addPossible(4);
    assertThat(sums.ranges()).isEqualTo(List.of(List.of(10L, 11L), List.of(14L, 15L)));
    for (long value = 8; value <= 17; value++) {
      Histories full = new Histories();
      history
          .list()
          .forEach(op ->
              full.add(
                  op.node(),
                  op.function(),
                  op.input().toString(),
                  op.invokedNanos() / 1_000_000,
                  op.outcome(),
                  op.completedNanos() / 1_000_000,
                  op.output().toString(),
                  false));
      full.finalRead("n0", 9_000, 9_001, "" + value);
      boolean isAllowed = List.of(10L, 11L, 14L, 15L).contains(value);
      assertThat(new CounterChecker(List.of("n0"), true).check(full.list()).isValid())
          .as("a final read of " + value)
          .isEqualTo(isAllowed);
    }
  }

  @Test
  void many_possible_additions_merge_into_few_ranges() {
    ReachableSums sums = new ReachableSums(0);
    for (int i = 0; i < 5_000; i++) {
      sums.addPossible(i % 10 - 5);
    }
    assertThat(sums.ranges()).hasSize(1);
    assertThat(sums.contains(0)).isTrue();
  }

  /** Each large addition doubles the number of possible sums. */
  @Test
  void with_too_many_possible_sums_only_the_minimum_and_maximum_are_checked() {
    long all = 0;
    for (int i = 0; i < 60; i++) {
      long delta = 100_000_000_000L + (1L << i % 30);
      history.bad("n0", "add", "" + delta, i, Outcome.INFO, 5000);
      all += delta;
    }
    assertThat(outcomeOfFinalRead(0)).isEqualTo(Verdict.Outcome.VALID);
    assertThat(outcomeOfFinalRead(all)).isEqualTo(Verdict.Outcome.VALID);
    assertThat(outcomeOfFinalRead(all / 2)).isEqualTo(Verdict.Outcome.UNKNOWN);
    assertThat(outcomeOfFinalRead(all + 1)).isEqualTo(Verdict.Outcome.INVALID);
    assertThat(outcomeOfFinalRead(-1)).isEqualTo(Verdict.Outcome.INVALID);
  }

  @ParameterizedTest
  @CsvSource({"10000, VALID", "10001, UNKNOWN"})
  void up_to_ten_thousand_separate_sums_are_checked_exactly(int sums, Verdict.Outcome expected) {
    // Powers of two and a remainder reach every even number up to their total.
    int remaining = 2 * (sums - 1);
    for (int delta = 2; remaining > 0; delta *= 2) {
      history.bad("n0", "add", "" + Math.min(delta, remaining), 0, Outcome.INFO, 5000);
      remaining -= delta;
    }

    assertThat(outcomeOfFinalRead(2)).isEqualTo(expected);
  }

  private Verdict.Outcome outcomeOfFinalRead(long value) {
    List<Operation> all = new ArrayList<>(history.list());
    all.addAll(new Histories().finalRead("n0", 9_000, 9_001, "" + value).list());
    return new CounterChecker(List.of("n0"), true).check(all).outcome(RuleSet.ALL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"5.5", "'5'", "null", "[5]"})
  void a_final_read_that_is_not_an_integer_is_a_wrong_sum(String value) {
    history.ok("n0", "add", "5", 0, 1, "5").finalRead("n0", 100, 101, value);
    assertThat(types(verdict("n0"))).containsExactly("wrong-sum");
    assertThat(verdict("n0").outcome(RuleSet.MAELSTROM)).isEqualTo(Verdict.Outcome.INVALID);
  }

  @Test
  void a_history_without_final_reads_is_undecided() {
    history.ok("n0", "add", "5", 0, 1, "5").ok("n0", "read", "null", 100, 101, "0");
    assertThat(verdict("n0").outcome(RuleSet.ALL)).isEqualTo(Verdict.Outcome.UNKNOWN);
  }

  @Test
  void a_wrong_sum_is_reported_with_the_expected_sum() {
    history.ok("n0", "add", "3", 0, 1, "3").finalRead("n0", 100, 101, "2");
    assertThat(types(verdict("n0"))).containsExactly("wrong-sum");
    assertThat(verdict("n0").anomalies().getFirst().description())
        .isEqualTo("n0 ended with 2 instead of 3");
  }

  @Test
  void the_report_of_an_impossible_sum_names_the_nearest_possible_sums() {
    history.ok("n0", "add", "500", 0, 1, "500");
    List.of("130", "270", "610", "990")
        .forEach(delta -> history.bad("n0", "add", delta, 2, Outcome.INFO, 3));
    history.finalRead("n0", 100, 101, "501");

    assertThat(verdict("n0").anomalies().getFirst().description())
        .isEqualTo(
            "n0 ended with 501, which no combination of the additions produces (the nearest"
                + " possible sums are 500 and 630)");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_report_of_a_wrong_sum_starts_with_the_first_impossible_read(boolean mayDecrease) {
    history
        .ok("n0", "add", "3", 0, 1, "3")
        .ok("n0", "read", "null", 5_000, 5_001, "3")
        .ok("n1", "read", "null", 7_999, 8_000, "6")
        .ok("n0", "read", "null", 9_000, 9_001, "6")
        .finalRead("n0", 30_000, 30_001, "6");

    Anomaly anomaly =
        new CounterChecker(List.of("n0"), mayDecrease)
            .check(history.list()).anomalies().stream()
                .filter(each -> each.type().equals("wrong-sum"))
                .findFirst()
                .orElseThrow();

    assertThat(anomaly.description())
        .isEqualTo(
            "n0 ended with 6 instead of 3; the first impossible read: n1 read 6 at 8 s, although"
                + " clients had added at most 3 by then");
    assertThat(anomaly.operations()).extracting(Operation::index).containsExactly(2, 4);
  }

  @Test
  void a_read_between_an_increment_and_a_decrement_is_not_called_impossible() {
    history
        .ok("n0", "add", "5", 0, 1, "5")
        .ok("n1", "add", "-5", 2, 3, "-5")
        .ok("n0", "read", "null", 4, 5, "5")
        .finalRead("n0", 100, 101, "5");

    assertThat(new CounterChecker(List.of("n0"), true).check(history.list()).anomalies())
        .extracting(Anomaly::description)
        .containsExactly("n0 ended with 5 instead of 0");
  }

  @Test
  void different_valid_sums_in_both_rounds_are_reported_as_disagreement() {
    history
        .bad("n0", "add", "3", 0, Outcome.INFO, 5000)
        .finalRead("n0", 9000, 9001, "3")
        .finalRead("n1", 9000, 9001, "0")
        .finalRead(2, "n0", 19000, 19001, "3")
        .finalRead(2, "n1", 19000, 19001, "0");
    assertThat(types(verdict("n0", "n1"))).containsExactly("nodes-disagree");
    assertThat(verdict("n0", "n1").outcome(RuleSet.MAELSTROM)).isEqualTo(Verdict.Outcome.VALID);
  }

  @Test
  void nodes_may_differ_in_one_round_if_an_addition_has_an_unknown_outcome() {
    history
        .bad("n0", "add", "3", 0, Outcome.INFO, 5000)
        .finalRead("n0", 9000, 9001, "3")
        .finalRead("n1", 9000, 9001, "0");
    assertThat(types(verdict("n0", "n1"))).isEmpty();
    history.finalRead(2, "n0", 19000, 19001, "3").finalRead(2, "n1", 19000, 19001, "3");
    assertThat(types(verdict("n0", "n1"))).isEmpty();
  }

  @Test
  void a_sum_that_is_wrong_only_in_the_second_round_passes_on_maelstrom() {
    history
        .ok("n0", "add", "3", 0, 1, "3")
        .finalRead("n0", 100, 101, "3")
        .finalRead(2, "n0", 200, 201, "2");
    assertThat(types(verdict("n0"))).containsExactly("wrong-sum");
    assertThat(verdict("n0").outcome(RuleSet.ALL)).isEqualTo(Verdict.Outcome.INVALID);
    assertThat(verdict("n0").outcome(RuleSet.MAELSTROM)).isEqualTo(Verdict.Outcome.VALID);
  }

  @Test
  void an_overcount_is_reported_even_if_the_final_sum_is_correct() {
    history
        .ok("n0", "add", "3", 0, 1, "3")
        .ok("n0", "read", "null", 2, 3, "6")
        .ok("n0", "add", "3", 4, 5, "3")
        .finalRead("n0", 100, 101, "6");
    assertThat(types(verdict("n0"))).containsExactly("overcount");
  }

  @Test
  void a_read_that_ends_as_an_addition_begins_may_include_it() {
    history
        .ok("n0", "read", "null", 0, 1, "3")
        .ok("n1", "add", "3", 1, 2, "3")
        .finalRead("n0", 100, 101, "3");
    assertThat(types(verdict("n0"))).isEmpty();
  }

  @Test
  void a_missing_final_read_is_reported() {
    history.ok("n0", "add", "3", 0, 1, "3").finalRead("n0", 100, 101, "3");
    assertThat(types(verdict("n0", "n1"))).containsExactly("no-final-read");
  }
}
