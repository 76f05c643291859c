package glomers.bench.verdict;

import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Rule;
import glomers.bench.checker.RuleSet;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.recording.RunRecord;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Uses measurements to distinguish an overloaded machine from slow nodes. */
public final class SmallMachine {

  /** The anomalies of replies that are correct, but late. */
  private static final Set<String> LATENESS = Set.of("stalled", "stale-read");

  private static final Set<ErrorKind> UNSERVED =
      Set.of(ErrorKind.NO_ANSWER, ErrorKind.REFUSED, ErrorKind.CRASHED);

  /** Half of the timeout for {@code init}. */
  private static final double LONG_START_SECONDS = 5;

  private static final double MANY_UNANSWERED = 0.02;

  /** The minimum typical latency of successful operations that indicates an overloaded machine. */
  private static final double LATE_NANOS = 5e8;

  private SmallMachine() {}

  /**
   * Returns whether a run that is not valid under the given rules might pass with more processor
   * time. That requires slow or failed requests. A short timeout within a node can fail a request
   * long before the machine counts as overloaded.
   */
  public static boolean mayExplain(RunRecord run, RunVerdict verdict, RuleSet rules) {
    boolean isSlow =
        run.failure().isEmpty() && run.history().stream().anyMatch(SmallMachine::isSlowOrUnserved);
    return verdict.validity(rules) != Validity.VALID
        && (isSlow || verdict.has(Diagnostic.Kind.SMALL_MACHINE))
        && dependOnSpeed(verdict.anomalies(), rules);
  }

  private static boolean isSlowOrUnserved(Operation operation) {
    return UNSERVED.contains(operation.errorKind())
        || operation.completedNanos() - operation.invokedNanos() >= LATE_NANOS;
  }

  /** Returns whether slow nodes could cause all the anomalies that count under the given rules. */
  static boolean dependOnSpeed(List<Anomaly> anomalies, RuleSet rules) {
    return anomalies.stream()
        .filter(anomaly -> rules == RuleSet.ALL || anomaly.rule() == Rule.MAELSTROM)
        .allMatch(anomaly -> LATENESS.contains(anomaly.type()) || !WrongReplies.prove(anomaly));
  }

  /**
   * Returns a diagnostic if the machine was overloaded. Returns empty if the nodes were not slow,
   * or if the measurements do not explain why they were.
   */
  static Optional<Diagnostic> diagnostic(int nodes, RunRecord run) {
    double busyPart = run.timing().busyPart().orElse(0);
    double startSeconds = run.timing().beganNanos() / 1e9;
    if (!run.wasMachineBusy()) {
      return Optional.empty();
    }
    if (run.failure().isPresent() && run.history().isEmpty()) {
      return unfinishedStart(nodes, run, busyPart);
    }
    long unanswered =
        run.history().stream().filter(one -> one.errorKind() == ErrorKind.NO_ANSWER).count();
    double unansweredPart = (double) unanswered / Math.max(1, run.history().size());
    // A fault delays some operations, but an overloaded machine delays most of them.
    long[] latencies =
        run.history().stream()
            .filter(Operation::isOk)
            .mapToLong(one -> one.completedNanos() - one.invokedNanos())
            .sorted()
            .toArray();
    double typicalNanos =
        run.isDisturbed() && latencies.length > 0
            ? latencies[latencies.length / 2]
            : Arrays.stream(latencies).average().orElse(0);
    boolean isLate = unansweredPart >= MANY_UNANSWERED && typicalNanos >= LATE_NANOS;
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
      // If a node forgets to swap src and dest, an older run records only its dest.
      running.add(
          Packet.isClient(message.sender()) && message.json().contains("_ok\"")
              ? message.dest()
              : message.sender());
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
