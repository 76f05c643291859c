package glomers.bench.runner;

import glomers.bench.network.Services;
import glomers.bench.node.Guest;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.run.SeedTest;
import glomers.bench.runner.RunAttempt.Competition;
import glomers.bench.runner.RunAttempt.Ending;
import glomers.bench.seed.Repetition;
import glomers.bench.seed.SeedRun;
import glomers.bench.seed.SeedRun.Detail;
import glomers.bench.shrink.EarlyStop;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/**
 * One run of a series. Its methods make one attempt at the run, and record how that attempt ended.
 *
 * @param index its index in the series
 */
public record Trial(Series series, int index, SeedTest test) {

  /** A request that has been open for longer than this is stuck in the node's loop. */
  private static final long MAX_PENDING_NANOS = 50_000_000;

  Trial with(SeedTest other) {
    return new Trial(series, index, other);
  }

  /** Performs and checks the run. */
  Finished perform(Repetition repetition, Detail detail, RunObserver observer) {
    long startNanos = System.nanoTime();
    SeedRun run;
    try {
      run = SeedRun.of(test, repetition, detail, observer);
    } catch (Guest.Unsupported refusal) {
      Finished refused =
          withoutVerdict(Ending.REFUSED, SeedOutcome.NOT_SIMULATED, refusal.reason());
      return refused.with(refused.attempt().withRefusal(Optional.of(refusal)));
    }
    Ending ending = onlyPollsServices(run) ? Ending.POLLING : Ending.COMPLETE;
    return new Finished(
        this,
        attempt(SeedOutcome.of(run), ending).withRefusal(refusedCall(run.record())),
        Optional.of(run),
        (System.nanoTime() - startNanos) / 1e9);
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

  RunAttempt attempt(SeedOutcome outcome, Ending ending) {
    List<Metric.Row> exceeded =
        outcome.isValid() && !series.limits().equals(Limits.NONE)
            ? series.limits().compare(outcome.metrics()).stream()
                .filter(row -> !row.isKept())
                .toList()
            : List.of();
    return new RunAttempt(outcome, ending, exceeded, Optional.empty());
  }

  /** Simulates the run until it ends or has used up its {@link SimulationBudget}. */
  Finished performWithin(long maxWork, Detail detail, RunObserver observer) {
    var budget = new SimulationBudget(this, maxWork);
    Finished done = performGuarded(Repetition.NEVER, detail, observer.and(budget));
    if (budget.ending().isEmpty() || done.run().isEmpty()) {
      return done;
    }
    Ending ending = budget.ending().get();
    SeedOutcome outcome = SeedOutcome.ofTruncated(done.run().get(), ending == Ending.OVER_LIMIT);
    return new Finished(
        this,
        new RunAttempt(outcome, ending).withRefusal(done.attempt().refusal()),
        Optional.empty(),
        done.seconds());
  }

  /**
   * Performs the run on real time. A single test, which keeps all details, runs as on Maelstrom: in
   * the shared directory, to its end, and regardless of other programs.
   *
   * @param isAlone whether no other cluster is running
   * @param stopsEarly whether to end the run as soon as wrong replies have decided its verdict
   */
  Finished performAsProcesses(
      Detail detail, RunObserver observer, boolean isAlone, boolean stopsEarly) {
    boolean isSingleTest = detail == Detail.FULL;
    EarlyStop stop = EarlyStop.atWrongReply(test.options());
    Finished done =
        isSingleTest
            ? perform(Repetition.NEVER, detail, observer)
            : performIsolated(
                detail, stopsEarly && test.plan().isEmpty() ? observer.and(stop) : observer);
    SeedRun run = done.run().orElseThrow();
    boolean isSlow = done.preventsPass() && run.hasOnlySlownessSymptoms(run.verdict().rules());
    Competition competition = isAlone ? Competition.NONE : Competition.OTHER_CLUSTERS;
    // Measuring the load of other programs takes over half a second.
    if (isAlone
        && !isSingleTest
        && isSlow
        && run.record().wasMachineBusy()
        && test.program().hasCompetingLoad()) {
      competition = Competition.OTHER_PROGRAMS;
    }
    return done.with(
        done.attempt()
            .with(stop.hasStopped() ? Ending.WRONG_REPLY : Ending.COMPLETE)
            .with(new RunAttempt.Load(run.record().busyPart().orElse(0), isSlow, competition)));
  }

  private Finished performIsolated(Detail detail, RunObserver observer) {
    Finished run =
        test.program()
            .isolated(
                own -> with(test.withProgram(own)).perform(Repetition.NEVER, detail, observer));
    return new Finished(this, run.attempt(), run.run(), run.seconds());
  }

  /** Performs the run as one of many. If the bench itself fails, only this run has no verdict. */
  Finished performGuarded(Repetition repetition, Detail detail, RunObserver observer) {
    try {
      return perform(repetition, detail, observer);
    } catch (CancellationException e) {
      return unfinished(SeedOutcome.OUT_OF_TIME, e.getMessage());
    } catch (RuntimeException e) {
      return unfinished(SeedOutcome.BENCH_FAILED, "the bench crashed: " + e);
    }
  }

  Finished unfinished(String finding, String reason) {
    return withoutVerdict(Ending.UNFINISHED, finding, reason);
  }

  private Finished withoutVerdict(Ending ending, String finding, String reason) {
    SeedOutcome outcome = SeedOutcome.unfinished(test.options().seed(), finding, reason);
    return new Finished(this, new RunAttempt(outcome, ending), Optional.empty(), 0);
  }

  /**
   * Returns whether a run exceeded its budget of work in requests to services, while its nodes kept
   * serving their clients. Such a loop is wasteful, but no bug. Only a simulation is aborted for a
   * storm.
   */
  private static boolean onlyPollsServices(SeedRun run) {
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
