package glomers.bench.options;

import glomers.bench.checker.RuleSet;
import glomers.bench.network.Latency;
import glomers.bench.options.TestOptions.Generator;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.options.TestOptions.NemesisTiming;
import glomers.bench.options.TestOptions.Severity;
import glomers.core.node.Promises.Durability;
import java.util.List;
import java.util.Set;

/**
 * The typed key of an option in {@link Settings}. The option itself is declared in {@link
 * TestOptions}.
 *
 * @param name the option's name on the command line
 */
public record Setting<T>(String name) {

  public static final Setting<String> WORKLOAD = new Setting<>("--workload");
  public static final Setting<Number> SEED = new Setting<>("--seed");
  public static final Setting<Number> NODE_COUNT = new Setting<>("--node-count");
  public static final Setting<List<String>> NODES = new Setting<>("--nodes");

  public static final Setting<Count> CONCURRENCY = new Setting<>("--concurrency");
  public static final Setting<Number> TIME_LIMIT = new Setting<>("--time-limit");
  public static final Setting<Number> RATE = new Setting<>("--rate");
  public static final Setting<Number> IDLE = new Setting<>("--idle");
  public static final Setting<Number> PATIENCE = new Setting<>("--patience");
  public static final Setting<Number> RECOVERY = new Setting<>("--recovery");
  public static final Setting<Number> RECOVERY_DEADLINE = new Setting<>("--recovery-deadline");

  public static final Setting<Number> LATENCY = new Setting<>("--latency");
  public static final Setting<Latency.Distribution> LATENCY_DIST = new Setting<>("--latency-dist");
  public static final Setting<Number> LOSS = new Setting<>("--loss");
  public static final Setting<Number> DUPLICATE = new Setting<>("--duplicate");
  public static final Setting<Number> REORDER = new Setting<>("--reorder");
  public static final Setting<Number> RETRY = new Setting<>("--retry");
  public static final Setting<Number> LATE_RETRIES = new Setting<>("--late-retries");
  public static final Setting<Number> SERVICE_DELAY = new Setting<>("--service-delay");

  public static final Setting<Set<NemesisKind>> NEMESIS = new Setting<>("--nemesis");
  public static final Setting<Number> NEMESIS_INTERVAL = new Setting<>("--nemesis-interval");
  public static final Setting<Number> NEMESIS_DELAY = new Setting<>("--nemesis-delay");
  public static final Setting<Number> NEMESIS_END = new Setting<>("--nemesis-end");
  public static final Setting<NemesisTiming> NEMESIS_TIMING = new Setting<>("--nemesis-timing");
  public static final Setting<Count> MAX_DOWN = new Setting<>("--max-down");
  public static final Setting<List<String>> NEVER_KILL = new Setting<>("--never-kill");
  public static final Setting<Number> CLOCK_TICK = new Setting<>("--clock-tick");
  public static final Setting<Durability> DURABILITY = new Setting<>("--durability");

  public static final Setting<String> TOPOLOGY = new Setting<>("--topology");
  public static final Setting<Number> KEY_COUNT = new Setting<>("--key-count");
  public static final Setting<Number> MAX_TXN_LENGTH = new Setting<>("--max-txn-length");
  public static final Setting<Number> MAX_WRITES_PER_KEY = new Setting<>("--max-writes-per-key");
  public static final Setting<Number> VALUE_BYTES = new Setting<>("--value-bytes");
  public static final Setting<Generator> GENERATOR = new Setting<>("--generator");

  public static final Setting<List<String>> MODELS = new Setting<>("--consistency-models");
  public static final Setting<Number> AVAILABILITY = new Setting<>("--availability");
  public static final Setting<Number> MAX_STALL = new Setting<>("--max-stall");
  public static final Setting<Number> MAX_STALE = new Setting<>("--max-stale");
  public static final Setting<RuleSet> RULES = new Setting<>("--rules");
  public static final Setting<Severity> EXCEPTIONS = new Setting<>("--exceptions");

  /** A number of clients or nodes, which may be a multiple of the cluster size. */
  public record Count(Number value, boolean isPerNode) {

    public static Count of(long value) {
      return new Count(value, false);
    }

    public static Count perNode(long value) {
      return new Count(value, true);
    }

    /** Returns the count in a cluster of the given size. */
    public Number among(int nodes) {
      return isPerNode ? value.longValue() * nodes : value;
    }
  }
}
