package glomers.bench.run;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Rule;
import glomers.bench.checker.RuleSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What was made of a run.
 *
 * @param rules by which rules it is judged
 * @param validities what it came to by each set of rules
 * @param remarks what there is to say besides the anomalies
 * @param anomalies the violations that were found, the first few of each type; Maelstrom's come
 *     before those of stricter rules, and what ended a request in the middle before all
 * @param anomalyCounts how many there are of each type, those not listed too
 * @param results all figures by checker, in the order to print
 * @param evidence the digest of a failed run, as lines; empty if none was made
 */
public record Judgement(
    RuleSet rules,
    Map<RuleSet, Validity> validities,
    List<Remark> remarks,
    List<Anomaly> anomalies,
    Map<String, Long> anomalyCounts,
    Map<String, Map<String, Object>> results,
    List<String> evidence) {

  /** Creates a judgement without evidence. */
  public Judgement(
      RuleSet rules,
      Map<RuleSet, Validity> validities,
      List<Remark> remarks,
      List<Anomaly> anomalies,
      Map<String, Long> anomalyCounts,
      Map<String, Map<String, Object>> results) {
    this(rules, validities, remarks, anomalies, anomalyCounts, results, List.of());
  }

  public Judgement {
    anomalies =
        anomalies.stream()
            .sorted(
                Comparator.comparing(one ->
                    one.rule() == Rule.OURS && !one.type().equals("exception")
                        || one.rule() != Rule.MAELSTROM && rules == RuleSet.MAELSTROM))
            .toList();
  }

  /**
   * The same with one more violation of our rules, which no checker could find, before all others.
   * It makes a valid run invalid; a run that was not valid stays what it was.
   */
  public Judgement with(Anomaly anomaly) {
    List<Anomaly> allAnomalies = new ArrayList<>(anomalies);
    allAnomalies.addFirst(anomaly);
    Map<String, Long> allCounts = new LinkedHashMap<>(anomalyCounts);
    allCounts.merge(anomaly.type(), 1L, Long::sum);
    Map<RuleSet, Validity> both = new EnumMap<>(validities);
    both.replace(RuleSet.ALL, Validity.VALID, Validity.INVALID);
    return new Judgement(rules, both, remarks, allAnomalies, allCounts, results, evidence);
  }

  public Judgement withEvidence(List<String> lines) {
    return new Judgement(rules, validities, remarks, anomalies, anomalyCounts, results, lines);
  }

  /** What the run came to by the rules that it is judged by. */
  public Validity validity() {
    return validity(rules);
  }

  public Validity validity(RuleSet other) {
    return validities.get(other);
  }

  /** The verdict in words: by both sets of rules if they differ. */
  public String words() {
    Validity ours = validity(RuleSet.ALL);
    Validity maelstroms = validity(RuleSet.MAELSTROM);
    return ours == maelstroms
        ? ours.word()
        : maelstroms.word() + " by Maelstrom's rules, " + ours.word() + " by ours";
  }

  /** Why it is not valid, a sentence each, the cause first if it is known; none if it is valid. */
  public List<String> reasons() {
    List<String> reasons = new ArrayList<>(sentences(Remark.Kind.HINT));
    toldAnomalies().forEach(anomaly -> reasons.add(anomaly.reason()));
    for (Remark.Kind kind : Remark.Kind.values()) {
      if (kind != Remark.Kind.HINT) {
        reasons.addAll(sentences(kind));
      }
    }
    return List.copyOf(reasons);
  }

  /**
   * One of each type, and of what is about the same value or operation. Where the cause is known,
   * only the first: the others follow from it.
   */
  private List<Anomaly> toldAnomalies() {
    Map<String, Anomaly> firsts = new LinkedHashMap<>();
    if (!has(Remark.Kind.BROKEN_OFF)) {
      anomalies.forEach(anomaly -> firsts.putIfAbsent(anomaly.type(), anomaly));
    }
    Set<Object> told = new HashSet<>();
    List<Anomaly> each =
        firsts.values().stream()
            .filter(anomaly ->
                Stream.concat(
                        anomaly.subject().items().stream().limit(1),
                        anomaly.operations().stream().limit(anomaly.subject().hasItems() ? 0 : 1))
                    .allMatch(told::add))
            .toList();
    return has(Remark.Kind.HINT)
        ? each.stream().filter(one -> one == each.getFirst() || followsFromNothing(one)).toList()
        : each;
  }

  /** That a run does not repeat is news of its own, whatever else went wrong. */
  private static boolean followsFromNothing(Anomaly anomaly) {
    return anomaly.type().equals("not-repeatable");
  }

  /** How many anomalies there are beside those among the reasons, by type. */
  public Map<String, Long> untoldCounts() {
    Map<String, Long> counts = new LinkedHashMap<>(anomalyCounts);
    toldAnomalies()
        .forEach(anomaly ->
            counts.computeIfPresent(anomaly.type(), (_, count) -> count == 1 ? null : count - 1));
    return counts;
  }

  public boolean has(Remark.Kind kind) {
    return !sentences(kind).isEmpty();
  }

  private List<String> sentences(Remark.Kind kind) {
    return remarks.stream().filter(remark -> remark.kind() == kind).map(Remark::sentence).toList();
  }

  /** Returns the hint, if the run shows a known bug. */
  public Optional<String> cause() {
    return sentences(Remark.Kind.HINT).stream().findFirst();
  }

  /** The same with what caused the failure, and with the anomaly first that this speaks of. */
  public Judgement because(String cause, Optional<Anomaly> first) {
    List<Remark> allRemarks = new ArrayList<>(remarks);
    allRemarks.addFirst(new Remark(Remark.Kind.HINT, cause));
    List<Anomaly> sorted = new ArrayList<>(anomalies);
    sorted.sort(Comparator.comparing(one -> !first.equals(Optional.of(one))));
    return new Judgement(rules, validities, allRemarks, sorted, anomalyCounts, results, evidence);
  }

  /** The anomaly that is the first reason for the verdict, if one is. */
  public Optional<Anomaly> decisiveAnomaly() {
    return anomalies.stream()
        .findFirst()
        .filter(_ -> validity() == Validity.INVALID && !has(Remark.Kind.BROKEN_OFF));
  }
}
