package glomers.bench.cli.output;

import glomers.bench.cli.options.TestedProgram;
import glomers.bench.engine.Clock;
import glomers.bench.explain.Summary;
import glomers.bench.page.PageWriter;
import glomers.bench.runner.Result;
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
import java.util.concurrent.atomic.AtomicLong;

/**
 * Prints and saves a failed run, and the smallest run that fails in the same way.
 *
 * @param store where to save runs; empty to save nothing
 */
public record FailureOutput(Terminal terminal, TestedProgram program, Optional<Path> store) {

  /** The interval between progress lines when the output is not a terminal. */
  private static final long LOG_PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * Prints why a run is not valid, shrinks it, and ends with its report and the command that
   * reproduces it.
   */
  public void explain(Result.Failure failure, int maxLines) {
    List<String> findings =
        failure
            .run()
            .map(run -> Summary.findings(run.verdict(), run.record(), maxLines))
            .orElse(List.of("  - " + failure.outcome().reason()));
    findings.forEach(terminal::println);
    Optional<Path> folder = save(failure);
    boolean isShrunk = failure.trial().test().isSimulated() && shrink(failure, folder, false);
    if (!isShrunk || folder.isEmpty()) {
      folder.ifPresent(
          path -> terminal.println("  report        " + path.resolve(PageWriter.NAME)));
      terminal.println("  reproduce     " + program.testCommand(failure.trial().test()));
    }
  }

  /** Saves the files of a failed run, and returns their folder; empty if nothing was saved. */
  public Optional<Path> save(Result.Failure failure) {
    if (store.isEmpty() || failure.run().isEmpty()) {
      return Optional.empty();
    }
    SeedRun run = failure.run().get();
    try {
      Path folder = RunFolder.create(store.get(), run.options().workload()).path();
      new RunFiles()
          .keep(
              folder,
              program.testCommand(failure.trial().test()),
              run,
              run.record().plan().orElseThrow(),
              List.of());
      return Optional.of(folder);
    } catch (IOException e) {
      terminal.println(RunFiles.NOT_WRITTEN + e);
      return Optional.empty();
    }
  }

  /**
   * Shrinks a failure and prints the result. Returns false if the failure cannot be shrunk.
   *
   * @param original the original run's folder, in which to save the shrunk run
   * @param hasEvidence whether to print the evidence, because that of the original run was not
   */
  public boolean shrink(Result.Failure failure, Optional<Path> original, boolean hasEvidence) {
    Optional<Shrunk> shrunk;
    try (var _ = ShutdownHook.of(ShutdownHook::killDescendants)) {
      shrunk = failure.shrink(progress());
    }
    shrunk.ifPresent(small -> {
      terminal.println("");
      small.text(hasEvidence).forEach(terminal::println);
      original.ifPresent(folder -> save(small, folder.resolve("shrunk")));
    });
    return shrunk.isPresent();
  }

  private Shrinker.Progress progress() {
    var shownNanos = new AtomicLong(System.nanoTime());
    return (smallest, attempts) -> {
      if (terminal.isInteractive() || System.nanoTime() - shownNanos.get() >= LOG_PROGRESS_NANOS) {
        shownNanos.set(System.nanoTime());
        terminal.progress(
            PlainText.format(
                "  shrinking: %s, %,d operations, %,d faults after %,d attempts",
                RunReport.nodes(smallest.options().nodes()),
                smallest.operations().size(),
                smallest.faults().size(),
                attempts));
      }
    };
  }

  private void save(Shrunk shrunk, Path folder) {
    String plan = folder.resolve(RunFolder.PLAN).toString();
    String command = program.node().replayCommand("test", program.bin(), plan);
    try {
      Path page =
          new RunFiles().keep(folder, command, shrunk.run(), shrunk.plan(), shrunk.takenAway());
      terminal.println("  report        " + page);
      terminal.println("  reproduce     " + command);
      if (shrunk.plan().clock() == Clock.VIRTUAL) {
        terminal.println(
            "  play          " + program.node().replayCommand("play", program.bin(), plan));
      }
    } catch (IOException e) {
      terminal.println(RunFiles.NOT_WRITTEN + e);
    }
  }
}
