package glomers.bench.checker.txn;

import glomers.bench.checker.txn.Edge.Kind;
import glomers.bench.json.Excerpt;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Summarizes a dependency cycle in one sentence. Most cycles amount to one stale read: a
 * transaction missed a write that it had to see. The sentence then describes that read, and
 * explains it in as much detail as the length limit allows.
 */
final class CycleSummary {

  /** Leaves room for the anomaly's type and rule within {@link TxnChecker#MAX_REASON_CHARS}. */
  private static final int MAX_CHARS = 190;

  private static final int MAX_NAMED = 4;

  private final TxnHistory history;
  private final List<Edge> cycle;
  private final Function<Edge, List<Edge>> causes;

  /**
   * The edge that represents the stale read; empty if the cycle cannot be described as a stale
   * read.
   */
  private final Optional<Edge> staleRead;

  /**
   * Prepares a summary.
   *
   * @param causes maps an inferred edge to the dependency path that leads from the earlier writer
   *     to the reader from which the edge was inferred
   */
  CycleSummary(TxnHistory history, List<Edge> cycle, Function<Edge, List<Edge>> causes) {
    this.history = history;
    this.cycle = cycle;
    this.causes = causes;
    List<Edge> misses = cycle.stream().filter(edge -> edge.kind() == Kind.RW).toList();
    // Choose the inferred edge that points furthest back in time, because its read is the most
    // obviously stale.
    staleRead =
        cycle.stream()
            .filter(Edge::isInferred)
            .max(Comparator.comparingInt(edge -> edge.from() - edge.to()))
            .or(() -> misses.size() == 1 ? Optional.of(misses.getFirst()) : Optional.empty());
  }

  /** Returns the transactions that the sentence is mainly about. */
  List<Transaction> mainTransactions() {
    return staleRead.stream()
        .flatMap(edge ->
            Stream.of(edge.from(), edge.to(), edge.witness(), rest(edge).getFirst().witness()))
        .filter(id -> id != Version.NOBODY)
        .map(history::transaction)
        .toList();
  }

  /** Returns the most detailed sentence that fits within the length limit. */
  String sentence() {
    List<String> candidates =
        staleRead
            .map(edge -> edge.isInferred() ? olderValueRead(edge) : missedWrite(edge))
            .orElseGet(this::noOrder);
    return candidates.stream()
        .filter(sentence -> sentence.length() <= MAX_CHARS)
        .findFirst()
        .orElse(candidates.getLast());
  }

  /**
   * Describes an inferred edge as a stale read: the witness had to see the edge's earlier version,
   * but read an older value.
   */
  private List<String> olderValueRead(Edge edge) {
    Edge other = rest(edge).getFirst();
    if (cycle.size() == 2
        && other.isInferred()
        && other.witness() != edge.witness()
        && other.later().key == edge.later().key) {
      return List.of(
          PlainText.format(
              "%s and %s both had to see two writes to key %s, but disagree on which is newer: %1$s read %4$s's value, and %2$s read %5$s's",
              at(edge.witness()),
              at(other.witness()),
              edge.later().key,
              at(edge.to()),
              at(other.to())));
    }
    List<String> sentences = new ArrayList<>();
    String older = PlainText.format("; it read %s's value, which must be older", at(edge.to()));
    for (String miss : misses(at(edge.witness()), edge.earlier(), causes.apply(edge))) {
      sentences.add(miss + older + " (inferred order: " + clauses(rest(edge)) + ")");
      sentences.add(miss + older + " in the order inferred from the other transactions");
    }
    return sentences;
  }

  private List<String> missedWrite(Edge edge) {
    Version read = edge.earlier();
    String older = "";
    if (!history.isOfLists && !read.isInitial()) {
      older =
          edge.later().replaced.contains(read)
              ? PlainText.format("; it read the value that %s overwrote", at(edge.to()))
              : PlainText.format(
                  "; it read %s's value, which is older in the inferred order", read.author);
    }
    String ending = older;
    return misses(at(edge.from()), edge.later(), rest(edge)).stream()
        .map(miss -> miss + ending)
        .toList();
  }

  /**
   * Returns alternative descriptions of a missed write, from the most detailed to the shortest.
   *
   * @param path the dependencies that lead from the writer to the reader
   */
  private List<String> misses(Transaction reader, Version missed, List<Edge> path) {
    Transaction writer = missed.author;
    String miss = didNotSee(reader, missed);
    String brief =
        PlainText.format("%s, although %s comes first in the inferred order", miss, writer);
    if (path.size() == 1 && path.getFirst().kind() == Kind.WR) {
      Version seen = path.getFirst().later();
      String partly = PlainText.format("%s saw %s's %s", reader, writer, write(seen));
      if (seen == missed) {
        return List.of(partly + " in one read, but not in another");
      } else if (seen.key == missed.key || isAlsoSeen(reader, missed)) {
        return List.of(
            PlainText.format(
                "%s, but one of its reads of key %s missed %s's value %s",
                partly, missed.key, writer, Excerpt.of(missed.value)));
      }
      return List.of(partly + ", but not its " + write(missed));
    } else if (writer.endNanos() < reader.operation.invokedNanos() && has(path, Kind.REAL_TIME)) {
      return List.of(miss + ", although " + clause(new Edge(writer.id, reader.id, Kind.REAL_TIME)));
    }
    return path.isEmpty() ? List.of(brief) : List.of(miss + ", although " + clauses(path), brief);
  }

  private List<String> noOrder() {
    List<Edge> edges = merged(cycle);
    List<Transaction> members = edges.stream().map(edge -> at(edge.from())).toList();
    String names = PlainText.list(members, MAX_NAMED);
    String circle = names + " depend on each other in a cycle, so no inferred order fits them all";
    Edge example = edges.stream().filter(edge -> edge.later() != null).findFirst().orElseThrow();
    return List.of(
        clauses(edges) + (edges.size() == 2 ? ", so neither" : ", so none") + " can come first",
        circle + "; for example, " + clause(example),
        circle);
  }

  /** Returns the cycle's other edges, which lead from an edge's target back to its source. */
  private List<Edge> rest(Edge edge) {
    List<Edge> rotated = new ArrayList<>(cycle);
    Collections.rotate(rotated, -cycle.indexOf(edge));
    return rotated.subList(1, rotated.size());
  }

  private static boolean has(List<Edge> path, Kind kind) {
    return path.stream().anyMatch(edge -> edge.kind() == kind);
  }

  /**
   * Merges each run of session edges, and each run of real-time edges, into one edge. Both
   * relations are transitive.
   */
  private static List<Edge> merged(List<Edge> path) {
    List<Edge> merged = new ArrayList<>();
    for (Edge edge : path) {
      boolean isOrder = edge.kind() == Kind.SESSION || edge.kind() == Kind.REAL_TIME;
      if (isOrder && !merged.isEmpty() && merged.getLast().kind() == edge.kind()) {
        merged.add(new Edge(merged.removeLast().from(), edge.to(), edge.kind()));
      } else {
        merged.add(edge);
      }
    }
    return merged;
  }

  private String clauses(List<Edge> path) {
    List<String> clauses = merged(path).stream().map(this::clause).toList();
    String last = clauses.getLast();
    return clauses.size() == 1
        ? last
        : String.join(", ", clauses.subList(0, clauses.size() - 1)) + ", and " + last;
  }

  private String clause(Edge edge) {
    Transaction from = at(edge.from());
    Transaction to = at(edge.to());
    Version later = edge.later();
    return switch (edge.kind()) {
      case SESSION -> PlainText.format("the same client ran %s before %s", from, to);
      case REAL_TIME -> PlainText.format("%s ended before %s began", from, to);
      case WR -> PlainText.format("%s saw %s's %s", to, from, write(later));
      case RW -> didNotSee(from, later);
      case WW -> {
        if (history.isOfLists) {
          String inferred = later.place == Version.UNKNOWN ? " (inferred order)" : "";
          yield PlainText.format("%s appended to key %s after %s%s", to, later.key, from, inferred);
        }
        yield edge.isInferred()
            ? PlainText.format(
                "%s read key %s from %s instead of %s", at(edge.witness()), later.key, to, from)
            : PlainText.format("%s read and overwrote %s's %s", to, from, write(later));
      }
    };
  }

  private String didNotSee(Transaction reader, Version missed) {
    String words =
        isAlsoSeen(reader, missed) ? "one of %s's reads missed %s's %s" : "%s did not see %s's %s";
    return PlainText.format(words, reader, missed.author, write(missed));
  }

  /**
   * Returns whether the reader observed the missed version's writer in another read of the same
   * key.
   */
  private static boolean isAlsoSeen(Transaction reader, Version missed) {
    return reader.reads.stream()
        .filter(read -> read.key == missed.key)
        .flatMap(read -> read.shown().stream())
        .anyMatch(seen -> seen.author == missed.author);
  }

  private String write(Version version) {
    return (history.isOfLists ? "append to key " : "write to key ") + version.key;
  }

  private Transaction at(int id) {
    return history.transaction(id);
  }
}
