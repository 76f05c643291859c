package glomers.bench.workload;

import glomers.bench.options.TestOptions;
import glomers.bench.text.PlainText;
import glomers.bench.workload.AdditionWorkload.Dialect;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The registry of workloads. */
public final class Workloads {

  /** A workload's factory, and the functions that its clients invoke. */
  private record Kind(Function<TestOptions, Workload> create, Set<String> functions) {}

  /**
   * The map is replaced, not modified, on each registration, because other threads may be running
   * tests.
   */
  private static volatile Map<String, Kind> byName = Map.of();

  static {
    register("echo", EchoWorkload::new, "echo");
    register("unique-ids", options -> new UniqueIdsWorkload(), "generate");
    register("broadcast", addition(AdditionWorkload.BROADCAST), "broadcast", "read");
    register("g-counter", addition(AdditionWorkload.COUNTER), "add", "read");
    register("pn-counter", addition(AdditionWorkload.COUNTER), "add", "read");
    register("g-set", addition(AdditionWorkload.SET), "add", "read");
    register("lin-kv", LinKvWorkload::new, "read", "write", "cas");
    register("kafka", KafkaWorkload::new, "send", "poll", "assign", "crash");
    register("txn-rw-register", options -> new TxnWorkload(options, "w"), "txn");
    register("txn-list-append", options -> new TxnWorkload(options, "append"), "txn");
  }

  private Workloads() {}

  /**
   * Adds a workload, which options and plans can then select by its name.
   *
   * @param create creates the workload for one run
   * @param functions the names of the operations that its clients invoke
   * @throws IllegalArgumentException if the name is taken
   */
  public static synchronized void register(
      String name, Function<TestOptions, Workload> create, String... functions) {
    Map<String, Kind> more = new LinkedHashMap<>(byName);
    if (more.put(name, new Kind(create, Set.of(functions))) != null) {
      throw new IllegalArgumentException("a workload named '" + name + "' is already registered");
    }
    byName = more;
  }

  private static Function<TestOptions, Workload> addition(Dialect dialect) {
    return options -> new AdditionWorkload(dialect, options);
  }

  public static Set<String> names() {
    return Collections.unmodifiableSet(byName.keySet());
  }

  public static Set<String> functions(String workload) {
    return byName.get(workload).functions();
  }

  /**
   * Returns the unit of concurrency: the number of clients must be a multiple of it. {@code lin-kv}
   * needs a group of 2n clients per key, where n is the number of nodes.
   */
  public static int concurrencyUnit(String workload, int nodes) {
    return WorkloadKind.named(workload) == WorkloadKind.LIN_KV ? LinKvWorkload.groupSize(nodes) : 1;
  }

  /**
   * Creates the workload that the options select, for one run.
   *
   * @throws IllegalArgumentException if the name is unknown
   */
  public static Workload create(TestOptions options) {
    if (!byName.containsKey(options.workload())) {
      throw new IllegalArgumentException(
          PlainText.format(
              "unknown workload '%s'; known: %s",
              options.workload(), String.join(", ", byName.keySet())));
    }
    return byName.get(options.workload()).create().apply(options);
  }
}
