package glomers.bench.cli;

import static glomers.bench.terminal.UsageException.require;

import glomers.bench.checker.RuleSet;
import glomers.bench.explain.Summary;
import glomers.bench.launch.Programs;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.LogSink;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.page.PageWriter;
import glomers.bench.run.HistoryWriter;
import glomers.bench.run.Plan;
import glomers.bench.run.RunMetrics;
import glomers.bench.run.RunVerdict;
import glomers.bench.run.SeedTest;
import glomers.bench.run.TestRun;
import glomers.bench.run.Validity;
import glomers.bench.search.Repetition;
import glomers.bench.search.SeedRun;
import glomers.bench.store.RunFolder;
import glomers.bench.store.RunReport;
import glomers.bench.store.UnfinishedRun;
import glomers.bench.suite.Limits;
import glomers.bench.suite.SeedLine;
import glomers.bench.suite.SweepResults;
import glomers.bench.terminal.CommandText;
import glomers.bench.terminal.ShutdownHook;
import glomers.bench.terminal.UsageException;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code test}: Maelstrom's command of the same name. */
@Command(name = "test", sortOptions = false)
final class TestCommand extends Subcommand {

  @Mixin TestFlags flags = new TestFlags();
  @Mixin Sweep.Options sweeping = new Sweep.Options();

  @Mixin Replay.Options replaying = new Replay.Options();

  @Override
  public Integer call() throws IOException {
    if (flags.plan != null) {
      require(
          flags.runs == null && flags.seed == null && !flags.given().containsKey("--workload"),
          "--plan already sets --workload, --seed and --runs. Leave them out.");
      require(flags.bin != null, "--plan needs --bin, the node's program.");
      Plan stored = Programs.plan(flags.plan);
      Plan plan = flags.arguments.isEmpty() ? stored : stored.withArguments(flags.arguments);
      SeedTest test = Programs.replay(plan, flags.bin, flags.wasm);
      return replaying.areGiven()
          ? Replay.run(test, replaying, main.terminal, main.arguments)
          : run(test, CommandText.of(main.arguments)).exitStatus();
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
      return Replay.run(test(options), replaying, main.terminal, main.arguments);
    }
    // Treat --runs 1 as a sweep too, because only a sweep checks that a valid run is reproducible.
    if (flags.runs != null && flags.simulate && flags.testCount == 1) {
      return sweep(test(options));
    }
    Validity validity = Validity.VALID;
    for (int i = 0; i < flags.testCount && validity == Validity.VALID; i++) {
      String command = CommandText.repeating(main.arguments, seed + i);
      validity = run(test(options.withSeed(seed + i)), command);
    }
    return validity.exitStatus();
  }

  private SeedTest test(TestOptions options) throws IOException {
    ProgramSource program =
        flags.simulate
            ? Programs.load(flags.bin, flags.arguments, flags.wasm)
            : Programs.processes(flags.bin);
    return new SeedTest(options, program, flags.arguments);
  }

  private int sweep(SeedTest test) {
    TestOptions options = test.options();
    Sweep sweep = new Sweep(main.terminal, sweeping, flags.seed != null);
    test.program().diagnostic().ifPresent(this::print);
    sweep.announce(options.workload(), options.seed(), flags.runs);
    String name = CommandText.repeating(main.arguments, options.seed()) + " --runs " + flags.runs;
    var line = new SeedLine.Test(name, options.workload(), 0, flags.runs, Limits.NONE);
    boolean mayGiveUp = !sweeping.areGiven(); // a shard must report all of its seeds
    sweep.run(
        List.of(new Sweep.Subject(line, test, flags.bin, flags.wasm, main.arguments)), mayGiveUp);
    sweep.printFailures();
    SweepResults results = sweep.results;
    if (mayGiveUp && results.missing() > 0) {
      print(
          "Every run so far was aborted, so the remaining %,d seeds are skipped.",
          results.missing());
    }
    RuleSet others = options.demands().rules() == RuleSet.ALL ? RuleSet.MAELSTROM : RuleSet.ALL;
    int status = sweep.conclude(Optional.of(others), "", flags);
    if (results.validity() == Validity.VALID) {
      recommendSearch(options);
    }
    return status;
  }

  /** Recommends a search, because random faults rarely expose consistency bugs. */
  private void recommendSearch(TestOptions options) {
    String workload = options.workload();
    boolean isTransactional = workload.startsWith("txn-");
    if (!isTransactional && !workload.equals("lin-kv")
        || options.nodes().size() == 1
        || options.adversity().isAdaptive()
        || flags.plan != null) {
      return;
    }
    List<String> words =
        new ArrayList<>(List.of("swarm", "-w", workload, "--bin", flags.bin.toString()));
    if (isTransactional) {
      Collections.addAll(
          words, "--consistency-models", String.join(",", options.demands().consistencyModels()));
    }
    words.addAll(flags.wasm.words());
    if (!flags.arguments.isEmpty()) {
      words.add("--");
      words.addAll(flags.arguments);
    }
    print("A test like this misses most consistency bugs. To search for them, run:");
    print("  " + CommandText.of(words));
  }

  /** Performs a single run, prints its verdict, saves its files, and shrinks it if it failed. */
  private Validity run(SeedTest test, String command) throws IOException {
    TestOptions options = test.options();
    boolean isSimulated = test.isSimulated();
    test.program().diagnostic().ifPresent(this::print);
    String title = RunFiles.title(options);
    print((isSimulated ? "Simulating " : "Testing ") + flags.bin + ": " + title);
    Optional<RunFolder> folder = flags.store().map(_ -> createFolder(options));
    Watch watch = new Watch(isSimulated, folder);
    if (!isSimulated && folder.isPresent()) {
      try {
        watch.beginFiles(folder.get(), title, command, options);
      } catch (IOException e) {
        print("Cannot write the run's files while it is running: " + e);
      }
    }
    SeedRun run;
    // If the bench is interrupted, kill the nodes. Paused nodes would otherwise never exit.
    try (var _ = ShutdownHook.of(ShutdownHook::killDescendants)) {
      run = SeedRun.of(test, isSimulated ? Repetition.OF_FAILURES : Repetition.NEVER, watch);
    }
    watch.close();
    RunVerdict verdict = run.verdict();
    boolean isValid = verdict.validity() == Validity.VALID;
    boolean isShrunk =
        isSimulated
            && !isValid
            && run.record().isRepeatable()
            && !run.record().history().isEmpty()
            && flags.isShrinkWanted();
    if (!isValid && (folder.isPresent() || isShrunk)) {
      run = run.completed(test);
    }
    Optional<Plan> plan = run.record().plan().filter(_ -> !isValid);
    String historyHash =
        write(folder, new RunReport(title, command, isSimulated, run, plan, List.of()));
    print(Summary.lines(title, verdict, run.record(), hasColor()));
    if (!verdict.validity().isFailure()) {
      print(Limits.ofCourse(options, RunMetrics.of(isValid, verdict.results())));
    }
    folder.map(RunFolder::path).ifPresent(path -> printFiles(path, verdict, isSimulated));
    if (isSimulated) {
      print("  reproduce     " + command);
      print("  history hash  " + historyHash);
    }
    if (isShrunk) {
      new ShrinkSession(main.terminal, flags.shrinkSeconds)
          .shrinkReported(
              new ShrinkSession.Program(test.program(), flags.bin, flags.wasm),
              run,
              folder.map(RunFolder::path));
    }
    if (isValid) {
      recommendSearch(options);
    }
    return verdict.validity();
  }

  /** Shows a run's progress, and streams its events to the run's files once they are open. */
  private final class Watch extends UnfinishedRun {

    private final boolean isSimulated;
    private final Optional<RunFolder> folder;
    private final long showNanos = TimeUnit.SECONDS.toNanos(main.terminal.isInteractive() ? 1 : 10);
    private Consumer<String> analysis;
    private TestRun run;
    private long shownNanos = System.nanoTime();

    Watch(boolean isSimulated, Optional<RunFolder> folder) {
      this.isSimulated = isSimulated;
      this.folder = folder;
    }

    @Override
    public LogSink openLog(String node) {
      Optional<PrintWriter> file = folder.map(files -> files.openLog(node));
      return new LogSink() {
        @Override
        public void line(String line) {
          file.ifPresent(log -> log.println(PlainText.line(line)));
          if (flags.logStderr) {
            print(node + ": " + line);
          }
        }

        @Override
        public void close() {
          file.ifPresent(PrintWriter::close);
        }
      };
    }

    @Override
    public void starts(TestRun run) {
      this.run = run;
      if (!isSimulated) {
        run.loop().after(showNanos, this::tick);
      }
    }

    /** Shows progress on a timer, because a real-time run may have no messages for a long time. */
    private void tick() {
      showProgress();
      run.loop().after(showNanos, this::tick);
    }

    /** Shows the run's progress every second on a terminal, and every ten seconds otherwise. */
    private void showProgress() {
      long nanos = System.nanoTime();
      if (nanos - shownNanos >= showNanos) {
        shownNanos = nanos;
        main.terminal.progress("  " + run.progress());
      }
    }

    @Override
    public void saw(Packet packet, Fate fate, long nowNanos) {
      super.saw(packet, fate, nowNanos);
      showProgress();
      boolean isSent = fate == Fate.PENDING;
      if (isSent ? flags.logNetSend : fate == Fate.DELIVERED && flags.logNetRecv) {
        print((isSent ? "send " : "recv ") + new String(packet.json(), StandardCharsets.UTF_8));
      }
    }

    @Override
    public void checks(String checker, int operations) {
      if (analysis == null) {
        analysis = main.terminal.analysis(operations, isSimulated);
      }
      analysis.accept(checker);
    }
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
      main.terminal.progress("  writing the run's files");
      try {
        return RunFiles.write(report, folder.get()).results().path("history-sha256").asString();
      } catch (IOException e) {
        print(RunFiles.NOT_WRITTEN + e);
      }
    }
    return HistoryWriter.write(report.run().record().history(), OutputStream.nullOutputStream());
  }

  private void printFiles(Path folder, RunVerdict verdict, boolean isSimulated) {
    print("  files         " + folder);
    if (!isSimulated && verdict.validity() == Validity.INVALID) {
      String later = CommandText.of("shrink", folder.toString(), "--bin", flags.bin.toString());
      print("  shrink        " + later);
    }
    if (Files.exists(folder.resolve(PageWriter.NAME))) {
      print("  report        " + folder.resolve(PageWriter.NAME));
    }
  }
}
