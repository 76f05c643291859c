package glomers.bench.hint;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.Operation;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.run.RunResult;
import glomers.bench.service.Services;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What hints look at: what a run left, and what is wrong with it. */
public final class FailedRun {

  /** Parsing takes time, and nodes make their mistakes early. */
  private static final int MAX_READ = 100_000;

  final RunResult result;

  /** What the checkers found, the decisive one first; none if they found nothing. */
  final List<Anomaly> anomalies;

  /** Null until a hint asks for it. */
  private List<Said> talk;

  public FailedRun(RunResult result, List<Anomaly> anomalies) {
    this.result = result;
    this.anomalies = anomalies;
  }

  /** The same run, if only this were wrong with it. */
  FailedRun with(Anomaly only) {
    FailedRun other = new FailedRun(result, List.of(only));
    other.talk = talk;
    return other;
  }

  Stream<Operation> operations() {
    return result.history().stream();
  }

  /** The operations of one function that succeeded. */
  Stream<Operation> done(String function) {
    return operations().filter(one -> one.function().equals(function) && one.isOk());
  }

  boolean wasAsked(String function) {
    return operations().anyMatch(one -> one.function().equals(function));
  }

  /** The nodes that clients asked. */
  List<String> nodes() {
    return operations().map(Operation::node).distinct().toList();
  }

  /** The first messages, parsed, in the order of sending. */
  Stream<Said> talk() {
    if (talk == null) {
      talk = Said.all(result.messages().stream().limit(MAX_READ).toList());
    }
    return talk.stream();
  }

  /** Whether all was read: only then may one say that something never followed. */
  boolean isReadToTheEnd() {
    return result.messages().size() <= MAX_READ;
  }

  /** Messages among nodes and services. */
  Stream<Said> amongServers() {
    return talk().filter(said -> !said.message().involvesClient());
  }

  /** How many there were. A run that was read from files has no statistics, only its messages. */
  long serverMessages() {
    long kept = result.messages().stream().filter(message -> !message.involvesClient()).count();
    return Math.max(kept, result.network().servers().sendCount());
  }

  /** Messages from one node to another. */
  Stream<Said> amongNodes() {
    return amongServers()
        .filter(said -> !Services.NAMES.contains(said.src()) && !said.isToService());
  }

  /** The first anomaly of one of some types. */
  Optional<Anomaly> first(String... types) {
    return anomalies.stream().filter(one -> List.of(types).contains(one.type())).findFirst();
  }

  /** When nodes were killed, and when they were started again. */
  Stream<FaultEvent> kills() {
    return result.faults().stream().filter(event -> event.fault().equals("kill"));
  }

  /** When a node was first killed between two moments, if it was. */
  Optional<Long> killed(String node, long fromNanos, long toNanos) {
    return kills()
        .filter(event -> event.isStart() && event.nodes().contains(node))
        .map(FaultEvent::timeNanos)
        .filter(nanos -> nanos >= fromNanos && nanos <= toNanos)
        .findFirst();
  }

  /** Whether a node was killed or paused at some time between two moments. */
  boolean isStopped(String node, long fromNanos, long toNanos) {
    return result.faults().stream()
        .filter(event -> event.nodes().contains(node) && event.timeNanos() <= toNanos)
        .reduce((_, last) -> last)
        .filter(event -> event.isStart() || event.timeNanos() >= fromNanos)
        .isPresent();
  }
}
