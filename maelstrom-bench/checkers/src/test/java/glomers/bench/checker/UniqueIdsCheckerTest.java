package glomers.bench.checker;

import static glomers.bench.fixture.Verdicts.findings;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Histories;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UniqueIdsCheckerTest {

  @Test
  void the_report_of_a_duplicate_id_lists_the_replies_in_arrival_order() {
    Histories history =
        new Histories()
            .ok("n0", "generate", "null", 0, 3, "7")
            .ok("n1", "generate", "null", 0, 1, "7");

    assertThat(new UniqueIdsChecker().check(history.list()).anomalies())
        .extracting(Anomaly::description)
        .containsExactly("n1 returned 7 at 0.001 s, and n0 returned it again at 0.003 s");
  }

  @Test
  void an_id_that_one_client_receives_twice_is_a_duplicate() {
    List<Operation> history = List.of(generatedForClient0(0, "a"), generatedForClient0(1, "a"));

    assertThat(findings(new UniqueIdsChecker().check(history))).isEqualTo("duplicate-id");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "a"          | "b"          | false
          1            | 2.5          | false
          1            | null         | false
          ["n0", 1]    | ["n0", 2]    | false
          ["n0", {}]   | ["n1", {}]   | false
          [1]          | ["n0", 2]    | false
          1            | "b"          | true
          {"n0": 1}    | {"n0": 2}    | true
          ["n0", 1]    | ["n0", "1"]  | true
          [{}, 1]      | [{}, 2]      | true
          """)
  void ids_that_maelstrom_cannot_order_are_valid_with_a_warning(
      String first, String second, boolean isWarned) {
    Histories history =
        new Histories()
            .ok("n0", "generate", "null", 0, 1, first)
            .ok("n1", "generate", "null", 0, 2, second);

    Verdict verdict = new UniqueIdsChecker().check(history.list());

    assertThat(findings(verdict)).isEqualTo("valid");
    assertThat(verdict.warnings().containsKey("incomparable-ids")).isEqualTo(isWarned);
  }

  /** Builds the operation directly, because {@link Histories} never reuses a client. */
  private static Operation generatedForClient0(int index, String id) {
    return new Operation(
        index,
        0,
        "n0",
        "generate",
        Json.nothing(),
        index,
        Outcome.OK,
        index,
        Json.text(id),
        "",
        false);
  }
}
