package glomers.bench.verdict;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Rule;
import glomers.bench.checker.RuleSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The combined verdict of all checkers on a run.
 *
 * @param rules the rule set that decides the verdict
 * @param validities the verdict under each rule set
 * @param diagnostics the findings that are not anomalies
 * @param anomalies the first few violations of each type. Errors that interrupted a request come
 *     first, then violations of Maelstrom's rules, then those of stricter rules
 * @param anomalyCounts the total of each type, including those not listed
 * @param results the output of each checker, as {@code results.json} stores it. Code reads it only
 *     through {@link #metrics} and {@link CheckedModels}
 */
public record RunVerdict(
    RuleSet rules,
    Map<RuleSet, Validity> validities,
    List<Diagnostic> diagnostics,
    List<Anomaly> anomalies,
    Map<String, Long> anomalyCounts,
    Map<String, Map<String, Object>> results,
    Evidence evidence) {

  /** Later anomalies are usually consequences of the first, so they are only counted. */
  private static final int MAX_LISTED_ANOMALIES = 2;

  public RunVerdict {
    anomalies =
        anomalies.stream()
            .sorted(
                Comparator.comparing((Anomaly one) ->
                        one.rule() == Rule.OURS && !one.type().equals("exception")
                            || one.rule() != Rule.MAELSTROM && rules == RuleSet.MAELSTROM)
                    .thenComparing(one -> one.rule() == Rule.OURS && rules == RuleSet.MAELSTROM))
            .toList();
  }

  public RunVerdict with(Evidence other) {
    return new RunVerdict(rules, validities, diagnostics, anomalies, anomalyCounts, results, other);
  }

  /** Returns a copy with one more diagnostic. */
  public RunVerdict with(Diagnostic last) {
    List<Diagnostic> all = Stream.concat(diagnostics.stream(), Stream.of(last)).toList();
    return new RunVerdict(rules, validities, all, anomalies, anomalyCounts, results, evidence);
  }

  public RunMetrics metrics() {
    return RunMetrics.of(validity() == Validity.VALID, results);
  }

  /** Returns the verdict under the rule set that was selected for the run. */
  public Validity validity() {
    return validity(rules);
  }

  public Validity validity(RuleSet other) {
    return validities.get(other);
  }

  /**
   * Returns whether the run shows something to trace and to shrink. That is every failure, and two
   * kinds of run without a verdict: a message storm, and a history that Maelstrom cannot check.
   */
  public boolean hasSymptom() {
    if (validity() != Validity.UNKNOWN) {
      return validity().isFailure();
    }
    return !has(Diagnostic.Kind.SMALL_MACHINE)
        && (has(Diagnostic.Kind.ABORTED)
            || anomalies.stream().anyMatch(one -> one.rule() == Rule.BREAKS_MAELSTROM));
  }

  /** Formats the verdict. If the other rule set disagrees, its verdict follows. */
  public String words() {
    return words(rules, validity(RuleSet.ALL), validity(RuleSet.MAELSTROM));
  }

  /** Formats the verdicts of both rule sets, beginning with the set that decides. */
  public static String words(RuleSet deciding, Validity ours, Validity maelstroms) {
    if (ours == maelstroms) {
      return ours.word();
    }
    return deciding == RuleSet.ALL
        ? ours.word() + " by our rules, " + maelstroms.word() + " by Maelstrom's"
        : maelstroms.word() + " by Maelstrom's rules, " + ours.word() + " by ours";
  }

  /** Returns the reasons why the run is not valid, starting with its causes. */
  public List<String> reasons() {
    List<String> reasons = new ArrayList<>(causes());
    reasons.addAll(sentences(Diagnostic.Kind.HINT));
    reasons.addAll(sentences(Diagnostic.Kind.ABORTED));
    listedAnomalies().forEach(anomaly -> reasons.add(anomaly.reason()));
    for (Diagnostic.Kind kind : Diagnostic.Kind.values()) {
      if (kind != Diagnostic.Kind.HINT
          && kind != Diagnostic.Kind.ABORTED
          && kind != Diagnostic.Kind.ADVICE) {
        reasons.addAll(sentences(kind));
      }
    }
    return List.copyOf(reasons);
  }

  /**
   * Selects the anomalies to print: at most one of each type, and at most one for each value or
   * operation. If the cause of the failure is known, only the first anomaly is printed.
   */
  private List<Anomaly> listedAnomalies() {
    Map<String, Anomaly> firsts = new LinkedHashMap<>();
    anomalies.stream()
        .filter(_ -> !has(Diagnostic.Kind.ABORTED))
        .forEach(anomaly -> firsts.putIfAbsent(anomaly.type(), anomaly));
    int count = causes().isEmpty() ? MAX_LISTED_ANOMALIES : 1;
    return firsts.values().stream().filter(one -> !restatesFirst(one)).limit(count).toList();
  }

  /**
   * Returns whether a later anomaly is about a value of the first or, without values, an operation.
   */
  private boolean restatesFirst(Anomaly later) {
    Anomaly first = anomalies.getFirst();
    boolean haveValues =
        Stream.of(first, later)
            .allMatch(
                one -> one.subject().items().stream().anyMatch(item -> item.value().isPresent()));
    return later != first
        && !(haveValues
            ? Collections.disjoint(first.subject().items(), later.subject().items())
            : Collections.disjoint(first.operations(), later.operations()));
  }

  /**
   * Counts, by type, the anomalies that are not listed as reasons; empty if all of them only
   * restate the first one.
   */
  public Map<String, Long> unlistedCounts() {
    List<Anomaly> reported = listedAnomalies();
    long covered =
        anomalies.stream().filter(one -> reported.contains(one) || restatesFirst(one)).count();
    if (covered == anomalyCounts.values().stream().mapToLong(Long::longValue).sum()) {
      return Map.of();
    }
    Map<String, Long> counts = new LinkedHashMap<>(anomalyCounts);
    for (Anomaly listed : reported) {
      counts.computeIfPresent(listed.type(), (_, count) -> count == 1 ? null : count - 1);
    }
    return counts;
  }

  public boolean has(Diagnostic.Kind kind) {
    return !sentences(kind).isEmpty();
  }

  public List<String> sentences(Diagnostic.Kind kind) {
    return diagnostics.stream()
        .filter(diagnostic -> diagnostic.kind() == kind)
        .map(Diagnostic::sentence)
        .toList();
  }

  /** Returns the sentence of each warning, by type. */
  public Map<String, String> warnings() {
    Map<String, String> warnings = new LinkedHashMap<>();
    diagnostics.stream()
        .filter(diagnostic -> diagnostic.kind() == Diagnostic.Kind.WARNING)
        .forEach(diagnostic -> warnings.put(diagnostic.type(), diagnostic.sentence()));
    return warnings;
  }

  /** Returns the sentence of each warning and of each avoidable risk on Maelstrom, by type. */
  public Map<String, String> warningsAndRisks() {
    Map<String, String> sentences = new LinkedHashMap<>();
    diagnostics.stream()
        .filter(diagnostic -> !diagnostic.type().isEmpty())
        .forEach(diagnostic -> sentences.put(diagnostic.type(), diagnostic.sentence()));
    return sentences;
  }

  /** Returns a copy without the warning of the given type. */
  public RunVerdict withoutWarning(String type) {
    List<Diagnostic> others = diagnostics.stream().filter(one -> !one.type().equals(type)).toList();
    return new RunVerdict(rules, validities, others, anomalies, anomalyCounts, results, evidence);
  }

  /** Returns a copy in which further sentences follow the warning of the given type. */
  public RunVerdict extendingWarning(String type, List<String> sentences) {
    String more = sentences.isEmpty() ? "" : ". " + String.join(" ", sentences);
    List<Diagnostic> extended =
        diagnostics.stream()
            .map(one ->
                one.type().equals(type)
                    ? new Diagnostic(one.kind(), one.sentence() + more, type)
                    : one)
            .toList();
    return new RunVerdict(rules, validities, extended, anomalies, anomalyCounts, results, evidence);
  }

  /** Returns the sentences of the explanations. */
  public List<String> causes() {
    return evidence.explanations().stream().map(Explanation::sentence).toList();
  }

  /** Returns the first line of the first cause. */
  public Optional<String> cause() {
    return causes().stream().flatMap(String::lines).findFirst();
  }

  /** Returns a copy in which the given anomaly is listed first. */
  public RunVerdict startingWith(Anomaly first) {
    List<Anomaly> sorted = new ArrayList<>(anomalies);
    sorted.sort(Comparator.comparing(one -> !one.equals(first)));
    return new RunVerdict(rules, validities, diagnostics, sorted, anomalyCounts, results, evidence);
  }

  /** Returns the anomaly that is the first reason for the verdict, if any. */
  public Optional<Anomaly> decisiveAnomaly() {
    return anomalies.stream()
        .findFirst()
        .filter(_ -> hasSymptom() && !has(Diagnostic.Kind.ABORTED));
  }
}
