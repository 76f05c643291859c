package glomers.bench.runner;

import glomers.bench.network.Services;
import glomers.bench.node.Guest;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.RunAttempt.Competition;
import glomers.bench.runner.RunAttempt.Ending;
import glomers.bench.seed.CheckedRun;
import glomers.bench.seed.CheckedRun.Detail;
import glomers.bench.seed.Repetition;
import glomers.bench.shrink.EarlyStop;
import glomers.bench.verdict.Validity;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/**
 * A run with its position in a series. Its methods make one attempt at the run, and record how that
 * attempt ended.
 *
 * @param index its index in the series
 */
public record ScheduledRun(Series series, int index, RunSpec spec) {

  /** A request that has been open for longer than this is stuck in the node's loop. */
  private static final long MAX_PENDING_NANOS = 50_000_000;

  ScheduledRun with(RunSpec other) {
    return new ScheduledRun(series, index, other);
  }

  /** Performs and checks the run. */
  RunAttempt perform(Repetition repetition, Detail detail, RunObserver observer) {
    long startNanos = System.nanoTime();
    CheckedRun run;
    try {
      run = CheckedRun.of(spec, repetition, detail, observer);
    } catch (Guest.Unsupported refusal) {
      RunSummary summary =
          RunSummary.unfinished(spec.options().seed(), RunSummary.NOT_SIMULATED, refusal.reason());
      return new RunAttempt(
          this, Ending.REFUSED, summary, Optional.empty(), 0, Optional.of(refusal));
    }
    Ending ending = onlyPollsServices(run) ? Ending.POLLING : Ending.COMPLETE;
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    return new RunAttempt(
        this, ending, RunSummary.of(run), Optional.of(run), seconds, refusedCall(run.record()));
  }

  private static Optional<Guest.Unsupported> refusedCall(RunRecord record) {
    String logged =
        record
            .logs()
            .exceptions()
            .map(all -> all.node() + " logged " + all.first() + ". ")
            .orElse("");
    return record
        .logs()
        .refusedCall()
        .map(reason -> new Guest.Unsupported(reason, logged + Guest.Unsupported.ALTERNATIVES));
  }

  /** Simulates the run until it ends or has used up its {@link SimulationBudget}. */
  RunAttempt performWithin(long maxWork, Detail detail, RunObserver observer) {
    var budget = new SimulationBudget(this, maxWork);
    RunAttempt done = performGuarded(Repetition.NEVER, detail, observer.and(budget));
    if (budget.ending().isEmpty() || done.run().isEmpty()) {
      return done;
    }
    Ending ending = budget.ending().get();
    RunSummary summary = RunSummary.ofTruncated(done.run().get(), ending == Ending.OVER_LIMIT);
    return new RunAttempt(this, ending, summary, Optional.empty(), done.seconds(), done.refusal());
  }

  /**
   * Performs the run on real time. A single test, which keeps all details, runs as on Maelstrom: in
   * the shared directory, to its end, and regardless of other programs.
   *
   * @param isAlone whether no other cluster is running
   * @param stopsEarly whether to end the run as soon as wrong replies have decided its verdict
   */
  RunAttempt performAsProcesses(
      Detail detail, RunObserver observer, boolean isAlone, boolean stopsEarly) {
    boolean isSingleTest = detail == Detail.FULL;
    EarlyStop stop = EarlyStop.atWrongReply(spec.options());
    RunObserver stopping = stopsEarly && spec.plan().isEmpty() ? observer.and(stop) : observer;
    RunAttempt done =
        isSingleTest
            ? perform(Repetition.NEVER, detail, observer)
            : spec.program()
                .isolated(
                    own -> with(spec.withProgram(own)).perform(Repetition.NEVER, detail, stopping));
    CheckedRun run = done.run().orElseThrow();
    boolean isSlow = done.preventsPass() && run.hasOnlySlownessSymptoms(run.verdict().rules());
    Competition competition = isAlone ? Competition.NONE : Competition.OTHER_CLUSTERS;
    // Measuring the load of other programs takes over half a second.
    if (isAlone
        && !isSingleTest
        && isSlow
        && run.record().wasMachineBusy()
        && spec.program().hasCompetingLoad()) {
      competition = Competition.OTHER_PROGRAMS;
    }
    return done.ofProcesses(
        this,
        stop.hasStopped() ? Ending.WRONG_REPLY : Ending.COMPLETE,
        new RunAttempt.Load(run.record().timing().busyPart().orElse(0), isSlow, competition));
  }

  /** Performs the run as one of many. If the bench itself fails, only this run has no verdict. */
  RunAttempt performGuarded(Repetition repetition, Detail detail, RunObserver observer) {
    try {
      return perform(repetition, detail, observer);
    } catch (CancellationException e) {
      return unfinished(RunSummary.OUT_OF_TIME, e.getMessage());
    } catch (RuntimeException e) {
      return unfinished(RunSummary.BENCH_FAILED, "the bench crashed: " + e);
    }
  }

  RunAttempt unfinished(String finding, String reason) {
    RunSummary summary = RunSummary.unfinished(spec.options().seed(), finding, reason);
    return new RunAttempt(this, Ending.UNFINISHED, summary, Optional.empty(), 0, Optional.empty());
  }

  /**
   * Returns whether a run exceeded its budget of work in requests to services, while its nodes kept
   * serving their clients. Such a loop is wasteful, but no bug. Only a simulation is aborted for a
   * storm.
   */
  private static boolean onlyPollsServices(CheckedRun run) {
    RunRecord record = run.record();
    boolean isStorm =
        record
            .failure()
            .flatMap(RunRecord.Failure::runaway)
            .equals(Optional.of(RunRecord.Runaway.STORM));
    if (!isStorm || run.verdict().validity() != Validity.UNKNOWN) {
      return false;
    }
    long toServices =
        record.messages().stream().filter(one -> Services.NAMES.contains(one.dest())).count();
    return 3 * toServices > record.messages().size() // each of them has a reply
        && record.history().stream()
            .allMatch(
                one -> one.isOk() || one.completedNanos() - one.invokedNanos() < MAX_PENDING_NANOS);
  }
}
