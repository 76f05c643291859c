package glomers.bench.workload;

import glomers.bench.options.TestOptions;
import glomers.bench.workload.AdditionWorkload.Dialect;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The workloads that there are. */
public final class Workloads {

  /** What makes one for a run, and what its clients ask. */
  private record Kind(Function<TestOptions, Workload> create, Set<String> functions) {}

  private static final Map<String, Kind> BY_NAME = new LinkedHashMap<>();

  static {
    add("echo", EchoWorkload::new, "echo");
    add("unique-ids", options -> new UniqueIdsWorkload(), "generate");
    add("broadcast", addition(AdditionWorkload.BROADCAST), "broadcast", "read");
    add("g-counter", addition(AdditionWorkload.COUNTER), "add", "read");
    add("pn-counter", addition(AdditionWorkload.COUNTER), "add", "read");
    add("g-set", addition(AdditionWorkload.SET), "add", "read");
    add("lin-kv", LinKvWorkload::new, "read", "write", "cas");
    add("kafka", KafkaWorkload::new, "send", "poll", "assign", "crash");
    add("txn-rw-register", options -> new TxnWorkload(options, "w"), "txn");
    add("txn-list-append", options -> new TxnWorkload(options, "append"), "txn");
  }

  private Workloads() {}

  private static void add(
      String name, Function<TestOptions, Workload> create, String... functions) {
    BY_NAME.put(name, new Kind(create, Set.of(functions)));
  }

  private static Function<TestOptions, Workload> addition(Dialect dialect) {
    return options -> new AdditionWorkload(dialect, options);
  }

  public static Set<String> names() {
    return Collections.unmodifiableSet(BY_NAME.keySet());
  }

  public static Set<String> functions(String workload) {
    return BY_NAME.get(workload).functions();
  }

  /**
   * Of what the concurrency has to be a multiple: {@code lin-kv} has a group of two clients for
   * each node work on a key.
   */
  public static int concurrencyUnit(String workload, int nodes) {
    return workload.equals("lin-kv") ? LinKvWorkload.groupSize(nodes) : 1;
  }

  /**
   * The workload that the options name, for one run.
   *
   * @throws IllegalArgumentException if there is none of that name
   */
  public static Workload create(TestOptions options) {
    if (!BY_NAME.containsKey(options.workload())) {
      throw new IllegalArgumentException(
          "unknown workload '%s'; known: %s"
              .formatted(options.workload(), String.join(", ", BY_NAME.keySet())));
    }
    return BY_NAME.get(options.workload()).create().apply(options);
  }
}
