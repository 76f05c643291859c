package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.txn.TxnTable;
import glomers.bench.history.Operation;
import glomers.bench.run.CheckedModels;
import glomers.bench.run.Diagnostic;
import glomers.bench.run.RunMetrics;
import glomers.bench.run.RunRecord;
import glomers.bench.run.RunVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Formats the terminal summary of a run, verdict first. */
public final class Summary {

  /**
   * The line limit for findings. With the verdict and five lines of titles, paths and commands, a
   * summary then has at most 20 lines.
   */
  public static final int MAX_FINDING_LINES = 14;

  /** The minimum number of lines that makes a trace or the evidence worth printing. */
  private static final int MIN_SECTION_LINES = 3;

  private Summary() {}

  /** Returns the verdict with its findings and, unless the run failed, its metrics. */
  public static List<String> lines(
      String title, RunVerdict verdict, RunRecord record, boolean color) {
    List<String> lines = new ArrayList<>();
    lines.add(verdict.validity().paint(verdict.words(), color) + "  " + title);
    lines.addAll(findings(verdict, record, MAX_FINDING_LINES));
    if (!verdict.validity().isFailure()) {
      lines.addAll(metrics(verdict.results()));
    }
    return lines;
  }

  /** Returns the reasons for a verdict, and as much of the trace and the evidence as fits. */
  public static List<String> findings(RunVerdict verdict, RunRecord record, int maxLines) {
    Optional<Anomaly> anomaly = verdict.decisiveAnomaly();
    List<String> lines = new ArrayList<>();
    int traceIndex = 0;
    // For a failed run, omit warnings and undecided checks, because they do not explain the
    // failure.
    List<String> minor = new ArrayList<>();
    if (verdict.validity().isFailure()) {
      minor.addAll(verdict.sentences(Diagnostic.Kind.WARNING));
      minor.addAll(verdict.sentences(Diagnostic.Kind.UNDECIDED));
    }
    for (String reason : verdict.reasons().stream().filter(not(minor::contains)).toList()) {
      lines.addAll(item(reason));
      traceIndex =
          anomaly.map(Anomaly::reason).equals(Optional.of(reason)) ? lines.size() : traceIndex;
    }
    unlistedAnomalies(verdict).ifPresent(lines::add);
    CheckedModels.of(verdict, record.history())
        .filter(_ -> !verdict.has(Diagnostic.Kind.ABORTED))
        .ifPresent(models -> lines.add("  model         " + models.describe()));
    if (lines.size() > maxLines) {
      int omitted = lines.size() - maxLines + 1;
      lines.subList(maxLines - 1, lines.size()).clear();
      lines.add(format("  … and %,d more lines", omitted));
      return lines;
    }
    if (anomaly.isPresent()) {
      int room = maxLines - lines.size();
      // If the first wrong event is known, give less room to the trace, which shows only a later
      // symptom.
      int share = verdict.has(Diagnostic.Kind.ONSET) ? room / 3 : 2 * room / 3;
      int length = Math.max(share, room - verdict.evidence().lines().size());
      if (room >= MIN_SECTION_LINES) {
        List<String> trace =
            trace(anomaly.get(), record, Math.max(length, MIN_SECTION_LINES), room);
        lines.addAll(traceIndex, trace.stream().map(line -> "    " + line).toList());
      }
    }
    verdict.evidence().lines(maxLines - lines.size()).forEach(line -> lines.add("  " + line));
    verdict.sentences(Diagnostic.Kind.WARNING).stream()
        .filter(minor::contains)
        .limit(maxLines - lines.size())
        .forEach(warning -> lines.add("  - " + warning));
    return lines;
  }

  /** Formats a reason as an item of a list. Its further lines are indented below it. */
  private static List<String> item(String reason) {
    return ("  - " + reason.replace("\n", "\n  ")).lines().toList();
  }

  /** Returns the table of an anomaly's transactions if there is room for it, or else its trace. */
  private static List<String> trace(Anomaly anomaly, RunRecord record, int length, int room) {
    boolean areCommitted = anomaly.operations().stream().anyMatch(Operation::isOk);
    List<String> table = areCommitted ? TxnTable.of(anomaly) : List.of();
    return !table.isEmpty() && table.size() <= room && !isAboutReplication(anomaly)
        ? table
        : Tracer.of(anomaly, record).text(length);
  }

  /**
   * Returns whether an anomaly involves a final read. Such an anomaly shows diverged replicas,
   * which are better explained by a trace of messages than by the table of transactions.
   */
  private static boolean isAboutReplication(Anomaly anomaly) {
    return anomaly.operations().stream().anyMatch(Operation::isFinal);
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
            .collect(joining(", ", "  - Other anomalies: ", "")));
  }

  private static List<String> metrics(Map<String, Map<String, Object>> results) {
    Map<String, Object> stats = results.get("stats");
    if (stats.get("count").equals(0)) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    messages(results.get("net")).ifPresent(lines::add);
    if (results.get("performance").get("latency-millis") instanceof Map<?, ?> quantiles) {
      lines.add(
          format(
              "  latency       median %.1f ms, 95 %% within %.1f, 99 %% within %.1f, maximum %.1f",
              quantiles.get("0.5"),
              quantiles.get("0.95"),
              quantiles.get("0.99"),
              quantiles.get("1")));
    }
    RunMetrics metrics = RunMetrics.of(true, results);
    if (metrics.medianMillis().isPresent() && metrics.maxMillis().isPresent()) {
      lines.add(
          format(
              "  propagation   median %,.0f ms, maximum %,.0f until a value is in every read",
              metrics.medianMillis().getAsDouble(), metrics.maxMillis().getAsDouble()));
    }
    lines.add(
        format(
            "  availability  %.3f %% (%,d operations: %,d ok, %,d failed, %,d unknown)",
            100 * metrics.okFraction().orElseThrow(),
            (Integer) stats.get("count"),
            (Integer) stats.get("ok-count"),
            (Integer) stats.get("fail-count"),
            (Integer) stats.get("info-count")));
    return lines;
  }

  /** Formats the message counts; empty for an imported history, which has none. */
  private static Optional<String> messages(Map<String, Object> net) {
    Map<?, ?> servers = (Map<?, ?>) net.get("servers");
    if (net.get("all") instanceof Map<?, ?> all && all.get("send-count").equals(0L)
        || !(servers.get("msgs-per-op") instanceof Number perOperation)) {
      return Optional.empty();
    }
    return Optional.of(
        format(
            "  messages      %.3f per operation (%,d between servers), %s bytes",
            perOperation.doubleValue(),
            ((Number) servers.get("msg-count")).longValue(),
            servers.get("bytes-per-op") instanceof Number bytes
                ? format("%,.0f", bytes.doubleValue())
                : "-"));
  }
}
