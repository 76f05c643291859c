package glomers.bench.checker;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Histories;
import glomers.bench.history.ConnectedPeriod;
import glomers.bench.history.Operation.Outcome;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StallCheckerTest {

  private final Histories history = new Histories();

  private static ConnectedPeriod period(long fromMillis, long toMillis) {
    return new ConnectedPeriod(Set.of("n0", "n1"), fromMillis * 1_000_000, toMillis * 1_000_000);
  }

  private Verdict verdict(ConnectedPeriod... periods) {
    return new StallChecker(List.of(periods), Set.of("crash"), OptionalDouble.of(3))
        .check(history.list());
  }

  @Test
  void a_stall_is_reported_only_if_it_exceeds_the_limit() {
    history.ok("n0", "send", "1", 1_000, 1_010, "1").ok("n1", "send", "2", 1_020, 4_020, "2");
    assertThat(verdict(period(0, 10_000)).isValid()).isTrue();
    assertThat(verdict(period(0, 10_000)).figures()).containsEntry("longest-stall-millis", 3_000L);

    history.ok("n1", "send", "3", 5_000, 8_001, "3");
    Verdict verdict = verdict(period(0, 10_000));
    assertThat(verdict.isValid()).isFalse();
    assertThat(verdict.anomalies())
        .singleElement()
        .satisfies(stall -> {
          assertThat(stall.type()).isEqualTo("stalled");
          assertThat(stall.description()).startsWith("no send succeeded from 5 s to 8.001 s");
          assertThat(stall.operations()).extracting(op -> op.input().intValue()).containsExactly(3);
        });
  }

  @Test
  void a_stall_cannot_begin_before_a_majority_is_connected() {
    history.ok("n0", "send", "1", 1_000, 5_000, "1");
    assertThat(verdict(period(0, 10_000)).isValid()).isFalse();
    assertThat(verdict(period(2_000, 10_000)).isValid()).isTrue();
  }

  @Test
  void a_failed_request_and_its_retry_form_one_stall() {
    history
        .bad("n0", "send", "1", 1_000, Outcome.FAIL, 2_000)
        .bad("n0", "send", "2", 2_500, Outcome.INFO, 3_500)
        .ok("n0", "send", "3", 4_000, 4_500, "1");
    assertThat(verdict(period(0, 10_000)).figures()).containsEntry("longest-stall-millis", 3_500L);
  }

  @Test
  void the_idle_time_before_a_much_later_successful_retry_is_not_a_stall() {
    history
        .bad("n0", "send", "1", 1_000, Outcome.INFO, 3_000)
        .ok("n0", "send", "2", 8_000, 8_500, "1");
    assertThat(verdict(period(0, 10_000)).figures()).containsEntry("longest-stall-millis", 2_000L);
  }

  @Test
  void a_failure_does_not_end_a_stall_while_another_client_is_waiting() {
    history
        .bad("n0", "send", "1", 1_000, Outcome.INFO, 6_000)
        .bad("n0", "send", "2", 1_100, Outcome.INFO, 2_000)
        .ok("n1", "send", "3", 5_500, 5_600, "1");
    assertThat(verdict(period(0, 10_000)).figures()).containsEntry("longest-stall-millis", 4_600L);
  }

  @Test
  void consecutive_errors_form_one_stall_even_if_requests_are_rare() {
    for (int millis = 0; millis < 9_000; millis += 1_200) {
      history.bad("n0", "send", "1", millis, Outcome.FAIL, millis + 1);
    }
    assertThat(verdict(period(0, 10_000)).figures()).containsEntry("longest-stall-millis", 8_401L);
  }

  @Test
  void a_request_that_hangs_while_later_ones_succeed_is_not_a_stall() {
    history
        .bad("n0", "send", "1", 1_000, Outcome.INFO, 6_000)
        .ok("n0", "send", "2", 1_100, 1_200, "1")
        .ok("n1", "send", "3", 500, 5_900, "2");
    assertThat(verdict(period(0, 10_000)).figures()).containsEntry("longest-stall-millis", 700L);
  }

  @Test
  void a_success_of_another_function_or_outside_the_majority_does_not_end_a_stall() {
    history
        .ok("n0", "send", "1", 1_000, 5_000, "1")
        .ok("n0", "poll", "null", 2_000, 2_001, "1")
        .ok("n2", "send", "2", 2_000, 2_001, "1");
    assertThat(verdict(period(0, 10_000)).isValid()).isFalse();
  }

  @Test
  void there_is_no_stall_without_requests_or_without_a_majority() {
    history
        .ok("n0", "send", "1", 1_000, 1_001, "1")
        .ok("n0", "send", "2", 9_000, 9_001, "1")
        .ok("n2", "send", "3", 1_000, 9_000, "1");
    assertThat(verdict(period(0, 10_000)).isValid()).isTrue();
    history.ok("n0", "send", "4", 10_000, 20_000, "1");
    assertThat(verdict(period(0, 10_000)).isValid()).isTrue();
  }

  @Test
  void an_exempt_function_never_stalls() {
    history.bad("n0", "crash", "null", 1_000, Outcome.INFO, 9_000);
    assertThat(verdict(period(0, 10_000)).isValid()).isTrue();
  }

  @Test
  void an_unanswered_request_stalls_until_it_times_out_or_the_majority_is_lost() {
    history.bad("n0", "send", "1", 1_000, Outcome.INFO, 6_000);
    assertThat(verdict(period(0, 10_000)).isValid()).isFalse();
    assertThat(verdict(period(0, 3_900)).isValid()).isTrue();
  }

  @Test
  void a_slow_final_read_is_not_a_stall() {
    history.finalRead(1, "n0", 1_000, 9_000, "1");

    assertThat(verdict(period(0, 10_000)).isValid()).isTrue();
  }

  @Test
  void without_a_limit_a_stall_is_only_measured() {
    history.ok("n0", "send", "1", 1_000, 9_000, "1");

    Verdict verdict =
        new StallChecker(List.of(period(0, 10_000)), Set.of(), OptionalDouble.empty())
            .check(history.list());

    assertThat(verdict.isValid()).isTrue();
    assertThat(verdict.figures()).containsEntry("longest-stall-millis", 8_000L);
  }

  @ParameterizedTest
  @CsvSource({"4000, false", "4001, true"})
  void a_retry_continues_a_stall_for_up_to_one_second(int retryMillis, boolean isValid) {
    history
        .bad("n0", "send", "1", 1_000, Outcome.INFO, 3_000)
        .ok("n0", "send", "2", retryMillis, 4_500, "1");

    assertThat(verdict(period(0, 10_000)).isValid()).isEqualTo(isValid);
  }

  @ParameterizedTest
  @CsvSource({"999, 5001, false", "1000, 5001, true", "999, 5000, true"})
  void only_requests_that_overlap_the_period_form_a_stall(int from, int to, boolean isValid) {
    history
        .bad("n0", "send", "1", 900, Outcome.FAIL, 1_000)
        .bad("n0", "send", "2", 5_000, Outcome.FAIL, 5_100);

    assertThat(verdict(period(from, to)).isValid()).isEqualTo(isValid);
  }

  @Test
  void an_immediate_refusal_begins_a_stall_but_an_immediate_success_does_not() {
    history
        .ok("n0", "send", "1", 1_000, 1_000, "1")
        .bad("n0", "send", "2", 5_000, Outcome.FAIL, 5_000);
    assertThat(verdict(period(0, 10_000)).isValid()).isTrue();

    history.bad("n0", "send", "3", 9_000, Outcome.FAIL, 9_000);
    assertThat(verdict(period(0, 10_000)).isValid()).isFalse();
  }

  @Test
  void a_success_at_the_instant_of_a_request_does_not_end_its_stall() {
    history.ok("n0", "send", "1", 900, 1_000, "1").ok("n0", "send", "2", 1_000, 4_001, "2");

    assertThat(verdict(period(0, 10_000)).isValid()).isFalse();
  }

  /** A message storm fails a run only if an anomaly names an operation that had a reply. */
  @Test
  void a_stall_names_only_the_requests_that_waited_in_it() {
    history
        .bad("n0", "send", "1", 1_000, Outcome.FAIL, 1_000)
        .ok("n0", "poll", "2", 2_000, 2_010, "1")
        .ok("n2", "send", "3", 3_000, 3_010, "1")
        .bad("n1", "send", "4", 4_000, Outcome.INFO, 5_000)
        .ok("n1", "send", "5", 5_000, 5_010, "1");

    assertThat(verdict(period(0, 5_000)).anomalies().getFirst().operations())
        .extracting(one -> one.input().intValue())
        .containsExactly(1, 4);
  }
}
