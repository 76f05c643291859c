package glomers.bench.checker.txn;

import static glomers.bench.fixture.Verdicts.findings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Verdict;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Pairs the smallest history that breaks each rule of the course's two consistency models with the
 * nearest ones that do not.
 */
final class RegisterRulesTest {
  private static String check(String models, Deaths excuses, String history) {
    TxnChecker checker = TxnChecker.ofModels(List.of(models.split(","))).excusing(excuses);
    List<Operation> operations = TextHistory.parse(history.replace("; ", "\n"));
    Verdict verdict = checker.check(operations);
    assertThat(verdict.anomalies())
        .map(Anomaly::type)
        .hasSameElementsAs(verdict.anomalyCounts().keySet());
    String found = findings(verdict);
    assertThat(findings(checker.decidingOnDemand().check(operations)))
        .as("the findings of a search's faster check")
        .isEqualTo(found);
    return found;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # A transaction reads its own latest write.
          internal*              | a: w x 1, w x 2, r x 1
          valid                  | a: w x 1, w x 2, r x 2
          internal*              | a: w x 1, r x null
          internal*              | a: w x 1, r x 1, r x null
          valid                  | a: w x 1, w x 2, r x 2, r x 2
          valid                  | a: w x 1, r y null
          valid                  | a: r x null, w x 1, r x 1, w x 2, r x 2
          future-read*           | a: r x 1, w x 1
          # Every value was written to its key.
          thin-air-read*         | a: w y 1; b: r x 1
          valid                  | a: w x 1; b: r x 1
          valid                  | a: w x 1 => unknown; b: r x 1
          # Writes form no cycle.
          G0                     | a [0..9]: w x 1, r y 2, w y 1; b [0..9]: w y 2, r x 1, w x 2
          valid                  | a [0..9]: w x 1, w y 1; b [0..9]: w y 2, r x 1, w x 2
          # Stale reads and lost updates are allowed.
          valid                  | a: w x 1; a: r x null
          valid                  | a: w x 1; b: r x 1, w x 2; c: r x 1, w x 3
          # Every node ends with a value for each written key, and they agree in one of two rounds.
          lost-write*            | a: w x 1; final b: r x null
          valid                  | a: w x 1 => unknown; final b: r x null
          valid                  | a: w x 1; final b: r x null; final2 b: r x 1
          lost-write*            | a: w x 1; final b: r x 1; final c@n1: r x null
          valid                  | a: w x 1; final b: r x 1; final c@n1: r x 1
          divergence*            | a: w x 1; b: w x 2; final a: r x 1; final c@n1: r x 2; final2 a: r x 1; final2 c@n1: r x 2
          valid                  | a: w x 1; b: w x 2; final a: r x 1; final c@n1: r x 2; final2 a: r x 2; final2 c@n1: r x 2
          valid                  | a: w x 1; b: w x 2; a: r x 1; c@n1: r x 2; final a: r x 1; final c@n1: r x 2
          unanswered-final-read* | a: w x 1, w y 1; final a: r x 1
          unanswered-final-read* | a: w x 1; final a: r x null => unknown
          valid                  | a: w x 1, r y null; final a: r x 1
          """)
  void both_models_have_these_rules(String expected, String history) {
    assertThat(check("read-uncommitted", Deaths.NONE, history)).isEqualTo(expected);
    assertThat(check("read-committed", Deaths.NONE, history)).contains(expected.replace("*", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          G1a   | a: w x 1 => aborted; b: r x 1
          valid | a: w x 1 => aborted; b: r x null
          G1b   | a: w x 1, w x 2; b: r x 1
          G1b   | a: w x 1, w x 2, w x 3; b: r x 2
          valid | a: w x 1, w x 2, w x 3; b: r x 3
          G1b   | a [0..9]: w x 1, r y 2, w y 1, w x 3; b [0..9]: w y 2, r x 1, w x 2
          valid | a: w x 1, w x 2; b: r x 2
          valid | a: w x 1, w y 2; b: r x 1
          G1c   | a [0..9]: w x 1, r y 2; b [0..9]: w y 2, r x 1
          valid | a [0..9]: w x 1, r y null; b [0..9]: w y 2, r x 1
          """)
  void only_read_committed_forbids_dirty_reads(String expected, String history) {
    assertThat(check("read-committed", Deaths.NONE, history)).isEqualTo(expected);
    assertThat(check("read-uncommitted", Deaths.NONE, history)).isEqualTo("valid");
  }

  @ParameterizedTest
  @CsvSource({"1, true", "null, false"})
  void the_strongest_of_several_required_models_decides(String secondRead, boolean isValid) {
    String history = "a: w x 1, w y 1; b: r x 1, r y " + secondRead;

    assertThat(check("read-committed,read-atomic", Deaths.NONE, history).equals("valid"))
        .isEqualTo(isValid);
  }

  @ParameterizedTest
  @CsvSource({"n0, valid", "n1, lost-write*"})
  void an_excused_write_does_not_excuse_an_earlier_write_of_another_node(
      String node, String expected) {
    String history = "a@" + node + ": w x 1; b: w x 2; final c: r x null; final d@n1: r x null";

    assertThat(check("read-committed", new Deaths(Map.of("n0", 18L)), history)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"n0, valid", "n1, lost-write*"})
  void a_crash_excuses_only_the_writes_of_its_own_node(String crashed, String expected) {
    assertThat(
            check("read-committed", new Deaths(Map.of(crashed, 8L)), "a: w x 1; final b: r x null"))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          valid            | [["w","x",1]]
          malformed-reply* | [["w","x",2]]
          malformed-reply* | [["w","y",1]]
          malformed-reply* | [["r","x",1]]
          malformed-reply* | [["append","x",1]]
          malformed-reply* | [["w","x",1,1]]
          malformed-reply* | [["w","x",1],["r","x",1]]
          malformed-reply* | []
          """)
  void a_reply_repeats_the_steps_of_its_request(String expected, String reply) {
    Operation write = TextHistory.parse("a: w x 1").getFirst();
    List<Operation> history =
        List.of(write.as("txn", write.input(), write.outcome(), Json.parse(reply)));

    assertThat(findings(TxnChecker.ofModels(List.of("read-committed")).check(history)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          internal*              | txn   | OK   | [["w","x",1],["r","x",null]]
          valid                  | txn   | INFO | [["w","x",1],["r","x",null]]
          malformed-transaction* | txn   | OK   | {}
          valid                  | crash | OK   | {}
          """)
  void only_the_output_of_an_acknowledged_transaction_is_a_reply(
      String expected, String function, Operation.Outcome outcome, String json) {
    Operation any = TextHistory.parse("a: w x 1").getFirst();
    List<Operation> history =
        List.of(any.as(function, Json.parse(json), outcome, Json.parse(json)));

    assertThat(findings(TxnChecker.ofModels(List.of("read-committed")).check(history)))
        .isEqualTo(expected);
  }

  @Test
  void a_read_after_a_write_of_its_key_adds_no_dependency() {
    assertThat(check("read-committed", Deaths.NONE, "a: w x 1, r x 2; b: w x 2, r x 1"))
        .isEqualTo("internal*");
  }

  @Test
  void an_earlier_write_of_another_value_does_not_explain_a_future_read() {
    assertThat(check("read-uncommitted", Deaths.NONE, "a: w x 1, r x 2, w x 2"))
        .isEqualTo("future-read* internal*");
  }

  @Test
  void a_checker_needs_a_model() {
    assertThatIllegalArgumentException().isThrownBy(() -> new TxnChecker(List.of()));
  }

  @Test
  void a_node_must_refuse_an_invalid_transaction() {
    assertThat(check("read-committed", Deaths.NONE, "a: append x 1"))
        .isEqualTo("malformed-transaction*");
    assertThat(check("read-committed", Deaths.NONE, "a: append x 1 => aborted")).isEqualTo("valid");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # Elle sees no final reads.
          G1a*  | a: w x 1 => aborted; final b: r x 1
          G1b*  | a: w x 1, w x 2; final b: r x 1
          # It orders versions only by a transaction's first read of a key.
          G1c*  | a [0..9]: w x 1, r y 2; b [0..9]: w y 2, r x null, r x 1
          """)
  void an_anomaly_that_elle_cannot_see_breaks_only_the_stricter_rules(
      String expected, String history) {
    assertThat(check("read-committed", Deaths.NONE, history)).isEqualTo(expected);
  }

  @Test
  void every_node_that_has_served_a_client_needs_a_final_read() {
    assertThat(check("read-committed", Deaths.NONE, "a@n1: w x 1; final b: r x 1"))
        .isEqualTo("unanswered-final-read*");
  }

  @ParameterizedTest
  @CsvSource({"monotonic-atomic-view", "read-atomic", "causal-cerone", "serializable"})
  void the_faster_check_still_decides_a_stronger_model_that_is_required(String model) {
    assertThat(check(model, Deaths.NONE, "a: w x 1; b: r x 1")).isEqualTo("valid");
  }

  /** An earlier reply would count as proof, which an overloaded machine could not excuse. */
  @Test
  void an_unanswered_final_read_names_only_its_own_attempts() {
    List<Operation> history =
        TextHistory.parse("a: w x 1, w y 1\nfinal a: r x 1\nfinal a: r y null => unknown");

    Verdict verdict = TxnChecker.ofModels(List.of("read-committed")).check(history);

    assertThat(verdict.anomalies().getFirst().operations()).containsExactly(history.getLast());
  }
}
