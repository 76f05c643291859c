package glomers.bench.workload;

import static glomers.bench.client.ValueShape.ANY;
import static glomers.bench.client.ValueShape.INTEGER;
import static glomers.bench.client.ValueShape.listOf;

import glomers.bench.checker.Checker;
import glomers.bench.checker.CounterChecker;
import glomers.bench.checker.SetChecker;
import glomers.bench.checker.SetChecker.Addition;
import glomers.bench.checker.stale.Freshness;
import glomers.bench.checker.stale.StaleSumChecker;
import glomers.bench.checker.stale.StaleValueChecker;
import glomers.bench.client.Attempt;
import glomers.bench.client.Invocation;
import glomers.bench.client.ValueShape;
import glomers.bench.engine.Decisions;
import glomers.bench.history.Deaths;
import glomers.bench.json.Json;
import glomers.bench.options.TestOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import tools.jackson.databind.node.ObjectNode;

/**
 * A workload in which clients add at any node and read the accumulated state. The state is a
 * grow-only set ({@code broadcast} and {@code g-set}) or a counter.
 */
final class AdditionWorkload implements Workload {

  /**
   * The message format of such a workload.
   *
   * @param add the message type that adds a value
   * @param added the key of the added value
   * @param all the key of the result in a read's reply
   */
  record Dialect(String add, String added, String all, ValueShape shape) {}

  /** Challenge 3: a value sent to one node must reach all nodes. Setup suggests a topology. */
  static final Dialect BROADCAST = new Dialect("broadcast", "message", "messages", listOf(ANY));

  static final Dialect SET = new Dialect("add", "element", "value", listOf(ANY));

  /** Challenge 4: a counter, which only grows unless it is a {@code pn-counter}. */
  static final Dialect COUNTER = new Dialect("add", "delta", "value", INTEGER);

  private static final int MIN_DELTA = -5;
  private static final int DELTAS = 10;

  /**
   * The largest delta of the strict generator. Its deltas are never 0 and seldom equal, so a lost
   * addition changes the sum, and a duplicated addition does not compensate for it. With larger
   * deltas, operations with unknown outcomes would allow too many possible sums to check.
   */
  private static final int MAX_STRICT_DELTA = 1_000;

  private static final Invocation READ = new Invocation("read", Json.nothing());

  private final Dialect dialect;
  private final TestOptions options;
  private final Padding padding;
  private final boolean hasDecrements;
  private final StrictValues strictValues = new StrictValues();
  private long nextElement;

  AdditionWorkload(Dialect dialect, TestOptions options) {
    this.dialect = dialect;
    this.options = options;
    this.hasDecrements = WorkloadKind.of(options) == WorkloadKind.PN_COUNTER;
    this.padding = new Padding(dialect == COUNTER ? 0 : options.data().valueBytes());
  }

  @Override
  public List<ObjectNode> setupCalls() {
    if (dialect != BROADCAST) {
      return List.of();
    }
    var topology = Json.tree(Topologies.neighbours(options.data().topology(), options.nodes()));
    return List.of(Json.request("topology").set("topology", topology));
  }

  @Override
  public Invocation next(long elapsedNanos, int worker, RandomGenerator random) {
    boolean isStrict = StrictValues.areWanted(options.data());
    if (dialect != COUNTER) {
      return random.nextBoolean() ? add(isStrict ? strictValues.next() : nextElement++) : READ;
    }
    while (!random.nextBoolean()) {
      int delta = MIN_DELTA + random.nextInt(DELTAS);
      // As on Maelstrom, a grow-only counter skips decrements, so a third of the operations are
      // additions.
      if (hasDecrements || delta >= 0) {
        return add(
            !isStrict ? delta : (delta < 0 ? -1 : 1) * random.nextLong(1, MAX_STRICT_DELTA + 1));
      }
    }
    return READ;
  }

  private Invocation add(long value) {
    return new Invocation(dialect.add, Json.number(value));
  }

  @Override
  public Map<String, ValueShape> inputs() {
    return Map.of(dialect.add, dialect == COUNTER ? INTEGER : ValueShape.NOT_NULL, "read", ANY);
  }

  @Override
  public void invoke(Invocation invocation, Attempt attempt) {
    if (invocation.function().equals(dialect.add)) {
      ObjectNode add =
          Json.request(dialect.add).set(dialect.added, padding.padded(invocation.input()));
      attempt.call(add, Map.of(), _ -> attempt.ok(invocation.input()));
    } else {
      attempt.call(
          Json.request("read"),
          Map.of(dialect.all, dialect.shape),
          reply -> attempt.ok(padding.plain(reply.get(dialect.all))));
    }
  }

  @Override
  public boolean isIdempotent(String function) {
    return dialect == BROADCAST && function.equals("read");
  }

  /**
   * Returns true only for {@code broadcast}. Maelstrom's clients for {@code add} treat every error
   * as an unknown outcome.
   */
  @Override
  public boolean trustsDefiniteErrors() {
    return dialect == BROADCAST;
  }

  @Override
  public Set<String> lagAnomalies() {
    return dialect == COUNTER
        ? Set.of("wrong-sum", "nodes-disagree")
        : Set.of("lost", "incomplete-node");
  }

  @Override
  public Optional<FinalPhase> finalPhase(Decisions decisions) {
    return Optional.of(FinalPhase.ofReads(List.of(READ), Integer.MAX_VALUE, dialect == COUNTER));
  }

  @Override
  public List<Invocation> recoveryProbes(long unused) {
    return List.of(add(dialect == COUNTER ? 1 : unused), READ);
  }

  @Override
  public Checker checker(Deaths excuses) {
    if (dialect == COUNTER) {
      return new CounterChecker(options.nodes(), hasDecrements, excuses);
    }
    Addition addition = dialect == BROADCAST ? Addition.BROADCAST : Addition.ADD;
    boolean nodesKeepTheirMemory = !options.adversity().hasDeaths();
    return new SetChecker(addition, options.nodes(), nodesKeepTheirMemory, excuses);
  }

  @Override
  public Optional<Checker> staleChecker(Freshness freshness) {
    return Optional.of(
        dialect == COUNTER ? new StaleSumChecker(freshness) : new StaleValueChecker(freshness));
  }
}
