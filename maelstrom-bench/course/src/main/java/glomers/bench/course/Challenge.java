package glomers.bench.course;

import static glomers.bench.options.Setting.AVAILABILITY;
import static glomers.bench.options.Setting.CLOCK_TICK;
import static glomers.bench.options.Setting.CONCURRENCY;
import static glomers.bench.options.Setting.DUPLICATE;
import static glomers.bench.options.Setting.GENERATOR;
import static glomers.bench.options.Setting.KEY_COUNT;
import static glomers.bench.options.Setting.LATENCY;
import static glomers.bench.options.Setting.LATENCY_DIST;
import static glomers.bench.options.Setting.LOSS;
import static glomers.bench.options.Setting.MAX_WRITES_PER_KEY;
import static glomers.bench.options.Setting.MODELS;
import static glomers.bench.options.Setting.NEMESIS;
import static glomers.bench.options.Setting.NEMESIS_INTERVAL;
import static glomers.bench.options.Setting.NEMESIS_TIMING;
import static glomers.bench.options.Setting.NODE_COUNT;
import static glomers.bench.options.Setting.RATE;
import static glomers.bench.options.Setting.RECOVERY_DEADLINE;
import static glomers.bench.options.Setting.RETRY;
import static glomers.bench.options.Setting.SERVICE_DELAY;
import static glomers.bench.options.Setting.TIME_LIMIT;
import static glomers.bench.options.Setting.WORKLOAD;

import glomers.bench.engine.Clock;
import glomers.bench.network.Latency;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.runner.Limits;
import glomers.bench.workload.WorkloadKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * A challenge of the course, and the runs that check a solution.
 *
 * <p>By default, quick runs use the course's node count, and have a recovery deadline that gives
 * the nodes extra time to catch up. The protocol's timeouts still apply, so a slow setup or reply
 * can fail them.
 *
 * @param id the challenge's number, such as {@code 3c}
 * @param scenarios the course's tests by name. The last is the hardest
 * @param runs how often the command line runs each scenario at least
 * @param editorRuns how often the editor runs the hardest scenario
 * @param ours our solution's messages per operation and, if they have limits, its median and
 *     maximum stable latency
 */
public record Challenge(
    String id,
    String title,
    SequencedMap<String, Settings> scenarios,
    Limits limits,
    int runs,
    int editorRuns,
    List<Double> ours) {

  /** Exposes protocol errors. The run has few operations, so failures shrink quickly. */
  private static final Settings PROTOCOL = Settings.NONE.with(TIME_LIMIT, 1).with(RATE, 20);

  /** A loop of messages exceeds the budget of work much sooner on a fast network. */
  private static final int SHORT_LATENCY_MILLIS = 10;

  /** Makes operations on one key overlap, which exposes a read-modify-write without a CAS. */
  private static final Settings CONTENTION =
      PROTOCOL.with(RATE, 60).with(KEY_COUNT, 1).with(LATENCY, 10);

  /** Partitions the network while most values are in transit, which exposes a missing retry. */
  private static final Settings PARTITIONS =
      PROTOCOL.with(NEMESIS, Set.of(NemesisKind.PARTITION)).with(NEMESIS_INTERVAL, 0.2);

  private static final int PARTITION_SEEDS = 2;

  /**
   * Fills a dozen keys with a dozen values each, which exposes storage keys that join two numbers
   * without a separator, and numbers that are sorted as strings.
   */
  private static final Settings MANY_KEYS =
      PROTOCOL
          .with(RATE, 400)
          .with(KEY_COUNT, 1)
          .with(MAX_WRITES_PER_KEY, 12)
          .with(NEMESIS, Set.of());

  /**
   * Keeps one partition in place until after the last of a few writes, which exposes a node that
   * resends only when it has further updates, or that relies on redundant paths instead of retries.
   */
  private static final Settings LONG_PARTITION =
      PARTITIONS.with(TIME_LIMIT, 3).with(RATE, 2).with(NEMESIS_INTERVAL, 1_000);

  /**
   * Ends after a few operations, so that some nodes have not seen the last write. Their final reads
   * expose a stale read from {@code seq-kv}.
   */
  private static final Settings FEW_WRITES = PROTOCOL.with(RATE, 5).with(NEMESIS, Set.of());

  private static final int FEW_WRITES_SEEDS = 10;

  /**
   * Gives the scenario the round trips of a busy machine, whereas a simulation without latency has
   * much shorter ones. That exposes a timer whose read and write of a key race with the key's
   * owner. Longer round trips would not help, because the clients then send fewer requests.
   */
  private static final Settings SLOW_SERVICE =
      Settings.NONE.with(LATENCY, 5).with(NEMESIS, Set.of());

  private static final int SLOW_SERVICE_SEEDS = 2;

  /**
   * Keeps a partition in place under the scenario's own load, which exposes a backlog that outgrows
   * a message long before the scenario does.
   */
  private static final Settings BACKLOG = LONG_PARTITION.without(RATE);

  /**
   * Gives each message its own latency, and holds a few requests to services back a little, so that
   * a later send can be stored before an earlier one. That exposes a poll which skips an offset
   * that is assigned but not yet written. The strict generator assigns the key to every client, so
   * that polls are not empty.
   *
   * <p>A read can also fall between two messages of one transaction, which exposes a node that
   * replicates each write on its own.
   */
  private static final Settings UNEVEN_LATENCY =
      CONTENTION
          .with(RATE, 200)
          .with(CONCURRENCY, Setting.Count.perNode(4))
          .with(LATENCY, 3)
          .with(LATENCY_DIST, Latency.Distribution.EXPONENTIAL)
          .with(SERVICE_DELAY, 0.05)
          .with(GENERATOR, TestOptions.Generator.STRICT);

  private static final int UNEVEN_LATENCY_SEEDS = 4;
  private static final int UNEVEN_TRANSACTION_SEEDS = 2;

  /**
   * Reorders the messages that replicate consecutive offsets, which exposes a poll that skips an
   * offset whose copy is still in transit. The run delays no requests to services, because a node
   * that holds a lock during such a request stalls its other handlers, which hides the bug.
   */
  private static final Settings UNEVEN_REPLICATION =
      UNEVEN_LATENCY.without(SERVICE_DELAY).with(RATE, 400).with(LATENCY, 2);

  private static final int UNEVEN_REPLICATION_SEEDS = 3;

  /**
   * Fills a few keys so slowly that a commit gets the time and the requests that it may need to
   * reach every node. That exposes nodes which forget commits. The logs are no longer than the
   * scenario's, because a node may return one message per poll.
   */
  private static final Settings OLD_COMMITS =
      Settings.NONE
          .with(TIME_LIMIT, 50)
          .with(RATE, 8)
          .with(KEY_COUNT, 4)
          .with(GENERATOR, TestOptions.Generator.STRICT);

  private static final int MACOS_CLOCK_TICK_NANOS = 1_000;

  /**
   * Makes handlers overlap, because a race detector sees no race between a reply and a later
   * request.
   */
  private static final Settings OVERLAP =
      PROTOCOL
          .with(RATE, 2_000)
          .with(CONCURRENCY, Setting.Count.perNode(8))
          .with(LATENCY, 0)
          .with(NEMESIS, Set.of());

  /** The additional runs of processes of one kind have about this many nodes in total. */
  private static final int AIMED_NODES = 30;

  /** How much longer than the scenario's recovery time a quick run of processes waits. */
  private static final int PROCESS_GRACE_SECONDS = 10;

  public Settings hardest() {
    return scenarios.lastEntry().getValue();
  }

  public String workload() {
    return hardest().get(WORKLOAD).orElseThrow();
  }

  public Optional<Challenge> next() {
    return Course.ALL.stream().skip(Course.ALL.indexOf(this) + 1L).findFirst();
  }

  /**
   * Returns whether a solution must survive partitions. This includes 3d and 3e: the course
   * measures their performance without faults, but still requires partition tolerance.
   */
  public boolean toleratesPartitions() {
    return hardest().has(NEMESIS) || !limits.equals(Limits.NONE);
  }

  /**
   * Returns small variants of the hardest scenario. They keep the node count, because solutions may
   * rely on it, and inject only faults that the challenge must tolerate.
   *
   * @param given the user's options, which override those of the course
   */
  public List<Settings> quickRuns(Settings given) {
    boolean isSlow = hardest().overriddenBy(given).number(LATENCY) > SHORT_LATENCY_MILLIS;
    List<Settings> changes = new ArrayList<>();
    changes.add(isSlow ? PROTOCOL.with(LATENCY, SHORT_LATENCY_MILLIS) : PROTOCOL);
    WorkloadKind kind = WorkloadKind.named(workload());
    if (kind != WorkloadKind.ECHO && kind != WorkloadKind.BROADCAST) {
      changes.add(CONTENTION);
    }
    if (toleratesPartitions()) {
      changes.addAll(Collections.nCopies(PARTITION_SEEDS, PARTITIONS));
    }
    if (kind.hasKeyPool()) {
      changes.add(MANY_KEYS);
    }
    return changes.stream().map(change -> shortened(given, change)).toList();
  }

  /**
   * Returns the quick runs for a simulation on the command line, which can afford more of them than
   * a browser.
   *
   * @param given the user's options, which override those of the course
   */
  public List<Settings> quickRunsOfSimulation(Settings given) {
    WorkloadKind kind = WorkloadKind.named(workload());
    List<Settings> runs = new ArrayList<>(quickRuns(given));
    if (kind.isCounter()) {
      runs.addAll(Collections.nCopies(FEW_WRITES_SEEDS, shortened(given, FEW_WRITES)));
    }
    boolean hasPeers = hardest().overriddenBy(given).number(NODE_COUNT) > 1;
    if (runs.size() == 1 && hasPeers) {
      // Only a second run preempts threads, and a peer's message can overlap a client's request.
      runs.add(shortened(given, CONTENTION));
    }
    if (kind == WorkloadKind.KAFKA) {
      runs.addAll(Collections.nCopies(UNEVEN_LATENCY_SEEDS, shortened(given, UNEVEN_LATENCY)));
      if (hasPeers) {
        runs.addAll(
            Collections.nCopies(UNEVEN_REPLICATION_SEEDS, shortened(given, UNEVEN_REPLICATION)));
        runs.add(shortened(given, OLD_COMMITS));
      }
    }
    if (kind.isTransactional() && hasPeers) {
      runs.addAll(Collections.nCopies(UNEVEN_TRANSACTION_SEEDS, shortened(given, UNEVEN_LATENCY)));
    }
    if (toleratesPartitions() && kind.converges()) {
      runs.addAll(
          kind.isTransactional()
              ? List.of(shortened(given, BACKLOG))
              : Collections.nCopies(PARTITION_SEEDS, shortened(given, LONG_PARTITION)));
    }
    if (kind.isCounter() && hasPeers) {
      runs.addAll(Collections.nCopies(SLOW_SERVICE_SEEDS, shortened(given, SLOW_SERVICE)));
    }
    return runs;
  }

  /**
   * Returns the quick runs for processes. They run side by side, so more of them take no longer.
   * Every second of waiting is real, however, so their recovery deadline is shorter.
   *
   * @param given the user's options, which override those of the course
   */
  public List<Settings> quickRunsOfProcesses(Settings given) {
    TestOptions scenario = hardest().overriddenBy(given).toOptions();
    WorkloadKind kind = WorkloadKind.named(workload());
    long graceSeconds = Math.min(scenario.load().timeLimitSeconds(), PROCESS_GRACE_SECONDS);
    Settings sooner =
        given.withDefault(RECOVERY_DEADLINE, scenario.load().recoverySeconds() + graceSeconds);
    int seeds = Math.ceilDiv(AIMED_NODES, Math.max(3, scenario.nodes().size()));
    List<Settings> runs = new ArrayList<>(quickRuns(sooner));
    if (kind.isCounter()) {
      // These runs come first, because their failures need the least shrinking.
      runs.addAll(0, Collections.nCopies(seeds, shortened(sooner, FEW_WRITES)));
    }
    if (toleratesPartitions() && kind.converges()) {
      runs.addAll(Collections.nCopies(seeds, shortened(sooner, LONG_PARTITION)));
    }
    return runs;
  }

  /**
   * Returns the hardest scenario with a lighter or shorter load. The nodes get as much time to
   * start and to converge as in the scenario, so the run fails no program for being slow. In a
   * large cluster, the deadline also delays {@code topology}; see {@code RunSpec.hasLateSetup}.
   *
   * <p>The run does not inherit the scenario's partitions. The first of them would outlast a short
   * run, and drop the very messages whose handling the run is meant to test.
   */
  public Settings shortened(Settings given, Settings change) {
    Settings scenario = hardest().without(NEMESIS).overriddenBy(given);
    TestOptions.Load load = scenario.toOptions().load();
    return scenario
        .overriddenBy(change)
        .withDefault(RECOVERY_DEADLINE, load.timeLimitSeconds() + load.recoverySeconds());
  }

  /**
   * Gives the simulated runs for unique IDs the wall clock of macOS, which counts microseconds. In
   * the course's scenario, two nodes then read the same time about ten times. That needs the
   * course's single client for each node, because a simulated node handles queued requests faster
   * than any real one.
   *
   * @param given the user's options, which may choose another clock
   */
  public Settings withClock(Settings given, Clock clock) {
    return clock == Clock.VIRTUAL
            && WorkloadKind.named(workload()) == WorkloadKind.UNIQUE_IDS
            && !hasMoreClientsThanNodes(given)
        ? given.withDefault(CLOCK_TICK, MACOS_CLOCK_TICK_NANOS)
        : given;
  }

  private boolean hasMoreClientsThanNodes(Settings given) {
    return given.has(CONCURRENCY)
        && scenarios().values().stream()
            .map(scenario -> scenario.overriddenBy(given))
            .anyMatch(run ->
                run.get(CONCURRENCY).orElseThrow().among((int) run.number(NODE_COUNT)).longValue()
                    > run.number(NODE_COUNT));
  }

  /** Returns the run for a race detector. */
  public Settings raceRun(Settings given) {
    // Maelstrom's generator would hardly ever commit or list offsets in so short a run.
    boolean isLog = WorkloadKind.named(workload()) == WorkloadKind.KAFKA;
    return shortened(
        given, isLog ? OVERLAP.with(GENERATOR, TestOptions.Generator.STRICT) : OVERLAP);
  }

  /** Returns the options that restrict a search to the challenge's requirements. */
  public Settings searchSettings() {
    Settings settings =
        hardest()
            .without(TIME_LIMIT)
            .without(RATE)
            .without(CONCURRENCY)
            .without(LATENCY)
            .without(AVAILABILITY)
            .with(DUPLICATE, 0)
            .with(RETRY, 0);
    return toleratesPartitions()
        ? settings.with(NEMESIS, Set.of(NemesisKind.PARTITION))
        : settings
            .with(NEMESIS, Set.of())
            .with(NEMESIS_TIMING, TestOptions.NemesisTiming.RANDOM)
            .with(LOSS, 0);
  }

  /** Describes what a search varies and checks. */
  public String searchSummary() {
    return (toleratesPartitions() ? "other loads, delays and partitions" : "other loads and delays")
        + hardest().get(MODELS).map(models -> ", checking " + String.join(",", models)).orElse("");
  }
}
