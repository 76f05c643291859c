package glomers.bench.explain;

import glomers.bench.checker.Anomaly;
import glomers.bench.engine.Clock;
import glomers.bench.plan.Plan;
import glomers.bench.recording.RunRecord;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.Evidence;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Explains a verdict. An explanation either names a cause that an experiment has confirmed, or
 * states what the run recorded. Nodes may encode their data in any way, so no sentence depends on
 * the meaning of a message between nodes.
 */
public final class Explainer {

  /** Problems that are worth reporting although the run is valid, most serious first. */
  private static final List<Function<RecordQueries, Optional<String>>> WARNINGS =
      List.of(
          run -> Storm.find(run).map(Explanation::sentence),
          Storm::resentAfterReply,
          Causality::valueWithoutPath,
          ProtocolErrors::unrequestedKeys);

  private Explainer() {}

  /** Adds what the run recorded to a verdict. A valid verdict gets at most a warning. */
  public static RunVerdict explained(RunVerdict verdict, RunRecord record) {
    return explained(verdict, record, record);
  }

  /**
   * Adds what a shrunk run recorded to its verdict, with advice that also fits the original run.
   */
  public static RunVerdict explained(RunVerdict verdict, RunRecord record, RunRecord original) {
    RecordQueries run = new RecordQueries(record);
    if (verdict.validity() == Validity.VALID) {
      RunVerdict located =
          verdict.extendingWarning(Diagnostic.NO_REPLY, Obstacles.ofHungRequest(run));
      return WARNINGS.stream()
          .map(warning -> warning.apply(run))
          .filter(Optional::isPresent)
          .findFirst()
          .map(text -> located.with(new Diagnostic(Diagnostic.Kind.HINT, text.orElseThrow())))
          .orElse(located);
    }
    FailureQueries failed = new FailureQueries(run, verdict.anomalies(), original);
    return explained(verdict, failed, Optional.empty(), Facts.untested(failed), List.of());
  }

  /**
   * Searches for the cause of a failure by experiment, and adds it to the verdict together with
   * what the run recorded.
   *
   * @param record a run with its messages and its plan
   * @param original the run before shrinking, for which the advice must hold too
   * @param experiment runs a plan, and returns its result, which is UNKNOWN if time has run out
   * @param isMinimal whether the failure is known to need every fault and decision of its plan
   */
  public static RunVerdict tested(
      RunVerdict verdict,
      RunRecord record,
      RunRecord original,
      Function<Plan, Trial> experiment,
      boolean isMinimal) {
    return tested(verdict, record, original, experiment, isMinimal, KeptFaults.NONE);
  }

  /** Searches for the cause of a failure as above, but does not suspect some of the faults. */
  public static RunVerdict tested(
      RunVerdict verdict,
      RunRecord record,
      RunRecord original,
      Function<Plan, Trial> experiment,
      boolean isMinimal,
      KeptFaults kept) {
    FailureQueries failed =
        new FailureQueries(new RecordQueries(record), verdict.anomalies(), original);
    List<Disturbance> all = Disturbance.in(failed.recorded());
    Optional<Explanation> recorded = Facts.find(failed);
    Optional<Explanation> cause = new Causes(failed, all, experiment, kept).find(recorded);
    // With processes there is time for only some experiments, so they rule out no suspect.
    boolean isUntested = cause.isEmpty() && record.plan().orElseThrow().clock() == Clock.REAL;
    Optional<Explanation> fact = isUntested ? Facts.untested(failed) : recorded;
    return explained(verdict, failed, cause, fact, isMinimal ? all : List.of());
  }

  /** Returns the first anomaly that replies had proved before a run was aborted. */
  public static Optional<Anomaly> anomalyBeforeAbort(RunVerdict verdict, RunRecord record) {
    return new FailureQueries(new RecordQueries(record), verdict.anomalies()).anomalyBeforeAbort();
  }

  /**
   * Describes the request that never got a reply, unless the given fact already describes a hang.
   */
  private static Optional<Explanation> hang(FailureQueries failed, Optional<Explanation> fact) {
    return UnansweredRequest.hung(failed)
        .map(hang ->
            fact.filter(one ->
                    one.topic() == Explanation.Topic.NO_REPLY
                        || one.topic() == Explanation.Topic.UNREAD_INPUT
                        || one.topic() == hang.topic())
                .orElse(hang));
  }

  private static RunVerdict explained(
      RunVerdict verdict,
      FailureQueries failed,
      Optional<Explanation> cause,
      Optional<Explanation> found,
      List<Disturbance> needed) {
    // An earlier wrong reply says more than any other fact, except the one that aborted the run.
    Optional<Explanation> wrongReply = Facts.wrongReplyBeforeAbort(failed);
    Optional<Explanation> fact = wrongReply.isPresent() ? Facts.ofAbort(failed.recorded()) : found;
    List<Explanation> explanations =
        Stream.of(hang(failed, fact), cause, wrongReply, fact)
            .flatMap(Optional::stream)
            .distinct()
            .toList();
    List<String> table = cause.isPresent() ? List.of() : MessageTable.lines(failed.recorded());
    List<String> log =
        Stream.concat(
                LogExcerpt.exception(failed, explanations).stream(),
                LogExcerpt.of(failed, wrongReply.or(() -> fact)).stream())
            .toList();
    Evidence evidence =
        new Evidence(
            explanations,
            needed.stream().flatMap(one -> one.events().stream()).toList(),
            needed.stream()
                .filter(one -> one.events().isEmpty())
                .map(Disturbance::text)
                .filter(note ->
                    cause.stream()
                        .noneMatch(one -> one.sentence().contains(Causes.capitalized(note))))
                .toList(),
            table,
            log);
    RunVerdict explained =
        failed.anomalyBeforeAbort().map(verdict::startingWith).orElse(verdict).with(evidence);
    return Advice.of(failed, explanations)
        .map(advice -> explained.with(new Diagnostic(Diagnostic.Kind.ADVICE, advice.toString())))
        .orElse(explained);
  }
}
