package glomers.web.instead.glomers.bench.runner;

import glomers.bench.runner.Finished;
import glomers.bench.runner.Trial;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Replaces the limit on processor time, which needs threads. The page ends a slow worker. */
final class TimeGuard {
  private TimeGuard() {}

  static Optional<Finished> perform(
      Trial trial, Supplier<Finished> run, IntSupplier limitSeconds, BooleanSupplier isAbandoned) {
    return Optional.of(run.get());
  }
}
