package glomers.bench.cli.run;

import static glomers.bench.options.Setting.MODELS;
import static glomers.bench.options.Setting.WORKLOAD;
import static glomers.bench.terminal.UsageException.require;

import glomers.bench.checker.RuleSet;
import glomers.bench.cli.options.LimitFlags;
import glomers.bench.cli.options.Programs;
import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.ShardFlags;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.cli.options.TestFlags;
import glomers.bench.cli.options.TestedProgram;
import glomers.bench.cli.output.FailureOutput;
import glomers.bench.cli.output.LogPrinter;
import glomers.bench.cli.output.PassOutput;
import glomers.bench.cli.output.RunFiles;
import glomers.bench.cli.output.RunWatch;
import glomers.bench.cli.output.SweepOutput;
import glomers.bench.engine.Clock;
import glomers.bench.explain.Summary;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.page.PageWriter;
import glomers.bench.plan.Plan;
import glomers.bench.project.Runtimes;
import glomers.bench.recording.HistoryWriter;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Policy;
import glomers.bench.runner.Runner;
import glomers.bench.runner.Series;
import glomers.bench.seed.CheckedRun;
import glomers.bench.shrink.Shrinker;
import glomers.bench.store.RunFolder;
import glomers.bench.store.RunReport;
import glomers.bench.terminal.CommandText;
import glomers.bench.terminal.ShutdownHook;
import glomers.bench.terminal.UsageException;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.Validity;
import glomers.bench.workload.WorkloadKind;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code test}: Maelstrom's command of the same name. */
@Command(name = "test")
public final class TestCommand extends Subcommand {

  @Mixin TestFlags flags = new TestFlags();
  @Mixin ShardFlags sweeping = new ShardFlags();

  @Mixin LimitFlags limiting = new LimitFlags();

  @Mixin Replay.Options replaying = new Replay.Options();

  public TestCommand(Session session) {
    super(session);
  }

  @Override
  public Integer call() throws IOException {
    if (flags.plan != null) {
      require(
          flags.runs == null && flags.seed == null && !flags.given().has(Setting.WORKLOAD),
          "--plan already sets --workload, --seed and --runs. Leave them out.");
      require(flags.bin != null, "--plan needs --bin, the node's program.");
      Plan stored = Programs.plan(flags.plan, session::printError);
      Plan plan = flags.arguments.isEmpty() ? stored : stored.withArguments(flags.arguments);
      Runtimes runtimes = Programs.replaying(plan, flags.bin, flags.nodeOptions());
      RunSpec test = RunSpec.of(plan, runtimes.start());
      return replaying.areGiven()
          ? Replay.run(test, Policy.CHECK, replaying, terminal, session.arguments())
          : run(test, Policy.INSPECT, runtimes).exitStatus();
    }
    long seed = flags.seedOrNew();
    TestOptions options = flags.read(seed);
    if (options.adversity().nemeses().stream().anyMatch(NemesisKind::takesNodesDown)
        && options.adversity().maxDown().isEmpty()
        && options.maxDownOrMinority() < options.nodes().size()) {
      print(
          "Only a minority of the nodes can be down at once. To allow all of them, as Maelstrom does, add --max-down all.");
    }
    require(
        !sweeping.areGiven() || flags.runs != null && flags.testCount == 1,
        "--shard and --results need --simulate and --runs.");
    if (replaying.areGiven()) {
      require(
          flags.seed != null && flags.runs == null && flags.testCount == 1,
          "--until and --debug replay a single run. Select it with --seed or --plan, and leave out --runs.");
    }
    Runtimes runtimes = flags.runtimes();
    return perform(new RunSpec(options, runtimes.start(), flags.arguments), runtimes);
  }

  private int perform(RunSpec first, Runtimes runtimes) throws IOException {
    if (replaying.areGiven()) {
      return Replay.run(
          first, Policy.CHECK.fallingBackTo(runtimes), replaying, terminal, session.arguments());
    }
    // Treat --runs 1 as a sweep too, because only a sweep checks that a valid run is reproducible.
    if (flags.runs != null && flags.simulate && flags.testCount == 1) {
      return sweep(first, runtimes);
    }
    Validity validity = Validity.VALID;
    for (int i = 0; i < flags.testCount && validity == Validity.VALID; i++) {
      RunSpec test = first.withSeed(first.options().seed() + i).withProgram(runtimes.program());
      validity = run(test, Policy.INSPECT.fallingBackTo(runtimes), runtimes);
    }
    return validity.exitStatus();
  }

  private int sweep(RunSpec test, Runtimes runtimes) {
    TestedProgram program = TestedProgram.of(runtimes, test.program());
    TestOptions options = test.options();
    // A shard must report all of its seeds.
    Policy policy =
        Policy.SWEEP
            .stopping(sweeping.areGiven() ? Policy.NEVER : Policy.IF_HOPELESS)
            .shrinkingFor(flags::shrinkSeconds)
            .timedBy(session.limitClock())
            .fallingBackTo(runtimes)
            .limitedTo(sweeping.shard(flags.seed != null));
    var output =
        new SweepOutput(
            terminal, program.testCommand(test, limiting.limits(), "--runs", "" + flags.runs));
    output.expect(options.workload(), flags.runs, limiting.limits(), runtimes);
    test.program().diagnostic().ifPresent(this::print);
    output.announce(options.workload(), options.seed(), flags.runs, policy.shard());
    Series series = Series.ofSeeds(options.workload(), test, flags.runs, limiting.limits());
    CombinedResult result =
        output.record(sweeping.results(), () -> Runner.run(List.of(series), policy, output));
    output.printFailures(result.validity());
    if (!sweeping.areGiven() && output.results.missing() > 0) {
      print(
          "Every run so far was aborted, so the remaining %s skipped.",
          output.results.missing() == 1
              ? "seed is"
              : PlainText.count(output.results.missing(), "seed") + " are");
    }
    RuleSet others = options.demands().rules() == RuleSet.ALL ? RuleSet.MAELSTROM : RuleSet.ALL;
    output.printVerdict(result, Optional.of(others), "");
    output.explain(result, flags.store());
    if (result.validity() == Validity.VALID) {
      recommendSearch(options, program);
    }
    return result.validity().exitStatus();
  }

  /** Recommends a search, because random faults rarely expose consistency bugs. */
  private void recommendSearch(TestOptions options, TestedProgram program) {
    WorkloadKind kind = WorkloadKind.of(options);
    if (!kind.isTransactional() && kind != WorkloadKind.LIN_KV
        || options.nodes().size() == 1
        || options.adversity().isAdaptive()
        || flags.plan != null) {
      return;
    }
    Settings settings = Settings.NONE.with(WORKLOAD, options.workload());
    if (kind.isTransactional()) {
      settings = settings.with(MODELS, options.demands().consistencyModels());
    }
    print("A test like this misses most consistency bugs. To search for them, run:");
    print("  " + program.command("swarm", settings, List.of(), flags.arguments));
  }

  /** Performs a single run, prints its verdict, saves its files, and shrinks it if it failed. */
  private Validity run(RunSpec test, Policy policy, Runtimes runtimes) throws IOException {
    TestOptions options = test.options();
    boolean isSimulated = test.isSimulated();
    test.program().diagnostic().ifPresent(this::print);
    String title = RunFiles.title(options);
    print((isSimulated ? "Simulating " : "Testing ") + flags.bin + " with seed " + options.seed());
    Optional<RunFolder> folder = flags.store().map(_ -> createFolder(options));
    var watch = new RunWatch(new LogPrinter(terminal, flags, ""), isSimulated, folder);
    if (!isSimulated && folder.isPresent()) {
      try {
        watch.beginFiles(
            folder.get(),
            title,
            command(test, TestedProgram.of(runtimes, test.program())),
            options);
      } catch (IOException e) {
        print("Cannot write the run's files while it is running: " + e);
      }
    }
    CombinedResult result;
    // If the bench is interrupted, kill the nodes. Paused nodes would otherwise never exit.
    try (var _ = ShutdownHook.of(ShutdownHook::killDescendants)) {
      result =
          Runner.run(
              List.of(Series.of(test)),
              policy.shrinkingFor(flags::shrinkSeconds).timedBy(session.limitClock()),
              watch);
    }
    watch.close();
    TestedProgram program = TestedProgram.of(runtimes, watch.lastSpec().program());
    String command = command(test, program);
    Optional<CombinedResult.Failure> failure = result.failures().stream().findFirst();
    CheckedRun run =
        failure
            .filter(_ -> folder.isPresent())
            .flatMap(CombinedResult.Failure::run)
            .orElseGet(watch::lastRun);
    RunVerdict verdict = run.verdict();
    Optional<Plan> plan = failure.flatMap(_ -> run.record().plan());
    var report = new RunReport(title, command, isSimulated, run, plan, List.of());
    String historyHash = write(folder, report);
    Optional<Path> path = folder.map(RunFolder::path);
    if (verdict.hasSymptom() && failure.isPresent()) {
      List<String> files = new ArrayList<>();
      path.ifPresent(where -> files.add("  files         " + where));
      if (isSimulated) {
        files.add("  history hash  " + historyHash);
      } else if (path.isPresent()
          && verdict.validity() == Validity.INVALID
          && flags.shrinkSeconds(Clock.REAL).isEmpty()
          && Shrinker.canShrink(run)) {
        files.add("  shrink        " + program.shrinkCommand(path.get()));
      }
      print(Summary.verdictLine(title, verdict, terminal.hasColor()));
      var output = new FailureOutput(terminal, program, flags.store());
      output.print(
          failure.get(), output.shrink(failure.get(), path), path, command, List.of(), files);
      return result.validity();
    }

    Validity validity =
        new PassOutput(terminal, limiting.limits())
            .print(report, result.validity(), path.orElse(flags.store));
    path.map(where -> where.resolve(PageWriter.NAME))
        .filter(Files::exists)
        .map(page -> "  report        " + page)
        .or(() -> path.map(where -> "  files         " + where))
        .ifPresent(this::print);
    if (isSimulated) {
      print("  reproduce     " + command);
      print("  history hash  " + historyHash);
    }
    if (failure.isEmpty()) {
      recommendSearch(options, program);
    }
    return validity;
  }

  private String command(RunSpec test, TestedProgram program) {
    return flags.plan == null
        ? program.testCommand(test, limiting.limits())
        : CommandText.of(session.arguments());
  }

  private RunFolder createFolder(TestOptions options) {
    try {
      return RunFolder.create(flags.store, options.workload());
    } catch (IOException e) {
      throw new UsageException(
          "Cannot write results to %s: %s. Choose another folder with --store, or none with --no-store.",
          flags.store, e);
    }
  }

  /** Writes the run's files, if it has a folder, and returns its history's hash. */
  private String write(Optional<RunFolder> folder, RunReport report) throws IOException {
    if (folder.isPresent()) {
      if (terminal.isInteractive()) {
        terminal.progress("  writing the run's files");
      }
      try {
        if (!limiting.limits().equals(Limits.NONE)) {
          folder.get().writeLimits(limiting.limits());
        }
        return RunFiles.write(report, folder.get()).results().path("history-sha256").asString();
      } catch (IOException e) {
        print(RunFiles.NOT_WRITTEN + e);
      }
    }
    return HistoryWriter.write(report.run().record().history(), OutputStream.nullOutputStream());
  }
}
