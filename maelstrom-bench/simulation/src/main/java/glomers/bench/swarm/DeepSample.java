package glomers.bench.swarm;

import static glomers.bench.options.Setting.AVAILABILITY;
import static glomers.bench.options.Setting.CONCURRENCY;
import static glomers.bench.options.Setting.DUPLICATE;
import static glomers.bench.options.Setting.DURABILITY;
import static glomers.bench.options.Setting.GENERATOR;
import static glomers.bench.options.Setting.KEY_COUNT;
import static glomers.bench.options.Setting.LATENCY;
import static glomers.bench.options.Setting.MAX_DOWN;
import static glomers.bench.options.Setting.MAX_STALE;
import static glomers.bench.options.Setting.MAX_STALL;
import static glomers.bench.options.Setting.NEMESIS;
import static glomers.bench.options.Setting.NEMESIS_DELAY;
import static glomers.bench.options.Setting.NEMESIS_INTERVAL;
import static glomers.bench.options.Setting.NEMESIS_TIMING;
import static glomers.bench.options.Setting.NODE_COUNT;
import static glomers.bench.options.Setting.RATE;
import static glomers.bench.options.Setting.RECOVERY;
import static glomers.bench.options.Setting.RETRY;
import static glomers.bench.options.Setting.SERVICE_DELAY;
import static glomers.bench.options.Setting.TIME_LIMIT;

import glomers.bench.engine.Chance;
import glomers.bench.options.Setting;
import glomers.bench.options.Setting.Count;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions.Generator;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.options.TestOptions.NemesisTiming;
import glomers.bench.workload.WorkloadKind;
import glomers.core.node.Hardship;
import glomers.core.node.Journal;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Samples the configuration of a deep run: a small cluster, few operations from the strict
 * generator, and adaptive faults whose intervals match the program's own timeouts. Such a run takes
 * milliseconds, so a search can afford the thousands of runs that it takes to find a bug in a
 * consensus protocol.
 */
final class DeepSample {

  private static final double MIN_PACE_SECONDS = 0.05;
  private static final double MAX_PACE_SECONDS = 60;

  /** The fault intervals, in seconds, for a program whose timeouts the probe could not measure. */
  private static final List<Double> GUESSED_PACES = List.of(0.1, 0.25, 0.5, 1.0, 2.0);

  /** Well below a client's timeout, so that a delayed operation usually still succeeds. */
  private static final double MAX_SERVICE_DELAY_SECONDS = 2;

  private static final double FINAL_RESTART_SHARE = 0.15;

  private final SearchSpace space;
  private final long seed;
  private final RandomGenerator random;
  private final List<String> arguments;
  private final boolean isDurable;
  private final Promises promises;
  private final int nodes;
  private final double paceSeconds;
  private Settings settings;

  DeepSample(SearchSpace space, Probe probe, long seed) {
    this.space = space;
    this.seed = seed;
    this.random = new Chance(seed).source("deep configuration");
    this.settings = space.given();
    List<String> tuned =
        space.program().tunables().isEmpty()
            ? space.givenArguments()
            : new BroadSample(space, seed).arguments;
    this.arguments =
        random.nextBoolean() && space.isDiskOptional() ? SearchSpace.withDisk(tuned) : tuned;
    this.isDurable = space.assumesDurability(probe);
    Promises declared = space.program().promises(arguments);
    this.promises =
        isDurable
            ? declared.alsoTolerating(Hardship.KILL).underKills(Down.ALL, Durability.CLUSTER)
            : declared;
    if (mayCrash()
        && toleratesAnyDelay()
        && new Chance(seed).source("ends with a restart").nextDouble() < FINAL_RESTART_SHARE) {
      set(NEMESIS_TIMING, NemesisTiming.RESTART);
    }
    // Every further peer of a restarted node could repair it.
    int size = endsWithRestart() ? oneOf(promises.down() == Down.MINORITY ? 3 : 2, 3) : oneOf(3, 5);
    this.nodes = (int) setRounded(NODE_COUNT, Math.max(size, space.smallestCluster(promises)));
    double guess = GUESSED_PACES.get(random.nextInt(GUESSED_PACES.size()));
    double interval =
        setRounded(
            NEMESIS_INTERVAL, Math.max(MIN_PACE_SECONDS, probe.timeoutSeconds().orElse(guess)));
    this.paceSeconds = Math.clamp(interval, MIN_PACE_SECONDS, MAX_PACE_SECONDS);
  }

  Configuration toConfiguration() {
    if (endsWithRestart()) {
      shortenForRestart();
    }
    sampleLoad();
    sampleFaults();
    settings = space.withCommonChecks(settings, promises);
    if (settings.hasFault(NemesisKind::takesMemory)
        && promises.durability() == Durability.SURVIVORS) {
      set(DURABILITY, Durability.SURVIVORS);
    } else if (promises.tolerates(Hardship.REPETITION) && random.nextInt(4) == 0) {
      set(RETRY, 0.3);
      settings = SearchSpace.withLateRetries(settings, arguments);
    }
    // Other clients finish many operations while a service's request is delayed, which exposes
    // updates that take several requests.
    if (random.nextBoolean() && toleratesAnyDelay() && !settings.has(AVAILABILITY)) {
      setRounded(SERVICE_DELAY, Math.min(2 * paceSeconds, MAX_SERVICE_DELAY_SECONDS));
    }
    return new Configuration(seed, settings, arguments);
  }

  private boolean mayCrash() {
    int size = settings.has(NODE_COUNT) ? (int) settings.number(NODE_COUNT) : 3;
    return settings.has(NEMESIS)
        ? settings.hasFault(NemesisKind.KILL::equals)
        : promises.tolerates(Hardship.KILL) && space.maxDown(promises, size) > 0;
  }

  private boolean endsWithRestart() {
    return settings.get(NEMESIS_TIMING).equals(Optional.of(NemesisTiming.RESTART));
  }

  /**
   * Chooses a light load without other faults, so that the cluster converges before the restart.
   */
  private void shortenForRestart() {
    if (mayCrash()) {
      set(NEMESIS, Set.of(NemesisKind.KILL));
    }
    setRounded(RATE, oneOf(1, 3) / paceSeconds);
    setRounded(TIME_LIMIT, Math.ceil(settings.number(NEMESIS_DELAY) + 15 * paceSeconds));
  }

  private void sampleLoad() {
    WorkloadKind kind = space.kind();
    set(GENERATOR, Generator.STRICT);
    set(CONCURRENCY, Count.perNode(oneOf(4, 10)));
    setRounded(RATE, oneOf(3, 8) / paceSeconds);
    setRounded(TIME_LIMIT, Math.ceil(settings.number(NEMESIS_DELAY) + oneOf(15, 40) * paceSeconds));
    if (kind == WorkloadKind.LIN_KV || kind.hasKeyPool()) {
      set(KEY_COUNT, oneOf(2, 5));
    }
    // The final reads of lin-kv are retried until they succeed, so they can begin early.
    setRounded(
        RECOVERY,
        kind == WorkloadKind.LIN_KV
            ? 3 * paceSeconds
            : SearchSpace.spanSeconds(promises.recovery(), settings.number(LATENCY)));
  }

  /** Returns whether messages may be delayed without a limit, which rules out time bounds. */
  private boolean toleratesAnyDelay() {
    return promises.tolerates(Hardship.REORDERING)
        && !settings.has(MAX_STALL)
        && !settings.has(MAX_STALE);
  }

  private void sampleFaults() {
    // Adaptive faults drop and delay arbitrary messages.
    if (promises.tolerates(Hardship.LOSS) && toleratesAnyDelay()) {
      set(NEMESIS_TIMING, NemesisTiming.ADAPTIVE);
    }
    if (promises.tolerates(Hardship.DUPLICATION) && random.nextInt(4) != 0) {
      set(DUPLICATE, oneOf(0.3, 1.0, 1.0));
    }
    int maxDown = space.maxDown(promises, nodes);
    // About half of the runs of a durable program have kills.
    boolean hasDisk = isDurable || arguments.contains(Journal.OPTION);
    double killProbability = !hasDisk ? 0.1 : space.isDiskOptional() ? 0.9 : 0.5;
    Set<NemesisKind> kinds = new LinkedHashSet<>();
    addIf(kinds, NemesisKind.PARTITION, promises.tolerates(Hardship.PARTITION), 1);
    addIf(
        kinds, NemesisKind.KILL, maxDown > 0 && promises.tolerates(Hardship.KILL), killProbability);
    addIf(kinds, NemesisKind.PAUSE, maxDown > 0 && promises.tolerates(Hardship.PAUSE), 0.1);
    addIf(kinds, NemesisKind.CLOCK, promises.tolerates(Hardship.CLOCK), 0.3);
    if (!kinds.isEmpty()) {
      set(NEMESIS, kinds);
    }
    if (settings.hasFault(NemesisKind::takesNodesDown)) {
      set(MAX_DOWN, Count.of(Math.max(1, maxDown)));
    }
    settings = SearchSpace.withNeverKilled(settings, promises);
  }

  private void addIf(
      Set<NemesisKind> kinds, NemesisKind kind, boolean isTolerated, double probability) {
    if (random.nextDouble() < probability && isTolerated) {
      kinds.add(kind);
    }
  }

  @SafeVarargs
  private <T> T oneOf(T... values) {
    return values[random.nextInt(values.length)];
  }

  private <T> void set(Setting<T> setting, T value) {
    settings = settings.withDefault(setting, value);
  }

  /** Sets an option to two decimal places unless it is given, and returns its effective value. */
  private double setRounded(Setting<Number> setting, double value) {
    set(setting, BigDecimal.valueOf(Math.round(100 * value), 2));
    return settings.number(setting);
  }
}
