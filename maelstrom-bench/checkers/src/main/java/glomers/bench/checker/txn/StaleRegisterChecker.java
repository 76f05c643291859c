package glomers.bench.checker.txn;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Checker;
import glomers.bench.checker.Subject;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.stale.Freshness;
import glomers.bench.checker.stale.Freshness.CheckedPeriod;
import glomers.bench.checker.stale.StaleReads;
import glomers.bench.checker.txn.Edge.Kind;
import glomers.bench.history.ConnectedPeriod;
import glomers.bench.history.Operation;
import glomers.bench.json.Excerpt;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Checks that replicated registers catch up: a read must not return a version that is older than an
 * overdue write.
 *
 * <p>Replicated registers guarantee that all nodes order a key's versions in the same way, and that
 * each node keeps the newest version that it has received. That order need not match real time, so
 * the checker infers it:
 *
 * <ul>
 *   <li>If a read must reflect one version but returns another, the returned version is newer.
 *   <li>If a session has read or written an acknowledged version, its next write is newer.
 * </ul>
 *
 * <p>A cycle in these edges proves that one of its reads was stale. If the cycle has only one read,
 * that read is the stale one. A read that finds no value is stale if it must reflect any version.
 *
 * <p>The check has no false positives for a system that orders a session's writes after the
 * versions that the session has seen, such as last-writer-wins with Lamport clocks. It misses a
 * stale read if nothing shows which version is newer.
 *
 * @param freshness determines which writes a transaction must reflect
 */
public record StaleRegisterChecker(Freshness freshness) implements Checker {

  private static final int MAX_READS_NAMED = 2;

  /** One client's session with a node. The session ends when the node is killed. */
  private record Session(int process, String node, long deathsBefore) {}

  /** A read, and the period in which its node was connected. */
  private record Witness(ConnectedPeriod side, Operation read) {}

  /** A read that is definitely stale. */
  private record StaleRead(Witness witness, String lack, List<Version> story) {}

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException if a value is written to the same key twice, or is null
   */
  @Override
  public Verdict check(List<Operation> history) {
    return new Check().verdict(history);
  }

  private Session session(Operation operation) {
    long deaths =
        freshness.memoryLosses().stream()
            .filter(loss -> loss.node().equals(operation.node()))
            .filter(loss -> loss.nanos() <= operation.invokedNanos())
            .count();
    return new Session(operation.process(), operation.node(), deaths);
  }

  /**
   * Returns the author's last write to the key, so that a read of an intermediate version counts as
   * a read of the committed version.
   */
  private static Optional<Version> committed(Version read) {
    return read.author == null ? Optional.empty() : read.author.written(read.key);
  }

  /** Creates an edge between two versions, which are the nodes of this checker's graph. */
  private static Edge edge(Version earlier, Version later, Kind kind) {
    return new Edge(earlier.number, later.number, kind, earlier, later);
  }

  private static String acknowledged(Version version) {
    Operation writer = version.author.operation;
    return PlainText.format(
        "%s had acknowledged %s's write of %s at %s",
        writer.node(), version.author, Excerpt.of(version.value), writer.ended());
  }

  /** The state of checking one history. */
  private final class Check {
    private final Map<Operation, Transaction> transactions = new HashMap<>();
    private final List<Edge> edges = new ArrayList<>();

    /**
     * Maps each inferred edge to the read from which it was inferred. Session edges have no entry.
     */
    private final Map<Edge, Witness> witnesses = new LinkedHashMap<>();

    private final List<StaleRead> staleReads = new ArrayList<>();
    private final StaleReads found = new StaleReads();

    Verdict verdict(List<Operation> operations) {
      TxnHistory history = new TxnHistory(operations, false);
      Map<Session, Map<Key, Set<Version>>> seen = new HashMap<>();
      for (Transaction each : history.transactions) {
        if (each.tookEffect()) {
          transactions.put(each.operation, each);
          addSessionEdges(
              each, seen.computeIfAbsent(session(each.operation), s -> new HashMap<>()));
        }
      }
      freshness
          .checkedPeriods(operations, transactions::containsKey, transactions::containsKey)
          .forEach(this::addReadEdges);
      edges.addAll(witnesses.keySet());
      Graph graph = new Graph(history.versions.size(), edges);
      List<Anomaly> contradictions = new ArrayList<>();
      for (List<Integer> nodes : graph.cyclicComponents()) {
        certainlyStale(graph, nodes)
            .ifPresentOrElse(
                staleReads::add, () -> contradictions.add(contradiction(graph.shortCycle(nodes))));
      }
      staleReads.sort(Comparator.comparingInt(stale -> stale.witness.read.index()));
      for (StaleRead each : staleReads) {
        List<Operation> story = each.story.stream().map(one -> one.author.operation).toList();
        Subject lacked = each.story.getLast().subject();
        found.add(each.witness.side, each.witness.read, each.lack, story, lacked);
      }
      Verdict certain = found.toVerdict();
      Map<String, Object> metrics = new LinkedHashMap<>(certain.figures());
      metrics.put("contradiction-count", contradictions.size());
      List<Anomaly> anomalies = new ArrayList<>(certain.anomalies());
      contradictions.stream().limit(Verdict.MAX_ANOMALIES_SHOWN).forEach(anomalies::add);
      Map<String, Long> counts = new LinkedHashMap<>(certain.anomalyCounts());
      contradictions.forEach(each -> counts.merge(each.type(), 1L, Long::sum));
      anomalies.replaceAll(TxnChecker::withinLimit);
      return new Verdict(metrics, anomalies, counts, Optional.empty());
    }

    /**
     * Orders each write after the acknowledged versions that its session has seen since its
     * previous write.
     */
    private void addSessionEdges(Transaction transaction, Map<Key, Set<Version>> seen) {
      for (Version read : transaction.reads) {
        committed(read).ifPresent(seen.computeIfAbsent(read.key, k -> new LinkedHashSet<>())::add);
      }
      for (Version written : transaction.writes) {
        for (Version earlier : seen.getOrDefault(written.key, Set.of())) {
          if (earlier.author.endNanos() < transaction.operation.invokedNanos()) {
            edges.add(edge(earlier, written, Kind.SESSION));
          }
        }
        seen.put(written.key, new LinkedHashSet<>(List.of(written)));
      }
    }

    private void addReadEdges(CheckedPeriod period) {
      // Track only each session's latest version, because a read that reflects it also reflects
      // that session's earlier versions.
      Map<Key, Map<Session, Version>> latest = new HashMap<>();
      period.replay(
          writer -> {
            for (Version written : transactions.get(writer).writes) {
              latest
                  .computeIfAbsent(written.key, _ -> new HashMap<>())
                  .put(session(writer), written);
            }
          },
          read -> {
            List<Version> versions =
                transactions.get(read).reads.stream()
                    .filter(one -> latest.containsKey(one.key))
                    .toList();
            Witness witness = new Witness(period.side(), read);
            versions.forEach(
                version -> compare(witness, version, latest.get(version.key).values()));
            if (!versions.isEmpty()) {
              found.checked();
            }
          });
    }

    private void compare(Witness witness, Version read, Collection<Version> due) {
      if (read.isInitial()) {
        Version lacked = Collections.max(due, Comparator.comparing(version -> version.number));
        String lack =
            PlainText.format(
                "found no value for key %s, although %s", read.key, acknowledged(lacked));
        staleReads.add(new StaleRead(witness, lack, List.of(lacked)));
      }
      committed(read)
          .ifPresent(later ->
              due.stream()
                  .filter(earlier -> earlier != later)
                  .forEach(
                      earlier -> witnesses.putIfAbsent(edge(earlier, later, Kind.WR), witness)));
    }

    /**
     * Finds the first read in a component that is certainly stale, because its edge forms a cycle
     * with session edges alone.
     */
    private Optional<StaleRead> certainlyStale(Graph graph, List<Integer> nodes) {
      return nodes.stream()
          .flatMap(node -> graph.edgesFrom(node).stream())
          .filter(edge -> edge.kind() == Kind.WR && graph.isOnCycle(edge))
          .sorted(Comparator.comparingInt(edge -> witnesses.get(edge).read.index()))
          .map(edge -> graph.shortestPath(edge.to(), edge.from(), e -> e.kind() == Kind.SESSION))
          .filter(path -> !path.isEmpty())
          .findFirst()
          .map(this::staleRead);
    }

    /**
     * Describes a stale read, given the session edges from the version read to the newer version.
     */
    private StaleRead staleRead(List<Edge> path) {
      List<Version> story = new ArrayList<>(List.of(path.getFirst().earlier()));
      path.forEach(step -> story.add(step.later()));
      Version read = story.getFirst();
      Version lacked = story.getLast();
      String lack =
          PlainText.format(
              "read key %s as %s, although %s (newer in the inferred order)",
              read.key, Excerpt.of(read.value), acknowledged(lacked));
      return new StaleRead(witnesses.get(edge(lacked, read, Kind.WR)), lack, story);
    }

    private Anomaly contradiction(List<Edge> cycle) {
      List<Operation> story = new ArrayList<>();
      for (Edge edge : cycle) {
        story.addAll(List.of(edge.earlier().author.operation, edge.later().author.operation));
        if (edge.kind() == Kind.WR) {
          story.add(witnesses.get(edge).read);
        }
      }
      JsonNode key = cycle.getFirst().earlier().key.name;
      List<String> reads =
          cycle.stream().filter(witnesses::containsKey).map(this::describeRead).toList();
      String words =
          PlainText.format(
              "at least one of these reads of key %s is stale, whichever write is newest: %s",
              Excerpt.of(key),
              PlainText.join(reads.stream().limit(MAX_READS_NAMED), "; ")
                  + (reads.size() > MAX_READS_NAMED ? "; …" : ""));
      List<JsonNode> values = cycle.stream().map(edge -> edge.earlier().value).toList();
      return new Anomaly(StaleReads.TYPE, words, story).about(Subject.ofVersions(key, values));
    }

    private String describeRead(Edge edge) {
      Operation read = witnesses.get(edge).read;
      return PlainText.format(
          "T%d at %s returned %s's value instead of %s's",
          read.index(), read.node(), edge.later().author, edge.earlier().author);
    }
  }
}
