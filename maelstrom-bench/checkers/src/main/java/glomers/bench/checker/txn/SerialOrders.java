package glomers.bench.checker.txn;

import glomers.bench.checker.Verdict.Outcome;
import glomers.bench.checker.txn.Edge.Kind;
import glomers.bench.checker.txn.Graph.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Decides whether a register history satisfies the models that require a total order of
 * transactions. It first derives the edges that any such order must contain; a cycle among them
 * refutes the model. It then searches for an order. The problem is NP-complete, so a model may
 * remain undecided.
 *
 * @param dependencies the ww, wr and rw edges that are known without a search
 */
record SerialOrders(TxnHistory history, List<Edge> dependencies, Findings findings) {

  /**
   * Decides the strongest models first, because an order that satisfies one also satisfies all
   * weaker models.
   */
  void decide() {
    List<ConsistencyModel> kept = new ArrayList<>();
    List<ConsistencyModel> refuted = new ArrayList<>();
    for (ConsistencyModel model : List.of(ConsistencyModel.values()).reversed()) {
      boolean isDecidedElsewhere =
          ConsistencyModel.CAUSAL.implies(model) || ConsistencyModel.serial().contains(model);
      boolean isKnown = findings.isBroken(model) || kept.stream().anyMatch(k -> k.implies(model));
      if (findings.decides(model) && !isDecidedElsewhere && !isKnown) {
        switch (decide(model)) {
          case VALID -> kept.add(model);
          case INVALID -> refuted.add(model);
          case UNKNOWN ->
              findings.addUndecided(Set.of(model), "the search for an order hit its limit");
        }
      }
    }
    for (ConsistencyModel model : refuted) {
      boolean isWeakest = refuted.stream().filter(model::implies).count() == 1;
      if (isWeakest && !findings.isBroken(model)) {
        // T0 writes x = 1 and y = 1. T1 reads x = 1, writes y = 2. T2 reads y = 1, writes x = 2.
        String type = "not-" + model.modelName();
        findings.add(type, () -> new Counterexample(history, model).anomaly(type));
      }
    }
  }

  /** Returns whether a search proves that a history violates a model. */
  static boolean refutes(TxnHistory history, ConsistencyModel model) {
    List<Edge> edges = new Dependencies(history).versions().edges;
    Findings ignored = new Findings(false, Set.of());
    return new SerialOrders(history, edges, ignored).decide(model) == Outcome.INVALID;
  }

  private Outcome decide(ConsistencyModel model) {
    boolean isRealTime = model.implies(ConsistencyModel.STRONG_READ_UNCOMMITTED);
    return switch (model) {
      case STRICT_SERIALIZABLE, STRONG_SESSION_SERIALIZABLE, SESSION_SERIALIZABLE ->
          deriveAndSearch(model, Shape.SERIAL, isRealTime);
      case STRONG_SNAPSHOT_ISOLATION, STRONG_SESSION_SNAPSHOT_ISOLATION ->
          deriveAndSearch(model, Shape.SNAPSHOT, isRealTime);
      case SERIALIZABLE -> search(new Graph(history.size(), dependencies));
      case SNAPSHOT_ISOLATION, PREFIX -> {
        Shape shape = model == ConsistencyModel.PREFIX ? Shape.PREFIX : Shape.SNAPSHOT;
        // Try real-time order first. Most stores respect it, and the extra constraint makes the
        // search much faster.
        boolean isFound = deriveAndSearch(model, shape, true) == Outcome.VALID;
        yield isFound ? Outcome.VALID : search(new Graph(history.size(), shape, dependencies));
      }
      case PARALLEL_SNAPSHOT_ISOLATION -> new ParallelSnapshotSearch(history).search();
      default -> {
        // The remaining models add session order or real time to read uncommitted or read
        // committed. They need no search.
        boolean hasReads = model.implies(ConsistencyModel.READ_COMMITTED);
        Dependencies order = new Dependencies(history).sessions();
        List<Edge> edges = (isRealTime ? order.realTime() : order).edges;
        edges.addAll(dependencies);
        edges.removeIf(edge -> edge.kind() == Kind.RW || edge.kind() == Kind.WR && !hasReads);
        Graph graph = new Graph(history.size(), edges);
        reportCycles(model, graph);
        yield graph.hasCycle() ? Outcome.INVALID : Outcome.VALID;
      }
    };
  }

  /** Searches for an order that respects session order and, optionally, real time. */
  private Outcome deriveAndSearch(ConsistencyModel model, Shape shape, boolean isRealTime) {
    int sessions = history.sessions.size();
    if ((long) shape.start(history.size()) * sessions > Clocks.MAX_ENTRIES) {
      return Outcome.UNKNOWN;
    }
    Dependencies causality = new Dependencies(history).causality();
    List<Edge> edges = (isRealTime ? causality.realTime() : causality).edges;
    Graph graph;
    do {
      graph = new Graph(history.size(), shape, edges);
    } while (!graph.hasCycle()
        && edges.addAll(new Clocks(history, graph, 0, sessions).consequences()));
    if (shape == Shape.SERIAL) {
      reportCycles(model, graph);
    }
    return search(graph);
  }

  private Outcome search(Graph graph) {
    return graph.hasCycle() ? Outcome.INVALID : new SerialOrderSearch(history, graph).search();
  }

  private void reportCycles(ConsistencyModel model, Graph graph) {
    for (List<Integer> nodes : graph.cyclicComponents()) {
      List<Edge> cycle = graph.shortCycle(nodes);
      boolean isStrict = model == ConsistencyModel.STRICT_SERIALIZABLE;
      String type = isStrict ? cycleType(cycle) + "-realtime" : "not-" + model.modelName();
      findings.add(type, () -> new CycleExplainer(history, graph).cycle(type, cycle));
    }
  }

  /** Returns Elle's name for a cycle, without the {@code -process} or {@code -realtime} suffix. */
  private static String cycleType(List<Edge> cycle) {
    int readWrites = 0;
    boolean hasTwoInARow = false;
    Kind last = cycle.getLast().kind();
    for (Edge edge : cycle) {
      readWrites += edge.kind() == Kind.RW ? 1 : 0;
      hasTwoInARow |= edge.kind() == Kind.RW && last == Kind.RW;
      last = edge.kind();
    }
    return switch (readWrites) {
      case 0 -> cycle.stream().anyMatch(edge -> edge.kind() == Kind.WR) ? "G1c" : "G0";
      case 1 -> "G-single-item";
      default -> hasTwoInARow ? "G2-item" : "G-nonadjacent-item";
    };
  }
}
