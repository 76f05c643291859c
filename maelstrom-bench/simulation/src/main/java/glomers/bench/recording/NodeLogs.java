package glomers.bench.recording;

import com.fasterxml.jackson.annotation.JsonInclude;
import glomers.bench.node.NodeOutput;
import glomers.bench.node.log.DataRace;
import glomers.bench.node.log.Invariants;
import glomers.bench.node.log.LogLine;
import glomers.bench.node.log.LogRecorder;
import glomers.bench.node.log.LoggedExceptions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The STDERR of all nodes.
 *
 * @param lines the lines that were kept, in chronological order
 * @param count how many lines were written, including those that were not kept
 * @param conflicts the invariant reports among them that contradict each other
 * @param exceptions empty if none was logged, or if an earlier release stored the run
 * @param races the data races that a race detector reported among them
 * @param refusedCall the reason for a call that failed only because the simulator does not support
 *     it
 */
public record NodeLogs(
    List<LogLine> lines,
    long count,
    List<Invariants.Conflict> conflicts,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<LoggedExceptions> exceptions,
    List<DataRace> races,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> refusedCall) {

  public NodeLogs(List<LogLine> lines, long count) {
    this(lines, count, List.of(), Optional.empty(), List.of(), Optional.empty());
  }

  public static final NodeLogs NONE = new NodeLogs(List.of(), 0);

  /** The memory that the logs of all nodes may take together. */
  public static final long BUDGET_BYTES = 64_000_000;

  public static NodeLogs merge(List<NodeOutput> outputs, Invariants invariants, long originNanos) {
    List<LogRecorder> recorders = outputs.stream().map(NodeOutput::logRecorder).toList();
    return new NodeLogs(
        recorders.stream()
            .flatMap(recorder -> recorder.lines(originNanos).stream())
            .sorted(Comparator.comparingLong(LogLine::timeNanos))
            .toList(),
        recorders.stream().mapToLong(LogRecorder::count).sum(),
        invariants.conflicts(originNanos),
        outputs.stream()
            .flatMap(output -> output.loggedExceptions().stream())
            .sorted(Comparator.comparingLong(LoggedExceptions::firstNanos))
            .reduce(LoggedExceptions::followedBy),
        DataRace.distinct(outputs.stream().flatMap(output -> output.races().stream()).toList()),
        outputs.stream().flatMap(output -> output.firstRefusedCall().stream()).findFirst());
  }
}
