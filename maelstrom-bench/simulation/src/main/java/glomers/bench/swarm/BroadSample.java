package glomers.bench.swarm;

import static glomers.bench.options.Setting.NODE_COUNT;

import glomers.bench.engine.Chance;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.workload.WorkloadKind;
import glomers.core.node.Hardship;
import glomers.core.node.Journal;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Durability;
import glomers.core.node.Tunable;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The configuration of a broad run while it is being sampled. This class chooses the scenario, the
 * node's options and the cluster size. {@link BroadLoad} and {@link BroadFaults} add the rest.
 *
 * <p>Unless the user passes {@code --value-bytes}, only a program that declares guarantees or
 * options gets long strings as values.
 */
final class BroadSample {

  /**
   * The distribution of cluster sizes. Of 100 entries, 9 are for one node, 13 for two nodes, and so
   * on up to nine nodes. One entry is for 25 nodes.
   */
  private static final List<Integer> NODE_COUNTS = new ArrayList<>();

  static {
    for (int seeds : new int[] {9, 13, 25, 11, 20, 7, 6, 4, 4}) {
      int nodes = NODE_COUNTS.isEmpty() ? 1 : NODE_COUNTS.getLast() + 1;
      NODE_COUNTS.addAll(Collections.nCopies(seeds, nodes));
    }
    NODE_COUNTS.add(25);
  }

  /** The node option that limits the size of a message between nodes. */
  private static final String MAX_MESSAGE = "--max-message-bytes";

  /**
   * For a totally available program, the {@code HIGH_LATENCY} scenario multiplies the highest
   * tolerated latency by this factor.
   */
  private static final int HIGH_LATENCY_FACTOR = 10;

  private static final List<Hardship> CATCH_UP_FAULTS =
      List.of(Hardship.KILL, Hardship.DUPLICATION, Hardship.REORDERING);

  final SearchSpace space;
  final WorkloadKind kind;
  final Scenario scenario;
  final List<String> arguments;
  final Promises promises;
  final int nodes;
  Settings settings;

  /** The mean latency that the time bounds allow for. */
  double latencyMillis;

  private final Chance chance;

  BroadSample(SearchSpace space, long seed) {
    this.space = space;
    this.kind = space.kind();
    this.settings = space.given();
    this.chance = new Chance(seed);
    this.scenario = sampleScenario();
    this.arguments = sampleArguments();
    this.promises = space.program().promises(arguments);
    // Sustained writes need three to five nodes. With two, a node mostly reads its own writes. With
    // many, each node receives too few writes.
    long size =
        needsLinkedRegisters() && scenario == Scenario.SUSTAINED_WRITES
            ? count("nodes under sustained writes", 3, 5)
            : scenario == Scenario.INTERRUPTED_CATCH_UP ? 3 : oneOf("nodes", NODE_COUNTS);
    this.nodes = (int) setInteger(NODE_COUNT, Math.max(size, space.smallestCluster(promises)));
  }

  /** Chooses among the scenarios that stay within the program's guarantees. */
  private Scenario sampleScenario() {
    Promises guaranteed = space.program().promises(space.givenArguments());
    if (guaranteed.tolerates(Hardship.KILL) && happens("the dead are heard late", 0.1)) {
      return Scenario.LATE_MESSAGES;
    }
    if (takesLongValues() && smallestMessageBytes() > 0 && happens("sustained writes", 0.04)) {
      return Scenario.SUSTAINED_WRITES;
    }
    if (highestLatencyMillis(guaranteed) > Promises.DEFAULTS.longestLatency().toMillis()
        && happens("high latency", 0.05)) {
      return Scenario.HIGH_LATENCY;
    }
    if (deduplicatesAcrossRestarts() && happens("retries across restarts", 0.08)) {
      return Scenario.RETRIES_ACROSS_RESTARTS;
    }
    if (takesLongValues()
        && guaranteed.hardships().containsAll(CATCH_UP_FAULTS)
        && happens("interrupted catch-up", 0.1)) {
      return Scenario.INTERRUPTED_CATCH_UP;
    }
    return Scenario.NONE;
  }

  private List<String> sampleArguments() {
    List<String> sampled = new ArrayList<>(space.givenArguments());
    for (Tunable tunable : space.program().tunables()) {
      String name = tunable.name();
      boolean isSmallest =
          name.equals(MAX_MESSAGE)
              && (scenario == Scenario.LATE_MESSAGES || scenario == Scenario.SUSTAINED_WRITES);
      if (!sampled.contains(name) && (isSmallest || happens(name, 0.3))) {
        sampled.add(name);
        sampled.add(
            switch (tunable) {
              case Tunable.Number(_, long min, long max) ->
                  "" + (isSmallest ? min : count(name, min, max));
              case Tunable.Choice(_, List<String> values) -> oneOf(name, values);
            });
      }
    }
    return List.copyOf(
        scenario == Scenario.RETRIES_ACROSS_RESTARTS ? SearchSpace.withDisk(sampled) : sampled);
  }

  /**
   * Returns whether the scenario needs long transactions on a few registers. The checker can detect
   * a stale or resurrected value only if transactions over several keys establish the order of the
   * versions.
   */
  boolean needsLinkedRegisters() {
    return kind == WorkloadKind.TXN_RW_REGISTER
        && (scenario == Scenario.SUSTAINED_WRITES || scenario == Scenario.RETRIES_ACROSS_RESTARTS);
  }

  /**
   * Returns whether clients may send long strings as values. The course sends only small integers,
   * so long values are used only for a program that declares its own guarantees.
   */
  boolean takesLongValues() {
    return space.declaresSomething() && !kind.isCounter() && kind != WorkloadKind.UNIQUE_IDS;
  }

  /**
   * Returns whether the load must stay close to that of the course, so that a slow program is not
   * reported as incorrect.
   */
  boolean needsCourseLoad() {
    return !space.declaresSomething()
        && (kind.isCounter() || kind.hasKeyPool() || kind == WorkloadKind.CUSTOM);
  }

  /** Returns the lowest message size limit that the node accepts, or 0 if it has no such option. */
  long smallestMessageBytes() {
    for (Tunable tunable : space.program().tunables()) {
      if (tunable instanceof Tunable.Number number && number.name().equals(MAX_MESSAGE)) {
        return number.min();
      }
    }
    return 0;
  }

  /**
   * Returns the highest latency to test. It is higher for a totally available node, which never
   * waits for its peers and must therefore tolerate any latency.
   */
  static long highestLatencyMillis(Promises guaranteed) {
    long factor = guaranteed.isTotallyAvailable() ? HIGH_LATENCY_FACTOR : 1;
    return factor * guaranteed.longestLatency().toMillis();
  }

  /**
   * Returns whether the program uses a disk, and guarantees with it that a retry after a restart is
   * not applied twice.
   */
  private boolean deduplicatesAcrossRestarts() {
    Promises withDisk = space.program().promises(SearchSpace.withDisk(space.givenArguments()));
    return (space.givenArguments().contains(Journal.OPTION) || space.isDiskOptional())
        && withDisk.tolerates(Hardship.KILL)
        && withDisk.tolerates(Hardship.REPETITION)
        && withDisk.durability() == Durability.CLUSTER;
  }

  double spanSeconds(Duration promised) {
    return SearchSpace.spanSeconds(promised, latencyMillis);
  }

  /**
   * Returns true with the given probability. Every sample has its own named random source, so
   * adding or skipping one sample does not change the others.
   */
  boolean happens(String name, double probability) {
    return chance.source("swarm: whether " + name).nextDouble() < probability;
  }

  /** Samples a log-uniform number, rounded to two significant digits. */
  double magnitude(String name, double min, double max) {
    double even = chance.source("swarm: magnitude of " + name).nextDouble();
    return rounded(min * Math.pow(max / min, even), 2);
  }

  /** Samples a log-uniform integer from an inclusive range. */
  long count(String name, long min, long max) {
    double even = chance.source("swarm: count of " + name).nextDouble();
    double drawn = (min + 1) * Math.pow((max + 2.0) / (min + 1), even) - 1;
    return Math.clamp((long) drawn, min, max);
  }

  /** Samples one of the values uniformly. */
  <T> T oneOf(String name, List<T> values) {
    return values.get(chance.source("swarm: choice of " + name).nextInt(values.size()));
  }

  /** Sets an option unless it is already set. */
  <T> void set(Setting<T> setting, T value) {
    settings = settings.withDefault(setting, value);
  }

  /** Sets an option to three significant digits, and returns its effective value. */
  double setRounded(Setting<Number> setting, double value) {
    set(setting, rounded(value, 3));
    return settings.number(setting);
  }

  long setInteger(Setting<Number> setting, long value) {
    set(setting, value);
    return (long) settings.number(setting);
  }

  private static double rounded(double number, int digits) {
    return new BigDecimal(number)
        .round(new MathContext(digits, RoundingMode.HALF_UP))
        .doubleValue();
  }
}
