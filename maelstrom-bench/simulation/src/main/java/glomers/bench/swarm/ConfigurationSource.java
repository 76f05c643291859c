package glomers.bench.swarm;

import glomers.bench.engine.Chance;
import glomers.bench.node.ProgramSource;
import glomers.bench.workload.Workloads;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Draws a configuration for each seed: how many nodes, what clients ask, what goes wrong and when.
 * Each fault is in or out by itself, with its own intensity, since what one fault does another may
 * hide. Whatever the program promises to survive may be drawn, and it is held to nothing else.
 *
 * <p>A seed draws the same however often and in whatever order it is asked for. What is given
 * beforehand is not drawn, and changes no other draw, though it may change what is possible.
 *
 * @param given options of {@code test} that are not to be drawn
 * @param givenArguments options of the node that are not to be drawn, each followed by its value
 */
public record ConfigurationSource(
    String workload,
    ProgramSource program,
    Map<String, String> given,
    List<String> givenArguments) {

  /** Of each hundred seeds 9 have one node, 13 have two, and so on up to nine nodes; one has 25. */
  private static final List<Integer> NODE_COUNTS = new ArrayList<>();

  static {
    for (int seeds : new int[] {9, 13, 25, 11, 20, 7, 6, 4, 4}) {
      int nodes = NODE_COUNTS.isEmpty() ? 1 : NODE_COUNTS.getLast() + 1;
      NODE_COUNTS.addAll(Collections.nCopies(seeds, nodes));
    }
    NODE_COUNTS.add(25);
  }

  private static final List<String> TOPOLOGIES =
      List.of("grid", "line", "tree", "tree2", "tree3", "tree4", "total");
  private static final List<String> DISTRIBUTIONS = List.of("constant", "uniform", "exponential");

  /** Numbers that every test has: how large they are tells tests apart. */
  private static final Set<String> ALWAYS_SET =
      Set.of("--node-count", "--concurrency", "--rate", "--time-limit");

  /** The node's option that says how much news goes into one message. */
  private static final String MAX_MESSAGE = "--max-message-bytes";

  private static final long KILOBYTE = 1_000;
  private static final long MEGABYTE = 1_000 * KILOBYTE;

  /** What a seed costs grows faster than these, where an answer holds what came before. */
  private static final int MAX_ANSWERED_OPERATIONS = 2_000;

  /** How much later than promised messages may be for nodes that answer without one another. */
  private static final int LATE = 5;

  /** How many clients there are then, and how often they ask. */
  private static final int LATE_RATE = 10;

  /** How long news in many parts may take, each of which waits for the one before. */
  private static final int LATE_RECOVERY_SECONDS = 100;

  /** What a period of a promised span grows by, for each unit of the network's mean latency. */
  private static final int LATENCIES_PER_SPAN = 30;

  public Configuration draw(long seed) {
    return new Drawing(seed).draw();
  }

  private final class Drawing {

    private final long seed;
    private final Chance chance;
    private final List<String> arguments;
    private final Promises promises;

    /**
     * Whether dead nodes are heard late: messages are slow, news come in parts, and their senders
     * are killed and started again meanwhile. By itself each of the three seldom does harm.
     */
    private final boolean isDeadHeardLate;

    private final Map<String, String> options = new LinkedHashMap<>();

    /** Whether each read answers with all that was ever added. */
    private final boolean isSet = workload.equals("broadcast") || workload.equals("g-set");

    private int nodes;
    private double latencyMillis;
    private long valueBytes;

    Drawing(long seed) {
      this.seed = seed;
      this.chance = new Chance(seed);
      this.isDeadHeardLate =
          program.promises(givenArguments).survives(Hardship.KILL)
              && happens("the dead are heard late", 0.1);
      this.arguments = arguments();
      this.promises = program.promises(arguments);
      options.put("--workload", workload);
      options.putAll(given);
    }

    Configuration draw() {
      nodes = (int) set("--node-count", oneOf("nodes", NODE_COUNTS));
      data();
      network();
      double seconds = load();
      faults(seconds);
      demands();
      return new Configuration(seed, options, arguments);
    }

    // ------------------------------------------------------------------------------------- chance

    /**
     * Whether something is to be, with the given probability. Like all draws it has a name and a
     * source of its own, so that none shifts another.
     */
    private boolean happens(String name, double probability) {
      return chance.source("swarm: whether " + name).nextDouble() < probability;
    }

    /** A number whose logarithm is evenly distributed, to two digits. */
    private double magnitude(String name, double min, double max) {
      double even = chance.source("swarm: magnitude of " + name).nextDouble();
      return rounded(min * Math.pow(max / min, even), 2).doubleValue();
    }

    /** A whole number whose logarithm is evenly distributed, both ends included. */
    private long count(String name, long min, long max) {
      double even = chance.source("swarm: count of " + name).nextDouble();
      double drawn = (min + 1) * Math.pow((max + 2.0) / (min + 1), even) - 1;
      return Math.clamp((long) drawn, min, max);
    }

    /** One of some values, each as likely as the others. */
    private <T> T oneOf(String name, List<T> values) {
      return values.get(chance.source("swarm: choice of " + name).nextInt(values.size()));
    }

    // ------------------------------------------------------------------------------------ options

    /** Gives an option its value, unless it has one, and says which it has. */
    private String set(String name, String value) {
      options.putIfAbsent(name, value);
      return options.get(name);
    }

    private double set(String name, double value) {
      return Double.parseDouble(set(name, rounded(value, 3).stripTrailingZeros().toPlainString()));
    }

    private static BigDecimal rounded(double number, int digits) {
      return new BigDecimal(number).round(new MathContext(digits, RoundingMode.HALF_UP));
    }

    private long set(String name, long value) {
      return Long.parseLong(set(name, "" + value));
    }

    private List<String> arguments() {
      List<String> drawn = new ArrayList<>(givenArguments);
      for (Tunable tunable : program.tunables()) {
        String name = tunable.name();
        boolean isInParts = isDeadHeardLate && name.equals(MAX_MESSAGE);
        if (!drawn.contains(name) && (isInParts || happens(name, 0.3))) {
          drawn.add(name);
          drawn.add(
              switch (tunable) {
                case Tunable.Number(_, long min, long max) ->
                    "" + (isInParts ? min : count(name, min, max));
                case Tunable.Choice(_, List<String> values) -> oneOf(name, values);
              });
        }
      }
      return List.copyOf(drawn);
    }

    private void data() {
      long drawnBytes = 0;
      if (isDeadHeardLate) {
        drawnBytes = 20 * KILOBYTE;
      } else if (happens("big values", 0.025)) {
        drawnBytes =
            happens("huge values", 0.5) ? MEGABYTE : count("value bytes", KILOBYTE, 20 * KILOBYTE);
      }
      if (drawnBytes > 0 && !workload.contains("counter") && !workload.equals("unique-ids")) {
        set("--value-bytes", drawnBytes);
      }
      valueBytes = Long.parseLong(options.getOrDefault("--value-bytes", "0"));
      switch (workload) {
        case "broadcast" -> set("--topology", oneOf("topology", TOPOLOGIES));
        case "kafka" -> keys();
        case "txn-rw-register", "txn-list-append" -> {
          keys();
          set("--max-txn-length", count("transaction length", 1, 8));
        }
        default -> {}
      }
    }

    private void keys() {
      if (isDeadHeardLate) { // some parts of news, and not hundreds
        set("--key-count", 12);
        set("--max-writes-per-key", 10_000);
      }
      set("--key-count", count("keys", 1, 50));
      set("--max-writes-per-key", oneOf("writes per key", List.of(1, 2, 4, 16, 100, 10_000)));
    }

    private void network() {
      long longest = promises.longestLatency().toMillis();
      if (nodes > 1 && isDeadHeardLate) {
        long late = promises.isTotallyAvailable() ? LATE * longest : longest;
        latencyMillis = Double.parseDouble(set("--latency", "" + late));
        set("--latency-dist", "exponential");
      } else if (nodes > 1 && happens("latency", 0.5)) {
        latencyMillis = Double.parseDouble(set("--latency", "" + count("latency", 1, longest)));
        set("--latency-dist", oneOf("latency's distribution", DISTRIBUTIONS));
      }
      if (happens("harm to messages", 0.6)) {
        probability("--loss", Hardship.LOSS, 0.3);
        probability("--duplicate", Hardship.DUPLICATION, 0.5);
        probability("--reorder", Hardship.REORDERING, 0.5);
      }
    }

    private void probability(String option, Hardship hardship, double max) {
      boolean matters = nodes > 1 || hardship == Hardship.REPETITION;
      if (matters && promises.survives(hardship) && happens(option, 0.4)) {
        set(option, magnitude(option, 0.001, max));
      }
    }

    /** How much clients ask, and for how many seconds. */
    private double load() {
      long most = mostOperations();
      double drawn = Math.min(most, magnitude("rate", 0.5, 1_000));
      long seconds = count("seconds", 2, 40);
      if (valueBytes > 0 && !isSet && happens("all bytes", 0.5)) {
        // At a rate of its own little is written, or all in a second in which nothing goes wrong.
        drawn = (double) Math.min(most, MAX_ANSWERED_OPERATIONS) / seconds;
      }
      if (isDeadHeardLate) {
        drawn = Math.max(drawn, LATE_RATE); // what meets a dead node is lost time
      }
      double rate = set("--rate", drawn);
      if (rate * seconds > most) {
        seconds = Math.max(1, (long) (most / rate));
      }
      seconds = set("--time-limit", Math.max(seconds, (long) givenDelaySeconds() + 1));
      long clients = isDeadHeardLate ? LATE_RATE : count("concurrency", 1, valueBytes > 0 ? 5 : 60);
      long unit = Workloads.concurrencyUnit(workload, nodes);
      set("--concurrency", "" + Math.ceilDiv(clients, unit) * unit);
      if (happens("idle stretches", 0.3)) {
        set("--idle", magnitude("idle stretches", 0.3, Math.max(0.4, seconds)));
      }
      double recovery = spanSeconds(promises.recovery());
      if (happens("long recovery", 0.2)) {
        recovery += count("recovery", 1, 60);
      }
      if (isDeadHeardLate) {
        recovery += LATE_RECOVERY_SECONDS;
      }
      set("--recovery", recovery);
      return seconds;
    }

    /** For how long nodes are left alone at the start, if that is not to be drawn. */
    private double givenDelaySeconds() {
      return Double.parseDouble(given.getOrDefault("--nemesis-delay", "0"));
    }

    /** What a seed may cost: what it costs grows with them, and more for long values. */
    private long mostOperations() {
      boolean isHistoryAnswered =
          isSet || Set.of("kafka", "txn-rw-register", "txn-list-append").contains(workload);
      long most = isHistoryAnswered ? count("operations", 10, MAX_ANSWERED_OPERATIONS) : 20_000;
      if (valueBytes == 0) {
        return most;
      }
      // A read of a set answers with all values, in one line of at most 16 MiB. Where an answer can
      // be shorter there are to be more of them: half of the operations bring one. Every node has
      // all of a log, so that it is as long as one line cannot hold where the nodes are few.
      long largestLogBytes = Math.clamp(160 / nodes, 8, 40) * MEGABYTE;
      return isSet
          ? Math.max(2, count("bytes", MEGABYTE, 12 * MEGABYTE) / valueBytes)
          : Math.max(2, 2 * count("bytes", 4 * MEGABYTE, largestLogBytes) / valueBytes);
    }

    private double spanSeconds(Duration promised) {
      return promised.toMillis() / 1e3 + LATENCIES_PER_SPAN * latencyMillis / 1e3;
    }

    private void faults(double seconds) {
      int mostDown =
          switch (promises.down()) {
            case MINORITY -> (nodes - 1) / 2;
            case ALL_BUT_ONE -> nodes - 1;
            case ALL -> nodes;
          };
      boolean isKilled = mostDown > 0 && isDeadHeardLate;
      boolean isHarmed = mostDown > 0 && (isKilled || happens("harm to nodes", 0.7));
      boolean hasDisk = arguments.contains(Journal.OPTION) && promises.survives(Hardship.KILL);
      Map<String, Boolean> isDrawn = new LinkedHashMap<>();
      isDrawn.put("partition", nodes > 1 && isIn(Hardship.PARTITION, 0.5));
      isDrawn.put("one-way", nodes > 1 && isIn(Hardship.ONE_WAY, 0.3));
      isDrawn.put("kill", isKilled || isHarmed && isIn(Hardship.KILL, 0.5));
      isDrawn.put("pause", isHarmed && isIn(Hardship.PAUSE, 0.4));
      isDrawn.put("disk", isHarmed && hasDisk && happens("disk", 0.4));
      isDrawn.values().removeIf(isIn -> !isIn);
      if (!isDrawn.isEmpty()) {
        set("--nemesis", String.join(",", isDrawn.keySet()));
      }
      if (!nemeses().isEmpty()) {
        schedule(seconds);
      }
      if (takesNodesDown()) {
        set("--max-down", count("nodes down", 1, Math.max(1, mostDown)));
      }
      if (hasKills() && promises.durability() == Durability.SURVIVORS) {
        // A killed node takes along what it knew of earlier requests, too: none comes twice.
        set("--durability", "survivors");
      } else {
        probability("--retry", Hardship.REPETITION, 0.5);
        if (nodes > 1 && isIn(Hardship.REPETITION_ELSEWHERE, 0.3)) {
          set("--patience", magnitude("patience", 0.01, 4));
        }
      }
    }

    private boolean isIn(Hardship hardship, double probability) {
      return promises.survives(hardship) && happens(hardship.name(), probability);
    }

    private String nemeses() {
      return options.getOrDefault("--nemesis", "");
    }

    private boolean hasKills() {
      return nemeses().contains("kill") || nemeses().contains("disk");
    }

    private boolean takesNodesDown() {
      return hasKills() || nemeses().contains("pause");
    }

    private void schedule(double seconds) {
      set("--nemesis-interval", magnitude("nemesis interval", 0.2, isDeadHeardLate ? 2 : 10));
      double delay = givenDelaySeconds();
      if (happens("first fault late", 0.3)) {
        delay = set("--nemesis-delay", seconds / 3);
      }
      if (happens("last fault early", 0.4)) {
        set("--nemesis-end", delay + (seconds - delay) * magnitude("last fault", 0.1, 0.9));
      }
    }

    /** What is demanded besides the workload's own rules. */
    private void demands() {
      boolean isTotal = promises.isTotallyAvailable() && !takesNodesDown();
      set("--availability", isTotal ? "total" : "0");
      List<String> models =
          hasKills() ? promises.consistencyModelsAfterKills() : promises.consistencyModels();
      if (!models.isEmpty()) {
        set("--consistency-models", String.join(",", models));
      }
      promises.stall().ifPresent(stall -> set("--max-stall", spanSeconds(stall)));
      // How often a message has to be sent until it arrives at last nobody can promise.
      boolean isPunctual = !options.containsKey("--loss") && !options.containsKey("--reorder");
      promises
          .staleness()
          .filter(unused -> isPunctual)
          .ifPresent(staleness -> set("--max-stale", spanSeconds(staleness)));
    }
  }

  /**
   * One test, as the options of {@code test} and the arguments of the node that make it.
   *
   * @param seed where all its chance comes from
   * @param options the options of {@code test}, each with its value
   * @param nodeArguments the node's own options, each followed by its value
   */
  public record Configuration(long seed, Map<String, String> options, List<String> nodeArguments) {

    /** What it has, for a table of what was covered, such as {@code --node-count 2 to 9}. */
    public List<String> features() {
      List<String> features = new ArrayList<>();
      options.forEach((name, value) ->
          Stream.of(value.split(",")).map(part -> feature(name, part)).forEach(features::add));
      nodeArguments.stream().filter(word -> word.startsWith("--")).forEach(features::add);
      return features;
    }

    private static String feature(String name, String value) {
      if (!value.matches("[0-9.]+")) {
        return name + " " + value;
      }
      if (!ALWAYS_SET.contains(name)) {
        return name;
      }
      String whole = value.replaceFirst("[.].*", "");
      int digits = whole.length();
      String least = digits == 1 ? "2" : "1" + "0".repeat(digits - 1);
      return name + (whole.matches("[01]") ? " 1" : " " + least + " to " + "9".repeat(digits));
    }

    /** The words that stand on the command line, the node's own behind {@code --}. */
    public List<String> words() {
      List<String> words = new ArrayList<>();
      options.forEach((name, value) -> Collections.addAll(words, name, value));
      words.add("--simulate");
      if (!nodeArguments.isEmpty()) {
        words.add("--");
        words.addAll(nodeArguments);
      }
      return words;
    }
  }
}
