package glomers.bench.explain;

import static java.util.stream.Collectors.toSet;

import glomers.bench.history.Operation;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.LastStep;
import glomers.bench.node.log.LogLine;
import glomers.bench.node.origin.Origin;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.recording.RunRecord;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.core.runtime.Rejection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Queries over what a run recorded. Messages are parsed once, when they are first needed. */
final class RecordQueries {

  /** The shortest timeout that any client uses. */
  private static final long MIN_TIMEOUT_NANOS = 1_000_000_000;

  private final RunRecord result;
  private List<Operation> operations;
  private List<Message> messages;
  private List<KvAccess> kvAccesses;
  private Map<Message, KvAccess> accessesByRequest;
  private Map<String, List<Message>> bySender;
  private Map<String, List<Message>> byReceiver;
  private Map<String, List<Operation>> byClient;
  private Set<String> answeredRequests;
  private RepeatedRequests repeatedRequests;
  private Long firstRecoveryNanos;
  private Map<List<String>, String> rejections;
  private Handlers handlers;
  private SendSites sendSites;

  RecordQueries(RunRecord result) {
    this.result = result;
  }

  RunRecord record() {
    return result;
  }

  /** Returns the operations that the checkers saw. */
  Stream<Operation> operations() {
    if (operations == null) {
      operations = result.checkedHistory();
    }
    return operations.stream();
  }

  /** Returns the successful operations of one function. */
  Stream<Operation> succeeded(String function) {
    return operations().filter(one -> one.function().equals(function) && one.isOk());
  }

  /** Returns the messages in the order of sending. */
  Stream<Message> messages() {
    if (messages == null) {
      messages = MessageLog.link(result.messages());
    }
    return messages.stream();
  }

  /** Returns the messages that an explanation is about, in its order. */
  List<Message> messagesOf(Explanation explanation) {
    return explanation.events().stream()
        .flatMap(event ->
            messages()
                .filter(
                    one -> event instanceof Event.Sent sent && sent.message().equals(one.traced()))
                .findFirst()
                .stream())
        .toList();
  }

  /** Returns the messages that a node sent, in order. */
  List<Message> sentBy(String node) {
    if (bySender == null) {
      bySender =
          messages()
              .filter(one -> !one.traced().isCopy())
              .collect(Collectors.groupingBy(Message::sender));
    }
    return bySender.getOrDefault(node, List.of());
  }

  /** Returns the messages that were delivered to a node, in the order of arrival. */
  List<Message> receivedBy(String node) {
    if (byReceiver == null) {
      byReceiver =
          messages()
              .filter(Message::hasArrived)
              .sorted(Comparator.comparingLong(Message::arrivedNanos))
              .collect(Collectors.groupingBy(Message::dest));
    }
    return byReceiver.getOrDefault(node, List.of());
  }

  /** Returns the messages that a node had sent by the given time, latest first. */
  List<Message> sentUntil(String node, long nanos) {
    return until(sentBy(node), Message::sentNanos, nanos);
  }

  /** Returns the messages that a node had received by the given time, latest first. */
  List<Message> receivedUntil(String node, long nanos) {
    return until(receivedBy(node), Message::arrivedNanos, nanos);
  }

  private static List<Message> until(
      List<Message> sorted, ToLongFunction<Message> time, long nanos) {
    int low = 0;
    int high = sorted.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (time.applyAsLong(sorted.get(middle)) <= nanos) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return sorted.subList(0, low).reversed();
  }

  /** Returns the messages that a node received after it sent its last reply. */
  List<Message> unansweredTail(String node) {
    List<Message> received = receivedBy(node);
    long lastReplyNanos =
        received.stream()
            .flatMap(one -> one.reply().stream())
            .mapToLong(Message::sentNanos)
            .max()
            .orElse(Long.MIN_VALUE);
    return received.stream().filter(one -> one.arrivedNanos() > lastReplyNanos).toList();
  }

  /**
   * Returns whether a client's request was delivered, and got no reply although there was enough
   * time for one.
   */
  boolean isUnansweredClientRequest(Message message) {
    if (answeredRequests == null) { // a client may send one request several times
      answeredRequests =
          messages()
              .filter(one -> one.isFromClient() && one.reply().isPresent())
              .map(one -> one.sender() + " " + one.id())
              .collect(Collectors.toSet());
    }
    return isOldClientRequest(message)
        && !answeredRequests.contains(message.sender() + " " + message.id());
  }

  /**
   * Returns whether a client's request was delivered early enough for a reply to be expected before
   * the run ended.
   */
  boolean isOldClientRequest(Message message) {
    return message.isFromClient()
        && message.isRequest()
        && message.hasArrived()
        && message.arrivedNanos() + MIN_TIMEOUT_NANOS <= endNanos();
  }

  /**
   * Returns the time at which the run ended, measured from the start of the clients like its
   * events.
   */
  long endNanos() {
    return result.timing().endNanos();
  }

  /**
   * Returns whether a node may have sent a message in the name of a client or of another node.
   * Maelstrom and earlier releases record only that name, so their messages must betray it.
   */
  boolean hasForgedSenders() {
    Map<String, String> receivers = new HashMap<>();
    Set<String> initialized = new HashSet<>();
    return messages().anyMatch(one -> one.traced().hasAlias())
        || messages()
            .filter(Message::isFromClient)
            .anyMatch(one ->
                !one.isRequest()
                    || one.type().equals("init")
                        && !one.traced().isCopy()
                        && !initialized.add(one.sender())
                    || one.isSetup()
                        && one.reply()
                            .filter(reply -> !reply.sender().equals(one.dest()))
                            .isPresent()
                    || !hasImpatientClients()
                        && !receivers
                            .computeIfAbsent(one.sender() + " " + one.id(), _ -> one.dest())
                            .equals(one.dest()));
  }

  /**
   * Returns why the receiver of a message could not read it, if it has logged a {@link Rejection}.
   */
  Optional<String> rejectionOf(Message message) {
    if (rejections == null) {
      rejections = new HashMap<>();
      for (LogLine line : result.logs().lines()) {
        Rejection.parse(line.text())
            .ifPresent(one ->
                rejections.putIfAbsent(
                    List.of(one.sender(), line.node(), one.subject()), one.reason()));
      }
    }
    String subject =
        message.request().map(request -> Rejection.replyTo(request.id())).orElse(message.type());
    return Optional.ofNullable(rejections.get(List.of(message.sender(), message.dest(), subject)))
        .filter(_ -> message.hasArrived());
  }

  /** Returns whether the run was aborted because this node exited. */
  boolean hasExited(String node) {
    return result.failure().filter(failure -> failure.ended().equals(node)).isPresent();
  }

  /** Returns whether a message arrived, but its receiver ended before it could read the message. */
  boolean isUnread(TracedMessage message) {
    long arrivedNanos = result.timing().beganNanos() + message.endNanos();
    return message.hasArrived()
        && hasExited(message.dest())
        && result
            .failure()
            .flatMap(RunRecord.Failure::lastStep)
            .filter(step -> arrivedNanos > step.lastInputNanos())
            .isPresent();
  }

  /** Returns whether a node failed after it got this last message together with a due timer. */
  boolean racedWithTimer(TracedMessage message) {
    return hasExited(message.dest())
        && result
            .failure()
            .flatMap(RunRecord.Failure::lastStep)
            .filter(LastStep::wasTimerDue)
            .stream()
            .flatMap(step ->
                receivedUntil(message.dest(), step.lastInputNanos() - result.timing().beganNanos())
                    .stream()
                    .limit(1))
            .anyMatch(last -> last.traced().equals(message) && !hasReachedCrash(last));
  }

  /** Returns whether a message's recorded handler reached the line of its node's exception. */
  boolean hasReachedCrash(Message received) {
    Origin.Frame crash = result.origins().crashes().get(received.dest());
    return crash != null
        && handlerOf(received)
            .filter(line -> line.withoutFunction().equals(crash.withoutFunction()))
            .isPresent();
  }

  Handlers handlers() {
    if (handlers == null) {
      handlers = new Handlers(this);
    }
    return handlers;
  }

  SendSites sendSites() {
    if (sendSites == null) {
      sendSites = new SendSites(result.messages(), result.origins());
    }
    return sendSites;
  }

  /**
   * Returns the line that sent a message. A line that sends every handler's reply is left out if
   * the handler's own line is known, and cannot be mistaken for the sender of another message.
   */
  Optional<Origin.Frame> senderOf(Message sent) {
    return sendSites()
        .of(result.origins().of(sent.traced().id()))
        .filter(line ->
            sendSites().sendsOneType(line)
                || sent.request().flatMap(this::handlerOf).stream().allMatch(sendSites()::sends));
  }

  /** Returns a line that the receiver of a message ran for it. */
  Optional<Origin.Frame> handlerOf(Message received) {
    return Optional.ofNullable(result.origins().handlers().get(received.traced().id()))
        .filter(_ -> received.hasArrived());
  }

  /**
   * Names the line that sent a message or, failing that, a line of the handler that it is the reply
   * of.
   */
  Optional<String> placeOf(Message sent) {
    return senderOf(sent)
        .or(() -> sent.request().flatMap(this::handlerOf))
        .map(result.origins()::place);
  }

  /** Names the line that replied to a message or, failing that, a line of the message's handler. */
  Optional<String> placeOfReceiver(Message received) {
    return received
        .reply()
        .flatMap(this::placeOf)
        .or(() -> handlerOf(received).map(result.origins()::place));
  }

  /** Returns the first request of an operation that reached a node. */
  Optional<Message> requestOf(Operation operation) {
    return requestsOf(operation).findFirst();
  }

  /** Returns the request with which a poll committed its offsets, if it did. */
  Optional<Message> commitOf(Operation poll) {
    return requestsOf(poll).filter(one -> one.type().equals("commit_offsets")).findFirst();
  }

  private Stream<Message> requestsOf(Operation operation) {
    return sentBy("c" + operation.process()).stream()
        .filter(one -> one.hasArrived() && isDuring(operation, one.sentNanos()));
  }

  /** Returns the messages from other servers that a node received within a period, latest first. */
  List<Message> receivedBetween(String node, long fromNanos, long toNanos) {
    return receivedUntil(node, toNanos).stream()
        .takeWhile(one -> one.arrivedNanos() >= fromNanos)
        .filter(one -> !one.isFromClient())
        .toList();
  }

  /**
   * Returns whether every message was recorded. Only then can a report claim that something never
   * happened.
   */
  boolean isComplete() {
    return result.omittedMessages() == 0 && !result.messages().isEmpty();
  }

  /** Returns the messages among nodes and services. */
  Stream<Message> serverMessages() {
    return messages().filter(message -> !message.traced().involvesClient());
  }

  /**
   * Counts the messages among nodes and services. If the run was read from files without
   * statistics, it counts the recorded messages instead.
   */
  long serverMessageCount() {
    long kept =
        result.messages().stream().filter(one -> !one.involvesClient() && !one.isCopy()).count();
    return Math.max(kept, result.network().servers().sendCount());
  }

  Stream<Message> peerMessages() {
    return messages().filter(Message::isBetweenNodes);
  }

  /** Returns the requests to key-value services, in the order in which they took effect. */
  List<KvAccess> kvAccesses() {
    if (kvAccesses == null) {
      kvAccesses = KvAccess.inOrder(messages());
    }
    return kvAccesses;
  }

  /** Returns a request's access to a key-value service; empty if the request did not reach one. */
  Optional<KvAccess> accessOf(Message request) {
    if (accessesByRequest == null) {
      accessesByRequest =
          kvAccesses().stream().collect(Collectors.toMap(KvAccess::request, one -> one));
    }
    return Optional.ofNullable(accessesByRequest.get(request));
  }

  /** Returns the write that followed another on its key in a service. */
  Optional<Message> nextWrite(Message write) {
    return kvAccesses().stream()
        .filter(one -> one.lastWrite().equals(Optional.of(write)))
        .map(KvAccess::request)
        .filter(one -> KvAccess.written(one).isPresent())
        .findFirst();
  }

  /** Returns whether a client sent a request as part of a recovery operation. */
  boolean isRecovery(Message request) {
    return request.isFromClient()
        && request.sentNanos() >= firstRecoveryNanos()
        && operationOf(request).filter(Operation::isRecovery).isPresent();
  }

  private long firstRecoveryNanos() {
    if (firstRecoveryNanos == null) {
      firstRecoveryNanos =
          result.history().stream()
              .filter(Operation::isRecovery)
              .mapToLong(Operation::invokedNanos)
              .min()
              .orElse(Long.MAX_VALUE);
    }
    return firstRecoveryNanos;
  }

  /** Returns how a message repeats a client's earlier request; empty if it does not. */
  Optional<RepeatedRequests.Kind> repetitionOf(Message message) {
    if (repeatedRequests == null) {
      repeatedRequests = new RepeatedRequests(this);
    }
    return repeatedRequests.kindOf(message);
  }

  /** Returns the operation during which a client sent a message; empty if the history has none. */
  Optional<Operation> operationOf(Message request) {
    if (byClient == null) {
      byClient =
          result.history().stream().collect(Collectors.groupingBy(one -> "c" + one.process()));
    }
    return byClient.getOrDefault(request.sender(), List.of()).stream()
        .filter(one -> isDuring(one, request.sentNanos()))
        .reduce((_, later) -> later);
  }

  static boolean isDuring(Operation operation, long nanos) {
    return operation.invokedNanos() <= nanos && nanos <= operation.completedNanos();
  }

  /** Returns the next message that the sender of a message sent to the same receiver. */
  Optional<Message> nextOnLink(Message message) {
    return sentBy(message.sender()).stream()
        .filter(one -> one.dest().equals(message.dest()))
        .filter(one -> one.traced().id() > message.traced().id())
        .findFirst();
  }

  /** Returns whether a message's sender has sent its content more than once to any receiver. */
  boolean isSenderRetrying(Message message) {
    Set<JsonNode> content = scalars(message.payload()).collect(toSet());
    Set<String> receivers = new HashSet<>();
    return sentBy(message.sender()).stream()
        .filter(one -> scalars(one.payload()).collect(toSet()).containsAll(content))
        .anyMatch(one -> !receivers.add(one.dest()));
  }

  private static Stream<JsonNode> scalars(JsonNode json) {
    return json.isContainer()
        ? json.valueStream().flatMap(RecordQueries::scalars)
        : Stream.of(json);
  }

  /** Returns whether a node was down or paused at any time within an interval. */
  boolean wasStopped(String node, long fromNanos, long toNanos) {
    Map<NemesisKind, FaultEvent> lastByKind = new HashMap<>();
    result.faults().stream()
        .filter(event -> event.kind() != NemesisKind.CLOCK)
        .filter(event -> event.nodes().contains(node) && event.timeNanos() <= toNanos)
        .forEach(event -> lastByKind.put(event.kind(), event));
    return lastByKind.values().stream()
        .anyMatch(event -> event.isStart() || event.timeNanos() >= fromNanos);
  }

  /** Returns whether a client that waits too long sends its request to another node as well. */
  boolean hasImpatientClients() {
    return result.options().load().patienceSeconds().isPresent()
        && result.options().nodes().size() > 1;
  }
}
