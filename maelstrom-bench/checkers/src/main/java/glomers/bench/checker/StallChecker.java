package glomers.bench.checker;

import glomers.bench.history.ConnectedPeriod;
import glomers.bench.history.Operation;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks that operations keep succeeding while a majority of the nodes is up and connected.
 *
 * <p>A client that has sent a request to that majority counts as waiting until its own request or
 * another client's succeeds. A stall is a period in which some client was always waiting. A client
 * whose request failed counts as still waiting, so this stall lasts from 1 to 9 ms:
 *
 * <pre>
 * p1 sends a from 1 to 4, and fails
 * p2 sends b from 7 to 9
 * </pre>
 *
 * <p>If a successful operation begins more than a second after the latest failure, the gap does not
 * count as a stall. Functions are checked separately, so local reads cannot hide stalled writes.
 *
 * @param periods the periods in which such a majority existed
 * @param exempt functions that are not expected to succeed
 * @param maxStallSeconds the longest allowed stall; empty for no limit
 */
public record StallChecker(
    List<ConnectedPeriod> periods, Set<String> exempt, OptionalDouble maxStallSeconds)
    implements Checker {

  /** A client that retries within this time counts as waiting continuously. */
  private static final long LULL_NANOS = 1_000_000_000L;

  private static final int MAX_NODES_NAMED = 9;

  private static final AnomalyType STALLED = AnomalyType.ours("stalled");

  /** An interval without a successful operation, clipped to its connected period. */
  private record Stall(String function, ConnectedPeriod period, long fromNanos, long toNanos) {
    Stall {
      fromNanos = Math.max(period.fromNanos(), fromNanos);
      toNanos = Math.min(period.toNanos(), toNanos);
    }

    long nanos() {
      return toNanos - fromNanos;
    }
  }

  @Override
  public Verdict check(List<Operation> history) {
    List<Stall> stalls = new ArrayList<>();
    history.stream()
        .filter(operation -> !operation.isFinal() && !exempt.contains(operation.function()))
        .sorted(Comparator.comparingLong(Operation::invokedNanos))
        .collect(Collectors.groupingBy(Operation::function, TreeMap::new, Collectors.toList()))
        .forEach((function, asked) ->
            periods.forEach(period -> addStalls(stalls, function, period, during(period, asked))));
    stalls.removeIf(stall -> stall.nanos() <= 0);
    Map<String, Object> metrics = new LinkedHashMap<>();
    long longestNanos = stalls.stream().mapToLong(Stall::nanos).max().orElse(0);
    if (longestNanos > 0) {
      metrics.put("longest-stall-millis", longestNanos / 1_000_000);
    }
    if (maxStallSeconds.isEmpty()) {
      return Verdict.ofFigures(metrics);
    }
    double maxNanos = maxStallSeconds.getAsDouble() * 1e9;
    List<Stall> tooLong =
        stalls.stream()
            .filter(stall -> stall.nanos() > maxNanos)
            .sorted(Comparator.comparingLong(Stall::nanos).reversed())
            .toList();
    metrics.put("stall-count", tooLong.size());
    AnomalyList anomalies = new AnomalyList();
    for (Stall stall : tooLong) {
      anomalies.add(STALLED, () -> anomaly(stall, history));
    }
    return anomalies.toVerdict(metrics);
  }

  /** Returns the operations that overlap a period and were sent to one of its nodes. */
  private static List<Operation> during(ConnectedPeriod period, List<Operation> operations) {
    return operations.stream()
        .filter(operation ->
            period.nodes().contains(operation.node())
                && operation.completedNanos() > period.fromNanos()
                && operation.invokedNanos() < period.toNanos())
        .toList();
  }

  /** Finds the stalls among operations that are sorted by invocation time. */
  private static void addStalls(
      List<Stall> stalls, String function, ConnectedPeriod period, List<Operation> concerned) {
    long[] successes =
        concerned.stream()
            .filter(Operation::isOk)
            .mapToLong(Operation::completedNanos)
            .sorted()
            .toArray();
    int next = 0;
    long awaitedNanos = 0;
    long fromNanos = 0;
    long toNanos = 0;
    for (Operation operation : concerned) {
      long invokedNanos = operation.invokedNanos();
      if (operation.isOk() && operation.completedNanos() == invokedNanos) {
        continue; // the client did not wait
      }
      while (next < successes.length && successes[next] <= invokedNanos) {
        next++;
      }
      long successNanos = next < successes.length ? successes[next] : Long.MAX_VALUE;
      boolean isRetried =
          operation.completedNanos() >= successNanos && invokedNanos > toNanos + LULL_NANOS;
      if (successNanos != awaitedNanos || isRetried) {
        stalls.add(new Stall(function, period, fromNanos, toNanos));
        awaitedNanos = successNanos;
        fromNanos = invokedNanos;
        toNanos = invokedNanos;
      }
      toNanos = Math.max(toNanos, Math.min(operation.completedNanos(), successNanos));
    }
    stalls.add(new Stall(function, period, fromNanos, toNanos));
  }

  private static Anomaly anomaly(Stall stall, List<Operation> history) {
    List<Operation> unanswered =
        history.stream()
            .filter(operation -> operation.function().equals(stall.function()))
            .filter(operation -> stall.period().nodes().contains(operation.node()))
            .filter(operation -> operation.invokedNanos() < stall.toNanos())
            .filter(operation -> operation.completedNanos() >= stall.fromNanos())
            .limit(Verdict.MAX_ANOMALIES_SHOWN)
            .toList();
    String time = Seconds.of(stall.fromNanos()) + " to " + Seconds.of(stall.toNanos());
    String words =
        "no %s succeeded from %s, although %s "
            + (stall.period().nodes().size() == 1 ? "was up" : "were connected");
    return new Anomaly(
        STALLED,
        PlainText.format(
            words,
            unanswered.stream().findFirst().map(Operation::name).orElse(stall.function()),
            time,
            PlainText.list(List.copyOf(stall.period().nodes()), MAX_NODES_NAMED)),
        unanswered);
  }
}
