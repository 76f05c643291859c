package glomers.bench.checker.txn;

import glomers.bench.checker.AnomalyList;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Subject;
import glomers.bench.checker.txn.Transaction.Step;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import glomers.bench.json.Excerpt;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Checks that all nodes end with the same value for every key. No consistency model requires this:
 * replicas that never communicate are still causally consistent.
 *
 * <p>The final phase reads every key from every node, and does so again if the values differ. Nodes
 * have diverged only if a key differs in both rounds, because a transaction of unknown outcome may
 * take effect during one round. If a node read a key in both rounds, its later read is used.
 */
final class Convergence {

  private static final AnomalyType DIVERGENCE = AnomalyType.ours("divergence");
  private static final AnomalyType LOST_WRITE = AnomalyType.ours("lost-write");
  private static final AnomalyType UNANSWERED = AnomalyType.ours("unanswered-final-read");

  private static final int MAX_NAMED = 4;

  private final boolean isOfLists;
  private final Map<JsonNode, Ending> keys = new LinkedHashMap<>();
  private final AnomalyList anomalies =
      new AnomalyList(List.of(DIVERGENCE, LOST_WRITE, UNANSWERED));

  /** A value that a transaction wrote to a key or read from it. */
  private record Access(JsonNode value, Operation operation) {}

  /** The writes and the final reads of a key. */
  private static final class Ending {
    /**
     * The acknowledged writes that must not be lost. For a register, this is only the last write.
     */
    private final List<Access> written = new ArrayList<>(1);

    /** The last final read by each node. */
    private final SortedMap<String, Access> reads = new TreeMap<>();

    private final Map<Integer, Set<JsonNode>> valuesByRound = new HashMap<>();
  }

  private Convergence(boolean isOfLists) {
    this.isOfLists = isOfLists;
  }

  /**
   * Compares the final reads.
   *
   * @param excuses the crashes that excuse the loss of a write
   */
  static AnomalyList check(TxnHistory history, Deaths excuses) {
    Convergence convergence = new Convergence(history.isOfLists);
    SortedSet<String> nodes = new TreeSet<>();
    for (Transaction transaction : history.transactions) {
      nodes.add(transaction.operation.node());
      boolean isExcused = excuses.follow(transaction.operation);
      transaction.answered.forEach(step -> convergence.add(step, transaction.operation, isExcused));
    }
    convergence.keys.forEach(convergence::compare);
    nodes.forEach(node -> convergence.checkAnswered(node, history));
    return convergence.anomalies;
  }

  private void add(Step step, Operation operation, boolean isExcused) {
    if (!step.isWrite && !operation.isFinal()) {
      return;
    }
    Ending key = keys.computeIfAbsent(step.key, none -> new Ending());
    if (!step.isWrite) {
      JsonNode value = step.value.isArray() && step.value.isEmpty() ? Json.nothing() : step.value;
      key.reads.put(operation.node(), new Access(value, operation));
      key.valuesByRound.computeIfAbsent(operation.finalRound(), none -> new HashSet<>()).add(value);
    } else if (!isExcused) {
      if (!isOfLists) {
        key.written.clear();
      }
      key.written.add(new Access(step.value, operation));
    }
  }

  private void compare(JsonNode name, Ending key) {
    // In both rounds n1 reads x = 1 and n2 reads x = 2.
    if (key.valuesByRound.values().stream().filter(values -> values.size() > 1).count() > 1) {
      divergence(name, List.copyOf(key.reads.values()));
    }
    key.reads.forEach((node, read) -> {
      List<Access> missing = missing(key.written, read);
      if (!missing.isEmpty()) {
        lostWrite(name, node, key.reads, missing);
      }
    });
  }

  /** Reports a divergence, naming the first two nodes whose last final reads differ. */
  private void divergence(JsonNode key, List<Access> reads) {
    Access one = reads.getFirst();
    List<Access> differing =
        reads.stream().filter(read -> !read.value.equals(one.value)).limit(1).toList();
    String words =
        differing.stream()
            .findFirst()
            .map(other -> finalRead(one, other) + ", but " + finalRead(other, one))
            .orElse("their final reads differed in two rounds");
    anomalies
        .add(DIVERGENCE, "the nodes did not converge on key %s: %s", Excerpt.of(key), words)
        .about(Subject.ofVersions(key, reads.stream().map(Access::value).toList()))
        .shownBy(
            Stream.of(List.of(one), differing, reads)
                .flatMap(List::stream)
                .map(Access::operation)
                .toList());
  }

  private static String finalRead(Access read, Access other) {
    return PlainText.format(
        "%s ended with %s (T%d)",
        read.operation.node(), Excerpt.differing(read.value, other.value), read.operation.index());
  }

  /** Returns the writes that a final read lacks. For a register, any non-null value is accepted. */
  private List<Access> missing(List<Access> written, Access read) {
    if (!isOfLists) {
      return read.value().isNull() ? written : List.of();
    }
    Set<JsonNode> present = read.value().valueStream().collect(Collectors.toSet());
    return written.stream().filter(write -> !present.contains(write.value())).toList();
  }

  /**
   * Reports a lost write, once per key and node. Example: T0 writes x = 1, and n1's final read
   * finds x = null.
   */
  private void lostWrite(
      JsonNode key, String node, Map<String, Access> reads, List<Access> missing) {
    Access write = missing.getFirst();
    Operation writer = write.operation();
    List<String> haveIt =
        reads.keySet().stream()
            .filter(other -> missing(List.of(write), reads.get(other)).isEmpty())
            .toList();
    String holders =
        (haveIt.isEmpty() ? "no node" : PlainText.list(haveIt, MAX_NAMED))
            + (haveIt.size() > 1 ? " have" : " has");
    String more = missing.size() == 1 ? "" : " and " + (missing.size() - 1) + " more";
    String words =
        isOfLists
            ? "T%d appended %3$s to key %2$s at %4$s, but %5$s's final read (T%6$d) lacks that element%7$s; %8$s it"
            : "T%d wrote key %s = %s at %s, but %s's final read (T%d) found no value%s; %s a value";
    Operation read = reads.get(node).operation();
    anomalies
        .add(
            LOST_WRITE,
            words,
            writer.index(),
            Excerpt.of(key),
            Excerpt.of(write.value),
            writer.node(),
            node,
            read.index(),
            more,
            holders)
        .about(Subject.ofVersion(key, write.value()).at(node))
        .shownBy(writer, read);
  }

  private void checkAnswered(String node, TxnHistory history) {
    List<JsonNode> unread =
        keys.keySet().stream().filter(key -> !keys.get(key).reads.containsKey(node)).toList();
    if (!unread.isEmpty()) {
      String others = unread.size() == 1 ? "" : " (or of " + (unread.size() - 1) + " more keys)";
      JsonNode key = unread.getFirst();
      List<Transaction> attempts =
          history.transactions.stream()
              .filter(each -> each.operation.isFinal() && each.operation.node().equals(node))
              .filter(each -> each.asked.stream().anyMatch(step -> step.key.equals(key)))
              .toList();
      String names = attempts.isEmpty() ? "" : " (" + PlainText.list(attempts, MAX_NAMED) + ")";
      anomalies
          .add(
              UNANSWERED,
              "no final read of key %s%s succeeded at %s%s",
              Excerpt.of(key),
              others,
              node,
              names)
          .about(Subject.ofKey(key).at(node))
          .shownBy(attempts.stream().map(each -> each.operation).toList());
    }
  }
}
