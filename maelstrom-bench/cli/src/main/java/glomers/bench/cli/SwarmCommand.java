package glomers.bench.cli;

import static glomers.bench.cli.UsageException.requirePositive;

import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.run.SeedTest;
import glomers.bench.run.Validity;
import glomers.bench.search.ConfigurationSource;
import glomers.bench.search.ConfigurationSource.Configuration;
import glomers.bench.search.Repetition;
import glomers.bench.search.SeedOutcome;
import glomers.bench.suite.Limits;
import glomers.bench.suite.SeedLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm}: draws the whole configuration of each seed, and looks for one that fails. */
@Command(name = "swarm", sortOptions = false)
final class SwarmCommand extends Subcommand {

  private static final int DEFAULT_RUNS = 1_000;

  /**
   * A seed that is asked to end does so at its next message or timer. A node in an endless loop has
   * none, and is stopped and named after three seconds of its own, which take longer on busy cores.
   */
  private static final int GRACE_SECONDS = 20;

  @Option(names = "--time", paramLabel = "SECONDS")
  Integer timeSeconds;

  @Option(names = "--seed-time", paramLabel = "SECONDS", defaultValue = "60")
  int seedTimeSeconds;

  @Mixin TestFlags flags = new TestFlags();
  @Mixin Sweep.Options sweeping = new Sweep.Options();

  @Override
  public Integer call() {
    requirePositive("--runs", flags.runs);
    requirePositive("--time", timeSeconds);
    requirePositive("--seed-time", seedTimeSeconds);

    boolean isTimed = timeSeconds != null;
    int runs = flags.runs != null ? flags.runs : isTimed ? Integer.MAX_VALUE : DEFAULT_RUNS;
    long firstSeed = flags.seedOrNew();
    flags.simulate = true;
    flags.runs = null;
    flags.read(firstSeed); // complains of what makes no sense
    Map<String, String> given = flags.given();
    String workload = given.remove("--workload");
    ProgramSource program = Programs.load(flags.bin, flags.arguments, flags.wasm);
    var source = new ConfigurationSource(workload, program, given, flags.arguments);
    String size = isTimed ? "" : runs + " runs, ";
    String name =
        "swarm -w %s --seed %d, %s%s %s"
            .formatted(workload, firstSeed, size, given, flags.arguments);
    var line = new SeedLine.Test(name, workload, 0, isTimed ? 0 : runs, Limits.NONE);
    Sweep sweep = new Sweep(main.terminal, sweeping, flags.seed != null);
    sweep.announce("random configurations of %s from seed %d on".formatted(workload, firstSeed));
    program.remark().ifPresent(this::print);
    sweep.run(
        runs,
        isTimed ? timeSeconds : Double.POSITIVE_INFINITY,
        false,
        place -> simulate(line, place, source.draw(firstSeed + place), program));
    sweep.tellFailures();
    print(sweep.results.coverage());
    Validity validity = sweep.results.failed() == 0 ? Validity.VALID : Validity.INVALID;
    return sweep.conclude(validity, sweep.results.tally(), flags);
  }

  /** Simulates a test, and says by which words on a command line it is repeated. */
  private Sweep.Seed simulate(
      SeedLine.Test line, int place, Configuration configuration, ProgramSource program) {
    TestOptions options = TestFlags.read(configuration.options(), configuration.seed());
    List<String> words = new ArrayList<>(List.of("test", "--bin", flags.bin.toString()));
    words.addAll(flags.wasm.words());
    words.addAll(configuration.words());
    SeedTest test = new SeedTest(options, program, configuration.nodeArguments());
    return new Sweep.Subject(line, test, flags.bin, flags.wasm, words)
        .simulate(options.seed(), place, configuration.features(), one -> outcome(one, place));
  }

  /** Whatever happens is this seed's finding: the search goes on. */
  private SeedOutcome outcome(SeedTest test, int place) {
    long seed = test.options().seed();
    var simulation = new FutureTask<>(() -> SeedOutcome.of(test, Repetition.inSweep(place)));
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
