package glomers.bench.checker;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ExceptionCheckerTest {

  private static final Map<String, String> LOGGED = Map.of("n0", "KeyError: 7 at node.py:12");

  /** Returns a history with one successful and one failed operation. */
  private static List<Operation> history(ErrorKind kind, String error) {
    List<Operation> history = new ArrayList<>();
    for (boolean isOk : List.of(true, false)) {
      history.add(
          new Operation(
              history.size(),
              history.size(),
              "n0",
              "read",
              Json.nothing(),
              history.size() * 1_000_000_000L,
              isOk ? Outcome.OK : Outcome.INFO,
              history.size() * 1_000_000_000L + 1,
              Json.nothing(),
              isOk ? ErrorKind.NONE : kind,
              isOk ? "" : error,
              0));
    }
    return history;
  }

  @Test
  void an_exception_is_reported_with_its_location_and_failure_count() {
    List<Operation> history = history(ErrorKind.CRASHED, "crash: 7");
    Verdict verdict = new ExceptionChecker(LOGGED, false, false).check(history);
    assertThat(verdict.anomalies())
        .singleElement()
        .satisfies(anomaly -> {
          assertThat(anomaly.reason())
              .isEqualTo(
                  "exception (stricter than Maelstrom): 1 of 2 operations failed with an exception:"
                      + " KeyError: 7 at node.py:12 (read at n0, 1 s)");
          assertThat(anomaly.operations()).containsExactly(history.getLast());
        });
    assertThat(verdict.outcome(RuleSet.MAELSTROM)).isEqualTo(Verdict.Outcome.VALID);
    assertThat(
            new ExceptionChecker(Map.of(), false, false)
                .check(history)
                .anomalies()
                .getFirst()
                .description())
        .contains("with an exception: crash: 7 (");
  }

  @Test
  void an_exception_that_fails_no_request_is_a_warning_in_a_run_without_faults() {
    List<Operation> history = history(ErrorKind.REFUSED, "abort: busy");

    Verdict verdict = new ExceptionChecker(LOGGED, true, false).check(history);

    assertThat(verdict.isValid()).isTrue();
    assertThat(verdict.warnings().get("logged-exception"))
        .contains("n0 printed a stack trace: KeyError: 7 at node.py:12");
    assertThat(new ExceptionChecker(LOGGED, false, false).check(history).warnings()).isEmpty();
  }

  @Test
  void deliberate_errors_and_timeouts_are_not_exceptions() {
    ExceptionChecker checker = new ExceptionChecker(Map.of(), true, false);
    assertThat(checker.check(history(ErrorKind.REFUSED, "abort: busy")).isValid()).isTrue();
    assertThat(
            checker.check(history(ErrorKind.CRASHED, "crash: context deadline exceeded")).isValid())
        .isTrue();
  }

  @Test
  void a_missing_reply_is_blamed_on_a_logged_exception_only_in_a_run_without_faults() {
    List<Operation> history = history(ErrorKind.NO_ANSWER, "no answer within 5 s");
    assertThat(new ExceptionChecker(LOGGED, true, false).check(history).isValid()).isFalse();
    assertThat(new ExceptionChecker(LOGGED, false, false).check(history).isValid()).isTrue();
    assertThat(new ExceptionChecker(Map.of(), true, false).check(history).isValid()).isTrue();
  }
}
