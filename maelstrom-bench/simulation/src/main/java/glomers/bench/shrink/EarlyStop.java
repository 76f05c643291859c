package glomers.bench.shrink;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Rule;
import glomers.bench.checker.RuleSet;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.options.TestOptions;
import glomers.bench.run.ActiveRun;
import glomers.bench.run.RunObserver;
import glomers.bench.verdict.WrongReplies;
import glomers.bench.workload.Workloads;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Stops a run's clients once they have invoked enough operations, or as soon as the history so far
 * shows an anomaly. The history is checked each time its length doubles, so all earlier checks
 * together cost about as much as the last one.
 */
public final class EarlyStop implements RunObserver {

  private static final int FIRST_CHECK_OPERATIONS = 16;

  /** A check blocks the event loop, so checking longer histories would delay a real-time run. */
  private static final int MAX_REAL_TIME_OPERATIONS = 2_048;

  private final Predicate<List<Operation>> hasFailed;
  private final int maxOperations;
  private final boolean skipsFinalPhase;

  /** The operations by index. An open operation has an unknown outcome. */
  private final List<Operation> history = new ArrayList<>();

  private ActiveRun run;
  private int nextCheckOperations = FIRST_CHECK_OPERATIONS;
  private boolean hasStopped;

  private EarlyStop(
      Predicate<List<Operation>> hasFailed, int maxOperations, boolean skipsFinalPhase) {
    this.hasFailed = hasFailed;
    this.maxOperations = maxOperations;
    this.skipsFinalPhase = skipsFinalPhase;
  }

  /** Returns an observer that stops the clients at a symptom, or after enough operations. */
  static EarlyStop atSymptom(TestOptions options, Symptom symptom, int maxOperations) {
    return new EarlyStop(
        history ->
            !symptom.needsFinalPhase()
                && anomalies(options, history).anyMatch(one -> one.kind().equals(symptom.type())),
        maxOperations,
        false);
  }

  /** Returns an observer that ends a real-time run once wrong replies have decided its verdict. */
  public static EarlyStop atWrongReply(TestOptions options) {
    boolean countsAll = options.demands().rules() == RuleSet.ALL;
    return new EarlyStop(
        history ->
            history.size() <= MAX_REAL_TIME_OPERATIONS
                && anomalies(options, history)
                    .filter(anomaly -> countsAll || anomaly.rule() == Rule.MAELSTROM)
                    .anyMatch(WrongReplies::prove),
        Integer.MAX_VALUE,
        true);
  }

  public boolean hasStopped() {
    return hasStopped;
  }

  @Override
  public void saw(Packet packet, TracedMessage.Fate fate, long nowNanos) {}

  @Override
  public void starts(ActiveRun started) {
    run = started;
  }

  @Override
  public void operation(Operation operation) {
    if (hasStopped || operation.isFinal()) {
      return;
    }
    if (operation.index() < history.size()) {
      history.set(operation.index(), operation);
      return;
    }
    history.add(operation);
    if (history.size() >= maxOperations || isCheckDue() && hasFailed.test(history)) {
      hasStopped = true;
      run.stopClients();
    }
  }

  @Override
  public void mainPhaseEnds() {
    if (skipsFinalPhase && (hasStopped || hasFailed.test(history))) {
      hasStopped = true;
      run.skipFinalPhase();
    }
  }

  private boolean isCheckDue() {
    boolean isDue = history.size() >= nextCheckOperations;
    nextCheckOperations *= isDue ? 2 : 1;
    return isDue;
  }

  private static Stream<Anomaly> anomalies(TestOptions options, List<Operation> history) {
    try {
      return Workloads.create(options)
          .briefChecker(Deaths.NONE)
          .check(history)
          .anomalies()
          .stream();
    } catch (IllegalArgumentException e) {
      return Stream.of(); // the final check of the run reports this error
    }
  }
}
