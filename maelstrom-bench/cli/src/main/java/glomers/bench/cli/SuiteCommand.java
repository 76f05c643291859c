package glomers.bench.cli;

import static glomers.bench.terminal.UsageException.require;
import static glomers.bench.terminal.UsageException.requirePositive;

import glomers.bench.exchange.UserText;
import glomers.bench.launch.Programs;
import glomers.bench.node.LoadedProgram;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.run.RunMetrics;
import glomers.bench.run.SeedTest;
import glomers.bench.run.Validity;
import glomers.bench.store.FinishedRun;
import glomers.bench.suite.Limits;
import glomers.bench.suite.Scenario;
import glomers.bench.suite.SeedLine;
import glomers.bench.suite.SuiteTable;
import glomers.bench.terminal.CommandText;
import glomers.bench.terminal.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code suite}: runs or simulates a list of tests, and prints the results as one table. */
@Command(name = "suite", sortOptions = false)
final class SuiteCommand extends Subcommand {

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

  @Mixin Sweep.Options sweeping = new Sweep.Options();

  private static final int DEFAULT_RUNS = 20;

  @Override
  public Integer call() throws InterruptedException {
    List<Scenario> scenarios = read();
    require(simulate || !sweeping.areGiven(), "--shard and --results need --simulate.");
    require(simulate || runs == null && seed == null, "--runs and --seed need --simulate.");
    require(!simulate || harness == null, "--simulate does not work with --harness.");
    requirePositive("--runs", runs);
    long startNanos = System.nanoTime();
    Optional<Sweep> sweep = simulate ? Optional.of(simulated(scenarios)) : Optional.empty();
    List<SuiteTable.Row> rows = simulate ? sweep.get().results.rows() : real(scenarios);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    print("");
    print(SuiteTable.lines(rows, hasColor()));
    sweep.ifPresent(done -> print(done.results.notesByTest()));
    if (simulate && !noShrink) {
      sweep.get().shrink(TestFlags.SHRINK_SECONDS, Optional.empty()); // the suite saves no files
    }
    long good = rows.stream().filter(row -> row.validity() == Validity.VALID).count();
    print("%d of %d valid and within their limits, in %.1f s", good, rows.size(), seconds);
    return exitStatus(
        sweep
            .map(done -> done.results.validity())
            .orElseGet(() ->
                rows.stream()
                    .map(SuiteTable.Row::validity)
                    .max(Comparator.naturalOrder())
                    .orElse(Validity.VALID)));
  }

  /** Returns the exit status of a suite, in which an aborted run counts as an ordinary failure. */
  static int exitStatus(Validity validity) {
    return (validity.isFailure() ? Validity.INVALID : validity).exitStatus();
  }

  private List<Scenario> read() {
    try {
      return Scenario.list(UserText.lines(list));
    } catch (IOException e) {
      throw new UsageException(
          "Cannot read " + list + ". For the file format, see maelstrom-bench suite --help");
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
  }

  private Sweep simulated(List<Scenario> scenarios) {
    long firstSeed = seed == null ? 1 : seed;
    int seeds = runs == null ? DEFAULT_RUNS : runs;
    String name =
        "suite %08x --seed %d --runs %d".formatted(scenarios.hashCode(), firstSeed, seeds);
    Map<Path, LoadedProgram> loaded = new HashMap<>();
    List<Sweep.Subject> tests = new ArrayList<>();
    for (Scenario scenario : scenarios) {
      var line = new SeedLine.Test(name, scenario.name(), tests.size(), seeds, limits(scenario));
      tests.add(subject(scenario, line, firstSeed, loaded));
    }
    Sweep sweep = new Sweep(main.terminal, sweeping, true); // all shards default to seed 1
    for (Sweep.Subject test : tests) {
      Optional<String> diagnostic = test.test().program().diagnostic();
      diagnostic.ifPresent(text -> print("In scenario %s: %s", test.line().name(), text));
    }
    sweep.announce(tests.size() + " scenarios", firstSeed, seeds);
    for (Sweep.Subject test : tests) {
      var first = tests.stream().filter(test::runsLike).findFirst().orElseThrow().line();
      if (!first.equals(test.line())) {
        print(
            "%s has the same options as %s, so each seed is simulated once for both",
            test.line().name(), first.name());
      }
    }
    sweep.run(tests, false);
    sweep.printFailures();
    return sweep;
  }

  private static Sweep.Subject subject(
      Scenario scenario, SeedLine.Test line, long seed, Map<Path, LoadedProgram> loaded) {
    TestFlags flags = flags(scenario, false);
    flags.simulate = true;
    List<String> words = new ArrayList<>(List.of("test"));
    if (!scenario.arguments().contains("--simulate")) {
      words.add("--simulate");
    }
    words.addAll(scenario.arguments());
    try {
      TestOptions options = flags.read(seed);
      ProgramSource program = Programs.load(flags.bin, flags.arguments, flags.wasm, loaded);
      SeedTest test = new SeedTest(options, program, flags.arguments);
      return new Sweep.Subject(line, test, flags.bin, flags.wasm, words);
    } catch (UsageException e) {
      throw wrong(scenario, e.getMessage());
    }
  }

  // ------------------------------------------------------------------------------------ real time

  /**
   * Runs the scenarios in order and returns a table row for each. Every scenario runs in its own
   * process, so a crash does not affect the others. The metrics are read from the harness's store.
   *
   * @throws UsageException if any scenario is invalid, in which case none is run
   */
  private List<SuiteTable.Row> real(List<Scenario> scenarios) throws InterruptedException {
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
      Path latest = store(scenario).resolve("latest");
      Optional<Path> before = target(latest);
      long startNanos = System.nanoTime();
      Validity validity = test(command, scenario);
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      RunMetrics metrics = RunMetrics.NONE;
      Optional<Path> folder = target(latest).filter(after -> !before.equals(Optional.of(after)));
      if (folder.isPresent()) {
        try {
          metrics = FinishedRun.metrics(folder.get());
          if (!limits.equals(Limits.NONE)) {
            LimitsCommand.noteOnPage(folder.get(), limits);
          }
        } catch (IOException e) {
          // The run was aborted, and its verdict already reports that.
        }
      }
      rows.add(SuiteTable.Row.ofRun(scenario.name(), validity, metrics, limits, seconds));
    }
    return rows;
  }

  private Validity test(List<String> program, Scenario scenario) throws InterruptedException {
    List<String> command = new ArrayList<>(program);
    command.add("test");
    command.addAll(scenario.arguments());
    try {
      int status = main.terminal.run(new ProcessBuilder(command));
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

  /** Returns the target of the symbolic link, or empty if it does not exist. */
  private static Optional<Path> target(Path latest) {
    try {
      return Optional.of(latest.toRealPath());
    } catch (IOException e) {
      return Optional.empty();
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
      throw wrong(scenario, Main.explain(e, "maelstrom-bench test"));
    }
  }

  private static Limits limits(Scenario scenario) {
    LimitsCommand command = new LimitsCommand();
    List<String> words = new ArrayList<>(scenario.limits());
    words.add("."); // a placeholder for the run's folder, which does not exist yet
    try {
      new CommandLine(command)
          .setOverwrittenOptionsAllowed(true)
          .parseArgs(words.toArray(String[]::new));
      return command.limits();
    } catch (ParameterException e) {
      throw wrong(scenario, Main.explain(e, "maelstrom-bench limits"));
    }
  }

  private static UsageException wrong(Scenario scenario, String sentence) {
    return new UsageException("In scenario %s: %s", scenario.name(), sentence);
  }
}
