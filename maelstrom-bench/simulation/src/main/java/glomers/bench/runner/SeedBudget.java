package glomers.bench.runner;

import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.run.ActiveRun;
import glomers.bench.run.RunObserver;

/**
 * Observes the first simulation of a scenario, and decides how many seeds a check can afford. It
 * counts the units of work of {@link SimulationBudget} instead of time, so every machine simulates
 * the same seeds.
 */
public final class SeedBudget implements RunObserver {

  /** Ten seeds find a bug that fails a quarter of all runs with a probability of 94 %. */
  private static final int MAX_SEEDS = 10;

  private static final long TOTAL_WORK = 120_000;

  /** A larger run usually has a long history, and the checkers' work is not counted. */
  private static final long MAX_CHEAP_WORK = 25_000;

  private ActiveRun run;
  private long bytes;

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
  public int seeds() {
    return seedsFor(run.steps() + bytes / SimulationBudget.BYTES_PER_UNIT);
  }

  static int seedsFor(long work) {
    return work > MAX_CHEAP_WORK ? 1 : (int) Math.min(MAX_SEEDS, TOTAL_WORK / Math.max(1, work));
  }
}
