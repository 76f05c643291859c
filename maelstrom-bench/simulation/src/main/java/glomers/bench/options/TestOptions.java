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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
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

  /** The client load. Worker i sends its requests to node i modulo the cluster size. */
  public record Load(
      @Flag(value = "--concurrency", label = "NUM", preset = "1n", isPositive = true)
          int concurrency,
      @Flag(value = "--time-limit", label = "SECONDS", preset = "60", isPositive = true)
          long timeLimitSeconds,
      @Flag(value = "--rate", label = "RATE", preset = "5") double rate,
      @Flag(value = "--recovery", label = "SECONDS", preset = "10") double recoverySeconds,
      @Flag(value = "--idle", label = "SECONDS", preset = "0") double idleSeconds,
      @Flag(value = "--patience", label = "SECONDS", isPositive = true)
          OptionalDouble patienceSeconds) {

    /** Clients that never rest, and ask one node alone. */
    public Load(int concurrency, long timeLimitSeconds, double rate, double recoverySeconds) {
      this(concurrency, timeLimitSeconds, rate, recoverySeconds, 0, OptionalDouble.empty());
    }
  }

  /**
   * The faults to inject.
   *
   * @param maxDown how many nodes may be killed or paused at once; a minority if empty. If all
   *     nodes may, each fault selects as many as on Maelstrom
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
      @Flag(value = "--nemesis-timing", label = "TIMING", preset = "random") NemesisTiming timing) {

    /** A network without latency, on which nothing goes wrong. */
    public static final Adversity NONE = Flags.read(Adversity.class, Map.of());

    /** Creates faults with random timing. */
    public Adversity(
        Latency latency,
        LinkFaults linkFaults,
        Set<NemesisKind> nemeses,
        double nemesisIntervalSeconds,
        double nemesisDelaySeconds,
        OptionalDouble nemesisEndSeconds,
        OptionalInt maxDown,
        Durability durability) {
      this(
          latency,
          linkFaults,
          nemeses,
          nemesisIntervalSeconds,
          nemesisDelaySeconds,
          nemesisEndSeconds,
          maxDown,
          durability,
          NemesisTiming.RANDOM);
    }

    /** Faults from the beginning to the end, which take along nothing that was acknowledged. */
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
          Durability.CLUSTER);
    }

    /** Whether nodes may end, and start again without what they had in memory. */
    public boolean hasDeaths() {
      return nemeses.stream().anyMatch(NemesisKind::takesMemory);
    }

    /** Returns whether faults are aimed at what the nodes do. */
    @JsonIgnore
    public boolean isAdaptive() {
      return timing == NemesisTiming.ADAPTIVE;
    }

    /** The same, with the nodes left alone for a while at the start. */
    public Adversity withNemesisDelay(double seconds) {
      return Flags.with(this, Map.of("--nemesis-delay", "" + seconds));
    }

    public Adversity withLatency(Latency other) {
      return Flags.with(
          this,
          Map.of(
              "--latency", "" + other.meanMillis(), "--latency-dist", label(other.distribution())));
    }

    public Adversity withNemeses(Set<NemesisKind> others) {
      return Flags.with(this, Map.of("--nemesis", Flags.text(others)));
    }

    public Adversity withMaxDown(int nodes) {
      return Flags.with(this, Map.of("--max-down", "" + nodes));
    }

    public Adversity withDurability(Durability other) {
      return Flags.with(this, Map.of("--durability", label(other)));
    }
  }

  /** What clients read and write; each workload looks at what concerns it. */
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
    public static final Data DEFAULTS = Flags.read(Data.class, Map.of());

    /** Creates options for Maelstrom's generator. */
    public Data(
        String topology,
        OptionalInt keyCount,
        int maxTxnLength,
        int maxWritesPerKey,
        int valueBytes) {
      this(topology, keyCount, maxTxnLength, maxWritesPerKey, valueBytes, Generator.MAELSTROM);
    }

    public Data withValueBytes(int bytes) {
      return Flags.with(this, Map.of("--value-bytes", "" + bytes));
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
      @Flag(value = "--rules", label = "RULES", preset = "all") RuleSet rules) {

    /** Maelstrom's defaults: nothing but strict transactions. */
    public static final Demands DEFAULTS = Flags.read(Demands.class, Map.of());

    /** Both demands in one, judged by these rules: what keeps it keeps either. */
    public Demands and(Demands other) {
      return new Demands(
          Stream.concat(consistencyModels.stream(), other.consistencyModels.stream())
              .distinct()
              .toList(),
          // 0 demands less than none: all operations of a kind may fail then.
          both(okFraction, other.okFraction).filter(each -> each > 0).max(),
          both(maxStallSeconds, other.maxStallSeconds).min(),
          both(maxStaleSeconds, other.maxStaleSeconds).min(),
          rules);
    }

    private static DoubleStream both(OptionalDouble one, OptionalDouble other) {
      return DoubleStream.concat(one.stream(), other.stream());
    }
  }

  /** How clients choose their operations. */
  public enum Generator {
    /** Generates the same operations as Maelstrom. */
    MAELSTROM,
    /**
     * Generates operations in which no later operation and no coincidence of values hides a bug.
     */
    STRICT
  }

  /** When faults begin. */
  public enum NemesisTiming {
    /** At random times, as on Maelstrom. */
    RANDOM,
    /** In reaction to what the nodes do, for example when a node starts an election. */
    ADAPTIVE
  }

  public enum NemesisKind {
    /** Nodes are cut from nodes. */
    PARTITION,
    /** Nodes die and start again. */
    KILL,
    /** Nodes stop and go on. */
    PAUSE,
    /** Nodes are cut from nodes that still hear them. */
    ONE_WAY,
    /** Nodes' disks are full, or fail. Nodes that have to write end, and start again later. */
    DISK,
    /** Nodes' clocks are skewed, jump or drift. */
    CLOCK;

    /** What stands in a schedule: all partitions are of one kind, for there is one at a time. */
    public NemesisKind scheduled() {
      return this == ONE_WAY ? PARTITION : this;
    }

    /** Whether nodes may be down for it, of which there are never more than allowed. */
    public boolean takesNodesDown() {
      return this == KILL || this == PAUSE || this == DISK;
    }

    /** Whether such nodes have lost what was in their memory when they are up again. */
    public boolean takesMemory() {
      return this == KILL || this == DISK;
    }
  }

  /** How many nodes there are, named n0, n1 and so on: another way to name them. */
  private record NodeCount(
      @Flag(value = "--node-count", label = "NUM", isPositive = true) int nodes) {}

  /** All that {@link #read} knows. */
  public static List<Flag> flags() {
    return Stream.of(NodeCount.class, TestOptions.class)
        .flatMap(type -> Flags.of(type).stream())
        .toList();
  }

  /** A test of the given workload with Maelstrom's defaults and as many workers as nodes. */
  public static TestOptions defaults(String workload, int nodeCount) {
    return read(Map.of("--workload", workload, "--node-count", "" + nodeCount));
  }

  /**
   * A test as people write it.
   *
   * @param options their values by their names; for the others Maelstrom's defaults
   * @throws IllegalArgumentException if one makes no sense, with a sentence
   */
  public static TestOptions read(Map<String, String> options) {
    Map<String, String> all = new HashMap<>(options);
    all.putIfAbsent("--concurrency", "1n");
    TestOptions read = Flags.read(TestOptions.class, inFull(all, 5));
    read.check();
    return read;
  }

  /** Checks the options that depend on each other. */
  private void check() {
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
        "--max-stall and --max-stale need --nemesis-timing random, because adaptive faults never leave the network stable");
    require(
        maxDownOrMinority() >= 1 && maxDownOrMinority() <= nodes.size(),
        "--max-down must be from 1 to " + nodes.size() + ", the number of nodes");
  }

  /**
   * The same test with other values for some options, for example {@code --max-stale 3}.
   *
   * @throws IllegalArgumentException if one makes no sense, with a sentence
   */
  public TestOptions with(String options) {
    return Flags.with(this, inFull(Flags.split(options), nodes.size()));
  }

  /** Options without words that stand for numbers. */
  private static Map<String, String> inFull(Map<String, String> options, int formerNodes) {
    Map<String, String> full = new HashMap<>(options);
    if (full.containsKey("--node-count")) {
      String count = full.remove("--node-count");
      int nodes = Flags.read(NodeCount.class, Map.of("--node-count", count)).nodes();
      full.put(
          "--nodes",
          IntStream.range(0, nodes).mapToObj(i -> "n" + i).collect(Collectors.joining(",")));
    }
    int nodes = full.containsKey("--nodes") ? full.get("--nodes").split(",").length : formerNodes;
    full.computeIfPresent("--concurrency", (name, text) -> number(text, nodes));
    full.computeIfPresent("--max-down", (name, text) -> text.equals("all") ? "" + nodes : text);
    full.computeIfPresent("--availability", (name, text) -> text.equals("total") ? "1" : text);
    return full;
  }

  /** A number of clients, which may be one for each node such as {@code 2n}. */
  private static String number(String clients, int nodes) {
    return clients.matches("\\d{1,6}n")
        ? "" + Long.parseLong(clients.substring(0, clients.length() - 1)) * nodes
        : clients;
  }

  /** How many nodes may be down at once. Where there is no minority it is all, as on Maelstrom. */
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

  /** The same with a limit to how long reads may stay behind. */
  public TestOptions withMaxStale(double seconds) {
    return with("--max-stale " + seconds);
  }

  public TestOptions withRules(RuleSet other) {
    return with("--rules " + label(other));
  }

  /** The same with all operations required to succeed. */
  public TestOptions withTotalAvailability() {
    return with("--availability total");
  }

  public TestOptions withConsistencyModels(List<String> models) {
    return with("--consistency-models " + String.join(",", models));
  }
}
