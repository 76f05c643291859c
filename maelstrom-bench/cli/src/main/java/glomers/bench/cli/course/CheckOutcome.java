package glomers.bench.cli.course;

import static glomers.bench.text.PlainText.format;

import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Ruling;
import glomers.bench.runner.RunAttempt;
import glomers.bench.runner.Runner;
import glomers.bench.runner.ScheduledRun;
import glomers.bench.runner.Series;
import glomers.bench.runner.Tally;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import java.util.Optional;

/**
 * What the check of one solution has found.
 *
 * @param result the verdict, and the failed runs
 * @param last the run at which the check ended
 * @param metrics the metrics of the last scenario that ran; none if a quick run failed
 * @param hasEndedUnavailable whether a run ended with a node that no longer served its clients,
 *     without a fault
 */
record CheckOutcome(
    Solution solution,
    CombinedResult result,
    RunAttempt last,
    RunMetrics metrics,
    boolean hasEndedUnavailable) {

  /** How many seeds of the scenario measure how often a failure occurs. */
  private static final int FREQUENCY_SEEDS = 6;

  /** The measurement ends after this time, or at the first seed that needs that much. */
  private static final int FREQUENCY_SECONDS = 2;

  /**
   * Returns the inputs of the last run, whose program has the runtime that the check ended with.
   */
  RunSpec lastSpec() {
    return last.scheduled().spec();
  }

  boolean isSimulated() {
    return last.scheduled().spec().isSimulated();
  }

  /** Returns a line that qualifies a pass, if the check had to fall back to processes. */
  Optional<String> weakEvidence() {
    return Optional.of(
            "  evidence      weaker than a simulation: with processes, the bench cannot control timers or thread order, so races can go unnoticed")
        .filter(_ ->
            solution.runtimes().hasFallenBackToProcesses() && result.validity() == Validity.VALID);
  }

  /** Describes a failure that the course's rules do not count, in a clause. */
  Optional<String> uncountedFailure() {
    if (hasEndedUnavailable) {
      return Optional.of("requests still failed at the end of a run");
    }
    return Optional.of("a run broke a stricter rule").filter(_ -> result.hasStricterFailure());
  }

  /** Returns whether no run was invalid, but one exceeded the challenge's limits. */
  boolean isOverLimit() {
    return last.summary().isEndedOverLimit() || last.isOverLimit();
  }

  /** Returns a headline that states whether the solution passes or at which stage it fails. */
  String headline() {
    String id = solution.challenge().id();
    if (last.summary().isEndedOverLimit()) {
      return id + " exceeds the course's limit on messages";
    }
    if (isOverLimit()) {
      return Ruling.describeOverLimit(id, "the course's");
    }
    String where =
        lastSpec().plan().isPresent()
            ? "the replay of an earlier failure"
            : last.scheduled().series().isExploratory() ? "a quick run" : "the course's scenario";
    int valid = result.tally().valid();
    int retries = result.repeatedAttempts().size();
    return switch (result.validity()) {
      case VALID ->
          id
              + " passes "
              + switch (valid) {
                case 1 -> "its run";
                case 2 -> "both runs";
                default -> format("all %d runs", valid);
              }
              + (retries == 0 ? "" : ", after " + PlainText.count(retries, "repeated attempt"))
              + (result.tally().mayFailOnMaelstrom() ? Diagnostic.MAELSTROM_MAY_FAIL : "");
      case UNKNOWN ->
          last.run().filter(run -> run.record().isRunaway()).isPresent()
              ? id + " has no verdict, because a message storm aborted " + where
              : id + " has no verdict in " + where;
      case INVALID, CRASHED -> id + " fails in " + where;
    };
  }

  /**
   * Simulates a few more seeds of the scenario after a failure, and returns a line if some of its
   * seeds pass, including those that the check has run. After a quick run of processes, the line
   * says that the scenario was not tried.
   */
  Optional<String> measureIntermittence() {
    ScheduledRun failed = last.scheduled();
    // The setup is the same in every run, and a run without a record was too slow to repeat.
    if (!result.validity().isFailure()
        || last.run()
            .filter(run -> run.record().haveClientsBegun() && !run.record().isRunaway())
            .filter(run -> !run.record().endsInHang())
            .isEmpty()) {
      return Optional.empty();
    }
    if (!isSimulated()) {
      return Optional.of(
              "  note          the course's own test has not been run, and may pass. To run it, add --no-quick")
          .filter(_ -> failed.series().isExploratory() && failed.spec().plan().isEmpty());
    }
    boolean isOfScenario = !failed.series().isExploratory();
    // A check stops at its first failure, so the scenario's earlier seeds have passed.
    int passes = isOfScenario ? failed.index() : 0;
    int failures = isOfScenario ? 1 : 0;
    RunSpec untried =
        isOfScenario
            ? failed.spec().withSeed(failed.spec().options().seed() + 1)
            : solution.stages(false).getLast().specs().apply(0);
    Series seeds =
        Series.ofSeeds("", untried, Math.max(0, FREQUENCY_SEEDS - passes - failures), Limits.NONE);
    Tally sample = Runner.sample(seeds, result.limitClock(), FREQUENCY_SECONDS);
    passes += sample.valid();
    failures += sample.failed();
    if (passes == 0) {
      return Optional.empty();
    }
    // Runs with other options or rules say nothing about the course's test on Maelstrom.
    boolean isUnchanged = solution.given().texts().isEmpty();
    String test = isUnchanged ? "the course's own test" : "the scenario with your options";
    String sentence =
        failures == 0
            ? format("%s passed %s", test, passes == 1 ? "once" : passes + " times")
            : format("%d of %d runs of %s failed", failures, failures + passes, test);
    return Optional.of(
        "  intermittent  " + sentence + (isUnchanged ? ", so Maelstrom may miss this bug" : ""));
  }
}
