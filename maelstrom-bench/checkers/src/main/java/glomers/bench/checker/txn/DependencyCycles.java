package glomers.bench.checker.txn;

import static glomers.bench.checker.txn.Edge.Kind.REAL_TIME;
import static glomers.bench.checker.txn.Edge.Kind.RW;
import static glomers.bench.checker.txn.Edge.Kind.SESSION;
import static glomers.bench.checker.txn.Edge.Kind.WR;
import static glomers.bench.checker.txn.Edge.Kind.WW;

import glomers.bench.checker.txn.Edge.Kind;
import glomers.bench.checker.txn.Graph.Shape;
import glomers.bench.json.Excerpt;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the dependency cycles that consistency models forbid (Adya, "Weak Consistency", 1999). If
 * the version order is fully known, a history without such a cycle satisfies the model.
 */
final class DependencyCycles {
  private final TxnHistory history;
  private final Findings findings;
  private final Predicate<String> isWanted;
  private final Graph all;
  private final List<Edge> onCycles;
  private final CycleExplainer explainer;

  /** The anomalies that were reported for each component of the whole graph. */
  private final Map<Integer, List<String>> reported = new HashMap<>();

  /** Prepares a search that is limited to the anomaly types that {@code isWanted} selects. */
  DependencyCycles(
      TxnHistory history, List<Edge> edges, Findings findings, Predicate<String> isWanted) {
    this.history = history;
    this.findings = findings;
    this.isWanted = isWanted;
    all = new Graph(history.size(), edges);
    onCycles = edges.stream().filter(all::isOnCycle).toList();
    explainer = new CycleExplainer(history, all);
  }

  void find() {
    findLostUpdates();
    find("", Set.of());
    find("-process", Set.of(SESSION));
    find("-realtime", Set.of(SESSION, REAL_TIME));
    if (!findings.isBroken(ConsistencyModel.PREFIX)) {
      // T0 appends 1 to x. T1 appends 1 to y. T2 reads x = [1], y = []. T3 reads x = [], y = [1].
      report("prefix-cycle", Shape.PREFIX, RW, among(Set.of(), WW, WR, RW));
    }
    if (!findings.isBroken(ConsistencyModel.CURSOR_STABILITY)) {
      // T0 appends 1 to x and y. T1 reads x = [1], y = [] and appends 2 to y.
      Predicate<Edge> isUpdate = edge -> edge.kind() == RW && writesKey(edge.from(), edge);
      report("G-cursor", Shape.SERIAL, RW, among(Set.of(), WW, WR).or(isUpdate));
    }
  }

  /**
   * Searches for the cycles that violate five models, starting with the weakest model.
   *
   * @param suffix Elle's suffix for the name of a cycle that depends on {@code order}
   * @param order the kinds of edges to include in addition to ww, wr and rw
   */
  private void find(String suffix, Set<Kind> order) {
    // Read uncommitted.
    // T0 appends 1 to x and y. T1 appends 2 to both. T2 reads x = [1, 2] and y = [2, 1].
    report("G0" + suffix, Shape.SERIAL, WW, among(order, WW));

    // Read committed.
    // T0 appends 1 to x and reads y = [1]. T1 appends 1 to y and reads x = [1].
    report("G1c" + suffix, Shape.SERIAL, WR, among(order, WW, WR));

    // Parallel snapshot isolation.
    // T0 appends 1 to x and y. T1 reads x = [1] and y = [].
    report("G-single-item" + suffix, Shape.SNAPSHOT, RW, among(order, WW, WR, RW));

    // Snapshot isolation.
    // T0 appends 1 to x. T1 appends 1 to y. T2 reads x = [1], y = []. T3 reads x = [], y = [1].
    report("G-nonadjacent-item" + suffix, Shape.SNAPSHOT, RW, among(order, WW, WR, RW));

    // Serializability.
    // T0 reads x = [] and appends 1 to y. T1 reads y = [] and appends 1 to x.
    report("G2-item" + suffix, Shape.SERIAL, RW, among(order, WW, WR, RW));
  }

  private static Predicate<Edge> among(Set<Kind> order, Kind first, Kind... more) {
    Set<Kind> kinds = EnumSet.of(first, more);
    kinds.addAll(order);
    return edge -> kinds.contains(edge.kind());
  }

  private boolean writesKey(int transaction, Edge edge) {
    return history.transaction(transaction).written(edge.later().key).isPresent();
  }

  /**
   * Reports one cycle for each component, unless a more specific anomaly was already reported for
   * that component.
   *
   * @param needed the kind of edge that the cycle must contain; a G-single has exactly one
   * @param counts selects the edges that the cycle may use
   */
  private void report(String type, Shape shape, Kind needed, Predicate<Edge> counts) {
    if (onCycles.isEmpty() || !isWanted.test(type)) {
      return;
    }
    boolean isSingle = type.startsWith("G-single");
    Graph graph = new Graph(history.size(), shape, onCycles.stream().filter(counts).toList());
    for (List<Integer> nodes : graph.cyclicComponents()) {
      int component = all.component[shape.transaction(nodes.getFirst())];
      List<String> known = reported.computeIfAbsent(component, none -> new ArrayList<>());
      if (known.stream().anyMatch(special -> AnomalyTable.isCaseOf(special, type))) {
        continue;
      }
      List<Edge> cycle =
          graph.shortCycle(
              nodes, edge -> edge.kind() == needed, edge -> !isSingle || edge.kind() != needed);
      if (!cycle.isEmpty()) {
        findings.add(type, () -> explainer.cycle(type, cycle));
        known.add(type);
      } else if (graph.gaveUp()) {
        String reason = "the search for cycles among %d transactions hit its limit";
        findings.addUndecided(findings.brokenBy(type), PlainText.format(reason, nodes.size()));
      }
    }
  }

  /** Finds lost updates. Example: T0 and T1 both read x = []. T0 appends 1, and T1 appends 2. */
  private void findLostUpdates() {
    Map<Version, List<Version>> updates = new LinkedHashMap<>();
    for (Transaction transaction : history.transactions) {
      for (Version written : transaction.writes) {
        List<Version> read = transaction.readBefore(written.key);
        if (!read.isEmpty()) {
          updates.computeIfAbsent(read.getFirst(), none -> new ArrayList<>(1)).add(written);
        }
      }
    }
    updates.forEach((read, rivals) -> {
      if (rivals.size() > 1) {
        findings.add("lost-update", () -> explainer.lostUpdate(read, rivals));
      } else if (read.place < read.key.order.size() - 1) {
        checkCursor(read, rivals.getFirst().author);
      }
    });
  }

  /**
   * Checks for G-cursor. Example: T0 reads x = [] and appends 2. T1 appends 1. T2 reads x = [1, 2].
   */
  private void checkCursor(Version read, Transaction updater) {
    Key key = read.key;
    Version next = key.order.get(read.place + 1);
    boolean isInOrder =
        updater.answered.stream()
            .filter(step -> !step.isWrite && step.version.key == key)
            .anyMatch(step -> step.value.size() == next.place);
    if (isInOrder && next.writer != Version.NOBODY && next.author != updater) {
      String text =
          PlainText.format(
              "%s and then appended to it, but %s's append of %s came in between",
              explainer.read(updater, read), next.author, Excerpt.of(next.value));
      findings.add("G-cursor", next.subject(), text, updater, next.author, key.longestReader);
    }
  }
}
