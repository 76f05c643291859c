package glomers.bench.cli;

import glomers.bench.engine.Clock;
import glomers.bench.run.Plan;
import glomers.bench.run.RunObserver;
import glomers.bench.run.SeedTest;
import glomers.bench.search.Repetition;
import glomers.bench.search.SeedRun;
import glomers.bench.search.Shrinker;
import glomers.bench.search.Shrunk;
import glomers.bench.store.RunFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Shrinks failing runs, prints the smallest one, and saves its files.
 *
 * @param bin the program that ran
 * @param node the options that a replay needs in addition to the plan
 * @param maxSeconds the time limit for shrinking each run
 */
record ShrinkSession(Terminal terminal, Path bin, NodeOptions node, int maxSeconds) {

  enum Result {
    SHRUNK,
    NOTHING_TO_SHRINK,
    OUT_OF_TIME
  }

  /** Shrinks a seed of a sweep. If there is a store, the whole run is first repeated into it. */
  void shrinkSeed(SeedTest test, String command, Optional<Path> store) {
    Optional<Path> whole = Optional.empty();
    if (store.isPresent()) {
      SeedRun run = SeedRun.of(test, Repetition.NEVER, RunObserver.NONE);
      try {
        Path folder = RunFolder.create(store.get(), test.options().workload()).path();
        new RunFiles().keep(folder, command, run, test.toPlan(), List.of());
        whole = Optional.of(folder);
      } catch (IOException e) {
        terminal.println(RunFiles.NOT_WRITTEN + e);
      }
    }
    shrink(test, whole);
  }

  /**
   * Makes a run smaller, and tells of it.
   *
   * @param test one that was not valid
   * @param whole the run's folder, in which the smaller one is kept, too; nowhere if empty
   */
  Result shrink(SeedTest test, Optional<Path> whole) {
    Consumer<Plan> onTry = test.isSimulated() ? _ -> {} : this::showTry;
    return report(test, whole, true, () -> Shrinker.shrink(test, maxSeconds, onTry));
  }

  /** Shrinks a simulated run whose report, with its evidence, has just been printed. */
  Result shrinkReported(SeedTest test, SeedRun failed, Optional<Path> whole) {
    return report(test, whole, false, () -> Shrinker.shrink(test, failed, maxSeconds));
  }

  private Result report(
      SeedTest test,
      Optional<Path> whole,
      boolean printsEvidence,
      Supplier<Optional<Shrunk>> shrinker) {
    if (test.isSimulated()) {
      terminal.progress("  shrinking seed " + test.options().seed());
    }
    long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(maxSeconds);
    Optional<Shrunk> shrunk;
    try (var _ = ShutdownHook.of(ShutdownHook::killDescendants)) {
      shrunk = shrinker.get();
    }
    if (shrunk.isPresent()) {
      terminal.println("");
      shrunk.get().text(printsEvidence).forEach(terminal::println);
      whole.ifPresent(folder -> keep(shrunk.get(), folder.resolve("shrunk")));
      return Result.SHRUNK;
    }
    if (System.nanoTime() - deadlineNanos < 0) {
      return Result.NOTHING_TO_SHRINK;
    }
    terminal.println(
        "No smaller failing run was found within %d s. Allow more time with --shrink-seconds."
            .formatted(maxSeconds));
    return Result.OUT_OF_TIME;
  }

  private void showTry(Plan tried) {
    terminal.progress(
        "  trying: nodes %,d, operations %,d, faults %,d"
            .formatted(
                tried.options().nodes().size(), tried.operations().size(), tried.faults().size()));
  }

  private void keep(Shrunk shrunk, Path folder) {
    String plan = folder.resolve(RunFolder.PLAN).toString();
    String command = node.replayCommand("test", bin, plan);
    try {
      Path page =
          new RunFiles().keep(folder, command, shrunk.run(), shrunk.plan(), shrunk.takenAway());
      terminal.println("  report        " + page);
      terminal.println("  reproduce     " + command);
      if (shrunk.plan().clock() == Clock.VIRTUAL) {
        terminal.println("  play          " + node.replayCommand("play", bin, plan));
      }
    } catch (IOException e) {
      terminal.println(RunFiles.NOT_WRITTEN + e);
    }
  }
}
