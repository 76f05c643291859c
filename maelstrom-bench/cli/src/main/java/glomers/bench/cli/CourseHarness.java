package glomers.bench.cli;

import static glomers.bench.text.PlainText.format;

import glomers.bench.course.Harness;
import glomers.bench.course.Harness.Run;
import glomers.bench.course.Stage;
import glomers.bench.explain.Summary;
import glomers.bench.launch.NodeOptions;
import glomers.bench.launch.Programs;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.page.PageWriter;
import glomers.bench.run.Plan;
import glomers.bench.run.RunObserver;
import glomers.bench.run.SeedTest;
import glomers.bench.run.Validity;
import glomers.bench.search.Repetition;
import glomers.bench.search.SeedOutcome;
import glomers.bench.search.SeedPool;
import glomers.bench.search.SeedRun;
import glomers.bench.store.RunFolder;
import glomers.bench.terminal.CommandText;
import glomers.bench.terminal.ShutdownHook;
import glomers.bench.terminal.StageProgress;
import glomers.bench.terminal.Terminal;
import glomers.bench.terminal.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the stages of a challenge on one program. It simulates the program if it can, and otherwise
 * runs several clusters of processes in parallel.
 */
final class CourseHarness implements Harness {

  /** Whether the nodes are simulated or run as processes. */
  enum Mode {
    /** Simulate if possible. */
    AUTOMATIC,
    SIMULATION,
    PROCESSES
  }

  /**
   * The time limit for a simulation. Beyond it, running the longest scenario in real time would be
   * faster.
   */
  private static final int MAX_SIMULATION_SECONDS = 40;

  /**
   * The maximum number of node processes. More would compete for the processor, and distort the
   * latencies.
   */
  private static final int MAX_PROCESSES = 25;

  /**
   * Above this processor utilization, a run may have failed only because other clusters were
   * running in parallel.
   */
  private static final double BUSY = 0.85;

  private final Terminal terminal;
  private final Mode mode;
  private final Path executable;
  private final List<String> arguments;
  private final boolean printsStages;
  private final NodeOptions node;
  private final Consumer<String> onFallback;
  private Path bin;
  private ProgramSource program;
  private boolean isSimulated;
  private int maxProcesses = MAX_PROCESSES;

  /** Signals that a simulation reached no verdict because the nodes use too much processor time. */
  private static final class Overload extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Overload(String sentence) {
      super(sentence);
    }
  }

  /**
   * Loads a program.
   *
   * @param flags the options of {@code test}, with the program and its arguments
   * @param executable the file that starts the program as a process
   * @param obstacle the reason why the program cannot be simulated, if one is already known
   * @param onFallback receives the reason if the harness has to use processes
   * @param printsStages whether to print a line for each finished stage
   */
  CourseHarness(
      Terminal terminal,
      Mode mode,
      TestFlags flags,
      Path executable,
      Optional<String> obstacle,
      Consumer<String> onFallback,
      boolean printsStages) {
    this.terminal = terminal;
    this.mode = mode;
    this.bin = flags.bin;
    this.executable = executable;
    this.arguments = flags.arguments;
    this.node = flags.wasm;
    this.onFallback = onFallback;
    this.printsStages = printsStages;
    if (mode == Mode.PROCESSES) {
      useProcesses();
      return;
    }
    try {
      UsageException.require(obstacle.isEmpty(), obstacle.orElse(""));
      program = Programs.load(bin, arguments, node);
      isSimulated = true;
    } catch (Guest.Unsupported | UsageException e) {
      fallBack(e);
    }
  }

  private void useProcesses() {
    bin = executable;
    try {
      program = Programs.processes(bin);
      isSimulated = false;
    } catch (IOException e) {
      throw new UsageException("Cannot run %s: %s.", bin, e.getMessage());
    }
  }

  private void fallBack(RuntimeException cause) {
    if (mode == Mode.SIMULATION) {
      throw cause;
    }
    useProcesses();
    // Keep only the first sentence. The rest is advice that applies only to `test`.
    onFallback.accept(cause.getMessage().split("\\.(\\s|$)")[0]);
  }

  boolean isSimulated() {
    return isSimulated;
  }

  @Override
  public List<Run> run(Stage stage, Predicate<Run> endsStage) {
    int total = stage.runs().size();
    List<Run> runs = new ArrayList<>();
    StageProgress progress =
        new StageProgress(terminal, stage.name(), format("0 of %d done", total));
    try (progress;
        var _ = ShutdownHook.of(ShutdownHook::killDescendants)) {
      while (runs.size() < total && (runs.isEmpty() || !endsStage.test(runs.getLast()))) {
        try (Stream<Run> results = start(stage.runs().subList(runs.size(), total))) {
          for (var next = results.iterator(); next.hasNext(); ) {
            runs.add(unlessOverloaded(next.next()));
            progress.update(format("%d of %d done", runs.size(), total));
            if (endsStage.test(runs.getLast())) {
              break;
            }
          }
        } catch (Guest.Unsupported e) {
          fallBack(e);
        } catch (Overload e) {
          maxProcesses = 1; // one cluster of these nodes already uses all cores
          fallBack(e);
        }
      }
    }
    if (printsStages) {
      long valid = runs.stream().filter(run -> run.outcome().isValid()).count();
      terminal.println(
          format(
              "  %-13s %s, %s in %.1f s",
              stage.name(),
              !endsStage.test(runs.getLast()) || valid == runs.size()
                  ? format("%d of %d valid", valid, total)
                  : format("stopped at run %d of %d", runs.size(), total),
              isSimulated ? "simulated" : "as processes",
              progress.seconds()));
    }
    return runs;
  }

  /**
   * Returns the run, or throws {@link Overload} if the simulation was too slow to reach a verdict.
   */
  private Run unlessOverloaded(Run run) {
    if (!isSimulated || mode != Mode.AUTOMATIC || run.outcome().validity() != Validity.UNKNOWN) {
      return run;
    }
    if (run.outcome().findings().contains(SeedOutcome.OUT_OF_TIME)) {
      throw new Overload("Simulating this program is slower than running it.");
    }
    if (run.run().filter(it -> it.record().isAbortedStorm()).isPresent()) {
      terminal.println("  stricter      " + run.shortReason());
      throw new Overload(
          "The course tolerates a message storm, but a simulation cannot finish one.");
    }
    return run;
  }

  /** Starts some of the given runs, and returns their results in order. */
  private Stream<Run> start(List<List<String>> runs) {
    List<Supplier<Run>> tasks = runs.stream().map(this::task).toList();
    if (isSimulated) {
      return SeedPool.inOrder(tasks.iterator());
    }
    int nodes = test(runs.getFirst()).options().nodes().size();
    List<CompletableFuture<Run>> batch =
        tasks.stream()
            .limit(Math.max(1, maxProcesses / nodes))
            .map(task -> CompletableFuture.supplyAsync(task, Thread.ofPlatform().daemon()::start))
            .toList();
    // Wait for all runs. A real-time run cannot be cancelled, and would otherwise compete with the
    // next challenge for the processor.
    List<Run> finished = batch.stream().map(CompletableFuture::join).toList();
    if (finished.size() > 1 && finished.stream().anyMatch(CourseHarness::failedOnBusyMachine)) {
      terminal.println("  A run failed on a busy machine. Repeating the runs one at a time.");
      maxProcesses = 1;
      return start(runs);
    }
    return finished.stream();
  }

  private static boolean failedOnBusyMachine(Run run) {
    return !run.outcome().isValid()
        && run.run().filter(it -> it.record().busyPart().orElse(0) >= BUSY).isPresent();
  }

  private Supplier<Run> task(List<String> options) {
    SeedTest test = test(options);
    long seed = test.options().seed();
    RunObserver observer = new LogPrinter(terminal, flags(options), "seed " + seed + ": ");
    return () -> {
      var kept = new AtomicReference<SeedRun>();
      Supplier<SeedRun> run =
          () -> {
            kept.set(SeedRun.of(test, Repetition.NEVER, observer));
            return kept.get();
          };
      SeedOutcome outcome =
          test.isSimulated() && mode == Mode.AUTOMATIC
              ? TimedSeed.simulate(seed, run, MAX_SIMULATION_SECONDS, () -> false).orElseThrow()
              : SeedOutcome.of(seed, run);
      return new Run(options, outcome, Optional.ofNullable(kept.get()));
    };
  }

  /** Returns the command line of {@code test} for a run, without the command's name. */
  private List<String> words(List<String> options) {
    List<String> words = new ArrayList<>(List.of("--bin", bin.toString()));
    if (isSimulated) {
      words.add("--simulate");
    }
    words.addAll(options);
    if (!arguments.isEmpty()) {
      words.add("--");
      words.addAll(arguments);
    }
    return words;
  }

  private TestFlags flags(List<String> options) {
    return TestFlags.parse(words(options), false);
  }

  private SeedTest test(List<String> options) {
    TestFlags flags = flags(options);
    return new SeedTest(flags.read(flags.seed), program, arguments);
  }

  /** Prints why a run is not valid, with the smallest failing run, and saves the run's files. */
  void explain(Run failure) {
    TestFlags flags = flags(failure.options());
    String command = command(failure);
    if (failure.run().isEmpty()) {
      terminal.println("  - " + failure.outcome().reason());
      terminal.println("  reproduce     " + command);
      return;
    }
    SeedRun run = failure.run().get();
    boolean isShrinkable =
        isSimulated
            && flags.isShrinkWanted()
            && run.verdict().validity().isFailure()
            && !run.record().history().isEmpty()
            && !run.record().isAbortedStorm();

    terminal.println("  run           " + RunFiles.title(run.options()));
    Summary.findings(run.verdict(), run.record(), Summary.MAX_FINDING_LINES)
        .forEach(terminal::println);
    Optional<Path> folder = save(failure);
    if (isShrinkable) {
      var shrinking = new ShrinkSession(terminal, flags.shrinkSeconds);
      shrinking.shrinkReported(
          new ShrinkSession.Program(program, bin, node),
          run.completed(test(failure.options())),
          folder);
      return;
    }
    folder.ifPresent(path -> terminal.println("  report        " + path.resolve(PageWriter.NAME)));
    terminal.println("  reproduce     " + command);
  }

  private String command(Run run) {
    return CommandText.of(Stream.concat(Stream.of("test"), words(run.options()).stream()).toList());
  }

  private Plan plan(Run run) {
    return run.run().flatMap(it -> it.record().plan()).orElseGet(test(run.options())::toPlan);
  }

  /** Saves the files of a run, and returns their folder; empty if there is no store. */
  Optional<Path> save(Run failure) {
    Optional<Path> store = flags(failure.options()).store();
    if (store.isEmpty() || failure.run().isEmpty()) {
      return Optional.empty();
    }
    SeedRun run = failure.run().get();
    try {
      Path folder = RunFolder.create(store.get(), run.options().workload()).path();
      new RunFiles().keep(folder, command(failure), run, plan(failure), List.of());
      return Optional.of(folder);
    } catch (IOException e) {
      terminal.println(RunFiles.NOT_WRITTEN + e);
      return Optional.empty();
    }
  }
}
