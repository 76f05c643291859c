package glomers.bench.options;

import static glomers.bench.flag.Flags.require;
import static glomers.bench.text.PlainText.label;

import com.fasterxml.jackson.annotation.JsonIgnore;
import glomers.bench.checker.RuleSet;
import glomers.bench.flag.Flag;
import glomers.bench.flag.Flags;
import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.core.node.Promises.Durability;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The options of a test: Maelstrom's and this bench's own. Each {@link Flag} is an option of the
 * {@code test} command, whose help explains it.
 */
public record TestOptions(
    @Flag(
            value = {"-w", "--workload"},
            label = "NAME")
        String workload,
    @Flag(value = "--nodes", label = "LIST", preset = "n1,n2,n3,n4,n5") List<String> nodes,
    Load load,
    Adversity adversity,
    Data data,
    Demands demands,
    @Flag(value = "--seed", label = "NUM", preset = "0") long seed) {

  /** Each node receives the names of all nodes, so a cluster's memory grows quadratically. */
  public static final int MAX_NODES = 10_000;

  /**
   * The client load. Worker i sends its requests to node i modulo the cluster size.
   *
   * @param recoveryDeadlineSeconds how long clients retry after all faults have ended; empty if the
   *     run ends as on Maelstrom
   */
  public record Load(
      @Flag(value = "--concurrency", label = "NUM", preset = "1n", isPositive = true)
          int concurrency,
      @Flag(value = "--time-limit", label = "SECONDS", preset = "60", isPositive = true)
          long timeLimitSeconds,
      @Flag(value = "--rate", label = "RATE", preset = "5") double rate,
      @Flag(value = "--recovery", label = "SECONDS", preset = "10") double recoverySeconds,
      @Flag(value = "--idle", label = "SECONDS", preset = "0") double idleSeconds,
      @Flag(value = "--patience", label = "SECONDS", isPositive = true)
          OptionalDouble patienceSeconds,
      @Flag(value = "--recovery-deadline", label = "SECONDS", max = 1e9)
          OptionalDouble recoveryDeadlineSeconds) {

    /** Creates a load without idle periods, in which each client uses one node. */
    public Load(int concurrency, long timeLimitSeconds, double rate, double recoverySeconds) {
      this(
          concurrency,
          timeLimitSeconds,
          rate,
          recoverySeconds,
          0,
          OptionalDouble.empty(),
          OptionalDouble.empty());
    }
  }

  /**
   * The faults to inject.
   *
   * @param maxDown how many nodes may be killed or paused at once; a minority if empty. If all
   *     nodes may be down, each fault chooses its number of targets as Maelstrom does
   * @param neverKilled the nodes that no fault may crash
   * @param lateRetries how often a client may retry a request after the cluster has recovered,
   *     before it must have a definite reply; 0 if clients do not retry then
   * @param clockTickNanos the resolution of the simulated wall clock; one nanosecond if empty
   */
  public record Adversity(
      Latency latency,
      LinkFaults linkFaults,
      @Flag(value = "--nemesis", label = "FAULTS") Set<NemesisKind> nemeses,
      @Flag(value = "--nemesis-interval", label = "SECONDS", preset = "10", isPositive = true)
          double nemesisIntervalSeconds,
      @Flag(value = "--nemesis-delay", label = "SECONDS", preset = "0") double nemesisDelaySeconds,
      @Flag(value = "--nemesis-end", label = "SECONDS") OptionalDouble nemesisEndSeconds,
      @Flag(value = "--max-down", label = "NUM") OptionalInt maxDown,
      @Flag(value = "--durability", label = "SCOPE", preset = "cluster") Durability durability,
      @Flag(value = "--nemesis-timing", label = "TIMING", preset = "random") NemesisTiming timing,
      @Flag(value = "--never-kill", label = "LIST") List<String> neverKilled,
      @Flag(value = "--late-retries", label = "NUM", preset = "0") int lateRetries,
      @Flag(value = "--clock-tick", label = "NANOS", isPositive = true)
          OptionalInt clockTickNanos) {

    /** No latency and no faults. */
    public static final Adversity NONE = Flags.build(Adversity.class, Map.of());

    /** Creates faults that span the whole run and may not lose acknowledged data. */
    public Adversity(
        Latency latency,
        LinkFaults linkFaults,
        Set<NemesisKind> nemeses,
        double nemesisIntervalSeconds,
        OptionalInt maxDown) {
      this(
          latency,
          linkFaults,
          nemeses,
          nemesisIntervalSeconds,
          0,
          OptionalDouble.empty(),
          maxDown,
          Durability.CLUSTER,
          NemesisTiming.RANDOM,
          List.of(),
          0,
          OptionalInt.empty());
    }

    /** Returns whether nodes may crash and restart without their in-memory state. */
    public boolean hasDeaths() {
      return nemeses.stream().anyMatch(NemesisKind::takesMemory);
    }

    /** Returns whether the nemesis watches the nodes' messages, and may delay any of them. */
    @JsonIgnore
    public boolean isAdaptive() {
      return timing != NemesisTiming.RANDOM;
    }

    /** Returns a copy that delays the first fault by the given time. */
    public Adversity withNemesisDelay(double seconds) {
      return Flags.with(this, Map.of(Setting.NEMESIS_DELAY.name(), seconds));
    }

    public Adversity withLatency(Latency other) {
      return Flags.with(
          this,
          Map.of(
              Setting.LATENCY.name(),
              other.meanMillis(),
              Setting.LATENCY_DIST.name(),
              other.distribution()));
    }

    public Adversity withNemeses(Set<NemesisKind> others) {
      return Flags.with(this, Map.of(Setting.NEMESIS.name(), new LinkedHashSet<>(others)));
    }

    public Adversity withMaxDown(int nodes) {
      return Flags.with(this, Map.of(Setting.MAX_DOWN.name(), nodes));
    }

    public Adversity withNeverKilled(List<String> nodes) {
      return Flags.with(this, Map.of(Setting.NEVER_KILL.name(), List.copyOf(nodes)));
    }

    public Adversity withDurability(Durability other) {
      return Flags.with(this, Map.of(Setting.DURABILITY.name(), other));
    }
  }

  /** The data that clients read and write. Each workload uses only the options that apply to it. */
  public record Data(
      @Flag(value = "--topology", label = "SPEC", preset = "grid") String topology,
      @Flag(value = "--key-count", label = "INT", isPositive = true) OptionalInt keyCount,
      @Flag(value = "--max-txn-length", label = "INT", preset = "4", isPositive = true)
          int maxTxnLength,
      @Flag(value = "--max-writes-per-key", label = "INT", preset = "16", isPositive = true)
          int maxWritesPerKey,
      @Flag(value = "--value-bytes", label = "NUM", preset = "0") int valueBytes,
      @Flag(value = "--generator", label = "NAME", preset = "maelstrom") Generator generator) {

    /** Maelstrom's defaults. */
    public static final Data DEFAULTS = Flags.build(Data.class, Map.of());

    public Data withValueBytes(int bytes) {
      return Flags.with(this, Map.of(Setting.VALUE_BYTES.name(), bytes));
    }
  }

  /** The checks beyond the workload's own rules. They do not affect how a run executes. */
  public record Demands(
      @Flag(value = "--consistency-models", label = "MODELS", preset = "strict-serializable")
          List<String> consistencyModels,
      @Flag(value = "--availability", label = "EXPECTED", max = 1) OptionalDouble okFraction,
      @Flag(value = "--max-stall", label = "SECONDS", isPositive = true)
          OptionalDouble maxStallSeconds,
      @Flag(value = "--max-stale", label = "SECONDS", isPositive = true)
          OptionalDouble maxStaleSeconds,
      @Flag(value = "--rules", label = "RULES", preset = "all") RuleSet rules,
      @Flag(value = "--exceptions", label = "LEVEL", preset = "fail") Severity exceptions) {

    /** Maelstrom's defaults, which require only that transactions are strict serializable. */
    public static final Demands DEFAULTS = Flags.build(Demands.class, Map.of());

    /** Returns whether some operations must succeed, but not all. */
    public boolean hasPartialAvailability() {
      return okFraction.stream().anyMatch(fraction -> 0 < fraction && fraction < 1);
    }

    public Demands withRules(RuleSet other) {
      return new Demands(
          consistencyModels, okFraction, maxStallSeconds, maxStaleSeconds, other, exceptions);
    }

    /**
     * Combines two sets of checks, and keeps this object's rule set. A run that passes the combined
     * checks passes both sets.
     */
    public Demands and(Demands other) {
      return new Demands(
          Stream.concat(consistencyModels.stream(), other.consistencyModels.stream())
              .distinct()
              .toList(),
          // Ignore a fraction of 0. It allows all operations of a kind to fail, which is weaker
          // than the default.
          both(okFraction, other.okFraction).filter(each -> each > 0).max(),
          both(maxStallSeconds, other.maxStallSeconds).min(),
          both(maxStaleSeconds, other.maxStaleSeconds).min(),
          rules,
          exceptions == Severity.FAIL ? exceptions : other.exceptions);
    }

    private static DoubleStream both(OptionalDouble one, OptionalDouble other) {
      return DoubleStream.concat(one.stream(), other.stream());
    }
  }

  /** How a finding affects the verdict. */
  public enum Severity {
    /** The run fails. */
    FAIL,
    /** The finding is reported, and the run can still pass. */
    WARN
  }

  /** How clients choose their operations. */
  public enum Generator {
    /** Generates the same operations as Maelstrom. */
    MAELSTROM,
    /**
     * Generates operations that prevent a later operation or a coincidentally equal value from
     * masking a bug.
     */
    STRICT
  }

  /** When faults begin. */
  public enum NemesisTiming {
    /** At random times, as on Maelstrom. */
    RANDOM,
    /** In reaction to what the nodes do, for example when a node starts an election. */
    ADAPTIVE,
    /**
     * Like {@link #RANDOM}, but the only kill comes as the clients stop, and old messages arrive
     * after it.
     */
    RESTART
  }

  /** A kind of fault. {@code NodeFaults} defines what each fault does to a node. */
  public enum NemesisKind {
    /** Network partitions. */
    PARTITION(Outage.NONE),
    /** Nodes crash and restart. */
    KILL(Outage.CRASH),
    /** Nodes pause and resume. */
    PAUSE(Outage.PAUSE),
    /** Asymmetric partitions, which block links in one direction. */
    ONE_WAY(Outage.NONE),
    /** Disks fill up or fail. A node exits when it has to write, and is restarted later. */
    DISK(Outage.CRASH),
    /** Nodes' clocks are skewed, jump or drift. */
    CLOCK(Outage.NONE);

    /**
     * The effect on the targeted nodes: they keep running, pause with their memory intact, or
     * crash.
     */
    private enum Outage {
      NONE,
      PAUSE,
      CRASH
    }

    private final Outage outage;

    NemesisKind(Outage outage) {
      this.outage = outage;
    }

    /**
     * Returns the kind under which this fault is scheduled. All kinds of partition share one
     * schedule, because partitions cannot overlap.
     */
    public NemesisKind scheduled() {
      return this == ONE_WAY ? PARTITION : this;
    }

    /**
     * Returns whether this fault can take nodes down. Such faults count against {@code --max-down}.
     */
    public boolean takesNodesDown() {
      return outage != Outage.NONE;
    }

    /** Returns whether affected nodes lose their in-memory state. */
    public boolean takesMemory() {
      return outage == Outage.CRASH;
    }
  }

  /** An alternative to listing the nodes: a count, for nodes named n0, n1 and so on. */
  record NodeCount(
      @Flag(value = "--node-count", label = "NUM", isPositive = true, max = MAX_NODES) int nodes) {}

  /** Returns all options that {@link #read} accepts. */
  public static List<Flag> flags() {
    return Stream.of(NodeCount.class, TestOptions.class)
        .flatMap(type -> Flags.of(type).stream())
        .toList();
  }

  /** Returns Maelstrom's default options for a workload, with one worker per node. */
  public static TestOptions defaults(String workload, int nodeCount) {
    return Settings.NONE
        .with(Setting.WORKLOAD, workload)
        .with(Setting.NODE_COUNT, nodeCount)
        .toOptions();
  }

  /**
   * Parses options as users write them.
   *
   * @param options the values by option name; the rest take Maelstrom's defaults
   * @throws IllegalArgumentException if an option is invalid
   */
  public static TestOptions read(Map<String, String> options) {
    return Settings.parse(options).toOptions();
  }

  /** Checks the options that depend on each other. */
  void check() {
    double delay = adversity.nemesisDelaySeconds();
    require(
        adversity.nemeses().isEmpty() || delay < load.timeLimitSeconds(),
        "--nemesis-delay must be shorter than --time-limit");
    require(
        adversity.nemesisEndSeconds().orElse(Double.MAX_VALUE) > delay,
        "--nemesis-end must be later than --nemesis-delay");
    require(
        !adversity.isAdaptive()
            || demands.maxStallSeconds().isEmpty() && demands.maxStaleSeconds().isEmpty(),
        "--max-stall and --max-stale need --nemesis-timing random, because the other timings never leave the network stable");
    require(
        nodes.containsAll(adversity.neverKilled()),
        "--never-kill must list nodes of the cluster: %s",
        String.join(", ", nodes));
    require(
        maxDownOrMinority() >= 1 && maxDownOrMinority() <= nodes.size(),
        "--max-down must be from 1 to " + nodes.size() + ", the number of nodes");
  }

  /**
   * Returns a copy with some options changed, for example {@code --max-stale 3}.
   *
   * @throws IllegalArgumentException if an option is invalid
   */
  public TestOptions with(String options) {
    return Settings.parse(options).applyTo(this);
  }

  private <T> TestOptions with(Setting<T> setting, T value) {
    return Settings.NONE.with(setting, value).applyTo(this);
  }

  /**
   * Returns how many nodes may be down at once. The default is a minority. A cluster of fewer than
   * three nodes has no minority, so all of its nodes may be down, as on Maelstrom.
   */
  public int maxDownOrMinority() {
    return adversity.maxDown.orElse(nodes.size() < 3 ? nodes.size() : (nodes.size() - 1) / 2);
  }

  public TestOptions withSeed(long other) {
    return new TestOptions(workload, nodes, load, adversity, data, demands, other);
  }

  public TestOptions withNodes(List<String> others) {
    return new TestOptions(workload, List.copyOf(others), load, adversity, data, demands, seed);
  }

  public TestOptions withLoad(Load other) {
    return new TestOptions(workload, nodes, other, adversity, data, demands, seed);
  }

  public TestOptions withAdversity(Adversity other) {
    return new TestOptions(workload, nodes, load, other, data, demands, seed);
  }

  public TestOptions withData(Data other) {
    return new TestOptions(workload, nodes, load, adversity, other, demands, seed);
  }

  public TestOptions withDemands(Demands other) {
    return new TestOptions(workload, nodes, load, adversity, data, other, seed);
  }

  /** Returns a copy with a bound on the staleness of reads. */
  public TestOptions withMaxStale(double seconds) {
    return with(Setting.MAX_STALE, seconds);
  }

  public TestOptions withRules(RuleSet other) {
    return with(Setting.RULES, other);
  }

  /** Returns a copy that requires all operations to succeed. */
  public TestOptions withTotalAvailability() {
    return with(Setting.AVAILABILITY, 1);
  }

  public TestOptions withConsistencyModels(List<String> models) {
    return with(Setting.MODELS, List.copyOf(models));
  }
}
