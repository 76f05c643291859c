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
import glomers.bench.json.JsonSummary;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.NetworkStatistics.Counts;
import glomers.bench.network.NetworkStatistics.ProtocolError;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.network.Traffic;
import glomers.bench.node.log.DataRace;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Demands;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.recording.RunRecord;
import glomers.bench.recording.Unanswered;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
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
 *
 * <p>A reply to a client that has timed out is a risk on Maelstrom. Its warning is omitted with
 * {@code --retry} or {@code --patience}. Pauses and clock faults delay the timers of any program,
 * so a run with either keeps its plain headline.
 *
 * <p>A message to another node or a service before all nodes have replied to {@code init} gets only
 * a remark, because Maelstrom's own demos send that early. The first node may already use the
 * services.
 */
public final class RunChecker {

  private final TestOptions options;
  private final Workload workload;
  private final RunRecord run;
  private final List<Operation> history;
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
    results.put("net", networkMetrics((int) history.stream().filter(isMaelstroms).count()));
    reportProtocolErrors();
    reportDataRaces();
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
      ProtocolError.Kind alias = ProtocolError.Kind.ALIAS;
      run.network().error(alias).ifPresent(error -> diagnostics.add(risk(alias, error)));
    } else if (smallMachine.isPresent()) {
      validities.replaceAll((rules, validity) ->
          validity.isFailure() && SmallMachine.dependOnSpeed(anomalies, rules)
              ? Validity.UNKNOWN
              : validity);
    }
    smallMachine.ifPresent(diagnostics::add);
    if (validities.get(options.demands().rules()) == Validity.VALID) {
      run.finalState()
          .unanswered()
          .request()
          .ifPresentOrElse(this::reportUnanswered, this::reportTimeout);
      run.finalState().unanswered().call().map(RunChecker::warningOf).ifPresent(diagnostics::add);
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

  // -------------------------------------------------------------------------------------- messages

  private void diagnostic(Diagnostic.Kind kind, String sentence) {
    diagnostics.add(new Diagnostic(kind, sentence));
  }

  private void reportUnanswered(Unanswered.Request request) {
    Operation operation = run.operation(request.operation());
    boolean showsInput = request.type().equals(operation.name()) && !operation.input().isNull();
    String description =
        PlainText.format(
            "c%d sent %s%s to %s at %s, and %s",
            operation.process(),
            request.type(),
            showsInput ? " " + JsonSummary.brief(operation.input()) : "",
            request.node(),
            Seconds.of(request.sentNanos()),
            run.isKnownToBeFaultFree()
                ? "timed out without a reply, in a run without faults"
                : "still had no reply at the end of the run");
    diagnostics.add(Diagnostic.warning(Diagnostic.NO_REPLY, description));
  }

  /**
   * Warns of a timeout that no fault explains, unless its late reply is already reported as a risk.
   */
  private void reportTimeout() {
    boolean isReported =
        !workload.keepsClients()
            && run.network().errors().keySet().stream().anyMatch(ProtocolError.Kind::isLateReply);
    if (run.isKnownToBeFaultFree() && !isReported) {
      history.stream()
          .filter(Timeouts::hasTimedOut)
          .findFirst()
          .map(one ->
              new Unanswered.Request(one.index(), one.name(), one.node(), one.invokedNanos()))
          .ifPresent(this::reportUnanswered);
    }
  }

  public static Diagnostic warningOf(Unanswered.Call call) {
    String description =
        PlainText.format(
            "at the end of the run, %s was still resending %,d different %s requests to %s. They arrived, but no reply named one in in_reply_to%s",
            call.src(),
            call.count(),
            call.type().isEmpty() ? "untyped" : call.type(),
            call.dest(),
            call.isConfirmed() ? "" : ". Ignore this if they need no reply");
    return Diagnostic.warning(Diagnostic.UNANSWERED_CALL, description);
  }

  private void reportDataRaces() {
    List<DataRace> races = run.logs().races();
    if (!races.isEmpty()) {
      String others = races.size() == 1 ? "" : " (and " + (races.size() - 1) + " more)";
      // A race of the setup has its own type, so that it cannot stand for the races of other runs.
      diagnostics.add(
          Diagnostic.warning(
              races.getFirst().isWithSetup() ? "setup-race" : DataRace.WARNING,
              "a node's log reports a data race between " + races.getFirst().describe() + others));
    }
  }

  /** Adds remarks on protocol errors that fail a run on Maelstrom but not on this bench. */
  private void reportProtocolErrors() {
    // Report late replies only if each request is delivered once, as on Maelstrom. Otherwise, a
    // late reply may be the reply to a retry.
    boolean canBeLate =
        !workload.keepsClients()
            && options.adversity().linkFaults().retryProbability() == 0
            && options.load().patienceSeconds().isEmpty();
    for (ProtocolError.Kind kind : ProtocolError.Kind.values()) {
      if (!kind.isLateReply() || canBeLate) {
        run.network().error(kind).ifPresent(error -> diagnostics.add(risk(kind, error)));
      }
    }
  }

  private Diagnostic risk(ProtocolError.Kind kind, ProtocolError error) {
    boolean isUnavoidable =
        kind == ProtocolError.Kind.DELAYED_REQUEST
            || kind == ProtocolError.Kind.LATE && causeOfLateTimers().isPresent();
    return new Diagnostic(
        Diagnostic.Kind.RISKY_ON_MAELSTROM,
        sentence(kind, error),
        isUnavoidable ? "" : Diagnostic.typeOfRisk(kind));
  }

  /** Describes the fault that can delay a node's timers, so that no program could reply in time. */
  private Optional<String> causeOfLateTimers() {
    List<NemesisKind> faults =
        run.faults().stream()
            .filter(fault -> fault.isStart() && !fault.nodes().isEmpty())
            .map(FaultEvent::kind)
            .toList();
    if (faults.contains(NemesisKind.PAUSE)) {
      return Optional.of("This happens whenever a node is paused for more than 5 s");
    }
    if (faults.contains(NemesisKind.CLOCK)) {
      return Optional.of("A slow clock can cause this, and Maelstrom has no clock faults");
    }
    return Optional.empty();
  }

  private String sentence(ProtocolError.Kind kind, ProtocolError error) {
    String node = error.node();
    String stops = "Maelstrom would then stop reading the output of " + node + ". ";
    return switch (kind) {
      case EARLY ->
          PlainText.format(
              "%s sent %s a message before all nodes had answered init. Maelstrom accepts that, unless it has not started the receiver yet",
              node, error.object());
      case LATE -> {
        String count = error.count() == 1 ? "" : " (" + error.count() + " late replies)";
        String advice =
            causeOfLateTimers().orElse("Reply within 5 s minus --latency, or not at all");
        yield node
            + " answered "
            + error.object()
            + " after its timeout"
            + count
            + ". "
            + stops
            + advice;
      }
      case DELAYED_REQUEST ->
          PlainText.format(
              "A request of %s timed out because it had waited behind a slow message to %s. On Maelstrom, such latencies can fail a correct program",
              error.object(), node);
      case TWICE ->
          PlainText.format(
              "%s replied to init or topology more than once. %sSend only one reply; some libraries answer init themselves",
              node, stops);
      case UNREAD ->
          PlainText.format(
              "%s wrote text after a message on the same line. The bench and Maelstrom both ignore that text: %s",
              node, error.object());
      case ALIAS ->
          PlainText.format(
              "%s sent a message under the name %s%s. As on Maelstrom, \"src\" decides which latency and partitions apply, and a message under a client's name is not counted in the messages per operation",
              node,
              error.object(),
              error.count() == 1
                  ? ""
                  : PlainText.format(
                      " (%,d messages had another name than their node's)", error.count()));
      case SHARED_FILE ->
          PlainText.format(
              "%s both wrote %s. Each simulated node has its own files, but real processes share them and may get a different verdict. Include the node ID in the file name",
              node, error.object());
    };
  }

  /** Returns whether Maelstrom would also have invoked this operation. */
  private boolean isMaelstroms(Operation operation) {
    return operation.finalRound() == 0
        || operation.finalRound() == 1 && workload.isFinalPhaseMaelstroms();
  }

  private Map<String, Object> networkMetrics(int operations) {
    Traffic network = run.network();
    Map<String, Object> metrics = new LinkedHashMap<>();
    metrics.put("valid", true);
    metrics.put("all", counts(network.all(), operations));
    metrics.put("clients", counts(network.clients(), 0));
    metrics.put("servers", counts(network.servers(), operations));
    metrics.put("dropped-by-partition-count", network.missedCount(Fate.CUT));
    metrics.put("lost-count", network.missedCount(Fate.LOST));
    metrics.put("undeliverable-count", network.missedCount(Fate.GONE));
    return metrics;
  }

  private static Map<String, Object> counts(Counts counts, int operations) {
    Map<String, Object> metrics = new LinkedHashMap<>();
    metrics.put("send-count", counts.sendCount());
    metrics.put("recv-count", counts.receiveCount());
    metrics.put("msg-count", counts.sendCount());
    // Maelstrom counts messages, but not their sizes.
    boolean hasSizes = counts.byteCount() > 0 || counts.sendCount() == 0;
    if (hasSizes) {
      metrics.put("byte-count", counts.byteCount());
    }
    if (operations > 0) {
      metrics.put("msgs-per-op", (double) counts.sendCount() / operations);
    }
    if (operations > 0 && hasSizes) {
      metrics.put("bytes-per-op", (double) counts.byteCount() / operations);
    }
    return metrics;
  }
}
