package glomers.bench.explain;

import static glomers.bench.text.PlainText.count;
import static glomers.bench.text.PlainText.format;

import glomers.bench.text.PlainText;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation.Topic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds a node that permanently stopped sending while requests kept arriving, as in a deadlock. */
final class Silence {

  private static final int MIN_IGNORED_MESSAGES = 2;
  private static final int MAX_SHOWN_TYPES = 2;
  private static final int MAX_NAMED_NODES = 4;

  private final RecordQueries run;
  private final String node;
  private final Optional<Message> lastSent;

  /** The messages that were delivered to the node after it sent its last one. */
  private final List<Message> ignored;

  private Silence(RecordQueries run, String node) {
    this.run = run;
    this.node = node;
    this.lastSent = run.sentBy(node).stream().reduce((_, later) -> later);
    long lastSentNanos = lastSent.map(Message::sentNanos).orElse(Long.MIN_VALUE);
    this.ignored =
        run.receivedBy(node).stream().filter(one -> one.arrivedNanos() > lastSentNanos).toList();
  }

  /** Returns the silence that began first. */
  static Optional<Onset> find(RecordQueries run) {
    if (!run.isComplete() || run.hasForgedSenders()) {
      return Optional.empty();
    }
    List<Silence> all =
        run.record().options().nodes().stream()
            .map(node -> new Silence(run, node))
            .filter(Silence::isWrong)
            .sorted(Comparator.comparingLong(Silence::startNanos))
            .toList();

    return all.stream().findFirst().map(first -> first.describe(all.subList(1, all.size())));
  }

  private boolean isWrong() {
    return ignored.size() >= MIN_IGNORED_MESSAGES
        && !run.hasExited(node)
        && !run.wasStopped(node, ignored.getFirst().arrivedNanos(), Long.MAX_VALUE)
        && ignored.stream()
            .anyMatch(
                run.hasImpatientClients()
                    ? run::isOldClientRequest
                    : run::isUnansweredClientRequest);
  }

  /** Returns the arrival time of the first message that the node did not finish handling. */
  private long startNanos() {
    return run.unansweredTail(node).stream()
        .filter(Message::isRequest)
        .findFirst()
        .map(Message::arrivedNanos)
        .filter(nanos -> nanos >= lastSent.map(Message::sentNanos).orElse(nanos))
        .or(() -> lastSent.map(Message::sentNanos))
        .orElse(ignored.getFirst().arrivedNanos());
  }

  private Onset describe(List<Silence> others) {
    Optional<Message> trigger = lastSent.map(_ -> ignored.getFirst()).filter(Message::isRequest);
    String sentence =
        trigger.map(this::afterRequest).orElseGet(this::afterLastMessage) + otherNodes(others);
    List<Event> events = new ArrayList<>();
    trigger.ifPresent(request -> events.add(request.event()));
    lastSent
        .filter(last -> trigger.isEmpty() || !last.traced().involvesClient())
        .ifPresent(last -> events.add(last.event("its last message")));
    Set<String> types = new HashSet<>();
    run.unansweredTail(node).stream()
        .filter(one -> !one.isReply() && types.add(one.type()))
        .limit(MAX_SHOWN_TYPES)
        .forEach(one -> events.add(one.event()));
    return new Onset(
        startNanos(),
        node,
        Obstacles.at(run, node, true).explain(Topic.NO_REPLY, sentence, events),
        true);
  }

  private String afterRequest(Message request) {
    return format(
        "%s fell silent: it received %s and sent nothing for the rest of the run, although it received %s.",
        node, request.asReceived(), count(ignored.size() - 1, "more message"));
  }

  private String afterLastMessage() {
    return lastSent
        .map(last ->
            format(
                "%s fell silent: it sent its last message%s, although it received %,d more messages.",
                node, last.when(), ignored.size()))
        .orElse(
            format(
                "%s stayed silent: it sent nothing at all, although it received %,d messages.",
                node, ignored.size()));
  }

  private static String otherNodes(List<Silence> others) {
    List<String> names = others.stream().map(other -> other.node).sorted().toList();
    return names.isEmpty()
        ? ""
        : " " + PlainText.list(names, MAX_NAMED_NODES) + " also fell silent.";
  }
}
