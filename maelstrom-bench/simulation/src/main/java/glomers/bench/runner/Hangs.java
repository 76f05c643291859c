package glomers.bench.runner;

import glomers.bench.node.ProgramSource;
import glomers.bench.recording.Unanswered;
import glomers.bench.run.AcknowledgedReplay;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.seed.CheckedRun.Detail;
import glomers.bench.verdict.Diagnostic;
import glomers.bench.verdict.RunDiagnostics;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.Validity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Examines the warnings about what still waits at the end of a valid run. Each examination takes a
 * replay, so it is made for as few runs as possible.
 */
final class Hangs {

  private record RequestType(ProgramSource program, List<String> arguments, String name) {}

  private final Detail detail;
  private final Tally tally;

  /** The result of the {@link AcknowledgedReplay} for each type of request that has had one. */
  private final Map<RequestType, Boolean> awaitsReplies = new HashMap<>();

  /** Creates an examiner for the attempts that will be added to a tally. */
  Hangs(Detail detail, Tally tally) {
    this.detail = detail;
    this.tally = tally;
  }

  /**
   * Adds the waiting line to a {@code no-reply} warning that will be shown, and confirms an {@code
   * unanswered-call} warning, or removes it for one-way gossip.
   */
  RunAttempt examine(RunAttempt attempt) {
    if (!attempt.summary().isValid() || attempt.run().isEmpty()) {
      return attempt;
    }
    RunSpec spec = attempt.scheduled().spec();
    CheckedRun run = attempt.run().get();
    try {
      if (detail != Detail.BRIEF && tally.wouldShow(Diagnostic.NO_REPLY, attempt.summary())) {
        run = run.withWaitingHandlers(spec);
      }
      run = withoutGossip(run, spec);
    } catch (RuntimeException | OutOfMemoryError _) {
      return attempt; // a replay that is refused or cannot finish must not replace the verdict
    }
    return run == attempt.run().get() || run.verdict().validity() != Validity.VALID
        ? attempt
        : attempt.with(RunSummary.of(run), Optional.of(run));
  }

  /** Leaves a run of processes as it is, because its replay would take as long as the run. */
  private CheckedRun withoutGossip(CheckedRun run, RunSpec spec) {
    Unanswered unanswered = run.record().finalState().unanswered();
    if (!spec.isSimulated() || unanswered.call().isEmpty()) {
      return run;
    }
    Unanswered.Call call = unanswered.call().get();
    boolean isConfirmed =
        awaitsReplies.computeIfAbsent(
            new RequestType(spec.program(), spec.arguments(), call.type()),
            _ -> AcknowledgedReplay.stopsResending(call, spec));
    Optional<Unanswered.Call> confirmed = Optional.of(call.confirmed()).filter(_ -> isConfirmed);
    RunVerdict verdict = run.verdict().withoutWarning(Diagnostic.UNANSWERED_CALL);
    return new CheckedRun(
        run.record().withUnanswered(new Unanswered(unanswered.request(), confirmed)),
        confirmed.map(RunDiagnostics::warningOf).map(verdict::with).orElse(verdict));
  }
}
