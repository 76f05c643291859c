package glomers.bench.runner;

import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.ProgramSource;
import glomers.bench.run.ActiveRun;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides how many seeds a check runs. It observes the first simulation of the check's last series,
 * and gives that series more seeds if they are cheap. It counts the units of work of {@link
 * SimulationBudget} instead of time, so every machine simulates the same seeds.
 */
public final class SeedBudget implements RunObserver {

  /** Ten seeds find a bug that fails a quarter of all runs with a probability of 94 %. */
  private static final int MAX_SEEDS = 10;

  private static final long TOTAL_WORK = 120_000;

  /** A larger run usually has a long history, and the checkers' work is not counted. */
  private static final long MAX_CHEAP_WORK = 25_000;

  private final Predicate<ProgramSource> allowsMoreSeeds;
  private ActiveRun run;
  private long bytes;

  /**
   * Creates the budget of one check.
   *
   * @param allowsMoreSeeds whether the user's options and a program's runtime allow more seeds
   */
  public SeedBudget(Predicate<ProgramSource> allowsMoreSeeds) {
    this.allowsMoreSeeds = allowsMoreSeeds;
  }

  /** Adds this budget to the observer of a run that is about to start, if it needs that run. */
  RunObserver observe(List<Series> all, ScheduledRun scheduled, RunObserver other) {
    return isMeasured(all, scheduled) ? other.and(this) : other;
  }

  /** Returns the series with which to go on after a run has ended. */
  List<Series> revise(List<Series> all, RunAttempt ended) {
    ScheduledRun scheduled = ended.scheduled();
    if (!allowsMoreSeeds.test(scheduled.spec().program())
        || !isMeasured(all, scheduled)
        || ended.preventsPass()) {
      return all;
    }
    List<Series> revised = new ArrayList<>(all);
    Series last = revised.removeLast();
    revised.add(last.withSize(Math.max(last.size(), seeds())));
    return revised;
  }

  /** A single node has few orders of events, and limits apply to the first seed. */
  private boolean isMeasured(List<Series> all, ScheduledRun scheduled) {
    RunSpec spec = scheduled.spec();
    return scheduled.index() == 0
        && scheduled.series() == all.getLast()
        && scheduled.series().limits().equals(Limits.NONE)
        && spec.isSimulated()
        && spec.plan().isEmpty()
        && spec.options().nodes().size() > 1;
  }

  @Override
  public void starts(ActiveRun started) {
    run = started;
    bytes = 0; // the run may be repeated on another runtime
  }

  @Override
  public void saw(Packet packet, TracedMessage.Fate fate, long nowNanos) {
    if (fate == TracedMessage.Fate.PENDING) {
      bytes += packet.json().length;
    }
  }

  /** Returns the number of seeds, including the observed one. Call it after that run has ended. */
  int seeds() {
    return seedsFor(run.steps() + bytes / SimulationBudget.BYTES_PER_UNIT);
  }

  static int seedsFor(long work) {
    return work > MAX_CHEAP_WORK ? 1 : (int) Math.min(MAX_SEEDS, TOTAL_WORK / Math.max(1, work));
  }
}
