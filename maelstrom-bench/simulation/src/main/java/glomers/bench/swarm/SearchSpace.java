package glomers.bench.swarm;

import static glomers.bench.options.Setting.AVAILABILITY;
import static glomers.bench.options.Setting.EXCEPTIONS;
import static glomers.bench.options.Setting.LATE_RETRIES;
import static glomers.bench.options.Setting.MAX_DOWN;
import static glomers.bench.options.Setting.MODELS;
import static glomers.bench.options.Setting.NEVER_KILL;
import static glomers.bench.options.Setting.NODE_COUNT;
import static glomers.bench.options.Setting.RECOVERY;
import static glomers.bench.options.Setting.RECOVERY_DEADLINE;
import static glomers.bench.options.Setting.TIME_LIMIT;
import static glomers.bench.options.Setting.VALUE_BYTES;
import static glomers.bench.options.Setting.WORKLOAD;

import glomers.bench.node.ProgramSource;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.options.TestOptions.Severity;
import glomers.bench.workload.WorkloadKind;
import glomers.core.node.Journal;
import glomers.core.node.Promises;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The configurations that a search may sample for a program. They enable only faults that the
 * program guarantees to tolerate, and check only its guarantees.
 *
 * <p>A seed always yields the same configuration. An option that the user sets is not sampled. It
 * does not change the values sampled for other options, but it may disable options that conflict
 * with it.
 *
 * <p>If the user passes {@code --recovery}, or the program declares its guarantees, replicas must
 * converge within the recovery time. Otherwise, and in {@code echo}, {@code unique-ids} and {@code
 * lin-kv}, the default recovery deadline is 60 s longer, plus twice the run's length for
 * exponential backoff, plus 5 s per node for slow gossip.
 *
 * @param given the workload, and the other options that the user has fixed
 * @param givenArguments fixed options of the node, each followed by its value
 */
public record SearchSpace(ProgramSource program, Settings given, List<String> givenArguments) {

  /** The consistency model that challenge 6c, the course's last challenge, requires. */
  private static final String MODEL_OF_COURSE = "read-committed";

  /** The allowance for latency in a guaranteed time bound, as a multiple of the mean latency. */
  private static final int LATENCIES_PER_SPAN = 30;

  /** Enough attempts that latency alone does not make all of them time out. */
  private static final int LATE_ATTEMPTS = 10;

  private static final int MIN_DEADLINE_SECONDS = 60;

  /** How long a slow gossip protocol may take to pass a value to the next node. */
  private static final int SECONDS_PER_HOP = 5;

  /** Returns the configuration of a broad run, which may have any cluster size, load and faults. */
  public Configuration sampleBroad(long seed) {
    BroadSample sample = new BroadSample(this, seed);
    BroadLoad load = new BroadLoad(sample);
    BroadFaults faults = new BroadFaults(sample);
    load.sampleData();
    faults.sampleNetwork();
    faults.sampleNemeses(load.sampleRequests());
    faults.addChecks();
    return new Configuration(seed, sample.settings, sample.arguments);
  }

  /** Returns the configuration of a deep run; see {@link DeepSample}. */
  public Configuration sampleDeep(long seed, Probe probe) {
    return new DeepSample(this, probe, seed).toConfiguration();
  }

  /** Measures the properties of the program that deep runs depend on. */
  public Probe probe() {
    return Probe.run(workload(), program, givenArguments);
  }

  public String workload() {
    return given.get(WORKLOAD).orElseThrow();
  }

  WorkloadKind kind() {
    return WorkloadKind.named(workload());
  }

  /** Returns whether the workload has transactions and no consistency model was specified. */
  public boolean assumesModel() {
    return kind().isTransactional()
        && !given.has(MODELS)
        && program.promises(givenArguments).consistencyModels().isEmpty();
  }

  /**
   * Returns whether the nodes are expected to survive crashes because they sync files. Only
   * programs built on {@code maelstrom-core} can declare guarantees. Any other program that syncs a
   * file is assumed to be durable.
   */
  public boolean assumesDurability(Probe probe) {
    return probe.syncsDisk() && program.program().isEmpty();
  }

  boolean declaresSomething() {
    return !program.promises(givenArguments).equals(Promises.DEFAULTS)
        || !program.tunables().isEmpty();
  }

  /** Returns whether the user gave the nodes no disk, but one would change their guarantees. */
  boolean isDiskOptional() {
    return !program.promises(withDisk(givenArguments)).equals(program.promises(givenArguments));
  }

  static List<String> withDisk(List<String> arguments) {
    return arguments.contains(Journal.OPTION)
        ? arguments
        : Stream.concat(arguments.stream(), Stream.of(Journal.OPTION, "data")).toList();
  }

  /** Returns how many nodes of a cluster may be down at once. */
  int maxDown(Promises promises, int nodes) {
    if (kind() == WorkloadKind.ECHO) {
      return 0; // every echo request needs a reply, which a stopped node cannot send
    }
    return Guarantees.maxDown(promises, nodes);
  }

  /**
   * Returns the smallest cluster size at which the program tolerates the user's {@code --max-down}.
   */
  long smallestCluster(Promises promises) {
    long down =
        given
            .get(MAX_DOWN)
            .filter(count -> !count.isPerNode())
            .map(count -> count.value().longValue())
            .orElse(0L);
    return switch (promises.down()) {
      case MINORITY -> 2 * down + 1;
      case ALL_BUT_ONE, ALL_BUT_FIRST -> down + 1;
      case ALL -> down;
    };
  }

  /** Keeps the first node from crashing if the program depends on that node. */
  static Settings withNeverKilled(Settings sampled, Promises promises) {
    if (promises.down() != Promises.Down.ALL_BUT_FIRST
        || !sampled.hasFault(NemesisKind::takesMemory)) {
      return sampled;
    }
    return sampled.withDefault(NEVER_KILL, List.of("n0"));
  }

  /**
   * Adds late retries, unless a node may have lost the reply to a request that it has executed. A
   * journal need not store replies, and a cache may evict large ones.
   */
  static Settings withLateRetries(Settings sampled, List<String> arguments) {
    boolean mayLoseReplies =
        sampled.number(VALUE_BYTES) > 0
            || arguments.contains(Journal.OPTION) && sampled.hasFault(NemesisKind::takesMemory);
    return mayLoseReplies ? sampled : sampled.withDefault(LATE_RETRIES, LATE_ATTEMPTS);
  }

  /** Adds the checks that all runs of a search share, unless they are already set. */
  Settings withCommonChecks(Settings sampled, Promises promises) {
    Settings settings =
        sampled
            .withDefault(EXCEPTIONS, Severity.WARN)
            .withDefault(RECOVERY_DEADLINE, deadlineSeconds(sampled));
    if (promises.isTotallyAvailable() && !settings.hasFault(NemesisKind::takesNodesDown)) {
      settings = settings.withDefault(AVAILABILITY, 1);
    }
    List<String> models =
        settings.hasFault(NemesisKind::takesMemory)
            ? promises.consistencyModelsAfterKills()
            : promises.consistencyModels();
    if (!models.isEmpty()) {
      return settings.withDefault(MODELS, models);
    }
    return kind().isTransactional()
        ? settings.withDefault(MODELS, List.of(MODEL_OF_COURSE))
        : settings;
  }

  /**
   * Returns the recovery deadline. Replicas must converge within the recovery time if the user or
   * the program has specified it. Otherwise the deadline allows for exponential backoff, whose
   * delays can be as long as the faults lasted, and for gossip along a line of nodes.
   */
  private double deadlineSeconds(Settings settings) {
    double recovery = settings.number(RECOVERY);
    if (kind().converges() && (declaresSomething() || given.has(RECOVERY))) {
      return recovery;
    }
    return Math.ceil(
        recovery
            + MIN_DEADLINE_SECONDS
            + 2 * settings.number(TIME_LIMIT)
            + SECONDS_PER_HOP * settings.number(NODE_COUNT));
  }

  /** Returns a guaranteed time bound plus an allowance for latency. */
  static double spanSeconds(Duration promised, double latencyMillis) {
    return promised.toMillis() / 1e3 + LATENCIES_PER_SPAN * latencyMillis / 1e3;
  }
}
