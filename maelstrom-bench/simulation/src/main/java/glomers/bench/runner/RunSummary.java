package glomers.bench.runner;

import static glomers.bench.recording.RunRecord.Violation.NOT_REPEATABLE;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import glomers.bench.checker.Anomaly;
import glomers.bench.checker.RuleSet;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.node.log.LoggedExceptions;
import glomers.bench.seed.CheckedRun;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.CheckedModels;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.HarshCondition;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.Validity;
import glomers.bench.verdict.WrongReplies;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The compact result of a {@link CheckedRun}, small enough to keep for thousands of seeds. It
 * contains everything that a {@link Tally} needs.
 *
 * @param validity the verdict under the deciding rule set
 * @param isValidByOtherRules whether the run is valid under the other rule set
 * @param findings the violations of the deciding rule set, by type
 * @param reason the first reason for the failure; empty if the run passed
 * @param details empty if the seed did not finish, or if an earlier release wrote the summary
 */
public record RunSummary(
    long seed,
    @JsonProperty("verdict") Validity validity,
    @JsonProperty("validByOtherRules") boolean isValidByOtherRules,
    Set<String> findings,
    String reason,
    @JsonProperty("figures") RunMetrics metrics,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Details> details) {

  /** The finding of a seed that was stopped while its clients were waiting for recovery. */
  static final String UNRECOVERED = "unrecovered";

  /** The finding of a seed that took too much processor time. */
  public static final String OUT_OF_TIME = "out-of-time";

  /** The finding of a seed that took too much memory. */
  public static final String OUT_OF_MEMORY = "out-of-memory";

  /** The finding of a run of processes that a busy machine may have kept from passing. */
  static final String BUSY_MACHINE = "busy-machine";

  /** The finding of a run that a check needs, but could not simulate to its end. */
  static final String NOT_SIMULATED = "not-simulated";

  /** The finding of a seed that was ended early, because it could no longer meet a limit. */
  private static final String OVER_LIMIT = "over-limit";

  /** The finding of a seed in which the bench itself failed. */
  public static final String BENCH_FAILED = "broke-down";

  /**
   * The data that a finished seed contributes to a sweep's verdict.
   *
   * @param conditions the names of the {@link HarshCondition}s that occurred, unless a replay has
   *     shown that the failure does not need them
   * @param warnings the sentence of each warning and of each risk on Maelstrom, by type
   * @param models the consistency models, if the workload has transactions
   */
  public record Details(
      List<String> conditions,
      Map<String, String> warnings,
      Requests requests,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<CheckedModels> models,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<LoggedExceptions> exceptions) {

    private static Details of(CheckedRun run) {
      List<Operation> history = run.record().checkedHistory();
      return new Details(
          HarshCondition.in(run.record()).stream().map(HarshCondition::name).toList(),
          run.verdict().warningsAndRisks(),
          new Requests(
              history.size(),
              count(history, ErrorKind.NO_ANSWER),
              count(history, ErrorKind.REFUSED) + count(history, ErrorKind.CRASHED)),
          CheckedModels.of(run.verdict(), history),
          run.record().logs().exceptions());
    }

    private static long count(List<Operation> history, ErrorKind kind) {
      return history.stream().filter(operation -> operation.errorKind() == kind).count();
    }
  }

  /** The number of operations, and of those that got no reply or an error instead of a result. */
  public record Requests(long operations, long timeouts, long refusals) {

    public static final Requests NONE = new Requests(0, 0, 0);

    Requests plus(Requests other) {
      return new Requests(
          operations + other.operations, timeouts + other.timeouts, refusals + other.refusals);
    }
  }

  /** Summarizes a checked run. */
  public static RunSummary of(CheckedRun run) {
    RunVerdict verdict = run.verdict();
    RuleSet others = verdict.rules() == RuleSet.ALL ? RuleSet.MAELSTROM : RuleSet.ALL;
    Set<String> findings = new LinkedHashSet<>();
    if (run.record().failure().isPresent()) {
      findings.add(run.record().failure().get().type());
    } else if (verdict.hasSymptom()) {
      verdict.anomalies().stream().map(Anomaly::type).forEach(findings::add);

    } else if (verdict.has(Diagnostic.Kind.CHECKER_CRASHED)) {
      findings.add(BENCH_FAILED);
    } else if (verdict.validity() == Validity.UNKNOWN
        && verdict.has(Diagnostic.Kind.SMALL_MACHINE)
        && !verdict.anomalies().isEmpty()) {
      findings.add(BUSY_MACHINE); // unlike a run with too little to check, it may show a bug
    }
    Optional<String> firstReason =
        verdict.reasons().stream().findFirst().filter(_ -> verdict.validity() != Validity.VALID);
    return new RunSummary(
        run.options().seed(),
        verdict.validity(),
        verdict.validity(others) == Validity.VALID,
        findings,
        firstReason.orElse(""),
        verdict.metrics(),
        Optional.of(Details.of(run)));
  }

  /**
   * Creates the summary of a seed that has no verdict.
   *
   * @param finding the type of the problem, such as a timeout
   * @param reason a sentence that describes the problem
   */
  public static RunSummary unfinished(long seed, String finding, String reason) {
    return withoutDetails(seed, Validity.UNKNOWN, finding, reason);
  }

  /**
   * Summarizes a run that its {@link SimulationBudget} aborted. Such a run fails only if it had a
   * wrong reply, or could no longer meet its limit.
   */
  static RunSummary ofTruncated(CheckedRun run, boolean isOverLimit) {
    long seed = run.options().seed();
    String reason = run.record().failure().orElseThrow().sentence();
    return WrongReplies.beforeAbort(run.record(), run.verdict().anomalies(), run.verdict().rules())
        .map(anomaly ->
            withoutDetails(
                seed,
                Validity.INVALID,
                anomaly.type(),
                anomaly.reason()
                    + ". The simulation was too long to finish; for its trace, add --simulate"))
        .orElseGet(() ->
            isOverLimit
                ? withoutDetails(seed, Validity.INVALID, OVER_LIMIT, reason)
                : unfinished(seed, NOT_SIMULATED, reason));
  }

  private static RunSummary withoutDetails(
      long seed, Validity validity, String finding, String reason) {
    return new RunSummary(
        seed,
        validity,
        false,
        Set.of(finding),
        PlainText.line(reason),
        RunMetrics.NONE,
        Optional.empty());
  }

  /** Returns whether the run is valid under the deciding rule set. */
  @JsonIgnore
  public boolean isValid() {
    return validity == Validity.VALID;
  }

  /** Returns false if a second run of the seed diverged from the first. */
  public boolean isRepeatable() {
    // Earlier releases stored the warning as a finding.
    return !findings.contains(NOT_REPEATABLE) && !hasWarning(NOT_REPEATABLE);
  }

  boolean hasWarning(String type) {
    return details.filter(one -> one.warnings.containsKey(type)).isPresent();
  }

  /** Returns whether the run has no verdict because it gave the checkers too little to check. */
  public boolean isUndecided() {
    return validity == Validity.UNKNOWN && Set.of(NOT_REPEATABLE).containsAll(findings);
  }

  @JsonIgnore
  public boolean isEndedOverLimit() {
    return findings.contains(OVER_LIMIT);
  }

  @JsonIgnore
  public boolean isOutOfTime() {
    return findings.contains(OUT_OF_TIME);
  }

  /**
   * Returns whether the run has no verdict for a reason that says nothing about the program: the
   * bench chose options that were too small for the checkers, or too large for this machine.
   */
  boolean isTolerated(boolean isExploratory) {
    return isExploratory && (isUndecided() || isOutOfTime() || findings.contains(OUT_OF_MEMORY));
  }

  /** Returns the conditions of the run that Maelstrom never produces. */
  public List<String> harshConditions() {
    return details.map(Details::conditions).orElse(List.of());
  }

  /**
   * Returns a copy without the given condition. Call it when a replay has shown that the failure
   * also occurs without the condition.
   */
  public RunSummary without(HarshCondition condition) {
    List<String> others =
        harshConditions().stream().filter(name -> !name.equals(condition.name())).toList();
    return new RunSummary(
        seed,
        validity,
        isValidByOtherRules,
        findings,
        reason,
        metrics,
        details.map(
            old -> new Details(others, old.warnings, old.requests, old.models, old.exceptions)));
  }
}
