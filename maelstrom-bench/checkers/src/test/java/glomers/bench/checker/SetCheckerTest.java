package glomers.bench.checker;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.SetChecker.Addition;
import glomers.bench.fixture.Histories;
import glomers.bench.history.Deaths;
import glomers.bench.history.History;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SetCheckerTest {

  private final Histories history = new Histories();

  private Verdict verdict(String... nodes) {
    return new SetChecker(Addition.BROADCAST, List.of(nodes), true).check(history.list());
  }

  private static List<String> types(Verdict verdict) {
    return verdict.anomalies().stream().map(Anomaly::type).toList();
  }

  @Test
  void a_value_returned_by_every_later_read_has_zero_stable_latency() {
    history
        .ok("n0", "broadcast", "7", 0, 10, "7")
        .ok("n1", "read", "null", 20, 30, "[7]")
        .ok("n0", "read", "null", 40, 50, "[7]");
    Verdict verdict = verdict("n0", "n1");
    assertThat(verdict.isValid()).isTrue();
    assertThat(verdict.figures())
        .containsEntry("stable-count", 1)
        .containsEntry("stale-count", 0)
        .containsEntry(
            "stable-latencies", Map.of("0", 0L, "0.5", 0L, "0.95", 0L, "0.99", 0L, "1", 0L));
  }

  @Test
  void stable_latency_runs_from_the_acknowledgement_to_the_last_read_that_missed_the_value() {
    history
        .ok("n0", "broadcast", "7", 0, 100, "7")
        .ok("n1", "read", "null", 150, 160, "[]")
        .ok("n2", "read", "null", 350, 360, "[]")
        .ok("n1", "read", "null", 400, 410, "[7]");
    Verdict verdict = verdict("n0", "n1", "n2");
    assertThat(verdict.isValid()).isTrue();
    assertThat(verdict.figures()).containsEntry("stale-count", 1);
    assertThat(verdict.figures().get("stable-latencies"))
        .isEqualTo(Map.of("0", 250L, "0.5", 250L, "0.95", 250L, "0.99", 250L, "1", 250L));
  }

  @Test
  void a_read_that_misses_a_value_before_its_acknowledgement_adds_no_latency() {
    history
        .add("n1", "read", "null", 0, Outcome.OK, 5, "[]", false)
        .ok("n0", "broadcast", "7", 10, 100, "7")
        .ok("n1", "read", "null", 20, 30, "[]")
        .ok("n1", "read", "null", 120, 130, "[7]");
    assertThat(verdict("n0", "n1").figures()).containsEntry("stale-count", 0);
  }

  @Test
  void latency_starts_at_the_first_read_of_a_value_if_that_precedes_the_acknowledgement() {
    history
        .ok("n0", "broadcast", "7", 0, 500, "7")
        .ok("n1", "read", "null", 10, 20, "[7]")
        .ok("n2", "read", "null", 220, 230, "[]")
        .ok("n2", "read", "null", 300, 310, "[7]");
    assertThat(verdict("n0", "n1", "n2").figures().get("stable-latencies"))
        .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.MAP)
        .containsEntry("1", 200L);
  }

  @Test
  void a_value_that_the_last_reads_lack_is_lost() {
    history
        .ok("n0", "broadcast", "7", 0, 10, "7")
        .ok("n1", "read", "null", 20, 30, "[7]")
        .ok("n1", "read", "null", 40, 50, "[]");
    Verdict verdict = verdict("n0", "n1");
    assertThat(verdict.isValid()).isFalse();
    assertThat(types(verdict)).containsExactly("lost");
    assertThat(verdict.anomalies().getFirst().description())
        .isEqualTo(
            "value 7 is lost: n0 acknowledged it at 0.01 s, but n1 still lacks it at 0.04 s");
  }

  @Test
  void no_node_has_a_lost_value_only_if_every_node_was_read_after_the_acknowledgement() {
    history
        .ok("n0", "read", "null", 0, 5, "[]")
        .ok("n0", "broadcast", "7", 6, 10, "7")
        .ok("n1", "read", "null", 20, 30, "[]");
    assertThat(verdict("n0", "n1").anomalies().getFirst().description())
        .contains("n1 still lacks it");

    history.ok("n0", "read", "null", 40, 50, "[]");
    assertThat(verdict("n0", "n1").anomalies())
        .anyMatch(one -> one.description().contains("no node has it"));
  }

  @Test
  void a_read_may_miss_an_addition_that_ends_as_it_begins_unless_both_are_from_one_client() {
    history.ok("n0", "broadcast", "7", 0, 10, "7").ok("n0", "read", "null", 10, 20, "[]");
    assertThat(types(verdict("n0"))).isEmpty();
    History oneClient = new History();
    oneClient.ok(1, "broadcast", 7, null, 0, 10);
    oneClient.ok(1, "read", null, List.of(), 10, 20);
    assertThat(
            types(
                new SetChecker(Addition.BROADCAST, List.of("p1"), true)
                    .check(oneClient.operations())))
        .containsExactlyInAnyOrder("lost", "acknowledged-not-stored");
  }

  @Test
  void a_read_that_ends_as_an_addition_begins_may_include_it() {
    history.ok("n1", "read", "null", 0, 10, "[7]").ok("n0", "broadcast", "7", 10, 20, "7");
    assertThat(types(verdict("n0"))).isEmpty();
  }

  @Test
  void a_broadcast_of_unknown_outcome_that_is_never_read_is_not_lost() {
    history
        .bad("n0", "broadcast", "7", 0, Outcome.INFO, 5000)
        .ok("n0", "broadcast", "8", 5001, 5002, "8")
        .ok("n1", "read", "null", 6000, 6001, "[8]");
    assertThat(verdict("n0", "n1").isValid()).isTrue();
    assertThat(verdict("n0", "n1").figures()).containsEntry("never-read-count", 1);
  }

  @Test
  void a_value_missing_from_one_final_read_is_reported_even_if_another_node_has_it() {
    history
        .ok("n0", "broadcast", "7", 0, 10, "7")
        .finalRead("n1", 10_000, 10_001, "[]")
        .finalRead("n0", 10_002, 10_003, "[7]");
    Verdict verdict = verdict("n0", "n1");
    assertThat(verdict.figures()).containsEntry("lost-count", 0);
    assertThat(types(verdict)).containsExactly("incomplete-node");
    assertThat(verdict.anomalies().getFirst().description())
        .startsWith("n1 still lacks 1 acknowledged value at 10 s: 7");
  }

  @Test
  void an_incomplete_node_counts_once_however_many_clients_read_there() {
    history.ok("n0", "broadcast", "7", 0, 10, "7");
    for (int client = 0; client < 2; client++) {
      history
          .finalRead("n0", 10_000, 10_001, "[7]")
          .finalRead("n1", 10_000, 10_001, client == 0 ? "[7]" : "[]")
          .finalRead("n2", 10_000, 10_001, "[]");
    }
    Verdict verdict = verdict("n0", "n1", "n2");
    assertThat(verdict.anomalyCounts()).containsEntry("incomplete-node", 2L);
    assertThat(verdict.anomalies())
        .map(Anomaly::description)
        .containsOnlyOnce(
            "n1 still lacks 1 acknowledged value at 10 s: 7",
            "n2 still lacks 1 acknowledged value at 10 s: 7");
  }

  @Test
  void a_missing_final_read_is_reported() {
    history
        .ok("n0", "broadcast", "7", 0, 10, "7")
        .finalRead("n0", 10_000, 10_001, "[7]")
        .add("n1", "read", "null", 10_000, Outcome.FAIL, 15_000, "null", true);
    assertThat(types(verdict("n0", "n1"))).containsExactly("no-final-read");
  }

  @Test
  void a_node_must_return_the_values_that_it_acknowledged() {
    history
        .ok("n0", "broadcast", "7", 0, 10, "7")
        .ok("n0", "read", "null", 20, 30, "[]")
        .ok("n0", "read", "null", 40, 50, "[7]");
    assertThat(types(verdict("n0"))).containsExactly("acknowledged-not-stored");
    assertThat(
            new SetChecker(Addition.BROADCAST, List.of("n0"), false)
                .check(history.list())
                .isValid())
        .as("unless it may have been killed")
        .isTrue();
  }

  @Test
  void invented_refused_and_duplicated_values_are_reported() {
    history
        .ok("n0", "broadcast", "7", 0, 10, "7")
        .bad("n0", "broadcast", "8", 11, Outcome.FAIL, 12)
        .ok("n0", "read", "null", 20, 30, "[7,7,8,'x']");
    Verdict verdict = verdict("n0");
    assertThat(types(verdict))
        .containsExactlyInAnyOrder("duplicated", "refused-yet-present", "invented");
    assertThat(verdict.figures()).containsEntry("duplicated-count", 1);
  }

  @Test
  void a_lost_value_is_reported_with_the_node_that_acknowledged_it_and_the_node_that_lacks_it() {
    history
        .ok("n0", "broadcast", "7", 0, 10, "7")
        .finalRead("n0", 100, 110, "[7]")
        .finalRead("n2", 101, 111, "[7]")
        .finalRead("n1", 102, 112, "[]");
    assertThat(verdict("n0", "n1", "n2").anomalies().getFirst().reason())
        .isEqualTo(
            "lost: value 7 is lost: n0 acknowledged it at 0.01 s, but n1 still lacks it at 0.102 s");
  }

  @Test
  void the_report_of_a_lost_value_starts_with_the_read_where_it_disappeared() {
    history
        .ok("n0", "broadcast", "7", 0, 10, "7")
        .ok("n1", "read", "null", 20, 30, "[]")
        .ok("n1", "read", "null", 40, 50, "[7]")
        .ok("n1", "read", "null", 8_000, 8_010, "[]")
        .ok("n1", "read", "null", 9_000, 9_010, "[]")
        .finalRead("n1", 30_000, 30_010, "[]");

    assertThat(types(verdict("n1"))).containsExactly("lost", "incomplete-node");
    assertThat(verdict("n1").anomalies())
        .allSatisfy(anomaly -> {
          assertThat(anomaly.description()).contains("n1's read at 8 s already lacked 7");
          assertThat(anomaly.operations())
              .extracting(each -> each.index())
              .containsExactly(3, 0, 5);
        });
  }

  @Test
  void null_for_a_list_counts_as_an_empty_list_and_is_only_a_warning() {
    history.ok("n1", "read", "null", 0, 10, "null").ok("n0", "broadcast", "7", 20, 30, "7");
    history.ok("n1", "read", "null", 40, 50, "[7]");
    Verdict verdict = verdict("n0", "n1");
    assertThat(verdict.outcome(RuleSet.ALL)).isEqualTo(Verdict.Outcome.VALID);
    assertThat(verdict.warnings().get("null-for-list"))
        .contains("\"messages\": null", "messages := []int{}", "(read at n1, 0 s)");
  }

  @Test
  void a_history_without_reads_is_undecided() {
    history.ok("n0", "broadcast", "7", 0, 10, "7");
    assertThat(verdict("n0").isValid()).isTrue();
    assertThat(verdict("n0").undecided()).isPresent();
    assertThat(verdict("n0").outcome(RuleSet.MAELSTROM)).isEqualTo(Verdict.Outcome.UNKNOWN);
  }

  @Test
  void if_crashes_are_excused_a_value_held_only_by_a_crashed_node_may_be_lost() {
    history
        .ok("n0", "broadcast", "7", 0, 10, "7")
        .ok("n0", "read", "null", 11, 12, "[7]")
        .finalRead("n0", 100, 110, "[]")
        .finalRead("n1", 100, 110, "[]");
    Deaths deaths = new Deaths(Map.of("n0", 50_000_000L));
    assertThat(
            new SetChecker(Addition.BROADCAST, List.of("n0", "n1"), false, deaths)
                .check(history.list())
                .isValid())
        .isTrue();
    assertThat(
            types(
                new SetChecker(Addition.BROADCAST, List.of("n0", "n1"), false)
                    .check(history.list())))
        .contains("lost");
  }

  @Test
  void a_crash_does_not_excuse_losing_a_value_that_a_surviving_node_returned() {
    history
        .ok("n0", "broadcast", "7", 0, 10, "7")
        .ok("n1", "read", "null", 20, 30, "[7]")
        .finalRead("n0", 100, 110, "[]")
        .finalRead("n1", 100, 110, "[]");
    Deaths deaths = new Deaths(Map.of("n0", 50_000_000L));
    assertThat(
            types(
                new SetChecker(Addition.BROADCAST, List.of("n0", "n1"), false, deaths)
                    .check(history.list())))
        .contains("lost");
  }

  @Test
  void a_value_that_disappears_is_reported_as_vanished_even_if_it_reappears() {
    Histories history =
        new Histories()
            .ok("n0", "add", "7", 0, 10, "7")
            .ok("n1", "read", "null", 20, 30, "[7]")
            .ok("n1", "read", "null", 40, 50, "[]")
            .ok("n1", "read", "null", 60, 70, "[7]")
            .finalRead("n0", 80, 90, "[7]")
            .finalRead("n1", 80, 90, "[7]");

    Verdict verdict = new SetChecker(Addition.ADD, List.of("n0", "n1"), true).check(history.list());

    assertThat(types(verdict)).containsExactly("vanished");
    assertThat(verdict.anomalies().getFirst().description())
        .isEqualTo("n1 returned 7 at 0.03 s, but its read at 0.04 s did not return that value");
  }

  @Test
  void equal_numbers_of_different_java_types_are_the_same_value() {
    History numbers = new History();
    numbers.ok(0, "add", 7L, null, 0, 10);
    numbers.ok(1, "read", null, List.of(7), 20, 30);
    assertThat(new SetChecker(Addition.ADD, List.of(), false).check(numbers.operations()).isValid())
        .isTrue();
  }

  @Test
  void lost_values_include_one_that_was_only_read_but_none_that_a_crash_excuses() {
    List<Operation> operations =
        new Histories()
            .bad("n0", "broadcast", "1", 0, Outcome.INFO, 10)
            .ok("n1", "broadcast", "2", 20, 30, "2")
            .ok("n0", "read", "null", 40, 50, "[1]")
            .finalRead("n2", 60, 70, "[]")
            .list();
    assertThat(SetChecker.lostValues(operations, Deaths.NONE)).hasSize(2);
    assertThat(SetChecker.lostValues(operations, new Deaths(Map.of("n1", 35_000_000L))))
        .containsExactly(
            new SetChecker.LostValue(operations.getFirst().input(), 50_000_000, 60_000_000));
  }
}
