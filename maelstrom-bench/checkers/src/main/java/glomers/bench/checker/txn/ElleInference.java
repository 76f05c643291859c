package glomers.bench.checker.txn;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Rule;
import glomers.bench.checker.Subject;
import glomers.bench.checker.txn.Edge.Kind;
import glomers.bench.history.Operation;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Finds the anomalies that Elle would report with Maelstrom's settings, so that a verdict can say
 * where it is stricter than Maelstrom. Final reads are ignored, because Maelstrom has none.
 *
 * <p>For registers, Elle infers fewer dependencies than this package does. Its {@code rw-register}
 * with {@code wfr-keys} looks only at acknowledged transactions, and at their first read and last
 * write of each key. It knows that every version comes after the initial one. It can order two
 * other versions only if a transaction read one and then wrote the other.
 */
final class ElleInference {
  private final TxnHistory history;
  private final Findings findings;
  private final List<String> proscribed;

  ElleInference(List<Operation> operations, boolean isOfLists, Set<ConsistencyModel> demanded) {
    history = new TxnHistory(operations.stream().filter(o -> !o.isFinal()).toList(), isOfLists);
    findings = new Findings(isOfLists, Set.of());
    proscribed =
        ConsistencyModel.impliedByElle(demanded).stream()
            .flatMap(model -> model.proscribed().stream())
            .toList();
  }

  /**
   * Marks the anomalies that Elle also finds as violations of Maelstrom's rules. If Elle finds an
   * anomaly of the same type that involves different operations, Elle's anomaly replaces one of the
   * bench's. If Elle finds only other types, its first anomaly is added to the list.
   */
  void attribute(List<Anomaly> anomalies, Map<String, Long> counts) {
    List<Anomaly> elles = anomalies();
    for (Anomaly elle : elles) {
      anomalies.replaceAll(ours -> areAlike(ours, elle) ? elle : ours);
    }
    for (Anomaly elle : elles) {
      List<Anomaly> ofType = anomalies.stream().filter(a -> a.type().equals(elle.type())).toList();
      if (!ofType.isEmpty() && ofType.stream().allMatch(known -> known.rule() == Rule.OURS)) {
        anomalies.set(anomalies.indexOf(ofType.getFirst()), elle);
      }
    }
    if (!elles.isEmpty() && anomalies.stream().allMatch(known -> known.rule() == Rule.OURS)) {
      anomalies.add(elles.getFirst());
      counts.merge(elles.getFirst().type(), 1L, Long::sum);
    }
  }

  private static boolean areAlike(Anomaly one, Anomaly other) {
    return one.type().equals(other.type())
        && Set.copyOf(one.operations()).equals(Set.copyOf(other.operations()));
  }

  /**
   * Returns whether the required models forbid an anomaly. Elle defines G-cursor, but never
   * searches for it.
   */
  private boolean isForbidden(String type) {
    return !type.equals("G-cursor")
        && proscribed.stream().anyMatch(general -> AnomalyTable.isCaseOf(type, general));
  }

  /** Returns the anomalies that Elle would report. */
  List<Anomaly> anomalies() {
    ReadAnomalies.find(history, findings);
    Dependencies dependencies = new Dependencies(history).versions();
    if (history.isOfLists) {
      dependencies.sessions().realTime();
    } else {
      removeUnknown(dependencies.edges);
      if (Stream.of("G0-realtime", "G1c-realtime", "G2-item-realtime")
          .anyMatch(this::isForbidden)) {
        dependencies.realTime();
      } else {
        dependencies.sessions();
      }
    }
    new DependencyCycles(history, dependencies.edges, findings, this::isForbidden).find();
    List<Anomaly> anomalies = new ArrayList<>();
    for (Anomaly found : findings.found.anomalies()) {
      // For registers, Elle detects a future read only if another transaction read the same value.
      boolean isMissed =
          !history.isOfLists
              && found.type().equals("future-read")
              && dependencies.edges.stream()
                  .noneMatch(
                      e -> e.kind() == Kind.WR && e.later().subject().equals(found.subject()));
      if (history.isOfLists && found.type().equals("thin-air-read")) {
        // Elle throws an exception if a list contains an element that no transaction appended.
        anomalies.add(found.under(Rule.BREAKS_MAELSTROM));
      } else if (found.rule() == Rule.MAELSTROM && isForbidden(found.type()) && !isMissed) {
        anomalies.add(found);
      }
    }
    return anomalies;
  }

  /** Removes the register dependencies that Elle cannot infer. */
  private void removeUnknown(List<Edge> edges) {
    edges.removeIf(edge -> !isKnown(edge));
    List<Edge> versionOrder =
        edges.stream()
            .filter(edge -> edge.kind() == Kind.WW)
            .map(edge -> new Edge(edge.earlier().number, edge.later().number, Kind.WW))
            .toList();
    Graph graph = new Graph(history.versions.size(), versionOrder);
    if (graph.hasCycle()) {
      List<Integer> numbers = graph.cyclicComponents().iterator().next();
      addCyclicVersions(numbers.stream().map(history.versions::get).toList());
      // In this case, Elle knows only that the initial version precedes all others.
      edges.removeIf(edge -> edge.kind() != Kind.WR && !edge.earlier().isInitial());
    }
  }

  private boolean isKnown(Edge edge) {
    Transaction from = history.transaction(edge.from());
    Transaction to = history.transaction(edge.to());
    Version earlier = edge.earlier();
    return from.operation.isOk()
        && to.operation.isOk()
        && (edge.kind() != Kind.RW || from.readBefore(earlier.key).indexOf(earlier) == 0)
        && (earlier.isInitial() || to.readBefore(earlier.key).indexOf(earlier) == 0);
  }

  /**
   * Reports cyclic versions. Example: T0 reads x = 2 and writes x = 1. T1 reads x = 1 and writes x
   * = 2.
   */
  private void addCyclicVersions(List<Version> versions) {
    JsonNode key = versions.getFirst().key.name;
    List<JsonNode> values = versions.stream().map(version -> version.value).toList();
    findings.add(
        "cyclic-versions",
        Subject.ofVersions(key, values),
        PlainText.format(
            "%s each overwrote a value of key %s that another of them wrote, so none can come first",
            PlainText.list(
                versions.stream().map(version -> version.author).toList(),
                Findings.MAX_NAMED_TRANSACTIONS),
            versions.getFirst().key),
        versions.stream().map(version -> version.author).toArray(Transaction[]::new));
  }
}
