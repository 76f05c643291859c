package glomers.bench.workload;

import glomers.bench.checker.Checker;
import glomers.bench.checker.linear.LinKvChecker;
import glomers.bench.client.Attempt;
import glomers.bench.client.Invocation;
import glomers.bench.client.ValueShape;
import glomers.bench.engine.Decisions;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import glomers.bench.options.TestOptions;
import glomers.bench.text.PlainText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A linearizable key-value store. In Maelstrom's notation, the inputs are {@code [key, null]} for
 * {@code read}, {@code [key, value]} for {@code write}, and {@code [key, [from, to]]} for {@code
 * cas}.
 */
final class LinKvWorkload implements Workload {

  private static final long SHORTEST_TIMEOUT_MILLIS = 1_000;

  /** A client's timeout, in multiples of the mean network latency. */
  private static final int LATENCIES_PER_TIMEOUT = 10;

  /**
   * The strict generator's client timeout, in fault intervals. It spans several elections, because
   * a late reply may reveal a bug.
   */
  private static final int FAULTS_PER_TIMEOUT = 8;

  private static final long LONGEST_STRICT_TIMEOUT_MILLIS = 60_000;

  private static final int VALUES = 5;
  private static final int MAX_PROCESSES_PER_KEY = 20;

  private final TestOptions options;
  private final Padding padding;
  private final int concurrency;
  private final int groupSize;
  private final int[] keys;
  private final int[] newProcesses;
  private int nextKey;

  /** The strict generator; empty if Maelstrom's generator is used. */
  private final Optional<CasChains> chains;

  LinKvWorkload(TestOptions options) {
    this.options = options;
    this.concurrency = options.load().concurrency();
    this.groupSize = groupSize(options.nodes().size());
    this.keys = IntStream.range(0, concurrency).toArray(); // one per group would suffice
    this.newProcesses = new int[concurrency];
    this.nextKey = concurrency / groupSize;
    this.padding = new Padding(options.data().valueBytes());
    this.chains = Optional.of(options.data()).filter(StrictValues::areWanted).map(CasChains::new);
  }

  static int groupSize(int nodes) {
    return 2 * nodes;
  }

  @Override
  public boolean keepsClients() {
    return true;
  }

  /**
   * Generates operations like Jepsen's {@code linearizable-register}. Workers form groups of two
   * per node, and each group uses its own key. Half of a group only reads; the rest issue one write
   * per two compare-and-sets, with values from 0 to 4.
   *
   * @throws IllegalArgumentException if the workers cannot be divided into whole groups
   */
  @Override
  public Invocation next(long elapsedNanos, int worker, RandomGenerator random) {
    if (chains.isPresent()) {
      return chains.get().next(random);
    }
    if (concurrency % groupSize != 0) {
      throw new IllegalArgumentException(
          PlainText.format(
              "lin-kv with %d nodes needs a multiple of %d clients, not %d",
              options.nodes().size(), groupSize, concurrency));
    }
    JsonNode key = Json.number(keys[worker / groupSize]);
    if (worker % groupSize < groupSize / 2) {
      return read(key);
    }
    return random.nextInt(3) == 0
        ? invocation("write", key, value(random))
        : invocation("cas", key, Json.array().add(value(random)).add(value(random)));
  }

  /**
   * Moves a group to the next key once so many processes have used its current key that checking
   * would become slow. Each operation with an unknown outcome adds a process.
   */
  @Override
  public void completed(Operation operation) {
    chains.ifPresent(strict -> strict.completed(operation));
    int group = operation.process() % concurrency / groupSize;
    if (operation.outcome() == Outcome.INFO
        && ++newProcesses[group] > Math.max(0, MAX_PROCESSES_PER_KEY - groupSize)) {
      keys[group] = nextKey++;
      newProcesses[group] = 0;
    }
  }

  private static JsonNode value(RandomGenerator random) {
    return Json.number(random.nextInt(VALUES));
  }

  static Invocation read(JsonNode key) {
    return invocation("read", key, Json.nothing());
  }

  static Invocation invocation(String function, JsonNode key, JsonNode asked) {
    return new Invocation(function, Json.array().add(key).add(asked));
  }

  @Override
  public Map<String, ValueShape> inputs() {
    ValueShape pair = ValueShape.tuple(ValueShape.ANY, ValueShape.ANY);
    return Map.of(
        "read",
        new ValueShape("[key, null]", input -> input.has(0)),
        "write",
        pair.describedAs("[key, value]"),
        "cas",
        ValueShape.tuple(ValueShape.ANY, pair).describedAs("[key, [from, to]]"));
  }

  @Override
  public void invoke(Invocation invocation, Attempt attempt) {
    JsonNode key = invocation.input().get(0);
    JsonNode asked = invocation.input().get(1);
    if (invocation.function().equals("read")) {
      attempt.call(
          Json.request("read").set("key", key),
          Map.of("value", ValueShape.ANY),
          reply -> attempt.ok(Json.array().add(key).add(padding.plain(reply.get("value")))));
      return;
    }

    ObjectNode change =
        invocation.function().equals("write")
            ? Json.request("write").set("key", key).set("value", padding.padded(asked))
            : Json.request("cas")
                .set("key", key)
                .set("from", padding.padded(asked.get(0)))
                .set("to", padding.padded(asked.get(1)));
    attempt.call(change, Map.of(), _ -> attempt.ok(invocation.input()));
  }

  @Override
  public boolean isIdempotent(String function) {
    return function.equals("read");
  }

  @Override
  public Duration callTimeout() {
    long slow = LATENCIES_PER_TIMEOUT * options.adversity().latency().meanMillis();
    if (chains.isPresent() && options.adversity().isAdaptive()) {
      double intervalMillis = 1_000 * options.adversity().nemesisIntervalSeconds();
      slow =
          Math.max(
              slow,
              (long) Math.min(FAULTS_PER_TIMEOUT * intervalMillis, LONGEST_STRICT_TIMEOUT_MILLIS));
    }
    return Duration.ofMillis(Math.max(SHORTEST_TIMEOUT_MILLIS, slow));
  }

  @Override
  public Optional<FinalPhase> finalPhase(Decisions decisions) {
    return chains.map(strict -> strict.finalReads(options.nodes().size()));
  }

  @Override
  public boolean isFinalPhaseMaelstroms() {
    return chains.isEmpty();
  }

  /**
   * Returns false for the strict generator, whose final reads are allowed to fail and therefore
   * need not wait for a full recovery.
   */
  @Override
  public boolean expectsRestBeforeFinalPhase() {
    return chains.isEmpty();
  }

  @Override
  public List<Invocation> recoveryProbes(long unused) {
    JsonNode key = Json.number(unused);
    JsonNode value = Json.number(1);
    // The cas leaves the value unchanged, so that a retry succeeds too.
    return List.of(
        invocation("write", key, value),
        read(key),
        invocation("cas", key, Json.array().add(value).add(value)));
  }

  @Override
  public Checker checker(Deaths excuses) {
    return new LinKvChecker();
  }
}
