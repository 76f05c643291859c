package glomers.bench.cli;

import static glomers.bench.cli.UsageException.require;
import static glomers.bench.cli.UsageException.requirePositive;

import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.run.RunObserver;
import glomers.bench.run.SeedTest;
import glomers.bench.run.Validity;
import glomers.bench.search.ConfigurationSource;
import glomers.bench.search.ConfigurationSource.Configuration;
import glomers.bench.search.DeepConfigurations;
import glomers.bench.search.FaultCoverage;
import glomers.bench.search.Probe;
import glomers.bench.search.Repetition;
import glomers.bench.search.SeedOutcome;
import glomers.bench.suite.Limits;
import glomers.bench.suite.SeedLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm}: samples the whole configuration of each seed, and searches for one that fails. */
@Command(name = "swarm", sortOptions = false)
final class SwarmCommand extends Subcommand {

  private static final int DEFAULT_SECONDS = 60;

  /** Shards must agree on their seeds, so a search that is split or recorded counts them. */
  private static final int DEFAULT_RUNS = 1_000;

  /**
   * An interrupted seed ends at its next message or timer. A node in an endless loop has neither,
   * and the watchdog needs several seconds of processor time to stop it.
   */
  private static final int GRACE_SECONDS = 20;

  @Option(names = "--time", paramLabel = "SECONDS")
  Integer timeSeconds;

  @Option(names = "--mode", paramLabel = "MODE", defaultValue = "both")
  String mode;

  @Option(names = "--keep-going")
  boolean keepGoing;

  @Option(names = "--seed-time", paramLabel = "SECONDS", defaultValue = "60")
  int seedTimeSeconds;

  @Mixin TestFlags flags = new TestFlags();

  @Mixin Sweep.Options sweeping = new Sweep.Options();

  private volatile boolean hasFailed;

  @Override
  public Integer call() {
    requirePositive("--runs", flags.runs);
    requirePositive("--time", timeSeconds);
    requirePositive("--seed-time", seedTimeSeconds);
    require(mode.matches("deep|broad|both"), "--mode must be deep, broad or both, not '%s'.", mode);
    boolean isCounted = flags.runs != null || timeSeconds == null && sweeping.areGiven();
    int runs = flags.runs != null ? flags.runs : isCounted ? DEFAULT_RUNS : Integer.MAX_VALUE;
    int seconds =
        timeSeconds != null ? timeSeconds : isCounted ? Integer.MAX_VALUE : DEFAULT_SECONDS;
    boolean stopsAtFailure = !keepGoing && !isCounted && !sweeping.areGiven();
    long firstSeed = flags.seedOrNew();
    ConfigurationSource broad = configurations(firstSeed);
    Probe probe =
        mode.equals("broad")
            ? Probe.NONE
            : Probe.run(broad.workload(), broad.program(), flags.arguments);
    boolean isDurable = DeepConfigurations.assumesDurability(broad.program(), probe);
    var deep = new DeepConfigurations(broad, probe);
    String name =
        "swarm -w %s --seed %d%s%s%s%s"
            .formatted(
                broad.workload(),
                firstSeed,
                timeSeconds == null && isCounted ? " --runs " + runs : "",
                mode.equals("both") ? "" : " --mode " + mode,
                broad.given().entrySet().stream()
                    .map(each -> " " + each.getKey() + " " + each.getValue())
                    .collect(Collectors.joining()),
                flags.arguments.isEmpty() ? "" : " -- " + String.join(" ", flags.arguments));
    int expected = timeSeconds == null && isCounted ? runs : 0;
    var line = new SeedLine.Test(name, broad.workload(), 0, expected, Limits.NONE);
    Sweep sweep = new Sweep(main.terminal, sweeping, flags.seed != null);
    sweep.announce(
        "random configurations of %s from seed %d on%s"
            .formatted(
                broad.workload(), firstSeed, isCounted ? "" : " for up to " + seconds + " s"));
    broad.program().remark().ifPresent(this::print);
    if (isDurable && !broad.given().containsKey("--nemesis")) {
      print(
          "The nodes sync files, so they are also killed and restarted. To prevent that, pass --nemesis partition.");
    }
    var schedule =
        new SwarmSchedule(SwarmSchedule.Mode.valueOf(mode.toUpperCase(Locale.ROOT)), isCounted);
    sweep.run(
        runs,
        () ->
            sweep.seconds() >= seconds && sweep.results.seeds() > 0 || stopsAtFailure && hasFailed,
        false,
        index -> {
          SwarmSchedule.Turn turn = schedule.begin(index);
          long seed = firstSeed + index;
          Configuration configuration = turn.isDeep() ? deep.sample(seed) : broad.draw(seed);
          Sweep.Seed done =
              simulate(line, index, configuration, broad.program(), turn.repetition());
          schedule.end(turn, done.line().seconds());
          if (!done.line().isGood()) {
            hasFailed = true;
          }
          return done;
        });
    sweep.tellFailures();
    if (!stopsAtFailure || !hasFailed) {
      print(sweep.results.coverage());
    }
    Validity validity = sweep.results.failed() == 0 ? Validity.VALID : Validity.INVALID;
    return sweep.conclude(validity, sweep.results.tally() + " (" + schedule.tally() + ")", flags);
  }

  /** Checks the options of {@code test} that were given, and loads the program. */
  private ConfigurationSource configurations(long firstSeed) {
    flags.simulate = true;
    flags.runs = null;
    // Each seed samples its concurrency, so test's default, which lin-kv refuses, does not count.
    flags.read(firstSeed, Map.of("--concurrency", "2n"));
    Map<String, String> given = flags.given();
    String workload = given.remove("--workload");
    if (given.get("--nodes") instanceof String names) {
      given.putIfAbsent("--node-count", "" + names.split(",").length); // seeds name their own nodes
    }
    // Syncs are simulated only if files are kept. The search needs them to decide on kills by
    // itself.
    boolean wasAsked = flags.wasm.keepFiles;
    flags.wasm.keepFiles |= !given.containsKey("--nemesis");
    ProgramSource program = Programs.load(flags.bin, flags.arguments, flags.wasm);
    if (program.program().isPresent()) {
      flags.wasm.keepFiles = wasAsked; // the option does not concern such a program
    }
    return new ConfigurationSource(workload, program, given, flags.arguments);
  }

  /** Simulates a configuration, and records the command that reproduces it. */
  private Sweep.Seed simulate(
      SeedLine.Test line,
      int index,
      Configuration configuration,
      ProgramSource program,
      Repetition repetition) {
    TestOptions options = TestFlags.read(configuration.options(), configuration.seed());
    List<String> words = new ArrayList<>(List.of("test", "--bin", flags.bin.toString()));
    words.addAll(flags.wasm.words());
    words.addAll(configuration.words());
    SeedTest test = new SeedTest(options, program, configuration.nodeArguments());
    var recorder = new FaultCoverage.Recorder(options.nodes());
    Sweep.Seed seed =
        new Sweep.Subject(line, test, flags.bin, flags.wasm, words)
            .simulate(
                options.seed(),
                index,
                configuration.features(),
                one -> outcome(one, repetition, recorder));
    // A seed that ran out of time may still be running, and writing to its recorder.
    return seed.line().outcome().findings().contains("out-of-time")
        ? seed
        : new Sweep.Seed(seed.subject(), seed.line().with(recorder.coverage()));
  }

  /** Whatever happens is this seed's finding: the search goes on. */
  private SeedOutcome outcome(SeedTest test, Repetition repetition, RunObserver observer) {
    long seed = test.options().seed();
    var simulation = new FutureTask<>(() -> SeedOutcome.of(test, repetition, observer));
    Thread thread = Thread.ofPlatform().daemon().name("seed " + seed).start(simulation);
    try {
      try {
        return simulation.get(seedTimeSeconds, TimeUnit.SECONDS);
      } catch (TimeoutException e) {
        thread.interrupt();
        return simulation.get(GRACE_SECONDS, TimeUnit.SECONDS);
      }
    } catch (TimeoutException e) {
      return SeedOutcome.unjudged(
          seed, "out-of-time", "it took more than " + seedTimeSeconds + " s");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Guest.Unsupported refusal) {
        throw refusal;
      }
      return e.getCause() instanceof OutOfMemoryError
          ? SeedOutcome.unjudged(
              seed, "out-of-memory", "out of memory: " + e.getCause().getMessage())
          : SeedOutcome.unjudged(seed, "broke-down", "the bench crashed: " + e.getCause());
    } catch (InterruptedException e) {
      thread.interrupt();
      throw new CancellationException("nobody waits for the seed any more");
    }
  }
}
