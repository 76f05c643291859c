package glomers.bench.checker;

import static glomers.bench.fixture.Verdicts.findings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Pairs the smallest history that breaks each rule of a counter with the nearest ones that do not.
 */
final class CounterRulesTest {
  private static final CounterChecker CHECKER = new CounterChecker(List.of("n0"), false);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # A final read is the acknowledged sum, plus any of the indeterminate additions.
          wrong-sum            | n0 +3; n0 final 2
          valid                | n0 +3; n0 final 3
          valid                | n0 +3 unknown; n0 final 0
          valid                | n0 +3 unknown; n0 final 3
          wrong-sum            | n0 +2 unknown; n0 final 1
          valid                | n0 +2 unknown; n0 +5 unknown; n0 final 5
          wrong-sum            | n0 +2 unknown; n0 +5 unknown; n0 final 6
          valid                | n0 +2 unknown; n0 +2 unknown; n0 +3 unknown; n0 +3 unknown; n0 final 8
          wrong-sum            | n0 +2 unknown; n0 +2 unknown; n0 +3 unknown; n0 +3 unknown; n0 final 9
          valid                | n0 +3 fails; n0 final 0
          overcount* wrong-sum | n0 +3 fails; n0 final 3
          wrong-sum*           | n0 +3; n0 final 3; n0 final2 2
          undecided*           | n0 +3; n0 3
          no-final-read*       | n0 +3; n0 final unknown
          # An earlier read is an integer, and at most the sum of the additions that have begun.
          overcount*           | n0 +3; n0 4; n0 final 3
          overcount*           | n0 +3; n0 +-2; n0 4; n0 final 1
          valid                | n0 +3; n0 0; n0 final 3
          overcount*           | n0 3; n0 +3; n0 final 3
          valid                | n0 3 slowly; n0 +3; n0 final 3
          valid                | n0 +3 slowly; n0 3; n0 final 3
          wrong-sum*           | n0 +3; n0 1.5; n0 final 3
          wrong-sum            | n0 +3; n0 final 1.5
          valid                | n0 +3; n0 fails; n0 final 3
          # The final reads agree in at least one round.
          nodes-disagree*      | n0 +3 unknown; n0 final 0; n1 final 3; n0 final2 0; n1 final2 3
          valid                | n0 +3 unknown; n0 final 0; n1 final 3; n0 final2 3; n1 final2 3
          valid                | n0 +3 unknown; n0 0; n1 3; n0 final 0; n1 final 3
          valid                | n0 +3 unknown; n0 final 0; n1 final fails; n0 final2 0; n1 final2 3
          """)
  void a_history_has_exactly_the_findings_of_the_rules_that_it_breaks(
      String expected, String history) {
    assertThat(findings(CHECKER.check(ShortHistories.parse(history)))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"n0, valid", "n1, wrong-sum"})
  void a_crash_excuses_only_the_additions_of_its_own_node(String crashed, String expected) {
    var checker = new CounterChecker(List.of("n0"), false, new Deaths(Map.of(crashed, 8_000_000L)));

    assertThat(findings(checker.check(ShortHistories.parse("n0 +3; n0 final 0"))))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"2, wrong-sum", "3, valid"})
  void an_addition_that_a_crash_excuses_may_survive_but_not_in_part(int sum, String expected) {
    var checker = new CounterChecker(List.of("n0"), false, new Deaths(Map.of("n0", 8_000_000L)));

    assertThat(findings(checker.check(ShortHistories.parse("n0 +3; n0 final " + sum))))
        .isEqualTo(expected);
  }

  @Test
  void an_overcount_names_the_read_that_proves_it() {
    List<Operation> history = ShortHistories.parse("n0 1");

    assertThat(CHECKER.check(history).anomalies().getFirst().operations()).isEqualTo(history);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          valid     | n0 +3; n0 +-2; n0 3; n0 final 1
          valid     | n0 +3; n0 +-2 unknown; n0 final 1
          wrong-sum | n0 +3; n0 +-2 unknown; n0 final 2
          wrong-sum | n0 +3; n0 +-2; n0 final 3
          """)
  void a_counter_that_may_decrease_has_no_overcount(String expected, String history) {
    var checker = new CounterChecker(List.of("n0"), true);

    assertThat(findings(checker.check(ShortHistories.parse(history)))).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n0 +1.5", "n0 +9223372036854775807; n0 +1"})
  void a_sum_that_is_not_a_64_bit_integer_cannot_be_checked(String history) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CHECKER.check(ShortHistories.parse(history)));
  }

  /** Too many separate ranges would leave a run undecided. */
  @Test
  void adjacent_sums_form_one_range() {
    var sums = new ReachableSums(0);

    sums.addPossible(1);

    assertThat(sums.ranges()).containsExactly(List.of(0L, 1L));
  }
}
