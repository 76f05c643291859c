package glomers.bench.workload;

import glomers.bench.checker.Checker;
import glomers.bench.checker.stale.Freshness;
import glomers.bench.checker.txn.StaleRegisterChecker;
import glomers.bench.checker.txn.TxnChecker;
import glomers.bench.client.Attempt;
import glomers.bench.client.Invocation;
import glomers.bench.client.ValueShape;
import glomers.bench.engine.Decisions;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.json.Json;
import glomers.bench.options.TestOptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Transactions over read-write registers (challenge 6) or append-only lists. Unlike Maelstrom, it
 * has a final phase, in which ordinary transactions read every used key from every node.
 */
final class TxnWorkload implements Workload {

  private static final int MAX_FINAL_READS_PER_TXN = 100;

  /**
   * A checker can order a register's versions only if a transaction reads the register before it
   * writes it. The strict generator therefore adds such reads, and leaves only one in this many
   * transactions with blind writes.
   */
  private static final int BLIND_WRITE_ODDS = 4;

  /** Half of the maximum line length. */
  private static final int MAX_FINAL_BYTES_PER_TXN = 8 << 20;

  private static final ValueShape ACCESSES =
      ValueShape.listOf(ValueShape.tuple(ValueShape.ANY, ValueShape.ANY, ValueShape.ANY));

  /** The micro-operation that updates a key: {@code w} for registers, {@code append} for lists. */
  private final String change;

  private final boolean hasLists;
  private final TestOptions options;
  private final TransactionSource source;
  private final Padding padding;
  private final Set<JsonNode> usedKeys = new LinkedHashSet<>();

  TxnWorkload(TestOptions options, String change) {
    this.change = change;
    this.hasLists = change.equals("append");
    this.options = options;
    this.padding = new Padding(options.data().valueBytes());
    this.source = new TransactionSource(options.data(), options.data().maxTxnLength());
  }

  @Override
  public boolean keepsClients() {
    return true;
  }

  @Override
  public Invocation next(long elapsedNanos, int worker, RandomGenerator random) {
    ArrayNode txn = Json.array();
    boolean readsFirst =
        !hasLists
            && StrictValues.areWanted(options.data())
            && random.nextInt(BLIND_WRITE_ODDS) != 0;
    Set<Long> accessed = new HashSet<>();
    for (TransactionSource.Access access : source.next(random)) {
      if (accessed.add(access.key()) && access.isWrite() && readsFirst) {
        txn.addArray().add("r").add(Json.number(access.key())).add(Json.nothing());
      }
      txn.addArray()
          .add(access.isWrite() ? change : "r")
          .add(Json.number(access.key()))
          .add(access.isWrite() ? Json.number(access.value()) : Json.nothing());
    }
    return new Invocation("txn", txn);
  }

  @Override
  public Map<String, ValueShape> inputs() {
    return Map.of(
        "txn",
        new ValueShape(
            "a list of [\"r\", key, null] and [\"" + change + "\", key, value]",
            input -> input.isArray() && input.valueStream().allMatch(this::isAccess)));
  }

  private boolean isAccess(JsonNode access) {
    return access.size() == 3 && List.of("r", change).contains(access.path(0).asString(""));
  }

  @Override
  public void invoke(Invocation invocation, Attempt attempt) {
    ObjectNode request = Json.request("txn");
    ArrayNode txn = request.putArray("txn");
    for (JsonNode access : invocation.input()) {
      usedKeys.add(access.get(1));
      txn.addArray().add(access.get(0)).add(access.get(1)).add(padding.padded(access.get(2)));
    }
    attempt.call(
        request,
        Map.of("txn", ACCESSES),
        reply -> {
          JsonNode executed = padding.plain(reply.get("txn"));
          if (!executed.isNull() && isExecutionOf(invocation.input(), executed)) {
            attempt.ok(executed);
          } else {
            attempt.unknown(
                ErrorKind.MALFORMED_REPLY,
                executed.isNull()
                    ? "\"txn\" is null instead of a list. In Go, write txn := [][]any{}, not a nil slice"
                    : "the request was " + invocation.input() + ", but the reply was " + executed);
          }
        });
  }

  /** Returns whether an executed transaction matches the request, apart from the values read. */
  private boolean isExecutionOf(JsonNode asked, JsonNode executed) {
    if (asked.size() != executed.size()) {
      return false;
    }
    for (int i = 0; i < asked.size(); i++) {
      JsonNode before = asked.get(i);
      JsonNode after = executed.get(i);
      boolean isWrite = before.get(0).asString().equals(change);
      if (!before.get(0).equals(after.get(0))
          || !before.get(1).equals(after.get(1))
          || isWrite && !before.get(2).equals(after.get(2))
          || hasLists && !isWrite && !after.get(2).isArray() && !after.get(2).isNull()) {
        return false;
      }
    }
    return true;
  }

  @Override
  public Set<String> lagAnomalies() {
    return Set.of("divergence", "lost-write");
  }

  @Override
  public Optional<FinalPhase> finalPhase(Decisions decisions) {
    return Optional.of(FinalPhase.ofReads(finalReads(), options.nodes().size(), true));
  }

  @Override
  public boolean isFinalPhaseMaelstroms() {
    return false;
  }

  private List<Invocation> finalReads() {
    List<Invocation> reads = new ArrayList<>();
    int most = Math.clamp(MAX_FINAL_BYTES_PER_TXN / mostBytesPerKey(), 1, MAX_FINAL_READS_PER_TXN);
    ArrayNode txn = Json.array();
    // A shrunk run may have used no key, and Maelstrom never sends an empty transaction.
    for (JsonNode key : usedKeys.isEmpty() ? Set.<JsonNode>of(Json.number(0)) : usedKeys) {
      if (txn.size() == most) {
        reads.add(new Invocation("txn", txn));
        txn = Json.array();
      }
      txn.addArray().add("r").add(key).add(Json.nothing());
    }
    reads.add(new Invocation("txn", txn));
    return reads;
  }

  private int mostBytesPerKey() {
    long values = hasLists ? options.data().maxWritesPerKey() : 1;
    return Math.clamp(values * options.data().valueBytes(), 1, MAX_FINAL_BYTES_PER_TXN);
  }

  @Override
  public Checker briefChecker(Deaths excuses) {
    return checker(excuses).decidingOnDemand();
  }

  @Override
  public List<Invocation> recoveryProbes(long unused) {
    ArrayNode txn = Json.array();
    txn.addArray().add(change).add(Json.number(0)).add(Json.number(unused));
    return List.of(new Invocation("txn", txn));
  }

  @Override
  public TxnChecker checker(Deaths excuses) {
    TxnChecker checker =
        TxnChecker.ofModels(options.demands().consistencyModels()).excusing(excuses);
    return hasLists ? checker.ofLists() : checker;
  }

  @Override
  public Optional<Checker> staleChecker(Freshness freshness) {
    return hasLists ? Optional.empty() : Optional.of(new StaleRegisterChecker(freshness));
  }
}
