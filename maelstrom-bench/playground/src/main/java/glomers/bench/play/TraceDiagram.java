package glomers.bench.play;

import glomers.bench.explain.Trace;
import glomers.bench.history.Operation;
import glomers.bench.network.TracedMessage;
import glomers.bench.recording.HistoryWriter;
import glomers.bench.seed.CheckedRun;
import glomers.bench.store.RunReport;
import glomers.bench.verdict.Event;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The data from which the page draws a trace as a sequence diagram, as a run's report does.
 *
 * @param lines the trace's lines, in the format of {@code results.json}
 * @param messages the messages that the lines refer to
 * @param operations the operations that the lines refer to
 * @param causes the indexes of the lines that the first explanation is about
 * @param isCauseTested whether an experiment has confirmed that explanation as a cause
 */
record TraceDiagram(
    List<ObjectNode> lines,
    List<TracedMessage> messages,
    List<ObjectNode> operations,
    List<Integer> causes,
    boolean isCauseTested) {

  /** A line may stand for thousands of similar messages, and its arrows need only the first. */
  private static final int MAX_MESSAGES_PER_LINE = 10;

  static TraceDiagram of(CheckedRun run, List<Trace.Line> lines) {
    Set<Long> messageIds = new HashSet<>();
    Set<Integer> operationIndexes = new HashSet<>();
    for (Trace.Line line : lines) {
      line.messages().stream().limit(MAX_MESSAGES_PER_LINE).forEach(messageIds::add);
      line.operation().ifPresent(operationIndexes::add);
    }
    var explanation = run.verdict().evidence().explanations().stream().findFirst();
    List<Event> named = explanation.map(first -> first.events()).orElse(List.of());
    List<Operation> history = run.record().history();
    return new TraceDiagram(
        lines.stream().map(RunReport::toJson).toList(),
        run.record().messages().stream()
            .filter(one -> messageIds.contains(one.id()))
            .map(TracedMessage::withoutAlias)
            .toList(),
        history.stream()
            .filter(one -> operationIndexes.contains(one.index()))
            .map(HistoryWriter::toJson)
            .toList(),
        IntStream.range(0, lines.size())
            .filter(i -> named.stream().anyMatch(event -> shows(lines.get(i), event)))
            .boxed()
            .toList(),
        explanation.filter(first -> first.control().isPresent()).isPresent());
  }

  private static boolean shows(Trace.Line line, Event event) {
    return switch (event) {
      case Event.Invoked invoked ->
          line.operation().equals(OptionalInt.of(invoked.operation().index()));
      case Event.Sent sent -> line.messages().contains(sent.message().id());
      case Event.Fault fault ->
          line.timeNanos() == fault.timeNanos() && line.what().equals(fault.fault().effect());
    };
  }
}
