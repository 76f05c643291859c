package glomers.bench.cli;

import static glomers.bench.terminal.UsageException.require;
import static glomers.bench.terminal.UsageException.requirePositive;

import glomers.bench.engine.Decisions;
import glomers.bench.launch.Programs;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.run.HarshCondition;
import glomers.bench.run.Plan;
import glomers.bench.run.RunRecord;
import glomers.bench.run.SeedTest;
import glomers.bench.search.ConfigurationSource;
import glomers.bench.search.ConfigurationSource.Configuration;
import glomers.bench.search.DeepConfigurations;
import glomers.bench.search.FaultCoverage;
import glomers.bench.search.Probe;
import glomers.bench.search.Repetition;
import glomers.bench.search.SeedOutcome;
import glomers.bench.search.SeedRun;
import glomers.bench.search.Tally;
import glomers.bench.suite.Limits;
import glomers.bench.suite.SeedLine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm}: samples a configuration for each seed, and searches for a failing seed. */
@Command(name = "swarm", sortOptions = false)
final class SwarmCommand extends Subcommand {

  private static final int DEFAULT_SECONDS = 60;

  /**
   * The default number of seeds for a search that is sharded or writes a results file. Such a
   * search cannot be limited by time, because all shards must agree on the seeds.
   */
  private static final int DEFAULT_RUNS = 1_000;

  /** The anomalies that can result from a node not having caught up before the final reads. */
  private static final Set<String> NEED_CONVERGENCE =
      Set.of(
          "lost",
          "incomplete-node",
          "wrong-sum",
          "nodes-disagree",
          "divergence",
          "lost-write",
          "unseen");

  @Option(names = "--time", paramLabel = "SECONDS")
  Integer timeSeconds;

  @Option(names = "--mode", paramLabel = "MODE", defaultValue = "both")
  String mode;

  @Option(names = "--keep-going")
  boolean keepGoing;

  @Option(names = "--seed-time", paramLabel = "SECONDS", defaultValue = "60")
  int seedTimeSeconds;

  @Option(names = "--coverage")
  boolean coverage;

  @Mixin TestFlags flags = new TestFlags();

  @Mixin Sweep.Options sweeping = new Sweep.Options();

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
    broad.program().diagnostic().ifPresent(this::print);
    if (isDurable && !broad.given().containsKey("--nemesis")) {
      print(
          "The nodes sync files, so they are also killed and restarted. To prevent that, pass --nemesis partition.");
    }
    var kinds = SwarmSchedule.Mode.valueOf(mode.toUpperCase(Locale.ROOT));
    var schedule = new SwarmSchedule(kinds, isCounted, stopsAtFailure, seconds, sweep::seconds);
    var search = new Search(line, broad, schedule);
    sweep.run(
        runs,
        schedule::isOver,
        false,
        index -> {
          long seed = firstSeed + index;
          return schedule.skips(seed)
              ? Optional.empty()
              : search.simulate(index, kinds.isDeep(seed) ? deep.sample(seed) : broad.draw(seed));
        });
    sweep.printFailures();
    if (coverage) {
      print(sweep.results.coverage());
    }
    return sweep.conclude(Optional.empty(), " (" + schedule.tally() + ")", flags);
  }

  /**
   * Validates the user's {@code test} options, loads the program, and returns the source of each
   * seed's configuration.
   */
  private ConfigurationSource configurations(long firstSeed) {
    flags.simulate = true;
    flags.runs = null;
    // Validate the user's options. The client and node counts are sampled later, so use placeholder
    // values that cannot conflict with those options.
    Map<String, String> sampled = new HashMap<>(Map.of("--concurrency", "2n"));
    String maxDown = flags.given().getOrDefault("--max-down", "");
    if (maxDown.matches("[1-9]\\d{0,2}") && !flags.given().containsKey("--nodes")) {
      sampled.put("--node-count", maxDown);
    }
    flags.read(firstSeed, sampled);
    Map<String, String> given = flags.given();
    String workload = given.remove("--workload");
    if (given.get("--nodes") instanceof String names) {
      // each seed generates the node names
      given.putIfAbsent("--node-count", "" + names.split(",").length);
    }
    // Keep the nodes' files, because fsync is simulated only then. The search kills nodes only if
    // it sees them call fsync.
    boolean wasGiven = flags.wasm.keepFiles;
    flags.wasm.keepFiles |= !given.containsKey("--nemesis");
    ProgramSource program = Programs.load(flags.bin, flags.arguments, flags.wasm);
    if (program.program().isPresent()) {
      flags.wasm.keepFiles = wasGiven; // the option does not apply to an in-process Java node
    }
    return new ConfigurationSource(workload, program, given, flags.arguments);
  }

  /** Simulates the seeds of one search. */
  private final class Search {

    private final SeedLine.Test line;
    private final ConfigurationSource source;
    private final SwarmSchedule schedule;
    private final boolean isBrief;

    Search(SeedLine.Test line, ConfigurationSource source, SwarmSchedule schedule) {
      this.line = line;
      this.source = source;
      this.schedule = schedule;
      // reporting the strongest satisfied model needs a full check
      this.isBrief = !source.assumesModel();
    }

    /**
     * Simulates a seed, unless the schedule skips it. If it fails, each harsh condition is removed
     * in turn, and the mildest configuration that still fails becomes the seed's result.
     */
    Optional<Sweep.Seed> simulate(int index, Configuration configuration) {
      List<HarshCondition> conditions =
          HarshCondition.allowedBy(TestFlags.read(configuration.options(), configuration.seed()))
              .stream()
              .filter(condition -> !source.given().containsKey(condition.option()))
              .toList();
      if (!(schedule.begin(configuration.seed(), !conditions.isEmpty()).orElse(null)
          instanceof SwarmSchedule.Turn turn)) {
        return Optional.empty();
      }
      Optional<Sweep.Seed> result = simulatePatiently(index, configuration, turn);
      Configuration mildest = configuration;
      for (HarshCondition condition : conditions) {
        if (failedWith(result, condition)) {
          Optional<Sweep.Seed> milder = simulatePatiently(index, mildest.without(condition), turn);
          if (hasFailed(milder)) {
            mildest = mildest.without(condition);
            result = milder;
          }
        }
      }
      if (failedWith(result, HarshCondition.DUPLICATION)
          && conditions.contains(HarshCondition.DUPLICATION)) {
        result = Optional.of(withoutNeedlessDuplicates(result.get(), turn));
      }
      schedule.end(turn, result.isPresent());
      if (hasFailed(result)) {
        Optional<Sweep.Seed> failure = result;
        schedule.failed(conditions.stream().anyMatch(condition -> failedWith(failure, condition)));
      }
      return result;
    }

    /**
     * Simulates a configuration. If the nodes have not converged, simulates it again with a longer
     * recovery time.
     */
    private Optional<Sweep.Seed> simulatePatiently(
        int index, Configuration configuration, SwarmSchedule.Turn turn) {
      Optional<Sweep.Seed> result = simulate(index, configuration, turn);
      boolean mayBeLate =
          hasFailed(result)
              && NEED_CONVERGENCE.containsAll(result.get().line().outcome().findings());
      if (mayBeLate
          && source.allowingForBackoff(configuration).orElse(null)
              instanceof Configuration longer) {
        Optional<Sweep.Seed> later = simulate(index, longer, turn);
        // If both runs fail, report the first: its shorter recovery time makes it cheaper to
        // reproduce and to shrink.
        return hasFailed(later) ? result : later;
      }
      return result;
    }

    /**
     * Replays a failure without its duplicate messages, to find out whether it depends on them.
     * Running the seed with duplication disabled would not show that, because under adaptive timing
     * it would also change all later faults.
     */
    private Sweep.Seed withoutNeedlessDuplicates(Sweep.Seed failed, SwarmSchedule.Turn turn) {
      SeedTest test = failed.subject().test();
      if (!test.options().adversity().isAdaptive()) {
        return failed;
      }
      Supplier<SeedRun> replay =
          () -> {
            Plan plan = failed.record().flatMap(RunRecord::plan).orElseGet(test::toPlan);
            SeedTest milder =
                SeedTest.of(plan.without(plan.named(Set.of(Decisions.Kind.COPY))), test.program());
            return SeedRun.briefly(milder, Repetition.NEVER);
          };
      SeedOutcome original = failed.line().outcome();
      return TimedSeed.simulate(
              original.seed(), replay, schedule.limitSeconds(turn, seedTimeSeconds), () -> false)
          .filter(outcome ->
              outcome.validity().isFailure()
                  && !Collections.disjoint(outcome.findings(), original.findings()))
          .map(_ ->
              new Sweep.Seed(
                  failed.subject(),
                  failed.line().with(original.without(HarshCondition.DUPLICATION)),
                  failed.record()))
          .orElse(failed);
    }

    private static boolean hasFailed(Optional<Sweep.Seed> seed) {
      return seed.filter(one -> Tally.ofSearch().isFailure(one.line().outcome())).isPresent();
    }

    private static boolean failedWith(Optional<Sweep.Seed> seed, HarshCondition condition) {
      return hasFailed(seed)
          && seed.get().line().outcome().harshConditions().contains(condition.name());
    }

    /** Simulates a configuration, and records the command that reproduces it. */
    private Optional<Sweep.Seed> simulate(
        int index, Configuration configuration, SwarmSchedule.Turn turn) {
      TestOptions options = TestFlags.read(configuration.options(), configuration.seed());
      List<String> words = new ArrayList<>(List.of("test", "--bin", flags.bin.toString()));
      words.addAll(flags.wasm.words());
      words.addAll(configuration.words());
      SeedTest test = new SeedTest(options, source.program(), configuration.nodeArguments());
      var subject = new Sweep.Subject(line, test, flags.bin, flags.wasm, words);
      var recorder = new FaultCoverage.Recorder(options.nodes());
      var keeper = new Sweep.Keeper();
      long startNanos = System.nanoTime();
      return TimedSeed.simulate(
              options.seed(),
              () ->
                  keeper.keep(SeedRun.withoutMessages(test, turn.repetition(), recorder, isBrief)),
              schedule.limitSeconds(turn, seedTimeSeconds),
              schedule::isAbandoningSeeds)
          .map(outcome -> {
            SeedLine done = subject.line(index, configuration.features(), outcome, startNanos);
            // Do not read the recorder of a seed that did not finish, because the seed may still be
            // writing to it.
            return new Sweep.Seed(
                subject,
                outcome.details().isEmpty() ? done : done.with(recorder.coverage()),
                keeper.record());
          });
    }
  }
}
