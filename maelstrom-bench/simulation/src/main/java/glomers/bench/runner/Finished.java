package glomers.bench.runner;

import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.RuleSet;
import glomers.bench.options.TestOptions.Demands;
import glomers.bench.recording.RunRecord;
import glomers.bench.seed.SeedRun;
import glomers.bench.swarm.FaultCoverage;
import glomers.bench.verdict.RunChecker;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A run that has ended.
 *
 * @param run its record and verdict; empty if the bench could not finish it
 * @param seconds the elapsed real time
 * @param features the configuration that a search sampled; empty for other runs
 * @param coverage for a search, the faults that occurred in the run
 */
public record Finished(
    Trial trial,
    SeedOutcome outcome,
    Optional<SeedRun> run,
    double seconds,
    List<String> features,
    Optional<FaultCoverage> coverage) {

  Finished(Trial trial, SeedOutcome outcome, Optional<SeedRun> run, double seconds) {
    this(trial, outcome, run, seconds, List.of(), Optional.empty());
  }

  Finished with(SeedOutcome other) {
    return new Finished(trial, other, run, seconds, features, coverage);
  }

  /** Returns whether the run is valid, but breaks a rule that Maelstrom does not check. */
  boolean breaksOnlyStricterRules() {
    return outcome.isValid()
        && run.filter(it -> it.verdict().validity(RuleSet.ALL).isFailure())
            .filter(it -> !it.mayBeDueToBusyMachine(RuleSet.ALL))
            .isPresent();
  }

  /** Returns this run with the verdict that it has under the stricter rules. */
  Finished underAllRules() {
    Demands strict = trial.test().options().demands().withRules(RuleSet.ALL);
    RunRecord record = run.orElseThrow().record().demanding(strict);
    var checked = new SeedRun(record, RunChecker.check(record));
    return new Finished(
        trial.with(trial.test().demanding(strict)),
        SeedOutcome.of(checked),
        Optional.of(checked),
        seconds);
  }

  public boolean isWithinLimits() {
    return trial.series().limits().areKept(outcome.metrics());
  }

  /**
   * Returns this run without a verdict if it exceeded a limit on a busy machine. Waiting for a
   * processor raises latencies, and causes retries.
   */
  Finished excusingBusyMachine() {
    Optional<RunRecord> busy = run.map(SeedRun::record).filter(RunRecord::wasMachineBusy);
    if (!outcome.isValid() || isWithinLimits() || busy.isEmpty()) {
      return this;
    }
    String exceeded =
        trial.series().limits().compare(outcome.metrics()).stream()
            .filter(row -> !row.isKept())
            .map(row -> format("%s: %s, limit %s", row.name(), row.value(), row.limit()))
            .collect(Collectors.joining("; "));
    String reason =
        format(
            "the run is valid and exceeds a limit (%s), but the processors were %.0f %% busy. Try again on an idle or faster machine",
            exceeded, 100 * busy.get().busyPart().orElseThrow());
    return undecided(reason);
  }

  /** Returns whether this run does not pass, but might with more processor time. */
  boolean mayBeDueToBusyMachine() {
    return preventsPass()
        && run.filter(it -> it.mayBeDueToBusyMachine(it.verdict().rules())).isPresent();
  }

  /**
   * Returns this run without a verdict if other programs may have made it fail. Call it while no
   * nodes are running. Nodes that saturate the processors by themselves keep their verdict.
   */
  Finished excusingOtherLoad() {
    return outcome.validity().isFailure()
            && mayBeDueToBusyMachine()
            && trial.test().program().hasCompetingLoad()
        ? undecided(
            "requests were slow or failed while other programs kept the processors busy. Try again when the machine is idle. The run showed: "
                + outcome.reason())
        : this;
  }

  /**
   * Returns this run without a verdict if its nodes may have failed for lack of processor time.
   * Call it for a program that is known to need more than this machine has.
   */
  Finished excusingOwnLoad() {
    return outcome.validity().isFailure() && mayBeDueToBusyMachine()
        ? undecided(
            "the nodes need more processor time than this machine has, and requests were slow or failed. Add --simulate for a verdict, which takes longer. The run showed: "
                + outcome.reason())
        : this;
  }

  /**
   * Returns whether the latency that the bench chose made the setup time out. A node may send many
   * requests before it replies to {@code init}, one after the other.
   */
  boolean hasSlowSetup() {
    return trial.series().isExploratory()
        && run.map(SeedRun::record).filter(Finished::spentSetupInTransit).isPresent();
  }

  /** Returns this run as one that says nothing about the program. */
  Finished uncounted() {
    return new Finished(trial, SeedOutcome.undecided(outcome.seed()), Optional.empty(), seconds);
  }

  private static boolean spentSetupInTransit(RunRecord record) {
    double transitNanos =
        1e6
            * record.options().adversity().latency().meanMillis()
            * record.network().servers().sendCount();
    return !record.haveClientsBegun()
        && record
            .failure()
            .filter(failure -> failure.isCrash() && failure.ended().isEmpty())
            .isPresent()
        && transitNanos > record.elapsedNanos() / 2.0;
  }

  private Finished undecided(String reason) {
    long seed = outcome.seed();
    return new Finished(
        trial,
        SeedOutcome.unfinished(seed, SeedOutcome.BUSY_MACHINE, reason),
        Optional.empty(),
        seconds);
  }

  /** Returns whether this run alone keeps the verdict of all runs from being valid. */
  public boolean preventsPass() {
    return outcome.isValid()
        ? !isWithinLimits()
        : !outcome.isTolerated(trial.series().isExploratory());
  }
}
