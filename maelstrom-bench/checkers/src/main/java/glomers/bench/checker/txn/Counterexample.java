package glomers.bench.checker.txn;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Subject;
import glomers.bench.checker.Subject.Item;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;

/**
 * Finds a small subset of transactions that violates a model. It serves as evidence when a search
 * has refuted the model without finding a cycle.
 *
 * <p>If a history satisfies a model, it still does after removing some transactions together with
 * the reads of their writes. A subset that violates the model is therefore evidence against the
 * whole history. Each round finds the shortest prefix of the candidates that still violates the
 * model, keeps the prefix's last transaction, and discards the candidates after it.
 */
final class Counterexample {

  /** Shrinking stops once the subsets checked so far contain this many transactions in total. */
  private static final long MAX_TRANSACTIONS_CHECKED = 500_000;

  /**
   * Each search is charged for at least this many transactions, which bounds the number of
   * searches.
   */
  private static final int MIN_COST = 2_000;

  private static final int MAX_ROUNDS = 16;

  private final ConsistencyModel model;
  private final List<Transaction> needed = new ArrayList<>();
  private List<Transaction> candidates;
  private long transactionsChecked;

  Counterexample(TxnHistory history, ConsistencyModel model) {
    this.model = model;
    candidates = history.transactions.stream().filter(Transaction::tookEffect).toList();
  }

  Anomaly anomaly(String type) {
    List<Transaction> found = shrink();
    List<Item> keys =
        conflictingKeys(found).map(key -> Item.version(key.name, Json.nothing())).toList();
    return new Anomaly(
            AnomalyType.ofMaelstrom(type),
            sentence(found),
            found.stream().map(each -> each.operation).toList())
        .about(new Subject(keys, Optional.empty()));
  }

  private List<Transaction> shrink() {
    for (int round = 0; round < MAX_ROUNDS && !candidates.isEmpty() && hasBudget(); round++) {
      int length = shortestViolatingPrefix();
      // The first round finds the transaction that completes the earliest violation. The other
      // transactions involved usually ran shortly before it, so later rounds try the most recent
      // candidates first.
      List<Transaction> before = candidates.subList(0, Math.max(0, length - 1));
      if (length > 0) {
        needed.add(candidates.get(length - 1));
      }
      candidates = round == 0 ? before.reversed() : before;
    }
    return with(candidates.size());
  }

  /**
   * Finds the shortest prefix of the candidates that violates the model, by doubling its length and
   * then bisecting.
   */
  private int shortestViolatingPrefix() {
    int low = 0;
    int high = candidates.size();
    while (low < high && hasBudget()) {
      int length = Math.min(2 * low, (low + high) >>> 1);
      if (violates(with(length))) {
        high = length;
      } else {
        low = length + 1;
      }
    }
    return high;
  }

  private boolean hasBudget() {
    return transactionsChecked < MAX_TRANSACTIONS_CHECKED;
  }

  /** Returns the needed transactions and a prefix of the candidates, in invocation order. */
  private List<Transaction> with(int length) {
    return Stream.concat(needed.stream(), candidates.stream().limit(length))
        .sorted(Comparator.comparingInt(each -> each.id))
        .toList();
  }

  private boolean violates(List<Transaction> subset) {
    transactionsChecked += Math.max(MIN_COST, subset.size());
    Set<Transaction> members = new HashSet<>(subset);
    List<Operation> operations = subset.stream().map(each -> restricted(each, members)).toList();
    return !subset.isEmpty() && SerialOrders.refutes(new TxnHistory(operations, false), model);
  }

  /** Returns a transaction's operation without the reads whose writers are outside the subset. */
  private static Operation restricted(Transaction transaction, Set<Transaction> members) {
    Operation operation = transaction.operation;
    if (transaction.answered.isEmpty()) {
      return operation;
    }
    ArrayNode request = Json.array();
    ArrayNode reply = Json.array();
    for (int i = 0; i < transaction.answered.size(); i++) {
      Transaction author = transaction.answered.get(i).version.author;
      if (author == null || members.contains(author)) {
        request.add(operation.input().get(i));
        reply.add(operation.output().get(i));
      }
    }
    return operation.as(operation.function(), request, operation.outcome(), reply);
  }

  /** Returns the keys that one of the transactions writes and another one accesses. */
  private Stream<Key> conflictingKeys(List<Transaction> found) {
    List<Transaction> shown = found.stream().limit(MAX_ROUNDS).toList();
    return shown.stream()
        .flatMap(writer ->
            writer.writes.stream()
                .map(version -> version.key)
                .filter(key -> shown.stream().anyMatch(t -> t != writer && accesses(t, key))));
  }

  private static boolean accesses(Transaction transaction, Key key) {
    return transaction.asked.stream().anyMatch(step -> step.key.equals(key.name));
  }

  private String sentence(List<Transaction> found) {
    if (found.size() == 2) {
      Transaction one = found.getFirst();
      Transaction other = found.getLast();
      Optional<Key> shared =
          one.writes.stream()
              .map(version -> version.key)
              .filter(key -> other.written(key).isPresent())
              .findFirst();
      if (shared.isPresent() && misses(one, other) && misses(other, one)) {
        return PlainText.format(
            "%s and %s both wrote key %s, but neither saw the other's writes",
            one, other, shared.get());
      }
    }
    return PlainText.format(
        "no execution that satisfies %s can explain the reads of %s",
        model.modelName(), PlainText.list(found, Findings.MAX_NAMED_TRANSACTIONS));
  }

  /**
   * Returns whether a reader saw none of a writer's values, and read one of the writer's keys as
   * empty.
   */
  private static boolean misses(Transaction reader, Transaction writer) {
    return reader.reads.stream().noneMatch(read -> read.author == writer)
        && reader.reads.stream()
            .anyMatch(read -> read.isInitial() && writer.written(read.key).isPresent());
  }
}
