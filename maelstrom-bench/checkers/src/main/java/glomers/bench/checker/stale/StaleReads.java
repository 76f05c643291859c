package glomers.bench.checker.stale;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyList;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Subject;
import glomers.bench.checker.Verdict;
import glomers.bench.history.ConnectedPeriod;
import glomers.bench.history.Operation;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Collects stale reads. All stale reads of one node in one connected period form one anomaly, which
 * describes the first of them. Not thread-safe.
 */
public final class StaleReads {

  public static final AnomalyType TYPE = AnomalyType.ours("stale-read");

  private static final int MAX_NODES_NAMED = 5;

  private final Map<Place, List<Stale>> cases = new LinkedHashMap<>();
  private int checked;

  private record Place(ConnectedPeriod side, String node) {}

  private record Stale(Operation read, String lack, List<Operation> lacked, Subject subject) {}

  public void checked() {
    checked++;
  }

  /**
   * Adds a stale read. The reads of one node in one period must be added in invocation order.
   *
   * @param lack what the read lacks, as a clause that is appended to a phrase such as "n1's read at
   *     5 s"
   * @param lacked the operations that the read should have reflected, or at least the first few
   * @param subject the data that those operations wrote
   */
  public void add(
      ConnectedPeriod side, Operation read, String lack, List<Operation> lacked, Subject subject) {
    List<Operation> shown = lacked.stream().limit(Verdict.MAX_ANOMALIES_SHOWN).toList();
    cases
        .computeIfAbsent(new Place(side, read.node()), unused -> new ArrayList<>())
        .add(new Stale(read, lack, shown, subject));
  }

  /** Returns the verdict, which is valid if nothing was added. */
  public Verdict toVerdict() {
    Map<String, Object> metrics = new LinkedHashMap<>();
    metrics.put("checked-read-count", checked);
    metrics.put("stale-read-count", cases.values().stream().mapToInt(List::size).sum());
    AnomalyList anomalies = new AnomalyList();
    cases.forEach((place, reads) -> anomalies.add(TYPE, () -> anomaly(place.side(), reads)));
    return anomalies.toVerdict(metrics);
  }

  private static Anomaly anomaly(ConnectedPeriod side, List<Stale> reads) {
    Stale first = reads.getFirst();
    Operation read = first.read();
    String nodes =
        side.nodes().size() == 1
            ? side.names() + " had been up"
            : PlainText.list(List.copyOf(side.nodes()), MAX_NODES_NAMED) + " had been connected";
    String name = read.function().equals("txn") ? "transaction T" + read.index() : read.name();
    String words =
        PlainText.format(
            "%s's %s at %s %s; %s since %s",
            read.node(), name, read.began(), first.lack(), nodes, Seconds.of(side.fromNanos()));
    if (reads.size() > 1) {
      words +=
          PlainText.format(
              "; stale reads continued until %s (%d more)",
              reads.getLast().read().ended(), reads.size() - 1);
    }
    List<Operation> evidence = Stream.concat(first.lacked().stream(), Stream.of(read)).toList();
    return new Anomaly(TYPE, words, evidence).about(first.subject().at(read.node()));
  }
}
