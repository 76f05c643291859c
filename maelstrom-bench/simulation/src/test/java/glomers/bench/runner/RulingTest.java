package glomers.bench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Scenes;
import glomers.bench.node.Guest;
import glomers.bench.options.TestOptions;
import glomers.bench.recording.RunRecord;
import glomers.bench.runner.Ruling.AllowedRuntimes;
import glomers.bench.runner.RunAttempt.Competition;
import glomers.bench.runner.RunAttempt.Ending;
import glomers.bench.seed.CheckedRun;
import glomers.bench.verdict.RunChecker;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The table of what follows an attempt. */
final class RulingTest {
  private static final Limits LIMITS =
      new Limits(OptionalDouble.of(30), OptionalDouble.empty(), OptionalDouble.empty());
  private static final ScheduledRun SCHEDULED =
      new ScheduledRun(new Series("test", 1, _ -> null, LIMITS, false), 0, null);

  private static RunAttempt simulated(Ending ending, Validity validity) {
    return attempt(ending, validity, 1, Optional.empty());
  }

  private static RunAttempt attempt(
      Ending ending,
      Validity validity,
      int messagesPerOperation,
      Optional<Guest.Unsupported> refusal) {
    RunMetrics metrics =
        RunMetrics.of(
            true, Map.of("net", Map.of("servers", Map.of("msgs-per-op", messagesPerOperation))));
    var summary =
        new RunSummary(1, validity, false, Set.of(), "the reason", metrics, Optional.empty());
    return new RunAttempt(SCHEDULED, ending, summary, Optional.empty(), 0, refusal);
  }

  private static String label(Ruling ruling) {
    return switch (ruling) {
      case Ruling.Accept(RunSummary summary) -> summary.validity().name();
      case Ruling.Repeat.ALONE -> "repeat alone";
      case Ruling.Repeat.ON_NEXT_RUNTIME -> "next runtime";
    };
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # ending,    verdict, with processes allowed, without
          COMPLETE,    VALID,   VALID,        VALID
          COMPLETE,    INVALID, INVALID,      INVALID
          COMPLETE,    CRASHED, CRASHED,      CRASHED
          COMPLETE,    UNKNOWN, UNKNOWN,      UNKNOWN
          REFUSED,     UNKNOWN, next runtime, next runtime
          POLLING,     UNKNOWN, next runtime, UNKNOWN
          OVER_BUDGET, UNKNOWN, next runtime, UNKNOWN
          OVER_BUDGET, INVALID, next runtime, INVALID
          OVER_LIMIT,  INVALID, INVALID,      INVALID
          UNFINISHED,  UNKNOWN, UNKNOWN,      UNKNOWN
          """)
  void a_simulation_is_decided_by_how_it_ended(
      Ending ending, Validity validity, String withProcesses, String without) {
    RunAttempt attempt = simulated(ending, validity);
    assertThat(label(Ruling.after(List.of(), attempt, AllowedRuntimes.ALL)))
        .isEqualTo(withProcesses);
    assertThat(label(Ruling.after(List.of(), attempt, AllowedRuntimes.SIMULATORS)))
        .isEqualTo(without);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # ending,    verdict, symptom, load, competition, simulation over budget, ruling
          COMPLETE,    VALID,   none,  0.99, OTHER_CLUSTERS,        , VALID
          COMPLETE,    INVALID, wrong, 0.99, OTHER_PROGRAMS,        , INVALID
          COMPLETE,    CRASHED, wrong, 0.99, OTHER_CLUSTERS,        , CRASHED
          COMPLETE,    INVALID, slow,  0.84, OTHER_CLUSTERS,        , INVALID
          COMPLETE,    INVALID, slow,  0.85, OTHER_CLUSTERS,        , repeat alone
          COMPLETE,    UNKNOWN, slow,  0.99, OTHER_CLUSTERS,        , repeat alone
          COMPLETE,    INVALID, slow,  0.99, OTHER_PROGRAMS,        , UNKNOWN
          COMPLETE,    INVALID, slow,  0.99, NONE,                  , INVALID
          COMPLETE,    UNKNOWN, slow,  0.99, NONE,                  , UNKNOWN
          COMPLETE,    VALID,   limit, 0.10, NONE,                  , VALID
          COMPLETE,    VALID,   limit, 0.99, NONE,                  , UNKNOWN
          COMPLETE,    VALID,   none,  0.99, NONE,           UNKNOWN, VALID
          COMPLETE,    INVALID, slow,  0.99, NONE,           UNKNOWN, UNKNOWN
          COMPLETE,    INVALID, slow,  0.10, NONE,           UNKNOWN, INVALID
          COMPLETE,    INVALID, wrong, 0.99, NONE,           UNKNOWN, INVALID
          COMPLETE,    VALID,   none,  0.10, NONE,           INVALID, INVALID
          COMPLETE,    INVALID, slow,  0.99, OTHER_PROGRAMS, INVALID, INVALID
          WRONG_REPLY, INVALID, wrong, 0.99, OTHER_CLUSTERS,        , INVALID
          WRONG_REPLY, VALID,   none,  0.10, NONE,                  , repeat alone
          WRONG_REPLY, UNKNOWN, none,  0.10, NONE,                  , repeat alone
          """)
  void processes_are_decided_by_their_symptoms_their_load_and_the_earlier_attempts(
      Ending ending,
      Validity validity,
      String symptom,
      double busyPart,
      Competition competition,
      Validity overBudget,
      String expected) {
    var attempt =
        attempt(ending, validity, symptom.equals("limit") ? 31 : 1, Optional.empty())
            .ofProcesses(
                SCHEDULED,
                ending,
                new RunAttempt.Load(busyPart, symptom.equals("slow"), competition));
    List<RunAttempt> earlier =
        overBudget == null ? List.of() : List.of(simulated(Ending.OVER_BUDGET, overBudget));
    assertThat(label(Ruling.after(earlier, attempt, AllowedRuntimes.ALL))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"VALID, VALID", "UNKNOWN, UNKNOWN", "INVALID, next runtime", "CRASHED, next runtime"})
  void a_failure_after_a_refused_call_is_left_to_the_next_runtime(
      Validity validity, String ruling) {
    RunAttempt attempt =
        attempt(
            Ending.COMPLETE, validity, 1, Optional.of(new Guest.Unsupported("n0 needs sockets")));
    assertThat(label(Ruling.after(List.of(), attempt, AllowedRuntimes.SIMULATORS)))
        .isEqualTo(ruling);
    assertThat(label(Ruling.after(List.of(), attempt, AllowedRuntimes.SAME)))
        .isEqualTo(validity.name());
  }

  @Test
  void a_limit_that_is_exceeded_after_a_refused_call_is_left_to_the_next_runtime() {
    RunAttempt attempt =
        attempt(Ending.COMPLETE, Validity.VALID, 31, Optional.of(new Guest.Unsupported("sockets")));

    assertThat(Ruling.after(List.of(), attempt, AllowedRuntimes.ALL))
        .isEqualTo(Ruling.Repeat.ON_NEXT_RUNTIME);
  }

  @Test
  void an_earlier_failure_does_not_count_if_load_or_a_refused_call_may_have_caused_it() {
    List<RunAttempt> earlier =
        List.of(
            simulated(Ending.COMPLETE, Validity.INVALID),
            attempt(
                Ending.OVER_BUDGET,
                Validity.INVALID,
                1,
                Optional.of(new Guest.Unsupported("sockets"))));

    assertThat(
            label(
                Ruling.after(
                    earlier, simulated(Ending.COMPLETE, Validity.VALID), AllowedRuntimes.ALL)))
        .isEqualTo("VALID");
  }

  @Test
  void a_wrong_reply_in_the_second_simulator_is_not_refuted_by_processes() {
    List<RunAttempt> earlier =
        List.of(
            simulated(Ending.REFUSED, Validity.UNKNOWN),
            simulated(Ending.OVER_BUDGET, Validity.INVALID));
    RunAttempt latest =
        simulated(Ending.COMPLETE, Validity.VALID)
            .ofProcesses(
                SCHEDULED, Ending.COMPLETE, new RunAttempt.Load(0.1, false, Competition.NONE));

    assertThat(label(Ruling.after(earlier, latest, AllowedRuntimes.ALL))).isEqualTo("INVALID");
  }

  @Test
  void the_latest_failure_takes_precedence_over_that_of_a_truncated_simulation() {
    List<RunAttempt> earlier = List.of(simulated(Ending.OVER_BUDGET, Validity.INVALID));

    assertThat(
            label(
                Ruling.after(
                    earlier, simulated(Ending.COMPLETE, Validity.CRASHED), AllowedRuntimes.ALL)))
        .isEqualTo("CRASHED");
  }

  @ParameterizedTest
  @CsvSource({"ALL, false", "SIMULATORS, true"})
  void only_a_search_tolerates_an_unfinished_simulation(
      AllowedRuntimes allowed, boolean isTolerated) {
    RunAttempt attempt = simulated(Ending.UNFINISHED, Validity.UNKNOWN);
    var ruling = (Ruling.Accept) Ruling.after(List.of(), attempt, allowed);

    assertThat(attempt.accepting(ruling.summary()).summary().isTolerated(true))
        .isEqualTo(isTolerated);
  }

  @ParameterizedTest
  @CsvSource({
    "VALID, 29, false, false",
    "VALID, 30, true, true",
    "INVALID, 1, true, true",
    "UNKNOWN, 1, true, false"
  })
  void an_undecided_run_prevents_a_pass_only_in_a_scenario(
      Validity validity, int messages, boolean inScenario, boolean inSearch) {
    RunAttempt attempt = attempt(Ending.COMPLETE, validity, messages, Optional.empty());
    var search = new ScheduledRun(new Series("search", 1, _ -> null, LIMITS, true), 0, null);
    var explored =
        new RunAttempt(
            search, Ending.COMPLETE, attempt.summary(), Optional.empty(), 0, Optional.empty());

    assertThat(attempt.preventsPass()).isEqualTo(inScenario);
    assertThat(explored.preventsPass()).isEqualTo(inSearch);
  }

  @ParameterizedTest
  @CsvSource({"NONE", "OTHER_PROGRAMS"})
  void an_undecided_run_stays_undecided_on_a_busy_machine(Competition competition) {
    RunAttempt attempt =
        simulated(Ending.COMPLETE, Validity.UNKNOWN)
            .ofProcesses(SCHEDULED, Ending.COMPLETE, new RunAttempt.Load(0.99, true, competition));
    List<RunAttempt> earlier = List.of(simulated(Ending.OVER_BUDGET, Validity.UNKNOWN));

    assertThat(Ruling.after(earlier, attempt, AllowedRuntimes.ALL))
        .isEqualTo(new Ruling.Accept(attempt.summary()));
  }

  @Test
  void an_attempt_that_the_simulator_refused_proves_nothing() {
    assertThat(simulated(Ending.REFUSED, Validity.UNKNOWN).mayBeDueToRefusal()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "2, false, UNKNOWN, not-simulated",
    "2, true, INVALID, over-limit",
    "1, false, INVALID, duplicate-id",
    "1, true, INVALID, duplicate-id"
  })
  void a_simulation_that_its_budget_ended_fails_only_for_a_wrong_reply_or_a_limit(
      String secondId, boolean isOverLimit, Validity expected, String finding) {
    Scenes events =
        new Scenes()
            .succeeded(0, 0, "n0", "generate", "null", "1")
            .succeeded(10, 0, "n0", "generate", "null", secondId);
    RunRecord record =
        RunRecord.ofEvents(
            TestOptions.defaults("unique-ids", 1),
            events.history(),
            List.of(),
            List.of(),
            Optional.of(new RunRecord.Failure(false, "too much work")));

    RunSummary summary =
        RunSummary.ofTruncated(new CheckedRun(record, RunChecker.check(record)), isOverLimit);

    assertThat(summary.validity()).isEqualTo(expected);
    assertThat(summary.findings()).containsExactly(finding);
    assertThat(summary.isEndedOverLimit()).isEqualTo(finding.equals("over-limit"));
  }

  /** Only the stricter rules forbid the invented value 7. */
  @ParameterizedTest
  @CsvSource({"all, INVALID", "maelstrom, UNKNOWN"})
  void a_simulation_that_its_budget_ended_is_checked_by_its_own_rules(
      String rules, Validity expected) {
    RunRecord record =
        RunRecord.ofEvents(
            TestOptions.defaults("broadcast", 1).with("--rules " + rules),
            new Scenes().succeeded(0, 0, "n0", "read", "null", "[7]").history(),
            List.of(),
            List.of(),
            Optional.of(new RunRecord.Failure(false, "too much work")));
    var run = new CheckedRun(record, RunChecker.check(record));

    assertThat(RunSummary.ofTruncated(run, /* isOverLimit= */ false).validity())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @EnumSource
  void an_attempt_of_a_search_keeps_its_verdict(Validity validity) {
    RunAttempt attempt = simulated(Ending.COMPLETE, validity).ofSearch(List.of(), Optional.empty());

    assertThat(attempt.summary().isValid()).isEqualTo(validity == Validity.VALID);
  }
}
