package glomers.bench.cli.output;

import static glomers.bench.options.Setting.CONCURRENCY;
import static glomers.bench.options.Setting.MAX_DOWN;
import static glomers.bench.options.Setting.NEMESIS;
import static glomers.bench.options.Setting.NODES;
import static glomers.bench.options.Setting.NODE_COUNT;

import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.ShardFlags;
import glomers.bench.cli.options.TestFlags;
import glomers.bench.engine.LimitClock;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.project.Runtimes;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Policy;
import glomers.bench.runner.Runner;
import glomers.bench.runner.Search;
import glomers.bench.swarm.Probe;
import glomers.bench.swarm.SearchSpace;
import glomers.bench.swarm.SwarmSchedule;
import glomers.bench.terminal.Terminal;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Validity;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A search as the user has specified it, for {@code swarm} and for a challenge's {@code --deep}.
 *
 * @param seconds the time limit, if one was given
 * @param runs the number of seeds, if one was given
 * @param seedSeconds the limit on one seed's processor time
 * @param keepsGoing whether to continue after the first failure
 * @param printsCoverage whether to print the options that the seeds covered
 */
public record SearchRun(
    SwarmSchedule.Mode mode,
    Optional<Integer> seconds,
    Optional<Integer> runs,
    int seedSeconds,
    boolean keepsGoing,
    boolean printsCoverage,
    ShardFlags sharding) {

  public static final int DEFAULT_SECONDS = 60;

  /**
   * The default number of seeds for a search that is sharded or writes a results file. Such a
   * search cannot be limited by time, because all shards must agree on the seeds.
   */
  private static final int DEFAULT_RUNS = 1_000;

  /**
   * Performs the search, and prints its verdict and its failures.
   *
   * @param given the options that all runs share
   * @param program lists the program's runtimes, after the options have been validated
   * @param onSaved receives the folder of each failure that is saved
   */
  public Validity perform(
      Session session,
      TestFlags flags,
      Settings given,
      Supplier<Runtimes> program,
      Consumer<Path> onSaved) {
    Settings fixed = validated(given);
    Runtimes runtimes = program.get();
    if (!given.has(NEMESIS)) {
      // The search kills nodes only if it sees them call fsync, which is simulated only for files
      // that are kept.
      runtimes.keepFiles();
    }
    var space = new SearchSpace(runtimes.start(), fixed, runtimes.arguments());

    Terminal terminal = session.terminal();
    LimitClock clock = session.limitClock();
    boolean isCounted = runs.isPresent() || seconds.isEmpty() && sharding.areGiven();
    int maxSeeds = runs.orElse(isCounted ? DEFAULT_RUNS : Integer.MAX_VALUE);
    int maxSeconds = seconds.orElse(isCounted ? Integer.MAX_VALUE : DEFAULT_SECONDS);
    boolean isComplete = seconds.isEmpty() && isCounted;
    long firstSeed = flags.seedOrNew();
    Policy policy =
        Policy.SWEEP
            .shrinkingFor(flags::shrinkSeconds)
            .timedBy(clock)
            .fallingBackTo(runtimes)
            .limitedTo(sharding.shard(flags.seed != null));

    var output =
        new SweepOutput(terminal, name(space, firstSeed, isComplete ? " --runs " + maxSeeds : ""));
    output.expect(space.workload(), isComplete ? maxSeeds : 0, Limits.NONE, runtimes);
    output.countKinds(mode);
    output.announce(
        PlainText.format(
            "random configurations of %s, starting at seed %d%s",
            space.workload(), firstSeed, isCounted ? "" : ", for up to " + maxSeconds + " s"),
        policy.shard());
    space.program().diagnostic().ifPresent(terminal::println);
    boolean stopsAtFailure = !keepsGoing && !isCounted && !sharding.areGiven();
    Supplier<Search> search =
        () -> {
          var current = new SearchSpace(runtimes.program(), space.given(), runtimes.arguments());
          if (runtimes.hidesGuarantees()) {
            terminal.println(
                "The search cannot read the guarantees of a traced Java program, so it assumes the defaults.");
          }
          Probe probe = probe(current, terminal);
          long startNanos = clock.nanoTime();
          var schedule =
              new SwarmSchedule(
                  mode,
                  isCounted,
                  stopsAtFailure,
                  maxSeconds,
                  () -> (clock.nanoTime() - startNanos) / 1e9);
          return new Search(current, probe, schedule, firstSeed, maxSeeds, clock, seedSeconds);
        };
    CombinedResult result =
        output.record(sharding.results(), () -> Runner.search(search, policy, output));
    output.printFailures(result.validity());
    if (printsCoverage) {
      output.results.coverage().forEach(terminal::println);
    }
    output.printVerdict(result, Optional.empty(), " (" + output.countsByKind() + ")");
    output.explain(result, flags.store()).forEach(onSaved);
    return result.validity();
  }

  private Probe probe(SearchSpace space, Terminal terminal) {
    Probe probe = mode == SwarmSchedule.Mode.BROAD ? Probe.NONE : space.probe();
    if (space.assumesDurability(probe) && !space.given().has(NEMESIS)) {
      terminal.println(
          "The nodes sync files, so they are also killed and restarted. To prevent that, pass --nemesis partition.");
    }
    return probe;
  }

  /** Returns a name that all shards of this search share. */
  private String name(SearchSpace space, long firstSeed, String count) {
    return PlainText.format(
        "swarm %s --seed %d%s --mode %s -- %s",
        String.join(" ", space.given().words()),
        firstSeed,
        count,
        PlainText.label(mode),
        String.join(" ", space.givenArguments()));
  }

  /** Validates the given options, and returns the options that are fixed for every seed. */
  private static Settings validated(Settings given) {
    // Each seed generates the node names.
    Settings fixed =
        given.get(NODES).map(names -> given.withDefault(NODE_COUNT, names.size())).orElse(given);
    // The client and node counts are sampled later, so validate with values that cannot conflict.
    long nodesDown = given.get(MAX_DOWN).map(count -> count.value().longValue()).orElse(0L);
    Settings example = given.withDefault(CONCURRENCY, Setting.Count.perNode(2));
    TestFlags.resolve(
        given.has(NODES) ? example : example.withDefault(NODE_COUNT, Math.clamp(nodesDown, 5, 999)),
        true);
    return fixed;
  }
}
