package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.txn.TxnTable;
import glomers.bench.history.Operation;
import glomers.bench.network.Services;
import glomers.bench.node.log.DataRace;
import glomers.bench.recording.RunRecord;
import glomers.bench.verdict.CheckedModels;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Formats the terminal summary of a run, verdict first.
 *
 * <p>The cause and a recorded fact precede the anomalies. An anomaly that only restates the first
 * one is left out.
 */
public final class Summary {

  /** The number of lines on a screen. */
  public static final int MAX_LINES = 20;

  /** The line limit for findings, which leaves room for the verdict, the paths and the commands. */
  public static final int MAX_FINDING_LINES = MAX_LINES - 6;

  /** Starts the line about consistency models. */
  public static final String MODEL_LABEL = "  model         ";

  /** The reasons keep this many lines, even if the trace then exceeds the limit. */
  private static final int MIN_REASON_LINES = 6;

  /** The limit for a trace that cannot fit on a screen, such as one of several elections. */
  private static final int MAX_LONG_TRACE_LINES = 100;

  private Summary() {}

  public static String verdictLine(String title, RunVerdict verdict, boolean color) {
    boolean isRisky =
        verdict.validity() == Validity.VALID
            && Diagnostic.mayFailOnMaelstrom(verdict.warningsAndRisks().keySet());
    return verdict.validity().paint(verdict.words(), color)
        + "  "
        + title
        + (isRisky ? Diagnostic.MAELSTROM_MAY_FAIL : "");
  }

  /** Returns the verdict with its findings and, unless the run failed, its metrics. */
  public static List<String> lines(
      String title, RunVerdict verdict, RunRecord record, boolean color) {
    List<String> lines = new ArrayList<>();
    lines.add(verdictLine(title, verdict, color));
    lines.addAll(findings(verdict, record, MAX_FINDING_LINES));
    if (!verdict.hasSymptom()) {
      lines.addAll(MetricLines.of(verdict, record));
    }
    return lines;
  }

  /**
   * Returns the reasons for a verdict, its trace and its advice, and as much evidence as fits. The
   * result exceeds the limit only if the failure needs more events or source lines than fit.
   */
  public static List<String> findings(RunVerdict verdict, RunRecord record, int maxLines) {
    boolean isFailure = verdict.hasSymptom();
    Trace trace =
        isFailure ? TraceSelector.of(verdict, record) : new Trace("", List.of(), List.of());
    List<String> advice =
        verdict.sentences(Diagnostic.Kind.ADVICE).stream().map("  hint          "::concat).toList();

    // For a failed run, omit warnings and undecided checks, because they do not explain the
    // failure. A data race may explain it.
    List<String> warnings =
        isFailure
            ? verdict.withoutWarning(DataRace.WARNING).sentences(Diagnostic.Kind.WARNING)
            : List.of();
    List<String> undecided = isFailure ? verdict.sentences(Diagnostic.Kind.UNDECIDED) : List.of();
    List<String> traced =
        Stream.concat(
                verdict.decisiveAnomaly().map(Anomaly::reason).stream(),
                verdict.sentences(Diagnostic.Kind.ABORTED).stream())
            .toList();
    List<String> lines = new ArrayList<>();
    int traceIndex = 0;
    for (String reason : verdict.reasons()) {
      if (!warnings.contains(reason) && !undecided.contains(reason)) {
        lines.addAll(item(reason));
        traceIndex = traced.contains(reason) ? lines.size() : traceIndex;
      }
    }
    // The models that held in a shrunk run say nothing about the program.
    boolean isShrunk = isFailure && record.timing().length() != RunRecord.Length.COMPLETE;
    List<String> model =
        CheckedModels.of(verdict, record.checkedHistory())
            .filter(_ -> !verdict.has(Diagnostic.Kind.ABORTED))
            .map(models -> MODEL_LABEL + (isShrunk ? models.requirement() : models.describe()))
            .stream()
            .toList();
    // Every event and every quoted line says more than the counts of other anomalies.
    int sourceLines = trace.snippets().size() * Snippet.MIN_LINES;
    int traceLines = trace.length(Trace.Relevance.BACKGROUND) + sourceLines;
    unlistedAnomalies(verdict)
        .filter(_ -> lines.size() + model.size() + traceLines + advice.size() < maxLines)
        .ifPresent(lines::add);
    lines.addAll(model);
    int maxReasonLines = Math.max(maxLines - advice.size() - trace.minLength(), MIN_REASON_LINES);
    if (lines.size() > maxReasonLines) {
      int omitted = lines.size() - maxReasonLines + 1;
      lines.subList(maxReasonLines - 1, lines.size()).clear();
      lines.add(format("  … and %,d more lines", omitted));
    }

    // A short screen grows for the whole trace and its source, or else for the data's path.
    int complete = trace.preferredLength() + sourceLines;
    int used = advice.size() + lines.size();
    int limit = MAX_FINDING_LINES - 1 - used;
    int path = trace.preferredLength() + Math.min(1, sourceLines);
    int free = Math.max(maxLines - used, complete <= limit ? complete : Math.min(path, limit));
    List<String> source = source(trace, free);
    int room = free - source.size();
    // If a reason and the required events fill the screen, show the messages between them too.
    int length =
        TraceSelector.isOutlined(record) || 1 + trace.minLength() >= MAX_FINDING_LINES
            ? MAX_LONG_TRACE_LINES
            : traceLength(trace, verdict, room);
    traceIndex = Math.min(traceIndex, lines.size());
    lines.addAll(traceIndex, source);
    Optional<List<String>> transactions =
        table(verdict)
            .filter(table ->
                table.size() <= room
                    && trace.lines().stream()
                        .noneMatch(one -> Services.NAMES.contains(one.whom())));
    lines.addAll(
        traceIndex, transactions.orElse(trace.text(length)).stream().map("    "::concat).toList());
    List<Trace.Line> shown = transactions.isPresent() ? List.of() : trace.linesWithin(length);
    boolean showsTable = !isFailure || MessageTable.addsToTrace(shown, new RecordQueries(record));
    List<String> hidden = showsTable ? List.of() : MessageTable.in(verdict.evidence());
    verdict.evidence().lines(maxLines - advice.size() - lines.size()).stream()
        .filter(not(hidden::contains))
        .map("  "::concat)
        .forEach(lines::add);
    warnings.stream()
        .limit(Math.max(0, maxLines - advice.size() - lines.size()))
        .forEach(warning -> lines.add("  - " + warning));
    lines.addAll(advice);
    return lines;
  }

  /**
   * Quotes the source of a trace's decisive events. One line of source takes precedence over
   * optional events. Anything more yields to the path of the anomaly's data, unless that path is
   * longer than a screen.
   */
  private static List<String> source(Trace trace, int room) {
    boolean isLongAnyway = trace.minLength() > room;
    int events =
        trace.preferredLength() <= MAX_FINDING_LINES
            ? trace.preferredLength()
            : trace.length(Trace.Relevance.RELATED);
    int spare = isLongAnyway ? 2 * Snippet.MIN_LINES : room - events;
    int wanted = spare >= 2 * Snippet.MIN_LINES ? 2 : 1;
    List<Snippet> shown = trace.snippets().stream().limit(wanted).toList();
    int share = Math.min(room - trace.preferredLength(), 2 * room / 3) / Math.max(1, shown.size());
    int length =
        spare < Snippet.MIN_LINES ? 1 : Math.clamp(share, Snippet.MIN_LINES, Snippet.MAX_LINES);
    return shown.stream().flatMap(one -> one.lines(length).stream()).toList();
  }

  /**
   * Divides the free lines between a trace and the evidence. Only the trace's background yields.
   */
  private static int traceLength(Trace trace, RunVerdict verdict, int room) {
    return Math.max(
        Math.min(trace.preferredLength(), room),
        Math.max(2 * room / 3, room - verdict.evidence().lines().size()));
  }

  private static boolean hasCause(RunVerdict verdict) {
    return verdict.evidence().explanations().stream().anyMatch(one -> one.control().isPresent());
  }

  /** Formats a reason as an item of a list. Its further lines are indented below it. */
  private static List<String> item(String reason) {
    return ("  - " + reason.replace("\n", "\n  ")).lines().toList();
  }

  /**
   * Returns the table of the anomaly's transactions, if it can replace the trace. It cannot show
   * other events, nor the messages that explain why final reads differ.
   */
  private static Optional<List<String>> table(RunVerdict verdict) {
    return verdict
        .decisiveAnomaly()
        .filter(anomaly -> anomaly.operations().stream().anyMatch(Operation::isOk))
        .filter(anomaly -> anomaly.operations().stream().noneMatch(Operation::isFinal))
        .filter(_ -> verdict.evidence().events().isEmpty() && verdict.evidence().notes().isEmpty())
        .filter(_ -> !hasCause(verdict))
        .map(TxnTable::of)
        .filter(not(List::isEmpty));
  }

  private static Optional<String> unlistedAnomalies(RunVerdict verdict) {
    Map<String, Long> counts = verdict.unlistedCounts();
    // Omit the counts for an aborted run. It has no final reads, so values that were still being
    // replicated would be counted as lost.
    if (counts.isEmpty() || verdict.has(Diagnostic.Kind.ABORTED)) {
      return Optional.empty();
    }
    return Optional.of(
        counts.entrySet().stream()
            .map(each -> format("%,d × %s", each.getValue(), each.getKey()))
            .collect(joining(", ", "  - Other anomalies, possibly with the same cause: ", "")));
  }
}
