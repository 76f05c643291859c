package glomers.bench.checker.txn;

import static glomers.bench.fixture.Verdicts.findings;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Rule;
import glomers.bench.checker.Verdict;
import glomers.bench.history.Operation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rules in which lists differ from registers. */
final class ListRulesTest {
  private static TxnChecker checker(String model) {
    return TxnChecker.ofModels(List.of(model)).ofLists();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          valid       | a: append x 1; a: append x 2; final b: r x [1,2]
          lost-write* | a: append x 1; a: append x 2; final b: r x [1]
          lost-write* | a: append x 1; a: append x 2; final b: r x [2]
          # An empty list equals a missing key.
          valid       | final a: r x []; final b@n1: r x null; final2 a: r x []; final2 b@n1: r x null
          """)
  void a_final_read_has_every_acknowledged_element(String expected, String history) {
    Verdict verdict =
        checker("read-committed").check(TextHistory.parse(history.replace("; ", "\n")));

    assertThat(findings(verdict)).isEqualTo(expected);
    assertThat(verdict.anomalyCounts()).hasSameSizeAs(verdict.anomalies());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # Write skew is allowed, unless both transactions append to one key. No read orders z.
          snapshot-isolation | valid      | at once: x +y1 +z1; at once: y +x1
          snapshot-isolation | undecided* | at once: x +y1 +z1; at once: y +x1 +z2
          # A transaction reads its earlier read, followed by its own appends.
          read-atomic        | valid      | +x1; x1 +x2 x12
          read-atomic        | internal   | +x1; x +x2 x12
          read-uncommitted   | future-read* | +x1 x12 +x2
          read-uncommitted   | future-read* | +x2 +x3; x23; x1 +x1
          # An aborted append is on no cycle, but one of unknown outcome counts once it was read.
          read-uncommitted   | valid      | +x1 +y2 fails; +x2 +y1; x12 y12
          read-uncommitted   | G0         | +x1 +y2 unknown; +x2 +y1; +x3 +y3; x123 y123
          # Read skew is not a lost update.
          cursor-stability   | valid      | +x1 +y1; x1 y
          """)
  void a_history_has_exactly_the_findings_of_its_model(
      String model, String expected, String history) {
    Verdict verdict = checker(model).check(ListText.parse(history.replace("; ", "\n")));

    assertThat(findings(verdict)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          valid                  | a [0..5]: append x 1; b [5..9]: r x []
          G-single-item-realtime | a [0..5]: append x 1; b [6..9]: r x []
          G-single-item-realtime | a [0..5]: append x 1; b [5..7]: append y 1; c [8..9]: r x []
          malformed-reply*       | a: append x 1; b: r x 1
          """)
  void a_strictly_serializable_read_returns_a_list_with_the_appends_that_have_ended(
      String expected, String history) {
    Verdict verdict =
        checker("strict-serializable").check(TextHistory.parse(history.replace("; ", "\n")));

    assertThat(findings(verdict)).isEqualTo(expected);
  }

  @Test
  void an_element_that_nobody_appended_breaks_maelstrom() {
    assertThat(checker("read-committed").check(ListText.parse("x1")).anomalies())
        .map(Anomaly::rule)
        .containsExactly(Rule.BREAKS_MAELSTROM);
  }

  @Test
  void the_shortest_contradicting_read_stands_for_all_incompatible_orders_of_its_key() {
    List<Operation> history = ListText.parse("+x1\n+x2\n+x3\nx123\nx21\nx2");

    assertThat(checker("read-committed").check(history).anomalies())
        .filteredOn(one -> one.type().equals("incompatible-order"))
        .flatMap(Anomaly::operations)
        .containsExactly(history.get(5), history.get(3));
  }
}
