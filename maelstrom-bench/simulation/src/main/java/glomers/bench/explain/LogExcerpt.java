package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.Operation;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.log.ExceptionFinder;
import glomers.bench.node.log.LogLine;
import glomers.bench.recording.RunRecord;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects the most relevant lines of STDERR. These are any node's lines that mention an error, and
 * the last lines that the nodes involved in the anomaly wrote before the anomaly occurred. Lines
 * that differ only in their numbers or JSON are shown once, with a count.
 */
final class LogExcerpt {

  private static final int MAX_ERROR_LINES = 3;
  private static final int MAX_LINES = 6;
  private static final int MAX_LINE_CHARS = 200;
  private static final int MAX_SHAPE_CHARS = 80;

  /**
   * The excerpt extends this long past an operation, because a node often logs just after it
   * replies.
   */
  private static final long AFTER_NANOS = 5_000_000;

  /**
   * The excerpt extends this long past the first wrong event, because a node may log a few more
   * lines before it blocks.
   */
  private static final long AFTER_ONSET_NANOS = 500_000_000;

  private static final Pattern ERROR =
      Pattern.compile(
          "err|fail|panic|exception|fatal|warn|invalid|unknown|unexpected|cannot|can t|unable|no handler|timeout|timed out|deadline|ignoring",
          Pattern.CASE_INSENSITIVE);

  /** Lines that differ only in their numbers or JSON. */
  private static final class Group {
    private final LogLine first;
    private final boolean isError;
    private LogLine lastBeforeAnomaly;
    private long count;

    Group(LogLine first, boolean isError) {
      this.first = first;
      this.isError = isError;
    }

    LogLine shown() {
      return lastBeforeAnomaly == null ? first : lastBeforeAnomaly;
    }
  }

  private LogExcerpt() {}

  /** Quotes the first exception that a node logged, unless the report quotes it already. */
  static List<String> exception(FailureQueries failed, List<Explanation> explanations) {
    RunRecord run = failed.recorded().record();
    String quoted =
        run.failure().map(RunRecord.Failure::sentence).orElse("")
            + explanations.stream().map(Explanation::sentence).toList()
            + failed.anomaly().map(Anomaly::description).orElse("");

    return new TreeMap<>(run.finalState().exceptions())
        .entrySet().stream()
            .filter(exception -> !quoted.contains(exception.getValue()))
            .limit(1)
            .map(exception ->
                format("%s logged an exception: %s", exception.getKey(), exception.getValue()))
            .toList();
  }

  /** Returns the excerpt for the first message of a recorded fact, or else for the anomaly. */
  static List<String> of(FailureQueries failed, Optional<Explanation> fact) {
    RunRecord run = failed.recorded().record();
    if (fact.flatMap(one -> one.events().stream().findFirst()).orElse(null)
        instanceof Event.Sent(TracedMessage first, String _)) {
      List<String> nodes = List.of(first.sender(), first.dest());
      List<String> early = lines(run, nodes, first.endNanos() + AFTER_ONSET_NANOS);
      return early.isEmpty() ? lines(run, nodes, Long.MAX_VALUE) : early;
    }
    List<String> nodes = failed.operations().stream().map(Operation::node).toList();
    return lines(run, nodes, nodes.isEmpty() ? Long.MAX_VALUE : failed.endNanos() + AFTER_NANOS);
  }

  /** Returns the excerpt with its heading; nothing if the nodes logged nothing of interest. */
  private static List<String> lines(RunRecord run, List<String> nodes, long untilNanos) {
    // Avoid repeating lines. The message of an aborted run already quotes the end of one node's
    // STDERR.
    String quoted = run.failure().map(RunRecord.Failure::sentence).orElse("");
    Map<String, Group> groups = new LinkedHashMap<>();
    for (LogLine line : run.logs().lines()) {
      if (!LogLine.isStackFrame(line.text()) && !LogLine.isMessageDump(line.text())) {
        Group group =
            groups.computeIfAbsent(
                shape(line.text()), shape -> new Group(line, ERROR.matcher(shape).find()));
        group.count++;
        if (line.timeNanos() <= untilNanos && (nodes.isEmpty() || nodes.contains(line.node()))) {
          group.lastBeforeAnomaly = line;
        }
      }
    }
    groups.values().removeIf(group -> quoted.contains(group.shown().text().strip()));
    for (var exception : run.finalState().exceptions().entrySet()) {
      var log = run.logs().lines().stream().filter(line -> line.node().equals(exception.getKey()));
      var restates = ExceptionFinder.restating(exception.getValue(), log.map(LogLine::text));
      groups.values().removeIf(group -> restates.test(group.shown().text()));
    }
    Stream<Group> errors =
        groups.values().stream().filter(one -> one.isError).limit(MAX_ERROR_LINES);
    Stream<Group> latest =
        groups.values().stream()
            .filter(
                group -> group.lastBeforeAnomaly != null && (quoted.isEmpty() || !nodes.isEmpty()))
            .filter(group ->
                group.shown().timeNanos() >= 0 || run.history().isEmpty()) // skip startup logs
            .sorted(Comparator.comparing(group -> -group.shown().timeNanos()));
    List<String> shown =
        Stream.concat(errors, latest)
            .distinct()
            .limit(MAX_LINES)
            .map(LogExcerpt::describe)
            .toList();
    return shown.isEmpty()
        ? List.of()
        : Stream.concat(
                Stream.of("From STDERR (errors first, then the most recent lines):"),
                shown.stream())
            .toList();
  }

  private static String describe(Group group) {
    LogLine line = group.shown();
    return format(
            "  %9s  %s  %s",
            Trace.time(line.timeNanos()), line.node(), PlainText.cut(line.text(), MAX_LINE_CHARS))
        + (group.count == 1 ? "" : format("  (%,d similar lines)", group.count));
  }

  /** Returns the start of a line without its numbers and without any JSON object in it. */
  private static String shape(String line) {
    StringBuilder shape = new StringBuilder();
    int depth = 0;
    for (int i = 0; i < line.length() && shape.length() < MAX_SHAPE_CHARS; i++) {
      char character = line.charAt(i);
      if (character == '{' && i > 0) { // keep a line that is all JSON
        depth++;
      } else if (character == '}' && depth > 0) {
        depth--;
      } else if (depth == 0 && Character.isLetter(character)) {
        shape.append(character);
      } else if (depth == 0 && !shape.isEmpty() && shape.charAt(shape.length() - 1) != ' ') {
        shape.append(' ');
      }
    }
    return shape.toString();
  }
}
