package glomers.bench.cli;

import glomers.bench.engine.Clock;
import glomers.bench.explain.Summary;
import glomers.bench.launch.NodeOptions;
import glomers.bench.node.ProgramSource;
import glomers.bench.run.Plan;
import glomers.bench.run.RunRecord;
import glomers.bench.run.SeedTest;
import glomers.bench.search.SeedRun;
import glomers.bench.search.Shrinker;
import glomers.bench.search.Shrunk;
import glomers.bench.store.RunFolder;
import glomers.bench.store.RunReport;
import glomers.bench.terminal.ShutdownHook;
import glomers.bench.terminal.Terminal;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Shrinks failing runs within one time limit, prints the results, and saves their files. The time
 * limit starts when the session is created, after the verdict.
 */
final class ShrinkSession {

  /** The interval between progress lines when the output is not a terminal. */
  private static final long LOG_PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * The line limit for the findings of a sweep's failing seed. It is lower than for a single run,
   * because the sweep's verdict is printed as well.
   */
  private static final int MAX_UNSHRUNK_LINES = 12;

  private final Terminal terminal;
  private final int maxSeconds;
  private final long startNanos = System.nanoTime();
  private long progressNanos = startNanos;

  /**
   * The program under test.
   *
   * @param bin its file
   * @param node the node options, which a replay needs because the plan does not record them
   */
  record Program(ProgramSource source, Path bin, NodeOptions node) {}

  ShrinkSession(Terminal terminal, int maxSeconds) {
    this.terminal = terminal;
    this.maxSeconds = maxSeconds;
  }

  boolean isTimeUp() {
    return System.nanoTime() - startNanos >= TimeUnit.SECONDS.toNanos(maxSeconds);
  }

  /**
   * Prints the evidence for a sweep's failing seed immediately, and then shrinks the run.
   *
   * @param record the run, with its messages and its plan
   * @param store where to save the original and the shrunk run; empty to save nothing
   */
  void shrinkSeed(Program program, RunRecord record, String command, Optional<Path> store) {
    SeedRun failed = SeedRun.check(record, _ -> {});
    terminal.println("");
    terminal.println(
        PlainText.format(
            "Seed %d before shrinking: %s, %,d operations",
            failed.options().seed(),
            RunReport.nodes(failed.options().nodes()),
            failed.record().history().size()));

    Summary.findings(failed.verdict(), record, MAX_UNSHRUNK_LINES).forEach(terminal::println);
    Optional<Shrunk> shrunk = shrink(program.source, failed);
    shrunk.ifPresent(small -> print(small, false));
    try {
      if (store.isPresent()) {
        Path folder = RunFolder.create(store.get(), failed.options().workload()).path();
        Path page =
            new RunFiles().keep(folder, command, failed, record.plan().orElseThrow(), List.of());
        shrunk.ifPresentOrElse(
            small -> keep(program, small, folder),
            () -> terminal.println("  report        " + page));
      }
    } catch (IOException e) {
      terminal.println(RunFiles.NOT_WRITTEN + e);
    }
  }

  /**
   * Shrinks a run whose verdict and evidence have already been printed.
   *
   * @param whole the original run's folder, where the shrunk run is saved; empty to save nothing
   */
  void shrinkReported(Program program, SeedRun failed, Optional<Path> whole) {
    shrink(program.source, failed)
        .ifPresent(small -> {
          print(small, false);
          whole.ifPresent(folder -> keep(program, small, folder));
        });
  }

  /** Replays a stored run and shrinks it. Returns false if the replay has no failure to shrink. */
  boolean shrinkStored(Program program, SeedTest test, Path folder) {
    Optional<Shrunk> shrunk;
    try (var _ = ShutdownHook.of(ShutdownHook::killDescendants)) {
      shrunk = Shrinker.shrink(test, maxSeconds, this::showProgress);
    }
    shrunk.ifPresent(small -> {
      print(small, true);
      keep(program, small, folder);
    });
    return shrunk.isPresent();
  }

  private Optional<Shrunk> shrink(ProgramSource program, SeedRun failed) {
    try (var _ = ShutdownHook.of(ShutdownHook::killDescendants)) {
      return Shrinker.shrink(program, failed, startNanos, maxSeconds, this::showProgress);
    }
  }

  private void showProgress(Plan smallest, int attempts) {
    if (terminal.isInteractive() || System.nanoTime() - progressNanos >= LOG_PROGRESS_NANOS) {
      progressNanos = System.nanoTime();
      terminal.progress(
          PlainText.format(
              "  shrinking: %s, %,d operations, %,d faults after %,d attempts",
              RunReport.nodes(smallest.options().nodes()),
              smallest.operations().size(),
              smallest.faults().size(),
              attempts));
    }
  }

  private void print(Shrunk shrunk, boolean hasEvidence) {
    terminal.println("");
    shrunk.text(hasEvidence).forEach(terminal::println);
  }

  private void keep(Program program, Shrunk shrunk, Path whole) {
    Path folder = whole.resolve("shrunk");
    String plan = folder.resolve(RunFolder.PLAN).toString();
    String command = program.node.replayCommand("test", program.bin, plan);
    try {
      Path page =
          new RunFiles().keep(folder, command, shrunk.run(), shrunk.plan(), shrunk.takenAway());
      terminal.println("  report        " + page);
      terminal.println("  reproduce     " + command);
      if (shrunk.plan().clock() == Clock.VIRTUAL) {
        terminal.println(
            "  play          " + program.node.replayCommand("play", program.bin, plan));
      }
    } catch (IOException e) {
      terminal.println(RunFiles.NOT_WRITTEN + e);
    }
  }
}
