package glomers.bench.cli.output;

import glomers.bench.checker.RuleSet;
import glomers.bench.cli.options.TestedProgram;
import glomers.bench.project.Runtimes;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Ruling;
import glomers.bench.runner.RunAttempt;
import glomers.bench.runner.Runner;
import glomers.bench.runner.Shard;
import glomers.bench.seed.SeedPool;
import glomers.bench.store.RunReport;
import glomers.bench.suite.SeedLine;
import glomers.bench.suite.SweepResults;
import glomers.bench.swarm.SwarmSchedule;
import glomers.bench.terminal.ShutdownHook;
import glomers.bench.terminal.Terminal;
import glomers.bench.terminal.UsageException;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Validity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * Prints the progress and the results of many simulated seeds, and writes each seed to the results
 * file. If the process is interrupted, it prints the failures so far.
 */
public final class SweepOutput implements Runner.Listener {

  /** The maximum number of failures to shrink, which keeps the output short enough to read. */
  private static final int MAX_SHRUNK = 3;

  /** One test of the sweep: how the results file identifies it, and its program. */
  private record Subject(SeedLine.Test line, Runtimes runtimes) {}

  public final SweepResults results = new SweepResults();

  private final Terminal terminal;
  private final String name;
  private final Map<String, Subject> subjects = new HashMap<>();
  private final long startNanos = System.nanoTime();
  private Writer file = Writer.nullWriter();
  private boolean hasFile;
  private int seeds;
  private int deepSeeds;
  private LongPredicate isDeep = _ -> false;
  private int failures;

  /**
   * Creates the output.
   *
   * @param name identifies the sweep, so that only the files of its own shards are merged
   */
  public SweepOutput(Terminal terminal, String name) {
    this.terminal = terminal;
    this.name = name;
  }

  /**
   * Adds a series, and returns its key in the results.
   *
   * @param size its number of seeds in all shards together; 0 if it has a time limit instead
   */
  public SeedLine.Test expect(String series, int size, Limits limits, Runtimes runtimes) {
    var line = new SeedLine.Test(name, series, subjects.size(), size, limits);
    subjects.put(series, new Subject(line, runtimes));
    return line;
  }

  /** Makes {@link #countsByKind} count the runs of a search. */
  void countKinds(SwarmSchedule.Mode mode) {
    isDeep = mode::isDeep;
  }

  /** Describes how many runs of each kind have an outcome, as in {@code 950 deep, 4 broad}. */
  String countsByKind() {
    return PlainText.format("%,d deep, %,d broad", deepSeeds, seeds - deepSeeds);
  }

  public void announce(String what, Shard shard) {
    terminal.println(
        PlainText.format(
            "Simulating %s, on %s%s",
            what, PlainText.count(SeedPool.cores(), "core"), shard.diagnostic()));
  }

  public void announce(String what, long firstSeed, int count, Shard shard) {
    String seeds =
        count == 1
            ? "seed " + firstSeed
            : PlainText.format("%d seeds, %d to %d", count, firstSeed, firstSeed + count - 1);
    announce(what + " with " + seeds, shard);
  }

  /**
   * Calls the runner, which must report to this listener, and keeps the results file open
   * meanwhile.
   */
  public CombinedResult record(Optional<Path> path, Supplier<CombinedResult> runner) {
    try (Writer _ = open(path);
        var _ = ShutdownHook.of(() -> printFailures(Validity.INVALID))) {
      return runner.get();
    } catch (IOException e) {
      throw new UsageException("Cannot write the results: %s.", e);
    } catch (UncheckedIOException e) {
      throw path.isEmpty() ? e : new UsageException("Cannot write the results: %s.", e.getCause());
    }
  }

  private Writer open(Optional<Path> path) throws IOException {
    hasFile = path.isPresent();
    if (hasFile) {
      Files.createDirectories(path.get().toAbsolutePath().getParent());
      file = Files.newBufferedWriter(path.get());
    }
    return file;
  }

  /** Names the test that a simulator has refused, because the refusal names only its program. */
  @Override
  public void overruled(RunAttempt attempt, Ruling ruling) {
    if (ruling == Ruling.Repeat.ON_NEXT_RUNTIME && subjects.size() > 1) {
      terminal.println(
          "  refused       "
              + attempt.scheduled().series().name()
              + ", seed "
              + attempt.summary().seed());
    }
  }

  @Override
  public void finished(RunAttempt run) {
    Subject subject = subjects.get(run.scheduled().series().name());
    RunSpec test = run.scheduled().spec();
    String command =
        TestedProgram.of(subject.runtimes, test.program())
            .testCommand(test, run.scheduled().series().limits());
    var line =
        new SeedLine(
            subject.line,
            run.scheduled().index(),
            run.summary(),
            run.seconds(),
            run.features(),
            command,
            run.coverage());
    results.add(line);
    seeds++;
    deepSeeds += isDeep.test(run.summary().seed()) ? 1 : 0;
    failures += run.preventsPass() ? 1 : 0;
    if (terminal.isInteractive()) {
      terminal.progress(
          "  " + PlainText.count(seeds, "seed") + ", " + PlainText.count(failures, "failure"));
    }
    if (hasFile) {
      try {
        file.write(line.write() + "\n");
        file.flush(); // keep the written results even if the sweep fails
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  public void printFailures(Validity validity) {
    results.failures(validity == Validity.UNKNOWN, terminal.hasColor()).forEach(terminal::println);
  }

  /**
   * Prints the verdict.
   *
   * @param otherRules a second rule set, whose count is shown but does not affect the verdict
   * @param diagnostic text to print after the counts
   */
  public void printVerdict(CombinedResult result, Optional<RuleSet> otherRules, String diagnostic) {
    String suffix = PlainText.format("%s, in %.1f s", diagnostic, seconds());
    results
        .verdict(result.validity(), result.tally(), otherRules, suffix, terminal.hasColor())
        .forEach(terminal::println);
  }

  /**
   * Explains and shrinks the first seed with each kind of failure, until the time limit expires.
   *
   * @return the folders of the failures that were saved
   */
  public List<Path> explain(CombinedResult result, Optional<Path> store) {
    List<Path> folders = new ArrayList<>();
    List<CombinedResult.Failure> shrinkable =
        result.failures().stream()
            .filter(CombinedResult.Failure::canShrink)
            .limit(MAX_SHRUNK)
            .toList();
    for (CombinedResult.Failure failure : shrinkable) {
      long seed = failure.summary().seed();
      if (result.isShrinkTimeUp() && !failure.isHang()) {
        terminal.println(
            PlainText.format(
                "No time was left to shrink seed %d. To shrink it, run its command above.", seed));
        continue;
      }
      RunRecord run = failure.run().orElseThrow().record();
      terminal.println("");
      terminal.println(
          PlainText.format(
              "Seed %d%s: %s, %s",
              seed,
              failure.isHang() ? "" : " before shrinking",
              RunReport.nodes(run.options().nodes()),
              PlainText.count(run.history().size(), "operation")));
      Runtimes runtimes = subjects.get(failure.scheduled().series().name()).runtimes;
      new FailureOutput(terminal, TestedProgram.of(runtimes, failure.spec().program()), store)
          .explain(failure, List::of, folders::add);
    }
    return folders;
  }

  public double seconds() {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
