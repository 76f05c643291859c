package glomers.bench.runner;

import static glomers.bench.text.PlainText.format;

import glomers.bench.runner.RunAttempt.Competition;
import glomers.bench.runner.RunAttempt.Ending;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.Optional;

/**
 * What a check does after an attempt at a run. Once an attempt has ended, nothing else decides
 * whether it counts.
 *
 * <p>A limit of the simulator or of the machine must not fail a correct program. After each
 * attempt, the first matching rule applies:
 *
 * <ul>
 *   <li>The simulator cannot run the program, or the run failed after the simulator had refused a
 *       call. The run is repeated on the next runtime; without one, the program gets no verdict.
 *       After a refused call, only {@code test --plan} keeps its runtime and its verdict, and adds
 *       a note.
 *   <li>The simulation was ended early, because it could no longer meet the limit on messages. The
 *       run is invalid; see {@link SimulationBudget}.
 *   <li>The simulation reached its work limit, or its nodes caused a message storm by polling a
 *       service. The run is repeated with processes. If a simulation had a wrong reply before it
 *       reached its work limit, the run fails even if the processes pass.
 *   <li>The simulation took 10 minutes of processor time, or ran out of memory. The verdict is
 *       unknown.
 *   <li>Processes were stopped early because a reply looked wrong, but the checkers then accepted
 *       that reply. The run is repeated to its end.
 *   <li>Processes were slowed while the bench was running other clusters. The run is repeated
 *       alone.
 *   <li>Processes were slowed. The verdict is unknown if other programs were using the processors,
 *       if the program had been too expensive to simulate, or if the nodes took very long to start
 *       or to reply.
 *   <li>Processes exceeded a limit of the course on a busy machine. The verdict is unknown.
 *   <li>Otherwise, the run keeps its verdict.
 * </ul>
 *
 * <p>A machine is <em>busy</em> if its processors were at least 85 % utilized. Processes were
 * <em>slowed</em> if their run failed on a busy machine, and had slow or failed requests. Load
 * cannot explain a crash, or a wrong reply before the final reads.
 *
 * <p>A repeated attempt never counts as a pass. If the check passes, the output shows that
 * attempt's warnings and exceptions, unless a refused call may have caused them. A seed cannot
 * reproduce a run of processes, so such an attempt is saved, with the note <em>not counted by its
 * check</em>.
 */
public sealed interface Ruling {
  /** The run has this summary. */
  record Accept(RunSummary summary) implements Ruling {}

  /** The attempt does not count. */
  enum Repeat implements Ruling {
    /** The run is repeated in full. From now on, only one cluster runs at a time. */
    ALONE,
    /** The run is repeated with the program's next runtime, which the later runs also use. */
    ON_NEXT_RUNTIME
  }

  /** The runtimes on which a run may be repeated. */
  enum AllowedRuntimes {
    /** The user replays a plan, which reproduces its run only on the runtime that recorded it. */
    SAME,
    SIMULATORS,
    ALL
  }

  /**
   * Decides a run. This is a pure function, and the comment of this interface lists its rules.
   *
   * @param earlier the attempts of this check that were followed by another attempt at their run
   */
  static Ruling after(List<RunAttempt> earlier, RunAttempt latest, AllowedRuntimes allowed) {
    boolean mayUseProcesses = allowed == AllowedRuntimes.ALL;
    boolean isRefused = latest.mayBeDueToRefusal() && allowed != AllowedRuntimes.SAME;
    RunSummary summary = latest.summary();
    return switch (isRefused ? Ending.REFUSED : latest.ending()) {
      case REFUSED -> Repeat.ON_NEXT_RUNTIME;
      case POLLING, OVER_BUDGET -> mayUseProcesses ? Repeat.ON_NEXT_RUNTIME : new Accept(summary);
      case OVER_LIMIT -> new Accept(summary);
      case UNFINISHED ->
          mayUseProcesses
              ? withhold(
                  latest,
                  RunSummary.NOT_SIMULATED,
                  summary.reason() + ". To run the nodes in real time, add --processes")
              : new Accept(summary);
      // A truncated run can prove a bug, but not the absence of bugs.
      case WRONG_REPLY ->
          summary.validity().isFailure() ? afterVerdict(earlier, latest) : Repeat.ALONE;
      case COMPLETE -> afterVerdict(earlier, latest);
    };
  }

  /** Returns the verdict of an accepted or stored run. A valid run fails if it exceeds a limit. */
  static Validity validityUnderLimits(Validity ofCheckers, RunMetrics metrics, Limits limits) {
    return isOverLimit(ofCheckers, metrics, limits) ? Validity.INVALID : ofCheckers;
  }

  /** Returns whether a run fails only because of its metrics. */
  static boolean isOverLimit(Validity ofCheckers, RunMetrics metrics, Limits limits) {
    return ofCheckers == Validity.VALID && !limits.areKept(metrics);
  }

  /** Words the verdict of such a run for a subject, such as "The run". */
  static String describeOverLimit(String subject) {
    return describeOverLimit(subject, "its");
  }

  /** Words that verdict with the owner of the limits, such as "the course's". */
  static String describeOverLimit(String subject, String owner) {
    return format("%s passes the checkers, but exceeds %s limits", subject, owner);
  }

  private static Ruling afterVerdict(List<RunAttempt> earlier, RunAttempt latest) {
    RunSummary summary = latest.summary();
    if (summary.validity().isFailure() && !latest.mayBeDueToLoad()) {
      return new Accept(summary);
    }
    Optional<RunSummary> overBudget =
        earlier.stream()
            .filter(one -> one.ending() == Ending.OVER_BUDGET && !one.mayBeDueToRefusal())
            .map(RunAttempt::summary)
            .findFirst();
    if (overBudget.filter(one -> one.validity().isFailure()).isPresent()) {
      return new Accept(overBudget.get()); // processes cannot refute a simulation's wrong reply
    }
    return latest.mayBeDueToLoad()
        ? underLoad(latest, overBudget.isPresent())
        : new Accept(summary);
  }

  private static Ruling underLoad(RunAttempt attempt, boolean isTooHeavyToSimulate) {
    RunAttempt.Load load = attempt.load().orElseThrow();
    if (load.competition() == Competition.OTHER_CLUSTERS) {
      return Repeat.ALONE;
    }
    boolean isFailure = attempt.summary().validity().isFailure();
    String reason;
    if (attempt.isOverLimit()) {
      reason =
          format(
              "the run is valid and exceeds a limit (%s), but the processors were %.0f %% busy. Try again on an idle or faster machine",
              attempt.finding(), 100 * load.busyPart());
    } else if (isFailure && load.competition() == Competition.OTHER_PROGRAMS) {
      reason =
          "requests were slow or failed while other programs kept the processors busy. Try again when the machine is idle. The run showed: "
              + attempt.finding();
    } else if (isFailure && isTooHeavyToSimulate) {
      reason =
          "the nodes need more processor time than this machine has, and requests were slow or failed. Add --simulate for a verdict, which takes longer. The run showed: "
              + attempt.finding();
    } else {
      return new Accept(attempt.summary()); // the nodes caused the load, or have no verdict anyway
    }
    return withhold(attempt, RunSummary.BUSY_MACHINE, reason);
  }

  private static Ruling withhold(RunAttempt attempt, String finding, String reason) {
    return new Accept(RunSummary.unfinished(attempt.summary().seed(), finding, reason));
  }
}
