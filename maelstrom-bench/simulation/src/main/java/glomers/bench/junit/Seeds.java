package glomers.bench.junit;

import static glomers.bench.options.Setting.CONCURRENCY;
import static glomers.bench.options.Setting.NODES;
import static glomers.bench.options.Setting.NODE_COUNT;

import glomers.bench.checker.Anomaly;
import glomers.bench.engine.LimitClock;
import glomers.bench.explain.Summary;
import glomers.bench.flag.Flags;
import glomers.bench.flag.ShellWords;
import glomers.bench.history.Operation;
import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.jvm.LoadedProgram;
import glomers.bench.options.Setting.Count;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Adversity;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlanFile;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Policy;
import glomers.bench.runner.Runner;
import glomers.bench.runner.Series;
import glomers.bench.seed.CheckedRun;
import glomers.bench.shrink.Shrunk;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Validity;
import glomers.bench.workload.Workloads;
import glomers.core.node.NodeProgram;
import glomers.core.node.Promises.Durability;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.Nodes.Main;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AssertionFailureBuilder;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * The seeds and conditions of a {@link Simulated} test, with assertions about a program. A failed
 * assertion gives the seed and the reason, and in a {@code Simulated} method also the command that
 * reproduces it. If {@code maelstrom-bench} is on the class path, it also writes an HTML report.
 *
 * <p>A node's {@code main} runs as in the {@code test} command: nodes share no static fields with
 * each other or with the test, and an endless loop is stopped. A {@link NodeProgram}, or a {@code
 * main} that captures variables of the test, runs in the test's own classes, which all nodes share.
 */
public final class Seeds {

  /** The anomaly type for a node that exits or crashes, for example after a failed assertion. */
  public static final String ENDED_ITSELF = "ended-itself";

  /**
   * Loses, duplicates and reorders messages, and retries client requests, each with probability
   * 0.2.
   */
  public static final LinkFaults LOSSY = new LinkFaults(0.2, 0.2, 0.2, 0.2);

  /** The option for the number of seeds. */
  private static final String RUNS = "--runs";

  private static final String DEFAULT_RUNS = "100";
  private static final int DEFAULT_NODES = 5;

  /** The defaults of {@link Simulated} that differ from those of the {@code test} command. */
  private static final Settings DEFAULTS =
      Settings.parse(
          "--seed 1 --time-limit 20 --rate 20 --nemesis-interval 5 --latency-dist exponential");

  private static final String SEED_PROPERTY = "simulated.seed";

  /** Multiplies the number of seeds. */
  private static final String TIMES_PROPERTY = "simulated.times";

  /** Caps the number of seeds for assertions that must hold for every seed. */
  private static final String MAX_SEEDS_PROPERTY = "simulated.maxSeeds";

  /** The time budget for shrinking a failed seed, in seconds. */
  private static final String SHRINK_PROPERTY = "simulated.shrinkSeconds";

  private final TestOptions options;
  private final long firstSeed;
  private final long count;
  private final List<String> arguments;

  /** The test method, as {@code Class#method}. */
  private final Optional<String> test;

  /** The plan to replay; if empty, runs are generated from the seeds. */
  private final Optional<Plan> plan;

  private Seeds(
      TestOptions options,
      long firstSeed,
      long count,
      List<String> arguments,
      Optional<String> test,
      Optional<Plan> plan) {
    this.options = options;
    this.firstSeed = firstSeed;
    this.count = count;
    this.arguments = arguments;
    this.test = test;
    this.plan = plan;
  }

  static Seeds of(Simulated conditions, String test) {
    Map<String, String> words = Flags.split(conditions.value());
    String runs = words.getOrDefault(RUNS, DEFAULT_RUNS);
    words.remove(RUNS);
    TestOptions options = options(Settings.parse(words));
    Long only = Long.getLong(SEED_PROPERTY);
    long first = only != null ? only : options.seed();
    long count = only != null ? 1 : multiplied(Integer.parseInt(runs));
    List<String> arguments = List.of(conditions.arguments());
    return new Seeds(options, first, count, arguments, Optional.of(test), Optional.empty());
  }

  /** Returns the seeds from 1 to {@code seeds}, for conditions that several tests share. */
  public static Seeds of(TestOptions options, int seeds) {
    return new Seeds(options, 1, seeds, List.of(), Optional.empty(), Optional.empty());
  }

  /**
   * Returns the single run of a plan, such as a failed run's {@code plan.json}, with its node
   * arguments.
   */
  public static Seeds of(Path plan) {
    try {
      Plan read = PlanFile.read(plan, warning -> System.err.println(plan + ", " + warning + "."));
      TestOptions options = read.options();
      return new Seeds(
          options, options.seed(), 1, read.arguments(), Optional.empty(), Optional.of(read));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the plan " + plan, e);
    }
  }

  /**
   * Scales a number of test cases by the system property {@code simulated.times}, and caps it at
   * {@code simulated.maxSeeds}.
   */
  public static long times(int few) {
    return atMost(multiplied(few));
  }

  private static long multiplied(int few) {
    return (long) few * Integer.getInteger(TIMES_PROPERTY, 1);
  }

  /** Caps a number of seeds at the system property {@code simulated.maxSeeds}. */
  public static long atMost(long seeds) {
    return Math.min(seeds, Math.max(1, Long.getLong(MAX_SEEDS_PROPERTY, Long.MAX_VALUE)));
  }

  /** Returns the seeds to use for an assertion that must hold for every seed. */
  private Seeds limited() {
    return new Seeds(options, firstSeed, atMost(count), arguments, test, plan);
  }

  /**
   * Returns the first {@code few} seeds, with that count scaled by {@link #times}. An assertion
   * that must hold for every seed needs fewer seeds than a search for a rare failure.
   */
  public Seeds first(int few) {
    return new Seeds(
        options, firstSeed, plan.isPresent() ? 1 : multiplied(few), arguments, test, plan);
  }

  /** Returns an exponentially distributed latency, which reorders messages. */
  public static Latency exponential(long meanMillis) {
    return new Latency(meanMillis, Latency.Distribution.EXPONENTIAL);
  }

  private Seeds with(TestOptions other) {
    return new Seeds(
        other, firstSeed, count, arguments, test, plan.map(one -> one.withOptions(other)));
  }

  /** Returns a copy with the given latency, link faults and nemeses. */
  public Seeds with(
      Latency latency, LinkFaults faults, double intervalSeconds, NemesisKind... nemeses) {
    return with(
        options.withAdversity(
            new Adversity(latency, faults, Set.of(nemeses), intervalSeconds, OptionalInt.empty())));
  }

  /**
   * Returns a copy with additional options of the {@code test} command, such as {@code --max-stale
   * 3}.
   */
  public Seeds with(String others) {
    return with(options.with(others));
  }

  /** Returns a copy that requires acknowledged writes to be visible within three seconds. */
  public Seeds withBoundedStaleness() {
    return with(options.withMaxStale(3));
  }

  /** Returns a copy that requires every operation to succeed. */
  public Seeds totallyAvailable() {
    return with(options.withTotalAvailability());
  }

  /** Returns a copy that allows data held only by a crashed node to be lost. */
  public Seeds allowingUnreplicatedLoss() {
    return with(options.withAdversity(options.adversity().withDurability(Durability.SURVIVORS)));
  }

  private static TestOptions options(Settings given) {
    Settings settings = DEFAULTS;
    if (!given.has(NODES)) { // the node count would override the explicit node names
      settings = settings.with(NODE_COUNT, DEFAULT_NODES);
    }
    settings = settings.overriddenBy(given);
    TestOptions options = settings.toOptions();
    int nodes = options.nodes().size();
    int clients = Math.max(nodes, Workloads.concurrencyUnit(options.workload(), nodes));
    return settings.withDefault(CONCURRENCY, Count.of(clients)).toOptions();
  }

  /** Asserts that every seed is valid. */
  public void areValid(Main<?> main) {
    areValid(main, LimitClock.SYSTEM);
  }

  /** Asserts that every seed is valid, and limits shrinking by the given clock. */
  void areValid(Main<?> main, LimitClock clock) {
    expectValid(sourceOf(main), clock);
  }

  /** Asserts that every seed is valid. */
  public void areValid(NodeProgram<?, ?> program) {
    expectValid(ProgramSource.of(program), LimitClock.SYSTEM);
  }

  private void expectValid(ProgramSource program, LimitClock clock) {
    int seconds = Integer.getInteger(SHRINK_PROPERTY, Policy.DEFAULT_SHRINK_SECONDS);
    Policy policy = Policy.CHECK.shrinkingFor(OptionalInt.of(seconds)).timedBy(clock);
    Runner.run(limited().series(program), policy, Runner.Listener.NONE)
        .failures()
        .forEach(this::fail);
  }

  /**
   * Asserts that at least one seed shows an anomaly of the given type. Use this for bugs that
   * depend on the timing of faults.
   */
  public void show(String anomaly, Main<?> main) {
    expectAnomaly(anomaly, sourceOf(main));
  }

  public void show(String anomaly, NodeProgram<?, ?> program) {
    expectAnomaly(anomaly, ProgramSource.of(program));
  }

  private void expectAnomaly(String anomaly, ProgramSource program) {
    Set<String> found = new TreeSet<>();
    runUntil(program, run -> found.addAll(types(run)) && found.contains(anomaly));
    if (!found.contains(anomaly)) {
      fail("no seed of " + range() + " shows " + anomaly + "; the anomalies found are " + found);
    }
  }

  /** Asserts that every seed shows an anomaly of the given type. Other anomalies are allowed. */
  public void allShow(String anomaly, Main<?> main) {
    expectInAll(anomaly, false, sourceOf(main));
  }

  public void allShow(String anomaly, NodeProgram<?, ?> program) {
    expectInAll(anomaly, false, ProgramSource.of(program));
  }

  /** Asserts that every seed shows anomalies of the given type, and of no other. */
  public void allShowOnly(String anomaly, Main<?> main) {
    expectInAll(anomaly, true, sourceOf(main));
  }

  public void allShowOnly(String anomaly, NodeProgram<?, ?> program) {
    expectInAll(anomaly, true, ProgramSource.of(program));
  }

  private void expectInAll(String anomaly, boolean isAlone, ProgramSource program) {
    String flaw = isAlone ? " shows not only " : " does not show ";
    limited()
        .runEach(
            program,
            run -> {
              if (!types(run).contains(anomaly) || isAlone && types(run).size() > 1) {
                fail("seed " + run.options().seed() + flaw + anomaly + ", but " + types(run));
              }
            });
  }

  /** Returns the types of the anomalies in all seeds. */
  public Set<String> anomalies(NodeProgram<?, ?> program) {
    Set<String> found = new TreeSet<>();
    runEach(ProgramSource.of(program), run -> found.addAll(types(run)));
    return found;
  }

  /** Returns the history that the checkers saw in each seed, for further assertions. */
  public List<List<Operation>> histories(NodeProgram<?, ?> program) {
    List<List<Operation>> histories = new ArrayList<>();
    runEach(ProgramSource.of(program), run -> histories.add(run.record().checkedHistory()));
    return List.copyOf(histories);
  }

  private ProgramSource sourceOf(Main<?> main) {
    try {
      Optional<LoadedProgram> loaded = LoadedProgram.load(main, arguments);
      return loaded.isPresent()
          ? loaded.get()
          : ProgramSource.of(Nodes.programOf(main, arguments.toArray(String[]::new)));
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalArgumentException("the node's main method failed", e);
    }
  }

  private List<Series> series(ProgramSource program) {
    var first = new RunSpec(options.withSeed(firstSeed), program, arguments);
    return List.of(
        plan.map(one -> Series.of(RunSpec.of(one, program)))
            .orElse(
                Series.ofSeeds(
                    options.workload(),
                    first,
                    Math.clamp(count, 0, Integer.MAX_VALUE),
                    Limits.NONE)));
  }

  /** Passes the runs to a predicate in seed order, until it returns true. */
  private void runUntil(ProgramSource program, Predicate<CheckedRun> isLast) {
    Policy policy = Policy.CHECK.stopping((last, _) -> isLast.test(last.run().orElseThrow()));
    Runner.run(series(program), policy, Runner.Listener.NONE);
  }

  private void runEach(ProgramSource program, Consumer<CheckedRun> action) {
    Runner.run(
        series(program),
        Policy.CHECK.stopping(Policy.NEVER),
        done -> action.accept(done.run().orElseThrow()));
  }

  /** Returns the types of a run's anomalies and warnings. */
  private static Set<String> types(CheckedRun run) {
    if (run.verdict().validity() == Validity.CRASHED) {
      return Set.of(ENDED_ITSELF);
    }
    return Stream.concat(
            run.verdict().anomalies().stream().map(Anomaly::type),
            run.verdict().warnings().keySet().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private String range() {
    return firstSeed + (count == 1 ? "" : " to " + (firstSeed + count - 1));
  }

  /** Returns the command that reruns one test, for the build tool in use. */
  private static String command(String test) {
    String name = ShellWords.printable(test);
    if (System.getProperty("org.gradle.test.worker") == null) {
      return "mvn test -Dtest=" + name;
    }
    String gradle = Files.exists(Path.of("gradlew")) ? "./gradlew" : "gradle";
    return gradle + " test --tests " + name.replace('#', '.');
  }

  private void fail(CombinedResult.Failure failure) {
    CheckedRun run = failure.run().orElseThrow();
    String seed = "" + run.options().seed();
    String command =
        test.map(name -> command(name) + " -D" + SEED_PROPERTY + "=" + seed).orElse("");
    String name = test.map(each -> each.replace('#', '.')).orElse(options.workload());
    Path folder = Path.of("target", "simulated", name, seed);
    List<String> lines = new ArrayList<>();
    lines.add(
        PlainText.format(
            "%s  %s, seed %s of %s", run.verdict().words(), options.workload(), seed, range()));
    Optional<Shrunk> shrunk = failure.shrink(_ -> {});
    lines.addAll(
        shrunk.map(Shrunk::text).orElseGet(() -> Summary.findings(run.verdict(), run.record())));
    failure.exceptionsLine(shrunk.isPresent(), lines).ifPresent(lines::add);
    Optional<RunArchive> archive = ServiceLoader.load(RunArchive.class).findFirst();
    archive.ifPresent(kept -> {
      String original =
          page(kept, folder, command, run, run.record().plan().orElseThrow(), List.of());
      Path inner = folder.resolve("shrunk");
      lines.add(
          shrunk
              .map(
                  small -> page(kept, inner, command, small.run(), small.plan(), small.takenAway()))
              .orElse(original));
    });
    if (test.isPresent()) {
      lines.add("  reproduce     " + command);
    }

    fail(String.join("\n", lines));
  }

  private static void fail(String text) {
    AssertionFailureBuilder.assertionFailure().message(text).buildAndThrow();
  }

  /** Stores a run, and returns the text that points to its report. */
  private static String page(
      RunArchive archive,
      Path folder,
      String command,
      CheckedRun run,
      Plan plan,
      List<String> takenAway) {
    try {
      return "  report        " + archive.keep(folder, command, run, plan, takenAway);
    } catch (IOException e) {
      return "  report        could not be written: " + e;
    }
  }

  /** Gives a {@link Simulated} method its {@link Seeds}. */
  static final class Parameter implements ParameterResolver {

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
      return parameter.getParameter().getType() == Seeds.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext test) {
      return Seeds.of(
          test.getRequiredTestMethod().getAnnotation(Simulated.class),
          test.getRequiredTestClass().getName() + "#" + test.getRequiredTestMethod().getName());
    }
  }
}
