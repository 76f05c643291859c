package glomers.bench.checker.txn;

import glomers.bench.checker.txn.Edge.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides the models that specify which writes a read must see (Biswas and Enea, "On the Complexity
 * of Checking Transactional Consistency", OOPSLA 2019):
 *
 * <ul>
 *   <li>monotonic atomic view: all writes of the transactions that its earlier reads observed;
 *   <li>read atomic: all writes of the transactions that any of its reads observe, and of its
 *       session;
 *   <li>causal consistency: all writes that precede it through any chain of sessions and reads.
 * </ul>
 *
 * <p>A read must not return a version older than those writes. Lists reveal which version is older.
 * For registers, we infer that the version read is the newer one, and add an edge. The model holds
 * if and only if these edges form no cycle, because no rule depends on the order of commits.
 */
final class Visibility {
  /** A version that a transaction saw, and the index of the read that showed it. */
  private record Shown(Version version, int index) {}

  private record StaleRead(Transaction reader, Key key) {}

  private final TxnHistory history;
  private final Findings findings;
  private final Graph causality;

  /** The causal edges and, for registers, the inferred order of writes. */
  private final List<Edge> edges;

  private final Set<Integer> onReportedCycles = new HashSet<>();
  private final Set<StaleRead> staleReads = new HashSet<>();

  /** The anomaly type to report for the rule that is currently being applied. */
  private String type;

  Visibility(TxnHistory history, Findings findings) {
    this.history = history;
    this.findings = findings;
    edges = new Dependencies(history).causality().edges;
    causality = new Graph(history.size(), edges);
  }

  void decide() {
    // T0 writes x = 1 and y = 1. T1 reads y = 1 and then x = null.
    find("G-monotonic", () -> history.transactions.forEach(each -> seeShownWriters(each, true)));
    if (findings.decides(ConsistencyModel.READ_ATOMIC)) {
      // T0 writes x = 1 and y = 1. T1 reads x = null and then y = 1.
      find("fractured-read", () -> history.transactions.forEach(t -> seeShownWriters(t, false)));

      // One client writes x = 1 in T0, and then reads x = null in T1.
      find("stale-session-read", () -> history.sessions.forEach(this::seeOwnSession));
    }
    boolean isSettled = history.isOfLists && findings.isBroken(ConsistencyModel.CAUSAL);
    if (findings.decides(ConsistencyModel.CAUSAL) && !isSettled && !causality.hasCycle()) {
      // T0 writes x = 1. T1 reads x = 1 and writes y = 1. One client then reads y = 1 in T2, and x
      // = null in T3.
      find("causality-violation", this::seeCausalPast);
    }
  }

  /**
   * Applies a rule. For registers, it then reports one cycle in each component that the rule's
   * edges made cyclic.
   */
  private void find(String anomaly, Runnable rule) {
    type = anomaly;
    rule.run();
    if (history.isOfLists) {
      return;
    }
    Graph graph = new Graph(history.size(), edges);
    for (List<Integer> nodes : graph.cyclicComponents()) {
      if (nodes.stream().noneMatch(onReportedCycles::contains)) {
        List<Edge> cycle = graph.shortCycle(nodes);
        String name = cycle.stream().anyMatch(Edge::isInferred) ? anomaly : "G1c-process";
        // Skip cycles that have only wr edges, because DependencyCycles reports them.
        if (cycle.stream().anyMatch(edge -> edge.kind() != Kind.WR)) {
          findings.add(name, () -> new CycleExplainer(history, graph).cycle(name, cycle));
        }
      }
      onReportedCycles.addAll(nodes);
    }
  }

  /**
   * Checks that a reader sees all writes of each transaction that one of its reads observed.
   *
   * @param isLater whether to check the reads after the observing read, or those before it
   */
  private void seeShownWriters(Transaction reader, boolean isLater) {
    List<Version> reads = reader.reads;
    if (reads.size() < 2) {
      return;
    }
    Map<Integer, Shown> firstByWriter = new HashMap<>();
    Map<Key, List<Integer>> indexesByKey = new HashMap<>();
    for (int index = 0; index < reads.size(); index++) {
      indexesByKey.computeIfAbsent(reads.get(index).key, none -> new ArrayList<>(1)).add(index);
      for (Version shown : reads.get(index).shown()) {
        firstByWriter.putIfAbsent(shown.writer, new Shown(shown, index));
      }
    }
    firstByWriter.remove(Version.NOBODY);
    firstByWriter.remove(reader.id);
    firstByWriter.forEach((writer, shown) -> {
      Edge reason = new Edge(writer, reader.id, Kind.WR, shown.version, shown.version);
      for (Version written : history.transaction(writer).writes) {
        for (int index : indexesByKey.getOrDefault(written.key, List.of())) {
          // An earlier read of the same key is reported as an unrepeatable read.
          boolean isEarlier = index < shown.index && written.key != shown.version.key;
          if (isLater ? index > shown.index : isEarlier) {
            mustSee(written, reader, reads.get(index), reason);
          }
        }
      }
    });
  }

  private void seeOwnSession(List<Transaction> session) {
    Map<Key, Version> last = new HashMap<>();
    for (Transaction reader : session) {
      for (Version read : reader.reads) {
        Version written = last.get(read.key);
        if (written != null) {
          mustSee(written, reader, read, new Edge(written.writer, reader.id, Kind.SESSION));
        }
      }
      reader.writes.forEach(written -> last.put(written.key, written));
    }
  }

  private void seeCausalPast() {
    int sessions = history.sessions.size();
    int atOnce = Clocks.MAX_ENTRIES / Math.max(1, history.size()) + 1;
    for (int first = 0; first < sessions; first += atOnce) {
      new Clocks(history, causality, first, Math.min(atOnce, sessions - first))
          .forEachPrecedingWrite((written, reader, read) -> mustSee(written, reader, read, null));
    }
  }

  /**
   * Checks that a read returned the given written version or a newer one.
   *
   * @param reason the edge that makes the write visible; null for a causal chain, which is computed
   *     only if the anomaly is reported
   */
  private void mustSee(Version written, Transaction reader, Version read, Edge reason) {
    if (written.place <= read.place) {
      if (!history.isOfLists && written != read && read.writer != Version.NOBODY) {
        edges.add(Edge.inferred(written, read, reader));
      }
    } else if (staleReads.add(new StaleRead(reader, read.key))) {
      String anomaly = type;
      findings.add(
          anomaly,
          () -> {
            List<Edge> reasons =
                reason == null
                    ? causality.shortestPath(written.writer, reader.id, edge -> true)
                    : List.of(reason);
            return new CycleExplainer(history, causality)
                .missedWrite(anomaly, reasons, written, read);
          });
    }
  }
}
