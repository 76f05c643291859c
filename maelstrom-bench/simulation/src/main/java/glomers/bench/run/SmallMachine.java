package glomers.bench.run;

import static glomers.bench.text.PlainText.format;

import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import java.util.Optional;
import java.util.stream.Collectors;

/** Tells a machine that was too small for a test from nodes that are slow: by what was measured. */
final class SmallMachine {

  /** Processors that are less busy had time for the nodes. */
  private static final double BUSY = 0.85;

  /** Half of the time within which a node has to answer {@code init}. */
  private static final double LONG_START_SECONDS = 5;

  private static final double MANY_UNANSWERED = 0.02;

  /** Where a machine is the reason, those answers are late, too, that come in time. */
  private static final double LATE_NANOS = 5e8;

  private SmallMachine() {}

  /** What there is to say; empty if nothing was late, or nobody knows why. */
  static Optional<Remark> remark(int nodes, RunResult run) {
    double busyPart = run.busyPart().orElse(0);
    double startSeconds = run.beganNanos() / 1e9;
    boolean hasEnded = run.failure().filter(failure -> !failure.ended().isEmpty()).isPresent();
    long unanswered =
        run.history().stream().filter(one -> one.errorKind() == ErrorKind.NO_ANSWER).count();
    // Faults keep nodes from answering, too.
    double unansweredPart =
        run.faults().isEmpty() ? (double) unanswered / Math.max(1, run.history().size()) : 0;
    double meanNanos =
        run.history().stream()
            .filter(Operation::isOk)
            .collect(Collectors.averagingLong(one -> one.completedNanos() - one.invokedNanos()));
    boolean isLate = unansweredPart >= MANY_UNANSWERED && meanNanos >= LATE_NANOS;
    if (hasEnded || busyPart < BUSY || startSeconds < LONG_START_SECONDS && !isLate) {
      return Optional.empty();
    }
    String start =
        run.beganNanos() < run.elapsedNanos() ? "started in" : "had not finished init after";
    String advice =
        nodes > 1 && isLate
            ? "Try fewer nodes or a lower --rate"
            : nodes > 1
                ? "Try fewer nodes"
                : isLate ? "Try a lower --rate" : "Try again when it is idle";
    String late =
        isLate ? format(", %.0f %% of the operations timed out", 100 * unansweredPart) : "";
    String sentence =
        format(
            "this machine is overloaded: its processors were %.0f %% busy, the %d node%s %s %.1f s%s."
                + " %s",
            100 * busyPart, nodes, nodes == 1 ? "" : "s", start, startSeconds, late, advice);
    return Optional.of(new Remark(Remark.Kind.SMALL_MACHINE, sentence));
  }
}
