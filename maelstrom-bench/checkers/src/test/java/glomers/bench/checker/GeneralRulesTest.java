package glomers.bench.checker;

import static glomers.bench.fixture.Verdicts.findings;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Histories;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the rules that apply to every workload, and how findings become an outcome. */
final class GeneralRulesTest {
  private static final Predicate<Operation> IS_MAELSTROMS = one -> !one.isFinal();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          valid        | 1   | n0 +1
          unavailable  | 1   | n0 +1; n0 +2 fails
          unavailable  | 1   | n0 +1; n0 +2 unknown
          valid        | 0.5 | n0 +1; n0 +2 fails
          unavailable  | 0.6 | n0 +1; n0 +2 fails; n0 final 1
          unavailable* | 1   | n0 +1; n0 final fails
          unavailable* | 1   | n0 final fails
          """)
  void the_required_fraction_of_operations_must_succeed(
      String expected, double required, String history) {
    var checker = new AvailabilityChecker(OptionalDouble.of(required), IS_MAELSTROMS);

    assertThat(findings(checker.check(ShortHistories.parse(history)))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          never-ok  | n0 +1; n0 fails
          never-ok  | n0 unknown
          valid     | n0 fails; n0 0
          valid     | n0 +1 fails
          never-ok  | n0 fails; n0 final 0
          never-ok* | n0 final fails
          valid     | n0 final 0
          """)
  void every_function_that_is_not_exempt_must_succeed_once(String expected, String history) {
    var checker = new StatisticsChecker(Set.of("add"), IS_MAELSTROMS);

    assertThat(findings(checker.check(ShortHistories.parse(history)))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          valid     | read | OK   | 1
          undecided | read | INFO | null
          undecided | add  | OK   | 1
          undecided | txn  | OK   | [['w',1,1]]
          valid     | txn  | OK   | [['w',1,1],['r',1,1]]
          """)
  void a_history_needs_a_reply_with_data(
      String expected, String function, Operation.Outcome outcome, String output) {
    Histories history = new Histories().add("n0", function, "null", 0, outcome, 1, output, false);

    assertThat(findings(new ContentChecker().check(history.list()))).isEqualTo(expected);
  }

  @ParameterizedTest
  @EnumSource
  void only_a_malformed_reply_breaks_the_format(Operation.ErrorKind kind) {
    var read =
        new Operation(
            0,
            0,
            "n0",
            "read",
            Json.nothing(),
            0,
            Operation.Outcome.INFO,
            1,
            Json.nothing(),
            kind,
            "",
            0);

    Verdict verdict = new ReplyFormatChecker().check(List.of(read));

    assertThat(findings(verdict))
        .isEqualTo(kind == Operation.ErrorKind.MALFORMED_REPLY ? "malformed-reply*" : "valid");
    assertThat(verdict.anomalies()).allMatch(one -> one.operations().contains(read));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # By all rules, by Maelstrom's rules, the rule of an anomaly, the rule of an undecided check
          VALID   | VALID   |                  |
          INVALID | INVALID | MAELSTROM        |
          INVALID | VALID   | OURS             |
          INVALID | UNKNOWN | BREAKS_MAELSTROM |
          UNKNOWN | UNKNOWN |                  | MAELSTROM
          UNKNOWN | VALID   |                  | OURS
          INVALID | INVALID | MAELSTROM        | MAELSTROM
          INVALID | UNKNOWN | OURS             | MAELSTROM
          """)
  void a_finding_counts_only_under_its_rules(
      Verdict.Outcome byAll, Verdict.Outcome byMaelstrom, Rule anomaly, Rule undecided) {
    var found = new AnomalyList();
    found.addWarning("harmless", () -> "never counts");
    if (anomaly != null) {
      found.add(new AnomalyType("wrong", anomaly), "wrong");
    }
    if (undecided != null) {
      found.addUndecided("unclear", undecided);
    }
    Verdict verdict = found.toVerdict(Map.of());

    assertThat(verdict.outcome(RuleSet.ALL)).isEqualTo(byAll);
    assertThat(verdict.outcome(RuleSet.MAELSTROM)).isEqualTo(byMaelstrom);
    assertThat(List.of(byAll.and(byMaelstrom), byMaelstrom.and(byAll))).containsOnly(byAll);
    assertThat(verdict.decided().outcome(RuleSet.ALL))
        .isEqualTo(anomaly == null ? Verdict.Outcome.VALID : Verdict.Outcome.INVALID);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # The findings of EchoChecker and of ExceptionChecker, and the node that logged an exception
          no-echo | exception* | NO_ANSWER      | n0 | KeyError
          no-echo | valid      | NO_ANSWER      | n1 | KeyError
          no-echo | valid      | NO_ANSWER      | n0 | TimeoutError
          no-echo | exception* | CRASHED        | n1 | KeyError
          no-echo | valid      | CRASHED        | n1 | deadline exceeded
          no-echo | valid      | REFUSED        | n0 | KeyError
          valid   | valid      | CLIENT_CRASHED | n0 | KeyError
          """)
  void the_kind_of_an_error_decides_which_rules_it_breaks(
      String ofEcho, String ofExceptions, Operation.ErrorKind kind, String node, String error) {
    List<Operation> history =
        List.of(
            new Operation(
                0,
                0,
                "n0",
                "echo",
                Json.text("a"),
                0,
                Operation.Outcome.INFO,
                1,
                Json.nothing(),
                kind,
                error,
                0));

    assertThat(findings(new EchoChecker().check(history))).isEqualTo(ofEcho);
    assertThat(findings(new ExceptionChecker(Map.of(node, error), true, false).check(history)))
        .isEqualTo(ofExceptions);
    Verdict lenient = new ExceptionChecker(Map.of(node, error), true, true).check(history);
    assertThat(findings(lenient)).isEqualTo("valid");
    assertThat(lenient.warnings().containsKey("exception"))
        .isEqualTo(!ofExceptions.equals("valid"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          duplicate-id | n0 1; n1 1
          duplicate-id | n0 [1]; n0 2; n0 [1]
          duplicate-id | n0 null; n1 null
          valid        | n0 1; n1 2
          valid        | n0 1; n1 "1"
          valid        | n0 unknown; n0 unknown; n0 fails
          """)
  void only_acknowledged_ids_must_differ(String expected, String history) {
    assertThat(findings(new UniqueIdsChecker().check(ShortHistories.parse(history))))
        .isEqualTo(expected);
  }

  /** An overloaded machine excuses an anomaly, unless one of its operations has a wrong reply. */
  @Test
  void an_anomaly_names_only_the_operations_that_break_its_rule() {
    List<Operation> history = ShortHistories.parse("n0 1; n0 2; n1 1; n0 +1 fails");
    var availability = new AvailabilityChecker(OptionalDouble.of(1), IS_MAELSTROMS);
    var statistics = new StatisticsChecker(Set.of(), IS_MAELSTROMS);

    assertThat(new UniqueIdsChecker().check(history).anomalies().getFirst().operations())
        .containsExactly(history.get(0), history.get(2));
    assertThat(availability.check(history).anomalies().getFirst().operations())
        .containsExactly(history.getLast());
    assertThat(statistics.check(history).anomalies().getFirst().operations())
        .containsExactly(history.getLast());
  }

  @Test
  void a_checker_keeps_its_rules_in_a_run_without_a_final_phase() {
    Checker checker = new UniqueIdsChecker().withoutConvergence();

    assertThat(findings(checker.check(ShortHistories.parse("n0 1; n1 1"))))
        .isEqualTo("duplicate-id");
  }
}
