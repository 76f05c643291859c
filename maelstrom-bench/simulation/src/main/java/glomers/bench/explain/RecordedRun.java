package glomers.bench.explain;

import glomers.bench.history.Operation;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.run.FaultEvent;
import glomers.bench.run.RunRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Queries over what a run recorded. Messages are parsed once, when they are first needed. */
public final class RecordedRun {

  private final RunRecord result;
  private List<Message> messages;
  private List<KvAccess> kvAccesses;

  public RecordedRun(RunRecord result) {
    this.result = result;
  }

  public RunRecord record() {
    return result;
  }

  public Stream<Operation> operations() {
    return result.history().stream();
  }

  /** Returns the successful operations of one function. */
  public Stream<Operation> succeeded(String function) {
    return operations().filter(one -> one.function().equals(function) && one.isOk());
  }

  /** Returns the nodes that clients sent operations to. */
  public List<String> nodes() {
    return operations().map(Operation::node).distinct().toList();
  }

  /** Returns the messages in the order of sending. */
  public Stream<Message> messages() {
    if (messages == null) {
      messages = MessageLog.link(result.messages());
    }
    return messages.stream();
  }

  /** Returns whether every message was recorded. Only then may a report say "never". */
  public boolean isComplete() {
    return result.omittedMessages() == 0 && !result.messages().isEmpty();
  }

  /** Returns the messages among nodes and services. */
  public Stream<Message> serverMessages() {
    return messages().filter(message -> !message.traced().involvesClient());
  }

  /** Counts the messages among nodes and services. A run read from files has no statistics. */
  public long serverMessageCount() {
    long kept =
        result.messages().stream().filter(one -> !one.involvesClient() && !one.isCopy()).count();
    return Math.max(kept, result.network().servers().sendCount());
  }

  public Stream<Message> peerMessages() {
    return messages().filter(Message::isBetweenNodes);
  }

  /** Returns the requests to key-value services, in the order in which they took effect. */
  public List<KvAccess> kvAccesses() {
    if (kvAccesses == null) {
      kvAccesses = KvAccess.inOrder(messages());
    }
    return kvAccesses;
  }

  /** Returns the events that kill nodes and those that restart them. */
  public Stream<FaultEvent> kills() {
    return result.faults().stream().filter(event -> event.kind() == NemesisKind.KILL);
  }

  /** Returns when a node was first killed within an interval. */
  public Optional<Long> killedNanos(String node, long fromNanos, long toNanos) {
    return kills()
        .filter(event -> event.isStart() && event.nodes().contains(node))
        .map(FaultEvent::timeNanos)
        .filter(nanos -> nanos >= fromNanos && nanos <= toNanos)
        .findFirst();
  }

  /** Returns whether a node was down or paused at any time within an interval. */
  public boolean wasStopped(String node, long fromNanos, long toNanos) {
    return result.faults().stream()
        .filter(event -> event.nodes().contains(node) && event.timeNanos() <= toNanos)
        .reduce((_, last) -> last)
        .filter(event -> event.isStart() || event.timeNanos() >= fromNanos)
        .isPresent();
  }
}
