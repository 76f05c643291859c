package glomers.bench.recording;

import glomers.bench.node.Invariants;
import glomers.bench.node.LogLine;
import glomers.bench.node.LogRecorder;
import java.util.Comparator;
import java.util.List;

/**
 * The STDERR of all nodes.
 *
 * @param lines the lines that were kept, in chronological order
 * @param count how many lines were written, including those that were not kept
 * @param conflicts the invariant reports among them that contradict each other
 */
public record NodeLogs(List<LogLine> lines, long count, List<Invariants.Conflict> conflicts) {

  public NodeLogs(List<LogLine> lines, long count) {
    this(lines, count, List.of());
  }

  public static final NodeLogs NONE = new NodeLogs(List.of(), 0);

  /** The memory that the logs of all nodes may take together. */
  public static final long BUDGET_BYTES = 64_000_000;

  public static NodeLogs merge(
      List<LogRecorder> recorders, Invariants invariants, long originNanos) {
    return new NodeLogs(
        recorders.stream()
            .flatMap(recorder -> recorder.lines(originNanos).stream())
            .sorted(Comparator.comparingLong(LogLine::timeNanos))
            .toList(),
        recorders.stream().mapToLong(LogRecorder::count).sum(),
        invariants.conflicts(originNanos));
  }
}
