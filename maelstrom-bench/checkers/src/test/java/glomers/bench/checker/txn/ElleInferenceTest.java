package glomers.bench.checker.txn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Rule;
import glomers.bench.checker.RuleSet;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.Verdict.Outcome;
import glomers.bench.history.Operation;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks Maelstrom's verdict on histories that this checker rejects. */
final class ElleInferenceTest {

  private static final int HISTORIES = Integer.getInteger("glomers.histories", 250);

  private static Verdict check(String model, String history) {
    return TxnChecker.ofModels(List.of(model)).check(TextHistory.parse(history));
  }

  private static void assertOnlyOurs(String model, String history) {
    Verdict verdict = check(model, history);
    assertThat(verdict.outcome(RuleSet.ALL)).isEqualTo(Outcome.INVALID);
    assertThat(verdict.outcome(RuleSet.MAELSTROM)).as("%s", verdict).isEqualTo(Outcome.VALID);
    assertThat(verdict.anomalies()).extracting(Anomaly::rule).containsOnly(Rule.OURS);
  }

  private static void assertMaelstroms(String type, String model, String history) {
    Verdict verdict = check(model, history);
    assertThat(verdict.outcome(RuleSet.MAELSTROM)).as("%s", verdict).isEqualTo(Outcome.INVALID);
    assertThat(verdict.anomalies())
        .filteredOn(anomaly -> anomaly.rule() == Rule.MAELSTROM)
        .extracting(Anomaly::type)
        .contains(type);
  }

  @Test
  void maelstrom_accepts_zero_as_the_value_of_an_unwritten_register_under_every_model() {
    String history =
        """
        alice: r x 0, w x 1
        bob: r x 1, w x 2
        alice: r y 0, r x 2
        """;
    for (ConsistencyModel model : ConsistencyModel.values()) {
      assertOnlyOurs(model.modelName(), history);
    }
  }

  @Test
  void maelstrom_does_not_detect_g_cursor() {
    TxnChecker checker = TxnChecker.ofModels(List.of("cursor-stability")).ofLists();
    Verdict verdict = checker.check(ListText.parse("at once: x +x2\nat once: +x1\nat once: x12"));
    assertThat(verdict.outcome(RuleSet.ALL)).isEqualTo(Outcome.INVALID);
    assertThat(verdict.outcome(RuleSet.MAELSTROM)).isEqualTo(Outcome.VALID);
  }

  @Test
  void maelstrom_accepts_diverging_replicas_because_it_has_no_final_reads() {
    assertOnlyOurs(
        "read-committed",
        """
        alice@n1: w x 1
        bob@n2: w x 2
        final alice@n1: r x 1
        final bob@n2: r x 2
        final2 alice@n1: r x 1
        final2 bob@n2: r x 2
        """);
  }

  @Test
  void maelstrom_checks_internal_consistency_only_for_strong_models() {
    String history = "alice: w x 1\nbob: w x 2, r x 1";
    assertOnlyOurs("read-uncommitted", history);
    assertOnlyOurs("read-committed", history);
    assertMaelstroms("internal", "read-atomic", history);
    assertMaelstroms("internal", "serializable", history);
  }

  @Test
  void maelstrom_reports_unrepeatable_reads_as_internal_anomalies() {
    String history = "alice: w x 1\nbob: w x 2\ncarol: r x 1, r x 2";
    Verdict verdict = check("read-atomic", history);
    assertThat(verdict.outcome(RuleSet.MAELSTROM)).isEqualTo(Outcome.INVALID);
    assertThat(verdict.anomalies())
        .filteredOn(anomaly -> anomaly.rule() == Rule.MAELSTROM)
        .extracting(Anomaly::type)
        .contains("unrepeatable-read");
  }

  @Test
  void maelstrom_treats_null_as_an_unknown_value() {
    assertOnlyOurs("serializable", "alice: w x 1\nbob: r x null, r x 1");
  }

  @Test
  void both_checkers_find_aborted_and_intermediate_reads() {
    assertMaelstroms("G1a", "read-committed", "alice: w x 1 => aborted\nbob: r x 1");
    assertMaelstroms("G1b", "read-committed", "alice: w x 1, w x 2\nbob: r x 1");
  }

  @Test
  void maelstrom_finds_a_future_read_only_if_another_transaction_read_the_same_value() {
    String alone = "alice: r x 7, w x 7";
    assertOnlyOurs("read-uncommitted", alone);
    assertOnlyOurs("read-committed", alone);
    assertOnlyOurs("read-committed", "bob: w y 7\ncarol: r y 7, r x null\n" + alone);
    String readByAnother = "bob: r x 7\n" + alone;
    assertOnlyOurs("read-uncommitted", readByAnother);
    assertMaelstroms("future-read", "read-committed", readByAnother);
  }

  @Test
  void both_checkers_find_cycles_of_read_modify_write_transactions() {
    String writes = "alice: r x 2, w x 1\nbob: r x 1, w x 2";
    assertMaelstroms("cyclic-versions", "read-uncommitted", writes);
    String twoKeys =
        """
        alice: r y 2, w x 1, w y 1
        bob: r x 1, w x 2, w y 2
        """;
    assertMaelstroms("G0", "read-uncommitted", twoKeys);
    assertMaelstroms("G1c", "read-committed", "alice: r y 1, w x 1\nbob: r x 1, w y 1");
  }

  @Test
  void after_cyclic_versions_maelstrom_keeps_the_dependencies_that_need_no_version_order() {
    String history =
        """
        a: r x 2, w x 1
        b: r x 1, w x 2
        c: r y null, w z 1
        d: r z null, w y 1
        """;
    Set<ConsistencyModel> models = Set.of(ConsistencyModel.SERIALIZABLE);

    assertThat(new ElleInference(TextHistory.parse(history), false, models).anomalies())
        .extracting(Anomaly::type)
        .containsExactlyInAnyOrder("cyclic-versions", "G1c", "G2-item");
  }

  @Test
  void maelstrom_misses_a_cycle_through_a_transaction_of_unknown_outcome() {
    assertOnlyOurs(
        "causal-cerone",
        """
        alice: w x 1, w y 1 => unknown
        bob: r x 1, r y null
        """);
  }

  @Test
  void maelstrom_infers_no_dependency_from_a_write_of_unknown_outcome() {
    String history = "bob: r x 1\nalice: w x 1";
    assertMaelstroms("G1c-realtime", "strict-serializable", history);
    assertOnlyOurs("strict-serializable", history + " => unknown");
  }

  @Test
  void maelstrom_infers_an_anti_dependency_only_from_the_first_read_of_a_key() {
    String writes = "alice: w x 1\nbob: r x 1, w x 2, w y 1\ncarol: w x 3\n";
    assertMaelstroms("G-single-item", "consistent-view", writes + "dave: r x 1, r y 1");
    assertOnlyOurs("consistent-view", writes + "dave: r x 3, r x 1, r y 1");
  }

  @Test
  void maelstrom_misses_a_partly_visible_transaction() {
    String history =
        """
        alice: w x 1, w y 1
        bob: w x 2, w y 2
        carol: r x 1, r y 2
        dave: r x 2, r y 1
        """;
    assertOnlyOurs("read-atomic", history);
    assertOnlyOurs("causal-cerone", history);
  }

  @Test
  void both_checkers_find_stale_reads_in_real_time_and_lost_updates() {
    assertMaelstroms(
        "G-single-item-realtime", "strict-serializable", "alice: w x 1\nbob: r x null");
    assertMaelstroms(
        "lost-update", "serializable", "alice: w x 1\nbob: r x 1, w x 2\ncarol: r x 1, w x 3");
  }

  @Tag("integration")
  @Test
  void the_checker_rejects_every_history_that_elle_rejects() {
    for (long seed = 0; seed < HISTORIES; seed++) {
      List<Operation> history = new RandomHistories(seed).next(6);
      for (ConsistencyModel model : ConsistencyModel.values()) {
        Set<ConsistencyModel> demanded = EnumSet.of(model);
        if (!new ElleInference(history, false, demanded).anomalies().isEmpty()) {
          assertThat(new TxnChecker(demanded).check(history).outcome(RuleSet.ALL))
              .as("seed %d, %s", seed, model)
              .isNotEqualTo(Outcome.VALID);
        }
      }
    }
  }
}
