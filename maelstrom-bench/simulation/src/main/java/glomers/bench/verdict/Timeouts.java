package glomers.bench.verdict;

import glomers.bench.history.Operation;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.recording.RunRecord;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the timeouts that leave a truncated run undecided, because they may hide a deadlock. */
final class Timeouts {
  private Timeouts() {}

  static boolean hasTimedOut(Operation operation) {
    return operation.errorKind() == Operation.ErrorKind.NO_ANSWER;
  }

  /**
   * Returns a node's last request of some type, if it timed out and no fault explains that.
   * Otherwise returns a request of a type that never got a reply.
   */
  static Optional<Operation> uncheckedRequest(RunRecord run) {
    return ofLastRequests(run).stream()
        .filter(request -> !mayBeDueToFault(request, run))
        .findFirst()
        .or(() -> ofUnansweredType(run));
  }

  /** Returns each node's last request of each type, if it timed out. */
  static List<Operation> ofLastRequests(RunRecord run) {
    Map<List<String>, Operation> last = new LinkedHashMap<>();
    run.history().forEach(one -> last.put(List.of(one.node(), one.function()), one));
    return last.values().stream().filter(Timeouts::hasTimedOut).toList();
  }

  /** Requires that the rest of the load timed out too, unless the request is a final read. */
  private static Optional<Operation> ofUnansweredType(RunRecord run) {
    List<Operation> answered = run.history().stream().filter(one -> !hasTimedOut(one)).toList();
    Set<String> functions = new HashSet<>(answered.stream().map(Operation::function).toList());
    boolean isExcused = answered.stream().anyMatch(one -> one.finalRound() == 0);
    return run.checkedHistory().stream()
        .filter(one -> !functions.contains(one.function()) && (one.isFinal() || !isExcused))
        .findFirst();
  }

  /**
   * Returns whether a fault was in effect while a client waited. A partition counts only if the run
   * dropped a message.
   */
  private static boolean mayBeDueToFault(Operation request, RunRecord run) {
    if (hasDropsWithoutEvents(run) && overlapsDrops(request, run)) {
      return true;
    }
    Set<List<String>> inEffect = new HashSet<>();
    for (FaultEvent fault : run.faults()) {
      if (fault.isPartition() && !run.network().hasDrops()) {
        continue;
      }
      List<List<String>> targets =
          fault.isPartition()
              ? List.of(List.of(fault.name()))
              : fault.nodes().stream().map(node -> List.of(fault.name(), node)).toList();
      if (fault.isStart() && fault.timeNanos() < request.completedNanos()) {
        inEffect.addAll(targets);
      } else if (!fault.isStart() && fault.timeNanos() < request.invokedNanos()) {
        inEffect.removeAll(targets);
      }
    }
    return !inEffect.isEmpty();
  }

  /** Recognizes random loss and adaptive partitions, whose replays have no fault events. */
  private static boolean hasDropsWithoutEvents(RunRecord run) {
    return run.network().missedCount(Fate.LOST) > 0
        || run.options().adversity().isAdaptive()
        || run.faults().stream().noneMatch(FaultEvent::isPartition);
  }

  private static boolean overlapsDrops(Operation request, RunRecord run) {
    long beganNanos = run.timing().beganNanos();
    return run.network()
        .drops()
        .map(drops ->
            drops.firstNanos() - beganNanos < request.completedNanos()
                && drops.lastNanos() - beganNanos >= request.invokedNanos())
        // Earlier releases did not record the times.
        .orElse(run.network().hasDrops() && request.finalRound() == 0);
  }
}
