package glomers.bench.checker;

import glomers.bench.history.Deaths;
import glomers.bench.history.Event;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Checks a replicated grow-only set ({@code g-set} or {@code broadcast}). It reports everything
 * that Jepsen's {@code set-full} checker reports.
 *
 * <p>It also checks that no read contains a duplicate, a value that was never added, or a value
 * whose addition was refused; that a node's reads contain every value that the node acknowledged or
 * returned earlier; and that each node's final read contains every acknowledged value. Maelstrom
 * only requires each value to be in the last read of the run, which any node may serve.
 *
 * @param addition the workload's names for the add operation
 * @param nodes all nodes, each of which must reply to a final read
 * @param nodesKeepTheirMemory true if no node was killed, in which case each node must still have
 *     every value that it acknowledged
 * @param excuses crashes that may have lost unreplicated values
 */
public record SetChecker(
    Addition addition, List<String> nodes, boolean nodesKeepTheirMemory, Deaths excuses)
    implements Checker {

  /** The result for a history in which no value can be called stable or lost. */
  public static final Verdict.Undecided NOTHING_READ =
      new Verdict.Undecided("no read returned any value", Rule.MAELSTROM);

  private static final AnomalyType LOST = AnomalyType.ofMaelstrom("lost");
  private static final AnomalyType INCOMPLETE_NODE = AnomalyType.ours("incomplete-node");

  private static final AnomalyType NO_FINAL_READ = AnomalyType.ours("no-final-read");
  private static final AnomalyType INVENTED = AnomalyType.ours("invented");
  private static final AnomalyType REFUSED_YET_PRESENT = AnomalyType.ours("refused-yet-present");
  private static final AnomalyType ACKNOWLEDGED_NOT_STORED =
      AnomalyType.ours("acknowledged-not-stored");
  private static final AnomalyType VANISHED = AnomalyType.ours("vanished");

  /** Jepsen also checks for duplicates, but with a condition that is never true. */
  private static final AnomalyType DUPLICATED = AnomalyType.ours("duplicated");

  private static final int MAX_VALUES_NAMED = 8;

  /** A workload's terms for adding a value and for the reply to a read. */
  public enum Addition {
    /** The {@code broadcast} workload. */
    BROADCAST("broadcast", "messages"),
    /** The {@code g-set} workload. */
    ADD("added", "value");

    private final String done;

    /** The field of a read reply that holds the values. */
    private final String field;

    Addition(String done, String field) {
      this.done = done;
      this.field = field;
    }
  }

  public SetChecker {
    nodes = List.copyOf(nodes);
  }

  public SetChecker(Addition addition, List<String> nodes, boolean nodesKeepTheirMemory) {
    this(addition, nodes, nodesKeepTheirMemory, Deaths.NONE);
  }

  @Override
  public Verdict check(List<Operation> history) {
    return new Check(history).verdict(true);
  }

  /** Returns a checker that calls no value lost, because every value may still be on its way. */
  @Override
  public Checker withoutConvergence() {
    return history -> new Check(history).verdict(false);
  }

  /**
   * The time that a value took to become visible to all reads.
   *
   * @param value the value
   * @param knownNanos the time at which the value was acknowledged
   * @param latencyNanos the time from the acknowledgement to the start of the last read that lacked
   *     the value; 0 if no read lacked it
   */
  public record StableValue(JsonNode value, long knownNanos, long latencyNanos) {}

  /**
   * Returns the values that all reads eventually returned, in the order in which they were added.
   */
  public static List<StableValue> stableValues(List<Operation> history) {
    return new SetChecker(Addition.ADD, List.of(), false).new Check(history).stableValues();
  }

  /**
   * A value that is reported as {@code lost}.
   *
   * @param value the value
   * @param knownNanos the time at which the value was first acknowledged or read
   * @param missedNanos the time at which the last read that lacked the value began
   */
  public record LostValue(JsonNode value, long knownNanos, long missedNanos) {}

  /** Returns all lost values that no crash excuses, whereas a verdict lists only the first few. */
  public static List<LostValue> lostValues(List<Operation> history, Deaths excuses) {
    Check check = new SetChecker(Addition.ADD, List.of(), false, excuses).new Check(history);
    return check.lostElements().stream().map(Element::asLost).toList();
  }

  /**
   * Passes each successful final read to a callback, and reports the nodes that have no successful
   * final read. Does nothing if the history has no final phase. {@link CounterChecker} also uses
   * this method.
   */
  static void checkFinalReads(
      List<Operation> history,
      List<String> nodes,
      AnomalyList anomalies,
      Consumer<Operation> onAnswer) {
    Map<String, List<Operation>> byNode =
        history.stream().filter(Operation::isFinal).collect(Collectors.groupingBy(Operation::node));
    for (String node : byNode.isEmpty() ? List.<String>of() : nodes) {
      List<Operation> reads = byNode.getOrDefault(node, List.of());
      reads.stream().filter(Operation::isOk).forEach(onAnswer);
      if (reads.stream().noneMatch(Operation::isOk)) {
        anomalies
            .add(NO_FINAL_READ, "no final read of %s succeeded", node)
            .about(Subject.ofNode(node))
            .shownBy(reads);
      }
    }
  }

  /** Returns the read that was invoked later. The first argument may be null. */
  private static Operation lastInvoked(Operation previous, Operation read) {
    return previous == null || previous.index() < read.index() ? read : previous;
  }

  /**
   * Returns whether a read began before another. Maelstrom starts its final reads one by one, in an
   * arbitrary order. The bench starts them at the same instant, so none of them precedes another.
   */
  private static boolean beganBefore(Operation read, Operation other) {
    return read.index() < other.index()
        && !(read.isFinal() && read.invokedNanos() == other.invokedNanos());
  }

  /** A value that a client tried to add, tracked as in Jepsen's {@code set-full}. */
  private static final class Element {
    private Operation addition;

    /**
     * The first completed operation that acknowledged or returned the value; null if there is none.
     */
    private Operation known;

    /** The last-invoked read that returned the value, or null. */
    private Operation lastPresent;

    /** The last-invoked read that lacked the value, or null. */
    private Operation lastAbsent;

    /** The most recently processed read that returned the value, or null. */
    private Operation reader;

    /**
     * For each node index, the first read that returned the value; null if none did, or if a later
     * read lacked it.
     */
    private final Operation[] firstReads;

    /** Whether some node had the value and was not killed afterwards. */
    private boolean isKept;

    /**
     * The first read that lacked the value at a node that previously had it; null if there is no
     * such read.
     */
    private Operation firstImpossibleRead;

    Element(Operation addition, int nodeCount) {
      this.addition = addition;
      this.firstReads = new Operation[nodeCount];
    }

    void known(Operation by, boolean isKeptThere) {
      known = known == null ? by : known;
      isKept |= isKeptThere;
    }

    /** Returns whether there is a point in time after which every read returned the value. */
    boolean isStable() {
      return lastPresent != null && (lastAbsent == null || beganBefore(lastAbsent, lastPresent));
    }

    /**
     * Returns whether the value was known to exist, but then disappeared from reads permanently. In
     * this example, 7 is lost, unless the read begins at the exact instant at which the addition
     * ends:
     *
     * <pre>
     * p1 adds 7
     * p2 reads []
     * </pre>
     */
    boolean isLost() {
      return !isStable() && known != null && lastAbsent != null && known.isBefore(lastAbsent);
    }

    void missedBy(Operation read) {
      firstImpossibleRead = firstImpossibleRead == null ? read : firstImpossibleRead;
    }

    LostValue asLost() {
      return new LostValue(addition.input(), known.completedNanos(), lastAbsent.invokedNanos());
    }

    StableValue stable() {
      long latencyNanos =
          lastAbsent == null ? 0 : lastAbsent.invokedNanos() + 1 - known.completedNanos();
      return new StableValue(addition.input(), known.completedNanos(), Math.max(0, latencyNanos));
    }
  }

  /** The state of checking one history. */
  private final class Check {
    private final List<Operation> history;
    private final List<String> usedNodes;
    private final AnomalyList anomalies = new AnomalyList();
    private final Map<JsonNode, Element> elements = new LinkedHashMap<>();
    private final Map<String, Operation> lastReads = new HashMap<>();
    private final List<Gone> gone = new ArrayList<>();
    private final Set<String> incompleteNodes = new HashSet<>();

    /** A read that lacks a value which the same node returned earlier. */
    private record Gone(Element element, Operation earlier, Operation read) {}

    Check(List<Operation> history) {
      this.history = history;
      this.usedNodes = history.stream().map(Operation::node).distinct().toList();
      for (Event event : Event.of(history)) {
        Operation operation = event.operation();
        if (!operation.function().equals("read")) {
          add(operation, event.isEnd());
        } else if (event.isEnd() && operation.isOk()) {
          read(operation);
        }
      }
    }

    /**
     * Records an addition. If a value is added several times, a successful addition takes
     * precedence.
     */
    private void add(Operation addition, boolean isEnd) {
      Element element =
          elements.computeIfAbsent(
              addition.input(), unused -> new Element(addition, usedNodes.size()));
      if (!isEnd) {
        element.addition = element.addition.isOk() ? element.addition : addition;
      } else if (addition.isOk()) {
        element.known(addition, !excuses.follow(addition));
      }
    }

    private void read(Operation read) {
      lastReads.put(read.node(), read);
      if (read.output().isNull()) {
        String field = PlainText.format("\"%s\": null", addition.field);
        String fix = PlainText.format("%1$s := []int{}, not var %1$s []int", addition.field);
        NullLists.warn(anomalies, read, field, fix);
      }
      read.output().forEach(value -> checkValue(value, read));
      boolean isKeptThere = !excuses.follow(read);
      int node = usedNodes.indexOf(read.node());
      for (Element element : elements.values()) {
        if (element.reader == read) {
          element.known(read, isKeptThere);
          element.lastPresent = lastInvoked(element.lastPresent, read);
          element.firstReads[node] =
              element.firstReads[node] == null ? read : element.firstReads[node];
        } else {
          element.lastAbsent = lastInvoked(element.lastAbsent, read);
          if (nodesKeepTheirMemory) {
            checkMemory(element, node, read);
          }
        }
      }
    }

    /**
     * Checks that a returned value was really added, that its addition was not refused, and that
     * the read contains it only once.
     */
    private void checkValue(JsonNode value, Operation read) {
      Element element = elements.get(value);
      if (element == null) {
        String words =
            "%s returned %s at %s, although no client had " + addition.done + " that value";
        addWrong(INVENTED, value, read, words, read);
        return;
      }
      Operation added = element.addition;
      if (element.reader == read) {
        addWrong(DUPLICATED, value, read, "%s returned %s more than once at %s", read);
      }
      if (added.outcome() == Outcome.FAIL) {
        String words =
            "%s returned %s at %s, although " + added.node() + " refused to add that value";
        addWrong(REFUSED_YET_PRESENT, value, read, words, added, read);
      }
      element.reader = read;
    }

    private void addWrong(
        AnomalyType type, JsonNode value, Operation read, String words, Operation... shown) {
      anomalies
          .add(type, words, read.node(), value, read.ended())
          .about(Subject.ofValue(value).at(read.node()))
          .shownBy(shown);
    }

    /**
     * Checks that a node which was never killed still returns a value that it acknowledged or
     * returned earlier.
     */
    private void checkMemory(Element element, int node, Operation read) {
      Operation added = element.addition;
      if (added.isOk() && added.node().equals(read.node()) && added.isBefore(read)) {
        element.missedBy(read);
        addLacking(ACKNOWLEDGED_NOT_STORED, "acknowledged", element, added, read);
      }
      Operation earlier = element.firstReads[node];
      if (earlier != null && earlier.isBefore(read)) {
        element.firstReads[node] = null; // report each disappearance only once
        element.missedBy(read);
        gone.add(new Gone(element, earlier, read));
      }
    }

    private void addLacking(
        AnomalyType type, String verb, Element element, Operation before, Operation read) {
      JsonNode value = element.addition.input();
      String words = "%s %s %s at %s, but its read at %s did not return that value";
      anomalies
          .add(type, words, read.node(), verb, value, before.ended(), read.began())
          .about(Subject.ofValue(value).at(read.node()))
          .shownBy(before, read);
    }

    /** Returns the lost values, except for those that only a crashed node held. */
    List<Element> lostElements() {
      return elements.values().stream().filter(one -> one.isLost() && one.isKept).toList();
    }

    Verdict verdict(boolean mustConverge) {
      if (mustConverge) {
        lostElements().forEach(element -> anomalies.add(LOST, () -> lost(element)));
      }
      for (Gone one : gone) {
        // A value that vanished permanently is already reported as lost.
        if (!mustConverge || !one.element().isLost()) {
          addLacking(VANISHED, "returned", one.element(), one.earlier(), one.read());
        }
      }
      checkFinalReads(history, nodes, anomalies, this::checkComplete);
      if (elements.values().stream().noneMatch(one -> one.isStable() || one.isLost())) {
        anomalies.addUndecided(NOTHING_READ.reason(), NOTHING_READ.rule());
      }
      return anomalies.toVerdict(figures(mustConverge));
    }

    private Anomaly lost(Element element) {
      Operation added = element.addition;
      JsonNode value = added.input();
      Operation read = element.lastAbsent;
      boolean isMissingEverywhere =
          usedNodes.stream()
              .map(lastReads::get)
              .allMatch(last ->
                  last != null
                      && element.known.isBefore(last)
                      && last.output().valueStream().noneMatch(value::equals));
      String given =
          added.isOk() ? "acknowledged it at " + added.ended() : "received it at " + added.began();
      String lacking = isMissingEverywhere ? "no node has" : read.node() + " still lacks";
      String words =
          PlainText.format(
              "value %s is lost: %s %s, but %s it at %s",
              value, added.node(), given, lacking, read.began());
      return fromFirstImpossibleRead(
              new Anomaly(LOST, words, List.of(added, read)), List.of(element))
          .about(Subject.ofValue(value));
    }

    /**
     * Extends an anomaly with the first read that lost one of the missing values, if that read
     * precedes the one already reported.
     */
    private Anomaly fromFirstImpossibleRead(Anomaly anomaly, List<Element> missing) {
      Operation last = anomaly.operations().getLast();
      return missing.stream()
          .filter(element -> element.firstImpossibleRead != null)
          .min(Comparator.comparingLong(element -> element.firstImpossibleRead.completedNanos()))
          .filter(element ->
              element.firstImpossibleRead.isBefore(last) && !element.firstImpossibleRead.isFinal())
          .map(element -> {
            Operation first = element.firstImpossibleRead;
            String words =
                PlainText.format(
                    "%s; %s's read at %s already lacked %s, although that node had acknowledged or returned it earlier",
                    anomaly.description(), first.node(), first.began(), element.addition.input());
            List<Operation> operations = new ArrayList<>(anomaly.operations());
            operations.addFirst(first);
            return new Anomaly(anomaly.kind(), words, operations);
          })
          .orElse(anomaly);
    }

    /**
     * Checks that a node's final read contains every acknowledged value. A node with several
     * clients has several final reads, but is reported once.
     */
    private void checkComplete(Operation read) {
      Set<JsonNode> present = new HashSet<>();
      read.output().forEach(present::add);
      List<Element> missing =
          elements.values().stream()
              .filter(element -> element.isKept && element.addition.isOk())
              .filter(element -> !present.contains(element.addition.input()))
              .toList();
      if (missing.isEmpty() || !incompleteNodes.add(read.node())) {
        return;
      }
      List<Operation> shown =
          new ArrayList<>(
              missing.stream().limit(MAX_VALUES_NAMED).map(element -> element.addition).toList());
      List<JsonNode> named = shown.stream().map(Operation::input).toList();
      shown.add(read);
      String count = missing.size() + " acknowledged value" + (missing.size() == 1 ? "" : "s");
      String values =
          PlainText.join(named.stream(), ", ") + (missing.size() > named.size() ? ", …" : "");
      String words =
          PlainText.format("%s still lacks %s at %s: %s", read.node(), count, read.began(), values);
      anomalies.add(
          INCOMPLETE_NODE,
          () ->
              fromFirstImpossibleRead(new Anomaly(INCOMPLETE_NODE, words, shown), missing)
                  .about(Subject.ofValues(named).at(read.node())));
    }

    List<StableValue> stableValues() {
      return elements.values().stream().filter(Element::isStable).map(Element::stable).toList();
    }

    private int count(Predicate<Element> isMeant) {
      return (int) elements.values().stream().filter(isMeant).count();
    }

    private Map<String, Object> figures(boolean mustConverge) {
      List<Long> latencies =
          stableValues().stream().map(value -> value.latencyNanos() / 1_000_000).sorted().toList();
      Map<String, Object> figures = new LinkedHashMap<>();
      figures.put("attempt-count", elements.size());
      figures.put("acknowledged-count", count(element -> element.addition.isOk()));
      figures.put("stable-count", latencies.size());
      figures.put("lost-count", mustConverge ? count(Element::isLost) : 0);
      figures.put("never-read-count", count(one -> !one.isStable() && !one.isLost()));
      figures.put("stale-count", (int) latencies.stream().filter(millis -> millis > 0).count());
      figures.put("duplicated-count", anomalies.count(DUPLICATED));
      if (!latencies.isEmpty()) {
        // Compute the quantiles in the same way as Jepsen.
        Map<String, Object> quantiles = new LinkedHashMap<>();
        for (String point : List.of("0", "0.5", "0.95", "0.99", "1")) {
          int place = (int) (latencies.size() * Double.parseDouble(point));
          quantiles.put(point, latencies.get(Math.min(latencies.size() - 1, place)));
        }
        figures.put("stable-latencies", quantiles);
      }
      return figures;
    }
  }
}
