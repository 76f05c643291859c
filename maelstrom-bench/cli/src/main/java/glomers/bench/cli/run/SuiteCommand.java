package glomers.bench.cli.run;

import static glomers.bench.terminal.UsageException.require;
import static glomers.bench.terminal.UsageException.requirePositive;

import glomers.bench.cli.options.ParseErrors;
import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.ShardFlags;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.cli.options.TestFlags;
import glomers.bench.cli.output.SweepOutput;
import glomers.bench.cli.stored.LimitsCommand;
import glomers.bench.file.UserText;
import glomers.bench.flag.Flags;
import glomers.bench.launch.LaunchException;
import glomers.bench.node.Guest;
import glomers.bench.node.jvm.LoadedProgram;
import glomers.bench.options.TestOptions;
import glomers.bench.project.Runtimes;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Policy;
import glomers.bench.runner.Runner;
import glomers.bench.runner.Series;
import glomers.bench.store.RunFolder;
import glomers.bench.store.StoredRun;
import glomers.bench.suite.Scenario;
import glomers.bench.suite.SuiteTable;
import glomers.bench.terminal.CommandText;
import glomers.bench.terminal.UsageException;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code suite}: runs or simulates a list of tests, and prints the results as one table. */
@Command(name = "suite")
public final class SuiteCommand extends Subcommand {

  @Parameters(paramLabel = "LIST")
  Path list;

  @Option(names = "--harness", paramLabel = "PROGRAM")
  Path harness;

  @Option(names = "--simulate")
  boolean simulate;

  @Option(names = "--runs", paramLabel = "NUM")
  Integer runs;

  @Option(names = "--seed", paramLabel = "NUM")
  Long seed;

  @Option(names = "--no-shrink")
  boolean noShrink;

  @Mixin ShardFlags sweeping = new ShardFlags();

  private static final int DEFAULT_RUNS = 20;

  public SuiteCommand(Session session) {
    super(session);
  }

  @Override
  public Integer call() throws InterruptedException {
    List<Scenario> scenarios = read();
    require(simulate || !sweeping.areGiven(), "--shard and --results need --simulate.");
    require(simulate || runs == null && seed == null, "--runs and --seed need --simulate.");
    require(!simulate || harness == null, "--simulate does not work with --harness.");
    requirePositive("--runs", runs);
    return exitStatusOfMany(simulate ? simulated(scenarios) : real(scenarios));
  }

  private void printTable(List<SuiteTable.Row> rows) {
    print("");
    print(SuiteTable.lines(rows, terminal.hasColor()));
  }

  private void printTotal(List<SuiteTable.Row> rows, double seconds) {
    long good = rows.stream().filter(row -> row.validity() == Validity.VALID).count();
    print("%d of %d valid and within their limits, in %.1f s", good, rows.size(), seconds);
  }

  private List<Scenario> read() {
    try {
      return Scenario.list(UserText.lines(list));
    } catch (IOException e) {
      String reason = Files.isReadable(list) ? ": " + e.getMessage() : "";
      throw new UsageException(
          "Cannot read %s%s. For the file format, see maelstrom-bench suite --help", list, reason);
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
  }

  private Validity simulated(List<Scenario> scenarios) {
    long firstSeed = seed == null ? 1 : seed;
    Map<Path, LoadedProgram> loaded = new HashMap<>();
    List<Subject> subjects =
        scenarios.stream().map(scenario -> load(scenario, firstSeed, loaded)).toList();
    int seeds = runs == null ? DEFAULT_RUNS : runs;
    var output =
        new SweepOutput(
            terminal,
            PlainText.format(
                "suite %08x --seed %d --runs %d", scenarios.hashCode(), firstSeed, seeds));
    List<Series> all = new ArrayList<>();
    for (Subject subject : subjects) {
      Scenario scenario = subject.scenario;
      all.add(Series.ofSeeds(scenario.name(), subject.test(), seeds, limits(scenario)));
      output.expect(scenario.name(), seeds, all.getLast().limits(), subject.runtimes);
    }
    Policy policy =
        Policy.SWEEP
            .timedBy(session.limitClock())
            .fallingBackTo(series -> subjects.get(all.indexOf(series)).runtimes)
            .limitedTo(sweeping.shard(true)); // all shards default to seed 1
    output.announce(all.size() + " scenarios", firstSeed, seeds, policy.shard());
    for (Series series : all) {
      RunSpec test = series.specs().apply(0);
      test.program()
          .diagnostic()
          .ifPresent(text -> print("In scenario %s: %s", series.name(), text));
      all.stream()
          .takeWhile(earlier -> earlier != series)
          .filter(earlier -> earlier.specs().apply(0).runsLike(test))
          .findFirst()
          .ifPresent(first ->
              print(
                  "%s has the same options as %s, so each seed is simulated once for both",
                  series.name(), first.name()));
    }
    CombinedResult result =
        output.record(sweeping.results(), () -> Runner.run(all, policy, output));
    double seconds = output.seconds();
    output.printFailures(result.validity());
    printTable(output.results.rows());
    print(output.results.notesByTest());
    if (!noShrink) {
      output.explain(result, Optional.empty()); // the suite saves no files
    }
    printTotal(output.results.rows(), seconds);
    return result.validity();
  }

  private record Subject(
      Scenario scenario, TestFlags flags, TestOptions options, Runtimes runtimes) {
    RunSpec test() {
      return new RunSpec(options, runtimes.program(), flags.arguments);
    }
  }

  private static Subject load(Scenario scenario, long seed, Map<Path, LoadedProgram> loaded) {
    TestFlags flags = flags(scenario, false);
    flags.simulate = true;
    try {
      TestOptions options = flags.read(seed);
      Runtimes runtimes = flags.runtimes();
      runtimes.shareClasses(loaded);
      runtimes.start();
      return new Subject(scenario, flags, options, runtimes);
    } catch (UsageException | LaunchException | Guest.Unsupported e) {
      throw wrong(scenario, e.getMessage());
    }
  }

  // ------------------------------------------------------------------------------------ real time

  /**
   * Runs the scenarios in order, and prints a table row for each. Every scenario runs in its own
   * process, so a crash does not affect the others. The metrics are read from the harness's store.
   *
   * @throws UsageException if any scenario is invalid, in which case none is run
   */
  private Validity real(List<Scenario> scenarios) throws InterruptedException {
    List<String> command = harnessCommand();
    for (Scenario scenario : scenarios) {
      store(scenario);
      limits(scenario);
    }
    List<SuiteTable.Row> rows = new ArrayList<>();
    for (Scenario scenario : scenarios) {
      if (!rows.isEmpty()) {
        print("");
      }
      print(scenario.name());
      Limits limits = limits(scenario);
      Path store = store(scenario);
      Set<Path> earlier = Set.copyOf(RunFolder.all(store));
      long startNanos = System.nanoTime();
      Validity validity = test(command, scenario);
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      RunMetrics metrics = RunMetrics.NONE;
      Optional<Path> folder =
          RunFolder.all(store).stream()
              .filter(run -> !earlier.contains(run))
              .max(Comparator.comparing(Path::getFileName));
      if (folder.isPresent()) {
        try {
          metrics = StoredRun.metrics(folder.get());
          if (!limits.equals(Limits.NONE)) {
            LimitsCommand.review(folder.get(), limits).ifPresent(this::print);
          }
        } catch (IOException e) {
          // The run was aborted, and its verdict already reports that.
        }
      }
      rows.add(SuiteTable.Row.ofRun(scenario.name(), validity, metrics, limits, seconds));
    }
    printTable(rows);
    printTotal(rows, rows.stream().mapToDouble(SuiteTable.Row::seconds).sum());
    return rows.stream().map(SuiteTable.Row::validity).max(Comparator.naturalOrder()).orElseThrow();
  }

  private Validity test(List<String> program, Scenario scenario) throws InterruptedException {
    List<String> command = new ArrayList<>(program);
    command.add("test");
    if (noShrink && harness == null) {
      command.add("--no-shrink");
    }
    command.addAll(scenario.arguments());
    try {
      int status = terminal.run(new ProcessBuilder(command));
      return Stream.of(Validity.values())
          .filter(validity -> validity.exitStatus() == status)
          .findFirst()
          .orElse(Validity.CRASHED);
    } catch (IOException e) {
      throw new UsageException(
          "Cannot run %s: %s. Correct --harness, or leave it out.",
          program.getFirst(), e.getMessage());
    }
  }

  private List<String> harnessCommand() {
    if (harness == null) {
      return CommandText.ownCommand();
    }
    if (harness.getNameCount() == 1 && !harness.isAbsolute() && !Files.exists(harness)) {
      return List.of(harness.toString()); // may be on the PATH
    }
    boolean isProgram = Files.isExecutable(harness) && !Files.isDirectory(harness);
    require(isProgram, "There is no program %s. Correct --harness, or leave it out.", harness);
    return List.of(harness.toAbsolutePath().toString());
  }

  // --------------------------------------------------------------------------- scenario arguments

  /** Returns the store in which the scenario's run is saved. */
  private static Path store(Scenario scenario) {
    TestFlags flags = flags(scenario, true);
    String sentence = "The table needs the runs' files. Leave out --no-store in %s.";
    require(!flags.noStore, sentence, scenario.name());
    return flags.store;
  }

  private static TestFlags flags(Scenario scenario, boolean isTolerant) {
    try {
      return TestFlags.parse(scenario.arguments(), isTolerant);
    } catch (ParameterException e) {
      throw wrong(scenario, ParseErrors.explain(e, "maelstrom-bench test"));
    }
  }

  private static Limits limits(Scenario scenario) {
    try {
      return Limits.parse(Flags.split(String.join(" ", scenario.limits())));
    } catch (IllegalArgumentException e) {
      throw wrong(scenario, e.getMessage() + ".");
    }
  }

  private static UsageException wrong(Scenario scenario, String sentence) {
    return new UsageException("In scenario %s: %s", scenario.name(), sentence);
  }
}
