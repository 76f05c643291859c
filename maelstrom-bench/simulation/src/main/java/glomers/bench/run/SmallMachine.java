package glomers.bench.run;

import static glomers.bench.text.PlainText.format;

import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Uses measurements to distinguish an overloaded machine from slow nodes. */
final class SmallMachine {

  /** Below this processor utilization, the machine is not considered overloaded. */
  static final double BUSY = 0.85;

  /** Half of the timeout for {@code init}. */
  private static final double LONG_START_SECONDS = 5;

  private static final double MANY_UNANSWERED = 0.02;

  /** The minimum mean latency of successful operations that indicates an overloaded machine. */
  private static final double LATE_NANOS = 5e8;

  private SmallMachine() {}

  /**
   * Returns a diagnostic if the machine was overloaded. Returns empty if the nodes were not slow,
   * or if the measurements do not explain why they were.
   */
  static Optional<Diagnostic> diagnostic(int nodes, RunRecord run) {
    double busyPart = run.busyPart().orElse(0);
    double startSeconds = run.beganNanos() / 1e9;
    if (busyPart < BUSY) {
      return Optional.empty();
    }
    if (run.failure().isPresent() && run.history().isEmpty()) {
      return unfinishedStart(nodes, run, busyPart);
    }
    long unanswered =
        run.history().stream().filter(one -> one.errorKind() == ErrorKind.NO_ANSWER).count();
    // Ignore timeouts in a run with faults, because the faults may have caused them.
    double unansweredPart =
        run.isDisturbed() ? 0 : (double) unanswered / Math.max(1, run.history().size());
    double meanNanos =
        run.history().stream()
            .filter(Operation::isOk)
            .collect(Collectors.averagingLong(one -> one.completedNanos() - one.invokedNanos()));
    boolean isLate = unansweredPart >= MANY_UNANSWERED && meanNanos >= LATE_NANOS;
    if (run.failure().isPresent() || startSeconds < LONG_START_SECONDS && !isLate) {
      return Optional.empty();
    }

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
            "this machine is overloaded: its processors were %.0f %% busy, the %d node%s started in %.1f s%s."
                + " %s",
            100 * busyPart, nodes, nodes == 1 ? "" : "s", startSeconds, late, advice);
    return Optional.of(new Diagnostic(Diagnostic.Kind.SMALL_MACHINE, sentence));
  }

  /**
   * Explains a setup that timed out. The elapsed time always equals the timeout, so it cannot
   * indicate overload. The machine is blamed only if some node has neither logged nor sent
   * anything.
   */
  private static Optional<Diagnostic> unfinishedStart(int nodes, RunRecord run, double busyPart) {
    Set<String> running = new HashSet<>();
    run.logs().lines().forEach(line -> running.add(line.node()));
    for (TracedMessage message : run.messages()) {
      // If a node forgets to swap src and dest, its reply has the node itself as dest.
      running.add(
          Packet.isClient(message.src()) && message.json().contains("_ok\"")
              ? message.dest()
              : message.src());
    }
    if (nodes == 1
        || !run.failure().orElseThrow().ended().isEmpty()
        || running.containsAll(run.options().nodes())) {
      return Optional.empty();
    }
    String sentence =
        format(
            "the processors were %.0f %% busy while the %d nodes were starting",
            100 * busyPart, nodes);
    return Optional.of(new Diagnostic(Diagnostic.Kind.SMALL_MACHINE, sentence));
  }
}
