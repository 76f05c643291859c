package glomers.bench.cli;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.checker.RuleSet;
import glomers.bench.launch.NodeOptions;
import glomers.bench.network.MessageJournal;
import glomers.bench.options.TestOptions.Demands;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunRecord;
import glomers.bench.run.SeedTest;
import glomers.bench.run.Validity;
import glomers.bench.search.Repetition;
import glomers.bench.search.SeedOutcome;
import glomers.bench.search.SeedPool;
import glomers.bench.search.SeedRun;
import glomers.bench.search.Shard;
import glomers.bench.suite.SeedLine;
import glomers.bench.suite.SweepResults;
import glomers.bench.terminal.CommandText;
import glomers.bench.terminal.ShutdownHook;
import glomers.bench.terminal.Terminal;
import glomers.bench.terminal.UsageException;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * Simulates many seeds on all cores, collects their results, and shrinks a few that failed. If the
 * process is interrupted, it prints the failures so far.
 */
final class Sweep {

  /** If this many initial seeds are all aborted, the sweep skips the remaining seeds. */
  private static final int ENOUGH_ABORTED = 5;

  /** The maximum number of failures to shrink, which keeps the output short enough to read. */
  private static final int MAX_SHRUNK = 3;

  private static final Comparator<Seed> MILDEST_FIRST =
      Comparator.comparingInt(seed -> seed.line.outcome().harshConditions().size());

  final SweepResults results = new SweepResults();
  private final Terminal terminal;
  private final Shard shard;
  private final Writer file;
  private final boolean writesResults;
  private final Map<String, Seed> toShrinkByFinding = new LinkedHashMap<>();
  private final long startNanos = System.nanoTime();

  /** The options that split a sweep over machines, and write its results to a file. */
  static final class Options {

    @Option(names = "--shard", paramLabel = "K/N")
    String shard;

    @Option(names = "--results", paramLabel = "FILE")
    Path results;

    boolean areGiven() {
      return shard != null || results != null;
    }
  }

  /**
   * Opens the results file, which {@link #run} closes.
   *
   * @param isSeedGiven whether the first seed is fixed, which sharding requires
   */
  Sweep(Terminal terminal, Options options, boolean isSeedGiven) {
    require(
        isSeedGiven || options.shard == null,
        "--shard needs --seed, so that all shards use the same range of seeds.");
    this.terminal = terminal;
    Path path = options.results;
    writesResults = path != null;
    try {
      shard = options.shard == null ? Shard.WHOLE : Shard.parse(options.shard);
      if (path != null && path.getParent() != null) {
        Files.createDirectories(path.getParent());
      }
      file = path == null ? Writer.nullWriter() : Files.newBufferedWriter(path);
    } catch (IllegalArgumentException e) {
      throw new UsageException(
          "--shard must be K/N, for example 3/20 for the third of twenty shards; %s.",
          e.getMessage());
    } catch (IOException e) {
      throw new UsageException("Cannot write " + path + " (" + e + ").");
    }
  }

  /**
   * One test in a sweep.
   *
   * @param bin the program's file
   * @param words the command that reproduces it
   */
  record Subject(
      SeedLine.Test line, SeedTest test, Path bin, NodeOptions node, List<String> words) {

    /** Returns whether both tests produce the same runs, and differ only in their checks. */
    boolean runsLike(Subject other) {
      return test.demanding(other.demands()).equals(other.test)
          && demands().rules() == other.demands().rules();
    }

    private Demands demands() {
      return test.options().demands();
    }

    /**
     * Returns the line for a seed that has just ended.
     *
     * @param place the seed's index among the test's seeds
     * @param features the features that swarm testing sampled for it
     */
    SeedLine line(int place, List<String> features, SeedOutcome outcome, long startNanos) {
      long seed = outcome.seed();
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      // A command that reproduces nondeterminism needs --runs 1, because only a sweep simulates a
      // valid run twice.
      String command =
          outcome.isOnlyNotRepeatable() || !words.getFirst().equals("test")
              ? CommandText.repeating(words, seed, "--runs", "1")
              : CommandText.repeating(words, seed);
      return new SeedLine(line, place, outcome, seconds, features, command);
    }
  }

  /**
   * A simulated seed, and the line that reports it.
   *
   * @param record the record of a failed run, if it was kept with its messages and its plan
   */
  record Seed(Subject subject, SeedLine line, Optional<RunRecord> record) {

    /**
     * Returns the seed's record with its messages and plan, simulating the seed again if necessary.
     */
    RunRecord completeRecord() {
      return record.orElseGet(() ->
          subject
              .test
              .withSeed(line.outcome().seed())
              .record(RunObserver.NONE, new MessageJournal()));
    }
  }

  /** Keeps the record of a failed run, so that the shrinker does not have to repeat the run. */
  static final class Keeper {

    private volatile Optional<RunRecord> record = Optional.empty();

    SeedRun keep(SeedRun run) {
      record =
          Optional.of(run.record())
              .filter(kept ->
                  run.verdict().validity().isFailure()
                      && kept.plan().isPresent()
                      && !kept.messages().isEmpty());
      return run;
    }

    Optional<RunRecord> record() {
      return record;
    }
  }

  void announce(String what) {
    terminal.println(
        "Simulating %s, on %d cores%s".formatted(what, SeedPool.cores(), shard.diagnostic()));
  }

  void announce(String what, long firstSeed, int seeds) {
    announce("%s with %d seeds, %d to %d".formatted(what, seeds, firstSeed, firstSeed + seeds - 1));
  }

  /**
   * Simulates the seeds of several tests, which all have the same seed count. They share one queue,
   * so that no core waits for a test's last seed.
   *
   * @param mayGiveUp whether to skip the remaining seeds if the first ones are all aborted
   */
  void run(List<Subject> tests, boolean mayGiveUp) {
    int seeds = tests.getFirst().line.seeds();
    Map<Integer, SeedOutcome> known = new ConcurrentHashMap<>();
    run(
        tests.size() * seeds,
        () -> false,
        mayGiveUp,
        place -> Optional.of(simulate(tests.get(place / seeds), place % seeds, tests, known)));
  }

  /**
   * Simulates a seed once for all tests that produce the same run, and applies their combined
   * checks. If the run passes the combined checks, it is valid for each of those tests. Otherwise,
   * the seed is simulated again for each test.
   */
  private static Seed simulate(
      Subject subject, int place, List<Subject> tests, Map<Integer, SeedOutcome> known) {
    List<Subject> alike = tests.stream().filter(subject::runsLike).toList();
    Demands all = alike.stream().map(Subject::demands).reduce(Demands::and).orElseThrow();
    int key = place * tests.size() + alike.getFirst().line.order();
    Repetition repetition = Repetition.inSweep(place);
    long startNanos = System.nanoTime();
    SeedTest own = subject.test.withSeed(subject.test.options().seed() + place);
    var keeper = new Keeper();
    if (!known.containsKey(key)) {
      known.put(
          key,
          SeedOutcome.of(
              own.options().seed(),
              () -> keeper.keep(SeedRun.briefly(own.demanding(all), repetition))));
    }
    SeedOutcome joint = known.get(key);
    SeedOutcome outcome =
        joint.isValid() || all.equals(subject.demands()) ? joint : SeedOutcome.of(own, repetition);
    return new Seed(
        subject,
        subject.line(place, List.of(), outcome, startNanos),
        keeper.record().filter(_ -> all.equals(subject.demands())));
  }

  /**
   * Simulates this shard's share of the given number of seeds.
   *
   * @param isOver whether to start no more seeds; called from any thread
   * @param simulation simulates the seed at an index, or skips it
   */
  void run(
      int count,
      BooleanSupplier isOver,
      boolean mayGiveUp,
      IntFunction<Optional<Seed>> simulation) {
    Stream<Supplier<Optional<Seed>>> seeds =
        shard
            .places(count)
            .takeWhile(_ -> !isOver.getAsBoolean())
            .mapToObj(place -> () -> simulation.apply(place));
    try (file;
        Stream<Optional<Seed>> done = SeedPool.inOrder(seeds.iterator());
        var _ = ShutdownHook.of(this::printFailures)) {
      for (var next = done.iterator(); !(mayGiveUp && isHopeless()) && next.hasNext(); ) {
        if (next.next().orElse(null) instanceof Seed seed) {
          take(seed);
        }
      }
    } catch (IOException e) {
      throw new UsageException("Cannot write the results: " + e.getMessage() + ".");
    }
  }

  private boolean isHopeless() {
    return results.seeds() == ENOUGH_ABORTED && results.count(Validity.CRASHED) == ENOUGH_ABORTED;
  }

  private void take(Seed seed) throws IOException {
    results.add(seed.line);
    SeedOutcome outcome = seed.line.outcome();
    if (canBeShrunk(outcome)) {
      toShrinkByFinding.merge(
          outcome.findings().iterator().next(), seed, BinaryOperator.minBy(MILDEST_FIRST));
    }
    if (terminal.isInteractive()) {
      terminal.progress("  " + results.seeds() + " seeds, " + results.failed() + " failures");
    }
    if (writesResults) {
      file.write(seed.line.write() + "\n");
      file.flush(); // keep the written results even if the sweep fails
    }
  }

  /**
   * Returns whether a seed's failure can be shrunk. The failure must be reproducible and, if the
   * run was aborted, at least one operation must have succeeded.
   */
  private static boolean canBeShrunk(SeedOutcome outcome) {
    boolean isAnswered = outcome.metrics().operationMedianMillis().isPresent();
    return outcome.isRepeatable()
        && (outcome.validity() == Validity.INVALID
            || outcome.validity() == Validity.CRASHED && isAnswered);
  }

  /**
   * Prints the verdict, shrinks failures if requested, and returns the exit status.
   *
   * @param otherRules a second rule set, whose count is shown but does not affect the verdict
   * @param diagnostic text to print after the counts
   */
  int conclude(Optional<RuleSet> otherRules, String diagnostic, TestFlags flags) {
    results
        .verdict(otherRules, "%s, in %.1f s".formatted(diagnostic, seconds()), terminal.hasColor())
        .forEach(terminal::println);
    if (flags.isShrinkWanted()) {
      shrink(flags.shrinkSeconds, flags.store());
    }
    return results.validity().exitStatus();
  }

  /** Shrinks the first seed with each kind of failure, until the time limit expires. */
  void shrink(int maxSeconds, Optional<Path> store) {
    var session = new ShrinkSession(terminal, maxSeconds);
    List<Seed> seeds =
        toShrinkByFinding.values().stream().sorted(MILDEST_FIRST).limit(MAX_SHRUNK).toList();
    for (Seed seed : seeds) {
      if (seed == seeds.getFirst() || !session.isTimeUp()) {
        Subject subject = seed.subject;
        session.shrinkSeed(
            new ShrinkSession.Program(subject.test.program(), subject.bin, subject.node),
            seed.completeRecord(),
            seed.line.command(),
            store);
      } else {
        terminal.println(
            "No time was left to shrink seed %d. To shrink it, run its command above."
                .formatted(seed.line.outcome().seed()));
      }
    }
  }

  void printFailures() {
    results.failures(terminal.hasColor()).forEach(terminal::println);
  }

  double seconds() {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
