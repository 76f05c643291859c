package glomers.bench.checker;

import glomers.bench.history.Deaths;
import glomers.bench.history.Event;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Excerpt;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks a counter. As in Maelstrom, every final read must equal the sum of the acknowledged
 * additions plus any subset of the indeterminate ones. In addition, every node must reply to its
 * final read, all nodes must agree in at least one of the two rounds of final reads, and a
 * grow-only counter must never exceed the total added so far.
 *
 * @param nodes all nodes, each of which must reply to a final read
 * @param mayDecrease whether additions may be negative
 * @param excuses crashes that may have lost unreplicated data; additions that a node acknowledged
 *     before such a crash count as indeterminate
 */
public record CounterChecker(List<String> nodes, boolean mayDecrease, Deaths excuses)
    implements Checker {

  /** The result for a history without final reads. */
  public static final Verdict.Undecided NO_FINAL_PHASE =
      new Verdict.Undecided(
          "the history has no final read (:final? true), and only final reads must return the complete sum",
          Rule.OURS);

  private static final AnomalyType WRONG_SUM = AnomalyType.ofMaelstrom("wrong-sum");

  /** A wrong sum in a later round of final reads. Maelstrom checks only the first round. */
  private static final AnomalyType LATER_WRONG_SUM = AnomalyType.ours(WRONG_SUM.name());

  private static final AnomalyType NODES_DISAGREE = AnomalyType.ours("nodes-disagree");
  private static final AnomalyType OVERCOUNT = AnomalyType.ours("overcount");

  public CounterChecker {
    nodes = List.copyOf(nodes);
  }

  public CounterChecker(List<String> nodes, boolean mayDecrease) {
    this(nodes, mayDecrease, Deaths.NONE);
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException if an addition is not an integer, or a sum overflows
   */
  @Override
  public Verdict check(List<Operation> history) {
    try {
      return checkSums(history);
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException("a sum does not fit in 64 bits", e);
    }
  }

  private Verdict checkSums(List<Operation> history) {
    AnomalyList anomalies = new AnomalyList();
    Optional<ImpossibleRead> earliest = checkReads(history, anomalies);
    long acknowledged = 0;
    List<Operation> indeterminate = new ArrayList<>();
    for (Operation operation : history) {
      if (isAdd(operation) && operation.isOk() && !excuses.follow(operation)) {
        acknowledged = Math.addExact(acknowledged, delta(operation));
      } else if (isAdd(operation) && operation.outcome() != Outcome.FAIL) {
        indeterminate.add(operation);
      }
    }
    ReachableSums acceptable = new ReachableSums(acknowledged);
    indeterminate.stream()
        .map(CounterChecker::delta)
        .sorted(
            Comparator.comparingLong(
                Math::abs)) // adding small deltas first keeps the ranges contiguous
        .forEach(acceptable::addPossible);

    Map<String, Object> finalReads = new LinkedHashMap<>();
    // A node may return the same sum to several clients, and in several rounds.
    Set<String> reported = new HashSet<>();
    if (history.stream().noneMatch(Operation::isFinal)) {
      anomalies.addUndecided(NO_FINAL_PHASE.reason(), NO_FINAL_PHASE.rule());
    }
    SetChecker.checkFinalReads(
        history,
        nodes,
        anomalies,
        read -> {
          OptionalLong sum = Json.whole(read.output());
          finalReads.put(read.node(), sum.isPresent() ? sum.getAsLong() : read.output().toString());
          if (sum.isEmpty() || !acceptable.mayContain(sum.getAsLong())) {
            AnomalyType type = read.finalRound() == 1 ? WRONG_SUM : LATER_WRONG_SUM;
            String ending =
                PlainText.format(
                    "%s ended with %s%s",
                    read.node(), Excerpt.of(read.output()), acceptable.insteadOf(sum));
            if (reported.add(ending)) {
              anomalies.add(type, () -> wrongSum(type, read, ending, earliest));
            }
          } else if (!acceptable.contains(sum.getAsLong())) {
            String words =
                "%d additions have an unknown outcome, which leaves too many possible sums to check the final value %s at %s";
            anomalies.addUndecided(
                PlainText.format(words, indeterminate.size(), read.output(), read.node()),
                Rule.MAELSTROM); // Maelstrom's search would not finish either
          }
        });
    checkAgreement(history, anomalies);
    Map<String, Object> metrics = new LinkedHashMap<>();
    metrics.put("acceptable", acceptable.ranges());
    metrics.put("final-reads", finalReads);
    metrics.put("indeterminate-count", indeterminate.size());
    return anomalies.toVerdict(metrics);
  }

  /**
   * Describes a wrong final read. If an earlier read already returned an impossible value, the
   * description starts with that read.
   */
  private static Anomaly wrongSum(
      AnomalyType type, Operation read, String ending, Optional<ImpossibleRead> earliest) {
    return earliest
        .filter(first -> !first.read.isFinal())
        .map(first ->
            new Anomaly(
                type,
                ending + "; the first impossible read: " + first.words,
                List.of(first.read, read)))
        .orElseGet(() -> new Anomaly(type, ending, List.of(read)))
        .about(Subject.ofNode(read.node()));
  }

  private static boolean isAdd(Operation operation) {
    return operation.function().equals("add");
  }

  private static long delta(Operation add) {
    return Json.whole(add.input())
        .orElseThrow(() ->
            new IllegalArgumentException(
                PlainText.format(
                    "%s received a request to add %s, which is not an integer",
                    add.node(), add.input())));
  }

  /**
   * Checks that the nodes agree in at least one of two rounds of final reads. One round is not
   * enough, because an addition of unknown outcome may take effect between two reads of the same
   * round.
   */
  private static void checkAgreement(List<Operation> history, AnomalyList anomalies) {
    List<List<Operation>> differing =
        history.stream()
            .filter(read -> read.isFinal() && read.isOk())
            .collect(
                Collectors.groupingBy(Operation::finalRound, TreeMap::new, Collectors.toList()))
            .values()
            .stream()
            .filter(round -> round.stream().map(Operation::output).distinct().count() > 1)
            .toList();
    if (differing.size() < 2) {
      return;
    }
    Operation first = differing.getLast().getFirst();
    for (Operation read : differing.getLast()) {
      if (!first.output().equals(read.output())) {
        String words =
            read.node().equals(first.node())
                ? "%1$s returned %2$s to one final read, but %4$s to another; an earlier round of final reads also differed"
                : "%s ended with %s, but %s ended with %s; the nodes also disagreed in an earlier round of final reads";
        anomalies
            .add(NODES_DISAGREE, words, first.node(), first.output(), read.node(), read.output())
            .about(Subject.ofNode(read.node()))
            .shownBy(first, read);
      }
    }
  }

  /**
   * Checks that every read is an integer, and that a grow-only counter never exceeds the additions
   * invoked so far. For example, this history is invalid:
   *
   * <pre>
   * p1 adds 3
   * p2 reads 4
   * </pre>
   *
   * @return the first read that the additions invoked before its completion cannot explain, even if
   *     that read is not itself an anomaly
   */
  private Optional<ImpossibleRead> checkReads(List<Operation> history, AnomalyList anomalies) {
    Optional<ImpossibleRead> earliest = Optional.empty();
    long increments = 0;
    long decrements = 0;
    for (Event event : Event.of(history)) {
      Operation operation = event.operation();
      if (isAdd(operation)) {
        long delta = event.isEnd() || operation.outcome() == Outcome.FAIL ? 0 : delta(operation);
        increments = Math.addExact(increments, Math.max(0, delta));
        decrements = Math.addExact(decrements, Math.min(0, delta));
      } else if (event.isEnd() && operation.isOk()) {
        checkRead(operation, increments + decrements, anomalies);
        earliest = earliest.isPresent() ? earliest : impossible(operation, decrements, increments);
      }
    }
    return earliest;
  }

  private void checkRead(Operation read, long total, AnomalyList anomalies) {
    OptionalLong sum = Json.whole(read.output());
    if (sum.isEmpty() && !read.isFinal()) {
      add(LATER_WRONG_SUM, ImpossibleRead.notAnInteger(read), anomalies);
    } else if (!mayDecrease && sum.orElse(total) > total) {
      add(OVERCOUNT, ImpossibleRead.above(read, total), anomalies);
    }
  }

  private static void add(AnomalyType type, ImpossibleRead found, AnomalyList anomalies) {
    anomalies
        .add(type, "%s", found.words)
        .about(Subject.ofNode(found.read.node()))
        .shownBy(found.read);
  }

  private static Optional<ImpossibleRead> impossible(Operation read, long least, long most) {
    OptionalLong sum = Json.whole(read.output());
    if (sum.isEmpty()) {
      return Optional.of(ImpossibleRead.notAnInteger(read));
    } else if (sum.getAsLong() > most) {
      return Optional.of(ImpossibleRead.above(read, most));
    }
    return sum.getAsLong() < least
        ? Optional.of(ImpossibleRead.below(read, least))
        : Optional.empty();
  }

  /** A read whose value is impossible in every order of the additions, with a description. */
  private record ImpossibleRead(Operation read, String words) {

    static ImpossibleRead notAnInteger(Operation read) {
      return of(read, "which is not an integer");
    }

    static ImpossibleRead above(Operation read, long most) {
      return of(read, "although clients had added at most " + most + " by then");
    }

    static ImpossibleRead below(Operation read, long least) {
      return of(read, "although the additions until then allow no sum below " + least);
    }

    private static ImpossibleRead of(Operation read, String flaw) {
      return new ImpossibleRead(
          read,
          PlainText.format(
              "%s read %s at %s, %s", read.node(), Excerpt.of(read.output()), read.ended(), flaw));
    }
  }
}
