package glomers.bench.shrink;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Rule;
import glomers.bench.checker.RuleSet;
import glomers.bench.explain.Explainer;
import glomers.bench.history.Operation;
import glomers.bench.recording.RunRecord;
import glomers.bench.seed.CheckedRun;
import glomers.bench.verdict.WrongReplies;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How a run failed. A smaller run replaces it only if it has the same symptom, so that shrinking
 * does not switch to another bug.
 *
 * @param type the type of the decisive anomaly
 * @param variant distinguishes different bugs that have the same type of anomaly
 * @param needsFinalPhase whether the final phase reveals the anomaly. If so, that phase and the
 *     preceding recovery time are kept: a node can be blamed for missing an update only after it
 *     has had time to receive it
 */
record Symptom(AnomalyType type, String variant, boolean needsFinalPhase) {

  /**
   * Returns a run's symptom; empty if the run did not fail, or if a correct node could also fail a
   * smaller run in the same way. The run's messages must have been recorded.
   */
  static Optional<Symptom> of(CheckedRun run) {
    return decisive(run)
        .filter(anomaly -> survivesShrinking(anomaly, run.record()))
        .map(anomaly ->
            new Symptom(
                anomaly.kind(), variant(anomaly, run), endNanos(anomaly, run.record()).isEmpty()));
  }

  /** Returns whether a run failed first of all because some function never succeeded. */
  static boolean isNeverOk(CheckedRun run) {
    return decisive(run).filter(anomaly -> anomaly.type().equals("never-ok")).isPresent();
  }

  /** Returns the first anomaly that breaks the rules under which a run was checked. */
  private static Optional<Anomaly> decisive(CheckedRun run) {
    boolean countsAll = run.verdict().rules() == RuleSet.ALL;
    return anomalies(run).stream()
        .filter(anomaly -> countsAll || anomaly.rule() != Rule.OURS)
        .findFirst();
  }

  /**
   * Returns whether an anomaly would still indicate a bug in a tiny run. A correct node may also
   * refuse the few requests of such a run, unless clients retry them until a recovery deadline.
   */
  private static boolean survivesShrinking(Anomaly anomaly, RunRecord run) {
    return switch (anomaly.type()) {
      case "never-ok" ->
          run.options().load().recoveryDeadlineSeconds().isPresent()
              || anomaly.operations().stream().anyMatch(WrongReplies::isRejection);
      case "unavailable" -> !run.options().demands().hasPartialAvailability();
      default -> true;
    };
  }

  /** Returns the failure that aborted the run or, if there is none, the checkers' anomalies. */
  private static List<Anomaly> anomalies(CheckedRun run) {
    return run.record()
        .failure()
        .map(failure ->
            List.of(
                new Anomaly(
                    AnomalyType.ofMaelstrom(failure.type()), failure.sentence(), List.of())))
        .orElse(run.verdict().anomalies());
  }

  private static String variant(Anomaly anomaly, CheckedRun failed) {
    RunRecord run = failed.record();
    if (run.failure().isPresent()) {
      // Whether a node's output is valid depends on the cluster: a message to a node that shrinking
      // has removed is no bug.
      boolean isInvalidOutput = !run.failure().get().isCrash() && !run.isRunaway();
      String cluster = isInvalidOutput ? run.options().nodes().toString() : "";
      // Ignore the numbers in an exception, such as indexes, lengths and addresses, which vary
      // between runs. Keep a wrong reply that precedes the abort.
      return cluster
          + run.finalState()
              .exceptions()
              .getOrDefault(run.failure().get().ended(), "")
              .replaceAll("0x\\p{XDigit}+|\\d+", "")
          + Explainer.anomalyBeforeAbort(failed.verdict(), run).map(Anomaly::type).orElse("");
    }
    // Nodes that hang do not converge either, but for another reason than nodes that lose updates.
    if (anomaly.operations().stream().anyMatch(Operation::isOk)
        && endNanos(anomaly, run).isEmpty()
        && run.checkedHistory().stream()
            .anyMatch(one -> one.isFinal() && one.errorKind() == Operation.ErrorKind.NO_ANSWER)) {
      return "hang";
    }
    if (anomaly.type().equals("wrong-sum") && !anomaly.operations().isEmpty()) {
      long acknowledged =
          run.checkedHistory().stream()
              .filter(one -> one.function().equals("add") && one.isOk())
              .mapToLong(one -> one.input().asLong(0))
              .sum();
      return anomaly.operations().getLast().output().asLong(0) > acknowledged
          ? "too high"
          : "too low";
    }
    return "";
  }

  /**
   * Returns the time by which all events of an anomaly had happened; empty if only the final phase
   * revealed the anomaly.
   */
  static OptionalLong endNanos(Anomaly anomaly, RunRecord run) {
    if (run.isRunaway()) {
      return OptionalLong.empty(); // a smaller run may need all of its time to exceed the budget
    }
    if (run.failure().isPresent()) {
      return OptionalLong.of(run.timing().endNanos());
    }
    if (anomaly.type().equals("invariant") && !run.logs().conflicts().isEmpty()) {
      return OptionalLong.of(run.logs().conflicts().getFirst().second().timeNanos());
    }
    List<Operation> evidence = WrongReplies.evidence(anomaly);
    // A value is lost only if no final read returns it, even if an earlier read is the last to
    // succeed.
    return anomaly.type().equals("lost") || evidence.stream().anyMatch(Operation::isFinal)
        ? OptionalLong.empty()
        : evidence.stream().mapToLong(Operation::completedNanos).max();
  }

  /** Returns the run's first anomaly that has this symptom, if any. */
  Optional<Anomaly> in(CheckedRun run) {
    return anomalies(run).stream()
        .filter(anomaly -> anomaly.kind().equals(type) && variant(anomaly, run).equals(variant))
        .findFirst();
  }
}
