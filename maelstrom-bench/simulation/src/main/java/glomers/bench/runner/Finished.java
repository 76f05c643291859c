package glomers.bench.runner;

import glomers.bench.search.SeedRun;
import glomers.bench.swarm.FaultCoverage;
import java.util.List;
import java.util.Optional;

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

  public boolean isWithinLimits() {
    return trial.series().limits().areKept(outcome.metrics());
  }

  /** Returns whether this run alone keeps the verdict of all runs from being valid. */
  public boolean preventsPass() {
    return outcome.isValid()
        ? !isWithinLimits()
        : !outcome.isTolerated(trial.series().isExploratory());
  }
}
