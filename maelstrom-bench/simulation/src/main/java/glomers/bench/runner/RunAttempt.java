package glomers.bench.runner;

import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.RuleSet;
import glomers.bench.engine.MachineLoad;
import glomers.bench.node.Guest;
import glomers.bench.options.TestOptions.Demands;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.seed.Repetition;
import glomers.bench.swarm.FaultCoverage;
import glomers.bench.verdict.RunChecker;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.Optional;

/**
 * One attempt at a scheduled run, which has ended. {@link Ruling#after} decides whether it counts.
 *
 * @param summary what the attempt showed before it ended
 * @param run its events and verdict; empty if the bench could not finish it, or if they do not
 *     support the summary
 * @param seconds the elapsed real time
 * @param load the machine's load; empty for a simulation, which does not depend on it
 * @param refusal what the simulator refused, whether or not that ended the attempt
 * @param features the configuration that a search sampled; empty for other runs
 * @param coverage for a search, the faults that occurred in the run
 */
public record RunAttempt(
    ScheduledRun scheduled,
    Ending ending,
    RunSummary summary,
    Optional<CheckedRun> run,
    double seconds,
    Optional<Load> load,
    Optional<Guest.Unsupported> refusal,
    List<String> features,
    Optional<FaultCoverage> coverage) {

  /** Why an attempt ended. */
  public enum Ending {
    /** The run reached its end, or its nodes aborted it. */
    COMPLETE,
    /** The clients of processes stopped early, at a reply that appeared to be wrong. */
    WRONG_REPLY,
    /** The simulator could not continue after something that the program did. */
    REFUSED,
    /** The nodes served their clients, but caused a message storm by polling a service. */
    POLLING,
    /** The simulation had done so much work that processes would be faster. */
    OVER_BUDGET,
    /** A long simulation had sent more messages than its limit allows for the whole run. */
    OVER_LIMIT,
    /** The bench ran out of time or memory, or failed. */
    UNFINISHED
  }

  /** What shared the processors with a cluster of processes. */
  public enum Competition {
    /** Nothing that the bench has detected. */
    NONE,
    OTHER_CLUSTERS,
    OTHER_PROGRAMS
  }

  /**
   * The load during an attempt with processes.
   *
   * @param busyPart the processor utilization, from 0 to 1
   * @param hasOnlySlownessSymptoms whether the run is not valid, had slow or failed requests, and
   *     has no anomaly that slow nodes could not cause
   */
  public record Load(double busyPart, boolean hasOnlySlownessSymptoms, Competition competition) {}

  RunAttempt(
      ScheduledRun scheduled,
      Ending ending,
      RunSummary summary,
      Optional<CheckedRun> run,
      double seconds,
      Optional<Guest.Unsupported> refusal) {
    this(
        scheduled,
        ending,
        summary,
        run,
        seconds,
        Optional.empty(),
        refusal,
        List.of(),
        Optional.empty());
  }

  RunAttempt with(RunSummary other, Optional<CheckedRun> events) {
    return new RunAttempt(
        scheduled, ending, other, events, seconds, load, refusal, features, coverage);
  }

  /** Returns this attempt with the summary that a {@link Ruling} has accepted for its run. */
  RunAttempt accepting(RunSummary accepted) {
    return accepted.equals(summary) ? this : with(accepted, Optional.empty());
  }

  RunAttempt ofProcesses(ScheduledRun own, Ending end, Load measured) {
    return new RunAttempt(
        own, end, summary, run, seconds, Optional.of(measured), refusal, features, coverage);
  }

  RunAttempt ofSearch(List<String> sampled, Optional<FaultCoverage> faults) {
    return new RunAttempt(scheduled, ending, summary, run, seconds, load, refusal, sampled, faults);
  }

  public Validity validityUnderLimits() {
    return Ruling.validityUnderLimits(
        summary.validity(), summary.metrics(), scheduled.series().limits());
  }

  /** Returns whether the run fails only because of its metrics. */
  public boolean isOverLimit() {
    return validityUnderLimits() != summary.validity();
  }

  /** Returns whether this run alone keeps the verdict of all runs from being valid. */
  public boolean preventsPass() {
    return validityUnderLimits() != Validity.VALID
        && !summary.isTolerated(scheduled.series().isExploratory());
  }

  /** Returns whether the run is valid, but breaks a rule that Maelstrom does not check. */
  boolean breaksOnlyStricterRules() {
    return summary.isValid()
        && refusal.isEmpty()
        && run.filter(it -> it.verdict().validity(RuleSet.ALL).isFailure())
            .filter(
                it -> !(it.record().wasMachineBusy() && it.hasOnlySlownessSymptoms(RuleSet.ALL)))
            .isPresent();
  }

  /** Returns this run with the verdict that it has under the stricter rules. */
  RunAttempt underAllRules() {
    Demands strict = scheduled.spec().options().demands().withRules(RuleSet.ALL);
    RunRecord record = run.orElseThrow().record().demanding(strict);
    RunSpec spec = scheduled.spec().demanding(strict);
    // Under these rules, a failed run does not wait for convergence, so its replays would differ.
    CheckedRun checked =
        Optional.of(spec)
            .filter(_ ->
                spec.isSimulated() && spec.options().load().recoveryDeadlineSeconds().isPresent())
            .map(_ -> CheckedRun.of(spec, Repetition.NEVER))
            .filter(again -> again.verdict().validity().isFailure())
            .orElseGet(() -> new CheckedRun(record, RunChecker.check(record)));
    return new RunAttempt(
        scheduled.with(spec),
        ending,
        RunSummary.of(checked),
        Optional.of(checked),
        seconds,
        refusal);
  }

  /** Returns whether the attempt proves nothing, because the simulator may have made it fail. */
  public boolean mayBeDueToRefusal() {
    return ending == Ending.REFUSED
        || refusal.isPresent() && (summary.validity().isFailure() || isOverLimit());
  }

  /**
   * Returns whether the attempt did not pass, but might with more processor time. Waiting for a
   * processor also raises latencies and causes retries, so it can make a valid run exceed a limit.
   */
  boolean mayBeDueToLoad() {
    return load.filter(it -> it.busyPart >= MachineLoad.BUSY)
        .filter(it -> it.hasOnlySlownessSymptoms || isOverLimit())
        .isPresent();
  }

  /** Describes what the attempt showed, in one line. */
  String finding() {
    return !isOverLimit()
        ? summary.reason().lines().findFirst().orElse("no anomaly")
        : scheduled.series().limits().describeMissed(summary.metrics());
  }

  /** Describes the attempt's seed, its load and its result, in one line. */
  public String describe() {
    return format(
        "seed %d, %s: %s",
        summary.seed(),
        load.map(it -> format("as processes on a %.0f %% busy machine", 100 * it.busyPart))
            .orElse("simulated"),
        finding());
  }
}
