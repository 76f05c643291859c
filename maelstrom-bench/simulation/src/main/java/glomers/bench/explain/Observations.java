package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.run.RunRecord.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Events that the table of messages cannot show, because they depend on order. */
final class Observations {

  private static final int MAX_LAST_MESSAGES = 3;

  /** The default limit of Go's {@code bufio.Scanner}, which the official Go library uses. */
  private static final int SCANNER_LIMIT = 1 << 16;

  private final RecordedRun run;

  private Observations(RecordedRun run) {
    this.run = run;
  }

  static List<String> lines(RecordedRun run, List<Operation> involved) {
    // Faults cause timeouts in correct programs too, so they matter only if the anomaly has one.
    boolean isTimeoutRelevant =
        !run.record().isDisturbed()
            || involved.isEmpty()
            || !involved.stream().allMatch(Operation::isOk);
    Observations all = new Observations(run);
    return Stream.of(
            all.lastReceived(),
            isTimeoutRelevant ? all.firstTimeout() : List.<String>of(),
            all.reusedId(),
            all.kvAccesses(
                KvAccess::isLostUpdate,
                "A node overwrote another node's value without reading it",
                KvAccess::describeLostUpdate),
            all.kvAccesses(
                KvAccess::isStaleRead,
                "A read returned stale data, which this service allows",
                KvAccess::describeStaleRead))
        .flatMap(List::stream)
        .toList();
  }

  /** Lists what a node received, and did not answer, just before it ended by itself. */
  private List<String> lastReceived() {
    String node = run.record().failure().map(Failure::ended).orElse("");
    if (node.isEmpty() || !run.isComplete()) {
      return List.of();
    }
    List<Message> received = receivedBy(node);
    int start = received.size();
    while (start > 0 && received.get(start - 1).reply().isEmpty()) {
      start--;
    }
    Map<String, Message> byType = new LinkedHashMap<>();
    for (Message message : received.subList(start, received.size())) {
      byType.merge(
          message.type(),
          message,
          (first, later) -> isLong(later) && !isLong(first) ? later : first);
    }
    if (byType.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        format(
            "%s received these messages after the last request that it answered (one of each type):",
            node));
    byType.values().stream()
        .sorted(Comparator.comparing(message -> !isLong(message)))
        .limit(MAX_LAST_MESSAGES)
        .forEach(message ->
            lines.add(
                format("  %s from %s", message.text(), message.src())
                    + (message.arrivedNanos() < 0 ? "" : " at " + message.arrivedAt())
                    + (isLong(message)
                        ? format(
                            ", a line of %,d characters (Go's bufio.Scanner reads at most 65,536 by default)",
                            message.traced().json().length())
                        : "")));
    return lines;
  }

  private static boolean isLong(Message message) {
    return message.traced().json().length() > SCANNER_LIMIT;
  }

  private List<Message> receivedBy(String node) {
    return run.messages()
        .filter(message -> message.hasArrived() && message.dest().equals(node))
        .sorted(Comparator.comparingLong(Message::arrivedNanos))
        .toList();
  }

  /** Describes the first client request that a running node never answered, and what followed. */
  private List<String> firstTimeout() {
    if (!run.isComplete()) {
      return List.of();
    }
    Map<String, Operation> timedOut = new HashMap<>();
    run.operations()
        .filter(one -> one.errorKind() == ErrorKind.NO_ANSWER)
        .filter(one -> !run.wasStopped(one.node(), one.invokedNanos(), one.completedNanos()))
        .forEach(one -> timedOut.putIfAbsent("c" + one.process(), one));
    Map<String, Message> answered = new HashMap<>();
    run.messages()
        .filter(message -> timedOut.containsKey(message.src()) && message.reply().isPresent())
        .forEach(message -> answered.put(message.src() + " " + message.id(), message));
    return run.messages()
        .filter(message -> timedOut.containsKey(message.src()) && message.hasArrived())
        .filter(message -> !answered.containsKey(message.src() + " " + message.id()))
        .filter(message -> message.sentNanos() >= timedOut.get(message.src()).invokedNanos())
        .findFirst()
        .map(request -> {
          List<String> lines = new ArrayList<>();
          lines.add(
              format(
                  "%s never replied to %s from %s, delivered at %s.",
                  request.dest(), request.text(), request.src(), request.arrivedAt()));
          afterwards(request).forEach(line -> lines.add("  " + line));
          return lines;
        })
        .orElse(List.of());
  }

  private List<String> afterwards(Message request) {
    String node = request.dest();
    List<Message> sent = run.messages().filter(message -> message.src().equals(node)).toList();
    List<Message> later =
        sent.stream().filter(message -> message.sentNanos() >= request.arrivedNanos()).toList();
    Optional<Message> misdirected =
        later.stream()
            .filter(message -> message.request().isEmpty() && !message.dest().equals(request.src()))
            .filter(message -> message.type().equals(request.type() + "_ok"))
            .filter(message -> message.inReplyTo().equals(request.id()))
            .findFirst();
    if (misdirected.isPresent()) {
      return List.of(
          format(
              "It sent %s with that in_reply_to to %s, not to %s.",
              misdirected.get().type(), misdirected.get().dest(), request.src()));
    }
    List<String> lines = new ArrayList<>();
    if (!later.isEmpty()) {
      lines.add("Its next message was " + withOutcome(later.getFirst()) + ".");
    }
    if (sent.isEmpty()) {
      return lines;
    }
    Message last = sent.getLast();
    long received =
        receivedBy(node).stream().filter(one -> one.arrivedNanos() > last.sentNanos()).count();
    long lastTimeoutNanos = request.arrivedNanos() + 1_000_000_000;
    if (last.sentNanos() > lastTimeoutNanos) {
      lines.add(
          format("It sent %,d more messages, the last at %s.", later.size() - 1, last.sentAt()));
    } else {
      lines.add(
          format(
                  "It sent nothing after %s, although %,d more messages were delivered to it.",
                  last.sentAt(), received)
              + (later.size() == 1 ? "" : " Its last message was " + withOutcome(last) + "."));
    }
    return lines;
  }

  private static String withOutcome(Message message) {
    String what = format("%s to %s at %s", message.text(), message.dest(), message.sentAt());
    if (!message.hasArrived()) {
      return what + ", which did not arrive";
    }
    return message
        .reply()
        .map(reply ->
            format(
                "%s, whose reply %s %s",
                what,
                reply.text(),
                reply.hasArrived() ? "was delivered at " + reply.arrivedAt() : "did not arrive"))
        .orElse(message.isRequest() ? what + ", which got no reply" : what);
  }

  /** Finds two different requests with one {@code msg_id} that were open at the same time. */
  private List<String> reusedId() {
    Map<String, Message> previous = new HashMap<>();
    for (Message request : run.serverMessages().filter(Message::isRequest).toList()) {
      Message other =
          previous.put(request.src() + " " + request.dest() + " " + request.id(), request);
      if (other != null
          && other.reply().filter(reply -> reply.arrivedNanos() > request.sentNanos()).isPresent()
          && !other.payload().equals(request.payload())
          && !run.wasStopped(request.src(), other.sentNanos(), request.sentNanos())) {
        return List.of(
            format(
                "%s sent %s two requests with msg_id %s before either was answered: %s and %s.",
                request.src(), request.dest(), request.id(), other.text(), request.text()));
      }
    }
    return List.of();
  }

  private List<String> kvAccesses(
      Predicate<KvAccess> filter, String name, Function<KvAccess, String> describe) {
    // A key that is never read, such as one written only to synchronize, affects no reply.
    Set<String> read =
        run.kvAccesses().stream()
            .filter(KvAccess::isRead)
            .map(KvAccess::location)
            .collect(Collectors.toSet());
    List<KvAccess> found =
        run.kvAccesses().stream()
            .filter(one -> filter.test(one) && read.contains(one.location()))
            .toList();
    return found.isEmpty()
        ? List.of()
        : List.of(
            format(
                "%s (%,d in total). In the most recent case, %s.",
                name, found.size(), describe.apply(found.getLast())));
  }
}
