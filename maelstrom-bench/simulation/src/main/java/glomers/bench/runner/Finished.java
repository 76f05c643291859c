package glomers.bench.runner;

import glomers.bench.checker.RuleSet;
import glomers.bench.options.TestOptions.Demands;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.SeedTest;
import glomers.bench.seed.Repetition;
import glomers.bench.seed.SeedRun;
import glomers.bench.swarm.FaultCoverage;
import glomers.bench.verdict.RunChecker;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.Optional;

/**
 * A run that has ended.
 *
 * @param attempt the latest attempt at the run
 * @param run its events and verdict; empty if the bench could not finish it, or if they do not
 *     support the outcome
 * @param seconds the elapsed real time
 * @param features the configuration that a search sampled; empty for other runs
 * @param coverage for a search, the faults that occurred in the run
 */
public record Finished(
    Trial trial,
    RunAttempt attempt,
    Optional<SeedRun> run,
    double seconds,
    List<String> features,
    Optional<FaultCoverage> coverage) {

  Finished(Trial trial, RunAttempt attempt, Optional<SeedRun> run, double seconds) {
    this(trial, attempt, run, seconds, List.of(), Optional.empty());
  }

  public SeedOutcome outcome() {
    return attempt.outcome();
  }

  Finished with(RunAttempt other) {
    return new Finished(trial, other, run, seconds, features, coverage);
  }

  /** Returns this run with the outcome that a {@link Ruling} has accepted for it. */
  Finished accepting(SeedOutcome accepted) {
    return accepted.equals(outcome())
        ? this
        : new Finished(
            trial, attempt.with(accepted), Optional.empty(), seconds, features, coverage);
  }

  /** Returns whether the run is valid, but breaks a rule that Maelstrom does not check. */
  boolean breaksOnlyStricterRules() {
    return outcome().isValid()
        && attempt.refusal().isEmpty()
        && run.filter(it -> it.verdict().validity(RuleSet.ALL).isFailure())
            .filter(
                it -> !(it.record().wasMachineBusy() && it.hasOnlySlownessSymptoms(RuleSet.ALL)))
            .isPresent();
  }

  /** Returns this run with the verdict that it has under the stricter rules. */
  Finished underAllRules() {
    Demands strict = trial.test().options().demands().withRules(RuleSet.ALL);
    RunRecord record = run.orElseThrow().record().demanding(strict);
    SeedTest test = trial.test().demanding(strict);
    // Under these rules, a failed run does not repeat its final reads, so its replays would differ.
    SeedRun checked =
        Optional.of(test)
            .filter(_ -> test.isSimulated() && hasRepeatedFinalReads(record))
            .map(_ -> SeedRun.of(test, Repetition.NEVER))
            .filter(again -> again.verdict().validity().isFailure())
            .orElseGet(() -> new SeedRun(record, RunChecker.check(record)));
    return new Finished(
        trial.with(test), attempt.with(SeedOutcome.of(checked)), Optional.of(checked), seconds);
  }

  private static boolean hasRepeatedFinalReads(RunRecord record) {
    return record.history().stream()
        .dropWhile(one -> !one.isRecovery())
        .anyMatch(one -> !one.isRecovery());
  }

  public Validity verdict() {
    return Ruling.verdict(outcome().validity(), outcome().metrics(), trial.series().limits());
  }

  /** Returns whether the run fails only because of its metrics. */
  public boolean isOverLimit() {
    return verdict() != outcome().validity();
  }

  /** Returns whether this run alone keeps the verdict of all runs from being valid. */
  public boolean preventsPass() {
    return verdict() != Validity.VALID && !outcome().isTolerated(trial.series().isExploratory());
  }
}
