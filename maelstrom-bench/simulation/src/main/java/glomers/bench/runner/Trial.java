package glomers.bench.runner;

import glomers.bench.node.Guest;
import glomers.bench.run.RunObserver;
import glomers.bench.run.SeedTest;
import glomers.bench.seed.Repetition;
import glomers.bench.seed.SeedRun;
import glomers.bench.seed.SeedRun.Detail;
import glomers.bench.shrink.EarlyStop;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;

/**
 * One run of a series.
 *
 * @param index its index in the series
 */
public record Trial(Series series, int index, SeedTest test) {

  Trial with(SeedTest other) {
    return new Trial(series, index, other);
  }

  /** Performs and checks the run. */
  Finished perform(Repetition repetition, Detail detail, RunObserver observer) {
    long startNanos = System.nanoTime();
    SeedRun run = SeedRun.of(test, repetition, detail, observer);
    return new Finished(
        this, SeedOutcome.of(run), Optional.of(run), (System.nanoTime() - startNanos) / 1e9);
  }

  /**
   * Performs the run on real time. Unless all its details are wanted, the run is isolated from
   * other runs, and ends as soon as wrong replies have decided its verdict.
   */
  Finished performAsProcesses(Detail detail, Supplier<RunObserver> observer) {
    if (detail == Detail.FULL) {
      return perform(Repetition.NEVER, detail, observer.get());
    }
    if (test.plan().isEmpty()) {
      EarlyStop stop = EarlyStop.atWrongReply(test.options());
      Finished run = performIsolated(detail, observer.get().and(stop));
      // A truncated run must never pass, even if the complete checks excuse its anomaly.
      if (!stop.hasStopped() || run.outcome().validity().isFailure()) {
        return run;
      }
    }
    return performIsolated(detail, observer.get());
  }

  private Finished performIsolated(Detail detail, RunObserver observer) {
    Finished run =
        test.program()
            .isolated(
                own -> with(test.withProgram(own)).perform(Repetition.NEVER, detail, observer));
    return new Finished(this, run.outcome(), run.run(), run.seconds());
  }

  /** Performs the run as one of many. If the bench itself fails, only this run has no verdict. */
  Finished performGuarded(Repetition repetition, Detail detail, RunObserver observer) {
    try {
      return perform(repetition, detail, observer);
    } catch (CancellationException e) {
      return unfinished(SeedOutcome.OUT_OF_TIME, e.getMessage());
    } catch (Guest.Unsupported e) {
      throw e; // this concerns the program, not just this run
    } catch (RuntimeException e) {
      return unfinished(SeedOutcome.BENCH_FAILED, "the bench crashed: " + e);
    }
  }

  Finished unfinished(String finding, String reason) {
    return new Finished(
        this, SeedOutcome.unfinished(test.options().seed(), finding, reason), Optional.empty(), 0);
  }
}
