package glomers.bench.checker.txn;

import glomers.bench.checker.AnomalyList;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Subject;
import glomers.bench.checker.txn.Transaction.Step;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Collection;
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
import tools.jackson.databind.JsonNode;

/**
 * Checks that all nodes end with the same value for every key. No consistency model requires this:
 * replicas that never communicate are still causally consistent.
 *
 * <p>The final phase reads every key from every node, and does so again if the values differ. Nodes
 * have diverged only if a key differs in both rounds, because a transaction of unknown outcome may
 * take effect during one round. Each node's last final read of a key is the one that counts.
 */
final class Convergence {

  private static final AnomalyType DIVERGENCE = AnomalyType.ours("divergence");
  private static final AnomalyType LOST_WRITE = AnomalyType.ours("lost-write");
  private static final AnomalyType UNANSWERED = AnomalyType.ours("unanswered-final-read");

  private final boolean isOfLists;
  private final Map<JsonNode, Ending> keys = new LinkedHashMap<>();
  private final AnomalyList anomalies =
      new AnomalyList(List.of(DIVERGENCE, LOST_WRITE, UNANSWERED));

  /** What a transaction wrote to a key, or read from it. */
  private record Access(JsonNode value, Operation operation) {}

  /** The writes and the final reads of a key. */
  private static final class Ending {
    /** The acknowledged writes that must remain; for a register only the last one. */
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
   * @param excuses the deaths that excuse the loss of a write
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
    nodes.forEach(convergence::checkAnswered);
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
      Collection<Access> reads = key.reads.values();
      String values =
          PlainText.join(
              reads.stream().map(read -> read.operation.node() + " has " + read.value), ", ");
      anomalies
          .add(DIVERGENCE, "nodes ended with different values for key %s: %s", name, values)
          .about(Subject.ofVersions(name, reads.stream().map(Access::value).toList()))
          .shownBy(reads.stream().map(Access::operation).toList());
    }
    key.reads.forEach((node, read) -> {
      List<Access> missing = missing(key.written, read);
      if (!missing.isEmpty()) {
        lostWrite(name, node, key.reads, missing);
      }
    });
  }

  /** The writes that a final read lacks. For a register any value will do. */
  private List<Access> missing(List<Access> written, Access read) {
    if (!isOfLists) {
      return read.value().isNull() ? written : List.of();
    }
    Set<JsonNode> present = read.value().valueStream().collect(Collectors.toSet());
    return written.stream().filter(write -> !present.contains(write.value())).toList();
  }

  /** T0 writes x = 1, and n1's final read finds x = null. Reported once per key and node. */
  private void lostWrite(
      JsonNode key, String node, Map<String, Access> reads, List<Access> missing) {
    Access write = missing.getFirst();
    Operation writer = write.operation();
    List<String> haveIt =
        reads.keySet().stream()
            .filter(other -> missing(List.of(write), reads.get(other)).isEmpty())
            .toList();
    String holders =
        (haveIt.isEmpty() ? "no node" : String.join(", ", haveIt))
            + (haveIt.size() > 1 ? " have" : " has");
    String more = missing.size() == 1 ? "" : " and " + (missing.size() - 1) + " more";
    String words =
        isOfLists
            ? "T%d appended %3$s to key %2$s at %4$s, but %5$s ended without it%6$s; %7$s it"
            : "T%d wrote key %s = %s at %s, but %s ended without a value%s; %s one";
    anomalies
        .add(
            LOST_WRITE, words, writer.index(), key, write.value, writer.node(), node, more, holders)
        .about(Subject.ofVersion(key, write.value()).at(node))
        .shownBy(writer, reads.get(node).operation());
  }

  private void checkAnswered(String node) {
    List<JsonNode> unread =
        keys.keySet().stream().filter(key -> !keys.get(key).reads.containsKey(node)).toList();
    if (!unread.isEmpty()) {
      String others = unread.size() == 1 ? "" : " and " + (unread.size() - 1) + " more";
      anomalies
          .add(
              UNANSWERED,
              "%s did not answer any final read of key %s%s",
              node,
              unread.getFirst(),
              others)
          .about(Subject.ofKey(unread.getFirst()).at(node));
    }
  }
}
