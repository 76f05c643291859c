package glomers.bench.verdict;

import static java.util.Comparator.naturalOrder;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyList;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.AvailabilityChecker;
import glomers.bench.checker.Checker;
import glomers.bench.checker.ContentChecker;
import glomers.bench.checker.CounterChecker;
import glomers.bench.checker.ExceptionChecker;
import glomers.bench.checker.PerformanceChecker;
import glomers.bench.checker.ReplyFormatChecker;
import glomers.bench.checker.RestChecker;
import glomers.bench.checker.Rule;
import glomers.bench.checker.RuleSet;
import glomers.bench.checker.SetChecker;
import glomers.bench.checker.StallChecker;
import glomers.bench.checker.StatisticsChecker;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.Verdict.Outcome;
import glomers.bench.checker.Verdict.Undecided;
import glomers.bench.checker.stale.Freshness;
import glomers.bench.flag.Flags;
import glomers.bench.history.Deaths;
import glomers.bench.history.MemoryLoss;
import glomers.bench.history.Operation;
import glomers.bench.network.NetworkStatistics.ProtocolError;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Demands;
import glomers.bench.recording.RunRecord;
import glomers.bench.text.PlainText;
import glomers.bench.workload.Workload;
import glomers.bench.workload.Workloads;
import glomers.core.node.Promises.Durability;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Computes the verdict of a run from its record. Every command, the site and JUnit tests use this
 * function, whether the run has just ended or was read from its files.
 */
public final class RunChecker {

  private final TestOptions options;
  private final Workload workload;
  private final RunRecord run;
  private final List<Operation> history;
  private final RunDiagnostics wording;
  private final Consumer<String> progress;
  private final Map<String, Map<String, Object>> results = new LinkedHashMap<>();
  private final List<Diagnostic> diagnostics = new ArrayList<>();
  private final List<Anomaly> anomalies = new ArrayList<>();
  private final Map<String, Long> anomalyCounts = new LinkedHashMap<>();
  private final Map<RuleSet, Validity> validities = new EnumMap<>(RuleSet.class);

  private RunChecker(RunRecord run, Consumer<String> progress) {
    this.options = run.options();
    this.workload = Workloads.create(options);
    this.run = run;
    this.history = run.checkedHistory();
    this.wording = new RunDiagnostics(run, workload);
    this.progress = progress;
  }

  public static RunVerdict check(RunRecord run) {
    return check(run, false, checker -> {});
  }

  /**
   * Checks a run.
   *
   * @param isBrief whether to skip expensive metrics, as in a sweep of thousands of runs
   * @param progress receives each checker's name when it starts
   */
  public static RunVerdict check(RunRecord run, boolean isBrief, Consumer<String> progress) {
    return new RunChecker(run, progress).check(isBrief);
  }

  private RunVerdict check(boolean isBrief) {
    Predicate<Operation> isMaelstroms = this::isMaelstroms;
    int operations = (int) history.stream().filter(isMaelstroms).count();
    results.put("net", NetworkMetrics.of(run.network(), operations));
    diagnostics.addAll(wording.protocolErrors());
    wording.dataRace().ifPresent(diagnostics::add);
    check("performance", new PerformanceChecker());
    if (run.network().all().sendCount() == 0) {
      check("content", new ContentChecker()); // an imported history may have nothing to check
    }
    if (!run.violations().stream().allMatch(RunChecker::isNondeterminism)) {
      check("observed", this::observedViolations);
    }
    Demands demands = options.demands();
    // Check for exceptions first, because the later checkers often report their consequences.
    boolean isQuiet = !options.adversity().isAdaptive() && !run.isDisturbed();
    check(
        "exceptions",
        new ExceptionChecker(
            run.finalState().exceptions(),
            isQuiet,
            demands.exceptions() == TestOptions.Severity.WARN));
    if (!run.logs().conflicts().isEmpty()) {
      check("invariants", new InvariantChecker(run.logs().conflicts()));
    }
    check("stats", new StatisticsChecker(functionsThatMayAlwaysFail(), isMaelstroms));
    if (run.finalState().unresolved().filter(RunRecord.Unresolved::hasEverSucceeded).isPresent()) {
      check("recovery", _ -> missedRecovery());
    } else if (options.load().recoveryDeadlineSeconds().isPresent()
        && workload.recoveryProbes(0).isEmpty()) {
      check("recovery", _ -> undecidedIf(untestedRecovery()));
    }

    if (isTruncated() && Timeouts.uncheckedRequest(run).orElse(null) instanceof Operation request) {
      String reason =
          "a client's %s request timed out, so the replay could not check its result. Look for a deadlock, or run the whole check";
      check("replies", _ -> undecidedIf(Optional.of(PlainText.format(reason, request.name()))));
    }
    check("availability", new AvailabilityChecker(requiredOkFraction(), isMaelstroms));
    if (!isBrief || demands.maxStallSeconds().isPresent()) {
      Set<String> mayStall = workload.functionsThatMayAlwaysFail();
      check(
          "stall",
          new StallChecker(run.timing().majorities(), mayStall, demands.maxStallSeconds()));
    }
    check("format", new ReplyFormatChecker());
    Deaths excuses = excuses(options, run.timing().memoryLosses());
    Checker ofWorkload = isBrief ? workload.briefChecker(excuses) : workload.checker(excuses);
    check("workload", hasFinalPhase() ? ofWorkload : ofWorkload.withoutConvergence());
    if (run.isKnownToBeFaultFree()) {
      workload.faultFreeChecker().ifPresent(checker -> check("fault-free", checker));
    }

    check("rest", new RestChecker(run.finalState().waiting()));
    demands.maxStaleSeconds().stream()
        .mapToObj(seconds ->
            new Freshness(
                run.timing().sides(),
                run.timing().majorities(),
                run.timing().memoryLosses(),
                seconds))
        .flatMap(freshness -> workload.staleChecker(freshness).stream())
        .forEach(checker -> check("stale", checker));
    return summedUp(SmallMachine.diagnostic(options.nodes().size(), run));
  }

  /** Returns the crashes that excuse the loss of data. */
  public static Deaths excuses(TestOptions options, List<MemoryLoss> losses) {
    return options.adversity().durability() == Durability.SURVIVORS
        ? Deaths.of(losses)
        : Deaths.NONE;
  }

  private boolean hasFinalPhase() {
    return run.timing().length() != RunRecord.Length.WITHOUT_FINAL_PHASE;
  }

  private boolean isTruncated() {
    return run.timing().length() != RunRecord.Length.COMPLETE;
  }

  /**
   * Returns the functions that are exempt from {@code never-ok}. With a recovery deadline, a
   * function fails that rule only if it did not succeed until the deadline either. A truncated run
   * has too few requests to show that a node would never have become ready, so only a function that
   * a node rejected can fail there.
   */
  private Set<String> functionsThatMayAlwaysFail() {
    Demands demands = options.demands();
    boolean mayAllFail =
        demands.okFraction().equals(OptionalDouble.of(0)) && demands.rules() == RuleSet.ALL;
    Set<String> functions = new HashSet<>(history.stream().map(Operation::function).toList());
    if (mayAllFail || options.load().recoveryDeadlineSeconds().isPresent()) {
      run.finalState()
          .unresolved()
          .filter(unresolved -> !unresolved.hasEverSucceeded())
          .ifPresent(_ -> functions.remove(lastAttempt().function()));
    } else {
      history.stream()
          .filter(operation -> !isTruncated() || WrongReplies.isRejection(operation))
          .map(Operation::function)
          .forEach(functions::remove);
      functions.addAll(workload.functionsThatMayAlwaysFail());
    }
    return functions;
  }

  /** Returns the required availability. A part of a test says nothing about a fraction of it. */
  private OptionalDouble requiredOkFraction() {
    return isTruncated() && options.demands().hasPartialAvailability()
        ? OptionalDouble.empty()
        : options.demands().okFraction();
  }

  private Operation lastAttempt() {
    return run.operation(run.finalState().unresolved().orElseThrow().operation());
  }

  private Verdict missedRecovery() {
    Operation last = lastAttempt();
    AnomalyList found = new AnomalyList();
    found
        .add(
            AnomalyType.ours("no-recovery"),
            "after all faults had ended, a client retried its %s request for %s s without success; last failure: %s",
            last.name(),
            Flags.text(options.load().recoveryDeadlineSeconds().orElseThrow()),
            last.failure())
        .shownBy(last);
    return found.toVerdict(Map.of());
  }

  /**
   * Leaves a run undecided if a function never succeeded, and the workload has no operations with
   * which to retry it. The faults alone could explain such failures.
   */
  private Optional<String> untestedRecovery() {
    Set<String> settled = new HashSet<>(workload.functionsThatMayAlwaysFail());
    history.stream().filter(Operation::isOk).map(Operation::function).forEach(settled::add);
    String reason =
        "no %s operation succeeded, and the workload has no recoveryProbes() to retry it";
    return history.stream()
        .map(Operation::function)
        .filter(function -> !settled.contains(function))
        .findFirst()
        .map(function -> PlainText.format(reason, function));
  }

  private static Verdict undecidedIf(Optional<String> reason) {
    return new Verdict(
        Map.of(), List.of(), Map.of(), reason.map(text -> new Undecided(text, Rule.MAELSTROM)));
  }

  private Verdict observedViolations(List<Operation> history) {
    AnomalyList found = new AnomalyList();
    for (RunRecord.Violation violation : run.violations()) {
      if (isNondeterminism(violation)) {
        continue;
      }
      found
          .add(AnomalyType.ours(violation.type()), "%s", violation.description())
          .shownBy(
              history.stream()
                  .filter(one -> violation.operations().contains(one.index()))
                  .toList());
    }
    return found.toVerdict(Map.of());
  }

  /** Returns whether a shrunk plan has no read to check, although its nodes answer. */
  private boolean isTooShortToRead(Verdict verdict) {
    return verdict
            .undecided()
            .filter(Set.of(SetChecker.NOTHING_READ, CounterChecker.NO_FINAL_PHASE)::contains)
            .isPresent()
        && isTruncated()
        && Timeouts.ofLastRequests(run).isEmpty();
  }

  private void check(String name, Checker checker) {
    progress.accept(name);
    Verdict verdict;
    Diagnostic.Kind doubt = Diagnostic.Kind.UNDECIDED;
    try {
      verdict = checker.check(history);
    } catch (RuntimeException e) {
      // A checker throws IllegalArgumentException for a history that it cannot handle.
      String flaw =
          e instanceof IllegalArgumentException
              ? "cannot check this history: " + e.getMessage()
              : "crashed: " + e;
      verdict = undecidedIf(Optional.of("the " + name + " checker " + PlainText.line(flaw)));
      doubt = Diagnostic.Kind.CHECKER_CRASHED;
    }
    if (isTooShortToRead(verdict)) {
      verdict = verdict.decided();
    }
    if (verdict.undecided().isPresent()) {
      diagnostic(doubt, verdict.undecided().get().reason());
    }
    verdict
        .warnings()
        .forEach((type, description) -> diagnostics.add(Diagnostic.warning(type, description)));
    anomalies.addAll(verdict.anomalies());
    verdict.anomalyCounts().forEach((type, count) -> anomalyCounts.merge(type, count, Long::sum));
    for (RuleSet rules : RuleSet.values()) {
      Validity validity = Validity.of(verdict.outcome(rules));
      validities.merge(rules, validity, BinaryOperator.maxBy(naturalOrder()));
    }
    Map<String, Object> metrics = new LinkedHashMap<>();
    Outcome outcome = verdict.outcome(options.demands().rules());
    metrics.put("valid", outcome == Outcome.UNKNOWN ? "unknown" : outcome == Outcome.VALID);
    metrics.putAll(verdict.figures());
    if (!verdict.anomalyCounts().isEmpty()) {
      metrics.putIfAbsent("anomaly-counts", verdict.anomalyCounts());
    }
    results.put(name, metrics);
  }

  /**
   * Combines the checkers' verdicts. A node crash aborts the run, as it does on Maelstrom, unless
   * an overloaded machine kept the nodes from starting. A message storm is a limit of the
   * simulation, so only the anomalies that precede it can decide the verdict. On an overloaded
   * machine, late or missing replies leave a run undecided.
   */
  private RunVerdict summedUp(Optional<Diagnostic> smallMachine) {
    if (run.failure().isPresent()) {
      for (RuleSet rules : RuleSet.values()) {
        validities.put(
            rules, validityOfAbort(run.failure().get(), rules, smallMachine.isPresent()));
      }
      diagnostics.clear();
      diagnostic(Diagnostic.Kind.ABORTED, run.failure().get().sentence());
      // The trace shows such messages under their real sender, unlike the nodes' own logs.
      wording.risk(ProtocolError.Kind.ALIAS).ifPresent(diagnostics::add);
    } else if (smallMachine.isPresent()) {
      validities.replaceAll((rules, validity) ->
          validity.isFailure() && SmallMachine.dependOnSpeed(anomalies, rules)
              ? Validity.UNKNOWN
              : validity);
    }
    smallMachine.ifPresent(diagnostics::add);
    if (validities.get(options.demands().rules()) == Validity.VALID) {
      wording.unansweredRequest().ifPresent(diagnostics::add);
      wording.unansweredCall().ifPresent(diagnostics::add);
    }
    run.violations().stream()
        .filter(RunChecker::isNondeterminism)
        .forEach(one -> diagnostics.add(Diagnostic.warning(one.type(), one.description())));
    List<String> harsh = HarshCondition.in(run).stream().map(HarshCondition::name).toList();
    if (validities.get(options.demands().rules()).isFailure() && !harsh.isEmpty()) {
      diagnostic(
          Diagnostic.Kind.HARSHER_THAN_MAELSTROM,
          "this run had conditions that Maelstrom never produces: " + String.join(", ", harsh));
    }
    return new RunVerdict(
        options.demands().rules(),
        validities,
        List.copyOf(diagnostics),
        anomalies,
        anomalyCounts,
        results,
        Evidence.NONE);
  }

  /** Nondeterminism hinders debugging, but breaks no guarantee, so it is only a warning. */
  private static boolean isNondeterminism(RunRecord.Violation violation) {
    return violation.type().equals(RunRecord.Violation.NOT_REPEATABLE);
  }

  private Validity validityOfAbort(RunRecord.Failure failure, RuleSet rules, boolean isOverloaded) {
    if (failure.isCrash()) {
      return isOverloaded ? Validity.UNKNOWN : Validity.CRASHED;
    }
    boolean isUndecided =
        failure.runaway().equals(Optional.of(RunRecord.Runaway.STORM))
            && WrongReplies.beforeAbort(run, anomalies, rules).isEmpty();
    return isUndecided ? Validity.UNKNOWN : Validity.INVALID;
  }

  private void diagnostic(Diagnostic.Kind kind, String sentence) {
    diagnostics.add(new Diagnostic(kind, sentence));
  }

  /** Returns whether Maelstrom would also have invoked this operation. */
  private boolean isMaelstroms(Operation operation) {
    return operation.finalRound() == 0
        || operation.finalRound() == 1 && workload.isFinalPhaseMaelstroms();
  }
}
