package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;
import static java.util.stream.Collectors.joining;

import glomers.bench.checker.Anomaly;
import glomers.bench.recording.RunRecord;
import glomers.bench.verdict.CheckedModels;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.Evidence;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Formats the terminal summary of a run.
 *
 * <p>A failure always has the same parts in the same order: the verdict, the cause and a recorded
 * fact, the anomaly, the trace, the quoted source, and further remarks. The length of one part
 * never depends on another.
 */
public final class Summary {

  /** Starts the line about consistency models. */
  public static final String MODEL_LABEL = "  model         ";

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
    lines.addAll(findings(verdict, record));
    if (!verdict.hasSymptom()) {
      lines.addAll(MetricLines.of(verdict, record));
    }
    return lines;
  }

  /** Returns the lines below a verdict. */
  public static List<String> findings(RunVerdict verdict, RunRecord record) {
    List<String> reasons = reasons(verdict);
    int leadingCount = countLeading(reasons, verdict);
    List<String> lines = new ArrayList<>();
    reasons.stream().limit(leadingCount).map(Summary::item).forEach(lines::addAll);
    if (verdict.hasSymptom()) {
      Trace trace = TraceSelector.of(verdict, record);
      trace.text().forEach(row -> lines.add("    " + row));
      trace.snippets().forEach(snippet -> lines.addAll(snippet.lines()));
    }
    reasons.stream().skip(leadingCount).map(Summary::item).forEach(lines::addAll);
    unlistedAnomalies(verdict).ifPresent(lines::add);
    // The models that held in a shrunk run say nothing about the program, and its trace says more
    // than the counts of its messages.
    boolean isShrunk = verdict.hasSymptom() && TraceSelector.isShrunk(record);
    CheckedModels.of(verdict, record.checkedHistory())
        .filter(_ -> !verdict.has(Diagnostic.Kind.ABORTED))
        .map(models -> MODEL_LABEL + (isShrunk ? models.requirement() : models.describe()))
        .ifPresent(lines::add);
    Evidence evidence = verdict.evidence();
    (isShrunk ? evidence.log() : evidence.lines()).forEach(line -> lines.add("  " + line));
    verdict.sentences(Diagnostic.Kind.ADVICE).forEach(hint -> lines.add("  hint          " + hint));
    return lines;
  }

  /** Returns a verdict's reasons. Checks that stayed undecided do not explain a failure. */
  private static List<String> reasons(RunVerdict verdict) {
    List<String> reasons = new ArrayList<>(verdict.reasons());
    if (verdict.hasSymptom()) {
      reasons.removeAll(verdict.sentences(Diagnostic.Kind.UNDECIDED));
    }
    return reasons;
  }

  /** Counts the reasons up to the anomaly or the abort that the trace leads to. */
  private static int countLeading(List<String> reasons, RunVerdict verdict) {
    return Stream.concat(
            verdict.decisiveAnomaly().map(Anomaly::reason).stream(),
            verdict.sentences(Diagnostic.Kind.ABORTED).stream())
        .mapToInt(traced -> reasons.lastIndexOf(traced) + 1)
        .max()
        .orElse(0);
  }

  /** Formats a reason as an item of a list. Its further lines are indented below it. */
  private static List<String> item(String reason) {
    return ("  - " + reason.replace("\n", "\n  ")).lines().toList();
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
