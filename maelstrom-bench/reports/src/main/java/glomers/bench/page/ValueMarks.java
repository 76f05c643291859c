package glomers.bench.page;

import glomers.bench.checker.SetChecker;
import glomers.bench.checker.SetChecker.StableValue;
import glomers.bench.history.Operation;
import glomers.bench.store.StoredRun;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * The values of a replicated set, grouped as the latency plot marks them.
 *
 * @param stable the values that every node had in its last read
 * @param incomplete the values that some node lacked in its last read. Jepsen still counts them as
 *     stable, because the very last read contains them
 * @param lost the acknowledged values that the very last read lacked
 */
record ValueMarks(List<Mark> stable, List<Mark> incomplete, List<Mark> lost) {
  /** A value, and the time from its acknowledgement to the last read that missed it. */
  record Mark(JsonNode value, long knownNanos, long latencyNanos) {}

  static ValueMarks of(StoredRun run) {
    var marks = new ValueMarks(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    if (!run.workload().isSet()) {
      return marks;
    }
    List<Operation> history = run.history().stream().filter(one -> !one.isRecovery()).toList();
    List<Operation> reads = history.stream().filter(one -> isRead(one) && one.isOk()).toList();
    Map<String, JsonNode> lastReads =
        reads.stream()
            .collect(Collectors.toMap(Operation::node, Operation::output, (_, later) -> later));
    List<Set<JsonNode>> known =
        lastReads.values().stream()
            .map(values -> values.valueStream().collect(Collectors.toSet()))
            .toList();

    Set<JsonNode> marked = new HashSet<>();
    for (StableValue stable : SetChecker.stableValues(history)) {
      marked.add(stable.value());
      boolean isEverywhere = known.stream().allMatch(values -> values.contains(stable.value()));
      (isEverywhere ? marks.stable : marks.incomplete)
          .add(new Mark(stable.value(), stable.knownNanos(), stable.latencyNanos()));
    }
    // The checker decides whether values count as lost. In a truncated run, they may still be in
    // flight.
    if (run.results().path("anomaly-counts").has("lost") && !reads.isEmpty()) {
      Operation last = reads.getLast();
      for (Operation addition : history) {
        if (!isRead(addition)
            && addition.isOk()
            && addition.isBefore(last)
            && marked.add(addition.input())) {
          marks.lost.add(
              new Mark(
                  addition.input(),
                  addition.completedNanos(),
                  last.invokedNanos() - addition.completedNanos()));
        }
      }
    }
    return marks;
  }

  private static boolean isRead(Operation operation) {
    return operation.function().equals("read");
  }
}
