package glomers.bench.checker;

import static glomers.bench.fixture.Verdicts.findings;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Histories;
import glomers.bench.history.Deaths;
import glomers.bench.history.MemoryLoss;
import glomers.bench.history.Operation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pairs the smallest history that breaks each rule of a set with the nearest ones that do not. */
final class SetRulesTest {
  private static final List<String> NODES = List.of("n0", "n1");
  private static final SetChecker CHECKER = new SetChecker(SetChecker.Addition.ADD, NODES, true);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # The read that begins last must have every value that was known by then.
          lost                     | n0 +7; n1 []
          valid                    | n0 +7; n1 []; n1 [7]
          valid                    | n0 +7; n1 [7]; n1 fails
          undecided                | n0 +7 slowly; n1 []
          undecided                | n0 +7 unknown; n1 []
          undecided                | n0 +7 fails; n0 []
          lost                     | n0 +7 unknown; n0 [7]; n1 []
          lost                     | n0 +7; n1 []; n0 [7]; n1 []
          lost                     | n0 +7; n1 [] slowly; n0 [7]; n1 []
          valid                    | n0 +7; n1 [] slowly; n0 [7]
          valid                    | n0 +7; n0 [7] slowly; n1 []; n0 [7]
          # Every final read must have the acknowledged values, but not those that timed out.
          incomplete-node*         | n0 +7; n1 final []; n0 final [7]
          valid                    | n0 +7; n1 final [7]; n0 final [7]
          valid                    | n0 +7 unknown; n1 final []; n0 final [7]
          valid                    | n0 +7; n0 +8 unknown; n1 final [7]; n0 final [7]
          incomplete-node*         | n0 +7; n0 +7 unknown; n1 final []; n0 final [7]
          no-final-read*           | n0 +7; n1 final unknown; n0 final [7]
          valid                    | n0 +7; n1 final unknown; n1 final [7]; n0 final [7]
          valid                    | n0 +7; n1 final [7]; n0 final [7]; n1 final2 unknown
          # A read has only values that may have been added, once each.
          invented*                | n0 [7]; n0 +7; n0 [7]
          valid                    | n0 [7] slowly; n0 +7; n0 [7]
          duplicated*              | n0 +7; n0 [7,7]
          refused-yet-present*     | n0 +7 fails; n0 [7]
          valid                    | n0 +7 unknown; n0 [7]
          valid                    | n0 +7 fails; n0 +7; n0 [7]
          valid                    | n0 +7; n0 +7 fails; n0 [7]
          # A node keeps what it has acknowledged or returned.
          acknowledged-not-stored* | n0 +7; n0 []; n0 [7]
          valid                    | n0 +7 slowly; n0 []; n0 [7]
          vanished*                | n0 +7; n1 [7]; n1 []; n1 [7]
          vanished*                | n0 +7; n1 [7]; n1 [] slowly; n1 [7]
          valid                    | n0 +7; n1 [] slowly; n1 [7]
          lost                     | n0 +7; n1 [7]; n1 []
          """)
  void a_history_has_exactly_the_findings_of_the_rules_that_it_breaks(
      String expected, String history) {
    assertThat(findings(CHECKER.check(ShortHistories.parse(history)))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          valid     | n0 +7; n1 []
          vanished* | n0 +7; n1 [7]; n1 []
          """)
  void a_run_that_ends_early_need_not_converge(String expected, String history) {
    assertThat(findings(CHECKER.withoutConvergence().check(ShortHistories.parse(history))))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          valid                 | n0 +7; n0 [7]; n0 final []; n1 final []
          incomplete-node* lost | n0 +7; n1 [7]; n0 final []; n1 final []
          incomplete-node* lost | n1 +7; n0 [7]; n0 final []; n1 final []
          """)
  void a_crash_of_n0_excuses_only_a_value_that_no_other_node_had(String expected, String history) {
    var checker =
        new SetChecker(
            SetChecker.Addition.ADD, NODES, false, new Deaths(Map.of("n0", 18_000_000L)));

    assertThat(findings(checker.check(ShortHistories.parse(history)))).isEqualTo(expected);
  }

  /** The addition lasts from 10 ms to 15 ms. */
  @ParameterizedTest
  @CsvSource({"9, lost", "10, valid", "16, valid"})
  void the_last_crash_of_a_node_excuses_an_addition_that_had_begun(
      long lastCrashMillis, String expected) {
    Deaths crashes =
        Deaths.of(
            List.of(new MemoryLoss("n0", 0), new MemoryLoss("n0", lastCrashMillis * 1_000_000)));
    var checker = new SetChecker(SetChecker.Addition.ADD, NODES, false, crashes);

    assertThat(findings(checker.check(ShortHistories.parse("n1 []; n0 +7; n1 []"))))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"10, incomplete-node* lost", "11, incomplete-node*"})
  void each_of_the_reads_that_begin_together_counts_as_the_last(long millis, String expected) {
    Histories history = new Histories();
    history.add("n1", "add", "7", 0, Operation.Outcome.OK, 5, "7", false);
    history.finalRead(1, "n0", 10, 15, "[]");
    history.finalRead(1, "n1", millis, 15, "[7]");

    assertThat(findings(CHECKER.check(history.list()))).isEqualTo(expected);
  }

  @Test
  void the_latencies_that_the_course_limits_are_the_middle_and_the_highest() {
    String history = "n0 +1; n0 +2; n0 +3; n1 []; n1 [1,2,3]";

    assertThat(CHECKER.check(ShortHistories.parse(history)).figures())
        .containsEntry(
            "stable-latencies", Map.of("0", 5L, "0.5", 15L, "0.95", 25L, "0.99", 25L, "1", 25L));
  }

  @Test
  void values_with_equal_latencies_each_count_toward_the_median() {
    String history = "n0 +1; n1 []; n0 +2; n0 +3; n1 [1,2,3]";

    assertThat(CHECKER.check(ShortHistories.parse(history)).figures())
        .containsEntry(
            "stable-latencies", Map.of("0", 0L, "0.5", 0L, "0.95", 5L, "0.99", 5L, "1", 5L));
  }

  @ParameterizedTest
  @ValueSource(strings = {"n0 +7; n0 [7,8]", "n0 +7; n0 []; n0 [7]"})
  void an_anomaly_names_the_wrong_read_that_proves_it(String text) {
    List<Operation> history = ShortHistories.parse(text);

    assertThat(CHECKER.check(history).anomalies().getFirst().operations()).endsWith(history.get(1));
  }
}
