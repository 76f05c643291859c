package glomers.bench.page;

import glomers.bench.checker.SetChecker;
import glomers.bench.checker.SetChecker.LostValue;
import glomers.bench.checker.SetChecker.StableValue;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import glomers.bench.store.StoredRun;
import glomers.bench.verdict.RunChecker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * The values of a replicated set, grouped as the latency plot marks them.
 *
 * @param stable the values that every node had in its last read
 * @param incomplete the values that some node lacked in its last read. In a run of Maelstrom, they
 *     still count as stable if the very last read contains them
 * @param lost the values that the checker reports as lost
 */
record ValueMarks(List<Mark> stable, List<Mark> incomplete, List<Mark> lost) {
  /** A value, when it was first acknowledged or read, and how long reads still missed it. */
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

    for (StableValue stable : SetChecker.stableValues(history)) {

      boolean isEverywhere = known.stream().allMatch(values -> values.contains(stable.value()));
      (isEverywhere ? marks.stable : marks.incomplete)
          .add(new Mark(stable.value(), stable.knownNanos(), stable.latencyNanos()));
    }
    // A truncated run reports no lost values, because they may still be in flight.
    if (run.results().path("anomaly-counts").has("lost")) {
      for (LostValue lost : SetChecker.lostValues(history, excuses(run))) {
        marks.lost.add(
            new Mark(lost.value(), lost.knownNanos(), lost.missedNanos() - lost.knownNanos()));
      }
    }
    return marks;
  }

  private static Deaths excuses(StoredRun run) {
    return run.options()
        .map(options -> RunChecker.excuses(options, run.record(options).timing().memoryLosses()))
        .orElse(Deaths.NONE);
  }

  private static boolean isRead(Operation operation) {
    return operation.function().equals("read");
  }
}
