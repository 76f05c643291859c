package glomers.bench.checker.txn;

import static glomers.bench.text.PlainText.join;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Anomaly.Dependency;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Subject;
import glomers.bench.checker.Subject.Item;
import glomers.bench.checker.txn.Edge.Kind;
import glomers.bench.checker.txn.Transaction.Step;
import glomers.bench.json.Excerpt;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns dependency cycles into anomalies, with the evidence for each edge.
 *
 * @param graph contains the cycles, and the edges from which other edges were inferred
 */
record CycleExplainer(TxnHistory history, Graph graph) {
  private static final int MAX_SHOWN = 8;

  /**
   * Describes a cycle, in which each transaction must precede the next, and the last must precede
   * the first.
   */
  Anomaly cycle(String type, List<Edge> cycle) {
    List<Dependency> dependencies = new ArrayList<>();
    List<Transaction> shown = new ArrayList<>();
    cycle.forEach(edge -> shown.add(at(edge.from())));
    List<Edge> evidence = new ArrayList<>(cycle);
    for (Edge edge : cycle) {
      List<Edge> causes = edge.isInferred() ? causes(edge) : List.of();
      causes.forEach(cause -> shown.add(at(cause.to())));
      evidence.addAll(causes);
      if (edge.kind() == Kind.RW
          && !history.isOfLists
          && !edge.earlier().isInitial()
          && !edge.later().replaced.contains(edge.earlier())) {
        shown.add(edge.earlier().author);
      }
      boolean needsProof = edge.kind() == Kind.WW || edge.kind() == Kind.RW;
      if (needsProof && edge.later().key.longestReader != null) {
        shown.add(edge.later().key.longestReader);
      }
      dependencies.add(
          new Dependency(
              at(edge.from()).operation.index(),
              at(edge.to()).operation.index(),
              relation(edge),
              edge.isInferred() ? whyInferred(edge, causes) : why(edge)));
    }
    CycleSummary summary = new CycleSummary(history, cycle, this::causes);
    if (shown.stream().distinct().count() > Findings.MAX_NAMED_TRANSACTIONS) {
      // List the main transactions first, because a trace shows only the first few.
      shown.addAll(0, summary.mainTransactions());
    }
    return new Anomaly(
        AnomalyType.ofMaelstrom(type),
        summary.sentence(),
        shown.stream().map(each -> each.operation).toList(),
        dependencies,
        new Subject(items(evidence).toList(), Optional.empty()));
  }

  /**
   * Describes a read that returned an outdated version although it had to see a newer version.
   *
   * @param reasons a path from the newer version's writer to the reader
   */
  Anomaly missedWrite(String type, List<Edge> reasons, Version missed, Version read) {
    Transaction reader = at(reasons.getLast().to());
    List<Edge> cycle = new ArrayList<>(reasons);
    cycle.add(new Edge(reader.id, missed.writer, Kind.RW, read, missed));

    List<Item> items = Stream.concat(missed.subject().items().stream(), items(reasons)).toList();
    return cycle(type, cycle).about(new Subject(items, Optional.of(reader.operation.node())));
  }

  /**
   * Describes a lost update: several transactions read the same version, and each replaced it with
   * a version of its own.
   */
  Anomaly lostUpdate(Version read, List<Version> rivals) {
    int count = Math.min(rivals.size(), MAX_SHOWN);
    List<Edge> cycle = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Version next = rivals.get((i + 1) % count);
      cycle.add(new Edge(rivals.get(i).writer, next.writer, Kind.RW, read, next));
    }
    return cycle("lost-update", cycle)
        .describedAs(
            PlainText.format(
                "%s %s read key %s as %s and then %s it, so %s update",
                PlainText.list(
                    rivals.stream().map(rival -> rival.author).toList(),
                    Findings.MAX_NAMED_TRANSACTIONS - 1),
                rivals.size() == 2 ? "both" : "all",
                read.key,
                valueRead(rivals.getFirst().author, read),
                history.isOfLists ? "appended to" : "wrote",
                rivals.size() == 2 ? "neither saw the other's" : "none saw another's"));
  }

  private static Stream<Item> items(List<Edge> edges) {
    return edges.stream()
        .flatMap(edge -> Stream.of(edge.kind() == Kind.WW ? edge.earlier() : null, edge.later()))
        .filter(version -> version != null && !version.isInitial())
        .map(version -> Item.version(version.key.name, version.value));
  }

  private String why(Edge edge) {
    Transaction from = at(edge.from());
    Transaction to = at(edge.to());
    Version later = edge.later();
    boolean isList = history.isOfLists;
    return switch (edge.kind()) {
      case SESSION ->
          PlainText.format("c%d ran %s and then %s", from.operation.process(), from, to);
      case REAL_TIME -> PlainText.format("%s ended before %s began", from, to);
      case WR -> {
        String list = isList ? " as " + valueRead(to, later) : "";
        yield PlainText.format("%s, which %s read%s", wrote(later), to, list);
      }
      case RW ->
          PlainText.format(
              isList
                  ? "%s, so it precedes %s, which appended %s%s"
                  : "%s, so it precedes %s, which wrote %s%s",
              read(from, edge.earlier()),
              to,
              later.value,
              proof(later));
      case WW ->
          PlainText.format(
              isList
                  ? "%s, which precedes %s's append of %s%s"
                  : "%s, which %s read and then overwrote with %s%s",
              wrote(edge.earlier()),
              to,
              later.value,
              proof(later));
    };
  }

  /**
   * Returns the path that shows why the witness of an inferred edge had to see the earlier version.
   */
  private List<Edge> causes(Edge edge) {
    List<Edge> causal =
        graph.shortestPath(
            edge.from(),
            edge.witness(),
            step -> step.kind() == Kind.WR || step.kind() == Kind.SESSION);
    if (!causal.isEmpty()) {
      return causal;
    }
    // Later edges may have been inferred from this one, so they cannot be its cause.
    Graph known = new Graph(graph.size, graph.edges.subList(0, graph.edges.indexOf(edge)));
    return known.shortestPath(edge.from(), edge.witness(), step -> true);
  }

  private String whyInferred(Edge edge, List<Edge> causes) {
    Transaction writer = at(edge.from());
    String path = join(causes.stream().map(e -> " -" + relation(e) + "-> " + at(e.to())), "");
    String cause =
        PlainText.format("%s precedes it in the inferred order (%s%s)", writer, writer, path);
    if (causes.size() == 1 && causes.getFirst().kind() == Kind.WR) {
      cause = "it also read one of " + writer + "'s writes";
    } else if (causes.size() == 1 && causes.getFirst().kind() == Kind.SESSION) {
      cause = "the same client had run " + writer;
    }
    return PlainText.format(
        "%s, which must precede %s's value %s, because %s read %s although %s",
        wrote(edge.earlier()),
        at(edge.to()),
        edge.later().value,
        at(edge.witness()),
        edge.later().value,
        cause);
  }

  private String wrote(Version version) {
    String words = history.isOfLists ? "%s appended %3$s to key %2$s" : "%s wrote key %s = %s";
    return PlainText.format(words, version.author, version.key.name, version.value);
  }

  String read(Transaction reader, Version version) {
    return PlainText.format(
        "%s read key %s as %s", reader, version.key, valueRead(reader, version));
  }

  /**
   * Formats a version as the reader saw it. For a list, prefers the read that ends with that
   * version.
   */
  private String valueRead(Transaction reader, Version version) {
    List<Step> reads =
        reader.answered.stream().filter(s -> !s.isWrite && s.version.key == version.key).toList();
    Step read =
        reads.stream().filter(s -> s.version == version).findFirst().orElse(reads.getLast());
    return Excerpt.of(history.isOfLists ? read.value : version.value);
  }

  /** Describes the read that shows an element's position in its list, if there is such a read. */
  private static String proof(Version version) {
    Key key = version.key;
    if (key.longestReader == null) {
      return "";
    } else if (version.place == Version.UNKNOWN) {
      String words = " (the longest list, read by %s, is %s)";
      return PlainText.format(words, key.longestReader, Excerpt.of(key.longest));
    }
    int first = Math.max(0, version.place - 2);
    int end = Math.min(version.place + 2, key.order.size());
    String around = join(key.order.subList(first, end).stream().map(each -> each.value), ",");
    return PlainText.format(
        " (%s read [%s%s%s])",
        key.longestReader, first > 0 ? "…," : "", around, end < key.order.size() ? ",…" : "");
  }

  private static String relation(Edge edge) {
    return PlainText.label(edge.kind());
  }

  private Transaction at(int id) {
    return history.transaction(id);
  }
}
