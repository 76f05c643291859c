package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage;
import glomers.bench.recording.Unanswered;
import glomers.bench.text.Seconds;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the first client request that a running node did not reply to in time. */
final class UnansweredRequest {

  /** How long clients usually wait for a reply. */
  private static final long TIMEOUT_NANOS = 5_000_000_000L;

  /** A malformed reply is searched for this long after its request. */
  private static final long MAX_REACTION_NANOS = 100_000_000;

  /** A request that is pending for this long before the first fault was not stalled by a fault. */
  private static final long MIN_QUIET_NANOS = 1_000_000_000;

  private static final int MIN_STREAK = 3;

  private final RecordQueries run;
  private final Message request;
  private final String node;

  private UnansweredRequest(RecordQueries run, Message request) {
    this.run = run;
    this.request = request;
    this.node = request.dest();
  }

  /**
   * Returns the first unanswered request, if it is relevant to the failure.
   *
   * @param countsDuringFaults whether to report a request that a fault may have delayed, although
   *     that also happens to correct nodes
   */
  static Optional<Onset> find(FailureQueries failed, boolean countsDuringFaults) {
    RecordQueries run = failed.recorded();

    if (!run.isComplete() || isAboutException(failed)) {
      return Optional.empty();
    }
    boolean isAboutAvailability = failed.isAboutAvailability();
    boolean isRelevant =
        run.record().isDisturbed()
            ? countsDuringFaults && isAboutAvailability
            : isAboutAvailability || failed.isAboutFinalState();
    Optional<Message> first =
        run.messages().filter(one -> isRelevant && isOverdue(run, one)).findFirst();
    Optional<Message> lasting =
        run.messages()
            .filter(_ -> isAboutAvailability)
            .filter(one -> precedesAllFaults(run, one) && isOverdue(run, one))
            .findFirst()
            .or(() -> startOfStreak(run));
    return (run.record().isDisturbed() ? lasting.or(() -> first) : first.or(() -> lasting))
        .map(request -> new UnansweredRequest(run, request).describe());
  }

  /** Describes the request that the run has recorded as {@link Unanswered}. */
  static Optional<Explanation> hung(FailureQueries failed) {
    RecordQueries run = failed.recorded();
    return run.record()
        .finalState()
        .unanswered()
        .request()
        .filter(_ -> !isAboutException(failed))
        .flatMap(hung ->
            run.sentBy("c" + run.record().operation(hung.operation()).process()).stream()
                .filter(
                    one -> one.dest().equals(hung.node()) && one.sentNanos() >= hung.sentNanos())
                .filter(one -> one.type().equals(hung.type()) && one.reply().isEmpty())
                .findFirst())
        .map(request -> new UnansweredRequest(run, request).describe().explanation());
  }

  /** The anomaly of an exception already names the request and the source line. */
  private static boolean isAboutException(FailureQueries failed) {
    return failed.anomalies().stream().limit(1).anyMatch(one -> one.type().equals("exception"));
  }

  private static boolean isOverdue(RecordQueries run, Message message) {
    boolean isLate =
        message.isFromClient()
            && !run.hasImpatientClients()
            && message
                .reply()
                .filter(reply ->
                    reply.sender().equals(message.dest()) && delayNanos(reply) >= TIMEOUT_NANOS)
                .isPresent();
    return (isLate || run.isUnansweredClientRequest(message))
        && !run.hasExited(message.dest())
        && !run.wasStopped(
            message.dest(), message.arrivedNanos(), message.arrivedNanos() + TIMEOUT_NANOS);
  }

  private static boolean precedesAllFaults(RecordQueries run, Message request) {
    return run.record().network().missedCount(TracedMessage.Fate.LOST) == 0
        && run.record().faults().stream()
            .limit(1)
            .allMatch(first -> request.arrivedNanos() + MIN_QUIET_NANOS < first.timeNanos());
  }

  private static long delayNanos(Message reply) {
    return reply.sentNanos() - reply.request().orElseThrow().arrivedNanos();
  }

  /**
   * Finds the point at which a node permanently stopped replying to one type of request, even after
   * the last fault had ended. Returns the first request that got no reply.
   */
  private static Optional<Message> startOfStreak(RecordQueries run) {
    List<FaultEvent> faults = run.record().faults();
    if (!faults.isEmpty() && faults.getLast().isStart()) {
      return Optional.empty();
    }
    long healedNanos = faults.isEmpty() ? Long.MIN_VALUE : faults.getLast().timeNanos();
    Map<String, List<Message>> streaks = new HashMap<>();
    for (Message request : run.messages().filter(Message::isFromClient).toList()) {
      String key = request.dest() + " " + request.type();
      if (request.reply().isPresent()) {
        streaks.remove(key);
      } else if (isOverdue(run, request)) {
        streaks.computeIfAbsent(key, _ -> new ArrayList<>()).add(request);
      }
    }
    return streaks.values().stream()
        .filter(all -> all.size() >= MIN_STREAK && all.getLast().arrivedNanos() > healedNanos)
        .map(List::getFirst)
        .min(Comparator.comparingLong(one -> one.traced().id()));
  }

  private Onset describe() {

    List<Event> events = new ArrayList<>(List.of(request.event()));
    String outcome =
        request
            .reply()
            .map(reply ->
                format(
                    "replied only %s later, with %s", Seconds.of(delayNanos(reply)), reply.text()))
            .orElse("sent no matching reply before the run ended");
    String sentence = format("%s received %s, and %s.", node, request.asReceived(), outcome);

    Optional<Message> unmatched = unmatchedReply();
    if (unmatched.isPresent()) {
      Message sent = unmatched.get();
      events.add(sent.event());
      String flaw =
          !sent.dest().equals(request.sender())
              ? "but the request had come from " + request.sender()
              : sent.inReplyTo().isEmpty()
                  ? "without in_reply_to"
                  : format(
                      "with in_reply_to %s; %s's request had msg_id %s",
                      sent.inReplyTo(), request.sender(), request.id());
      String text = Onset.text(List.of(sentence, format("%s, %s.", sent.asSent(), flaw)));
      return new Onset(
          request.arrivedNanos(), node, new Explanation(Topic.PROTOCOL, text, events), true);
    }
    lastRequestOfHandler()
        .ifPresent(last ->
            events.add(
                last.event(
                    last.isRequest() && last.hasArrived() && last.reply().isEmpty()
                        ? "no reply"
                        : "")));
    Topic topic = request.reply().isPresent() ? Topic.OTHER : Topic.NO_REPLY;
    return new Onset(
        request.arrivedNanos(),
        node,
        Obstacles.at(run, node, false).explain(topic, sentence, events),
        false);
  }

  private Stream<Message> sentSoonAfter() {
    return run.sentBy(node).stream()
        .filter(one -> one.sentNanos() >= request.arrivedNanos())
        .filter(one -> one.sentNanos() <= request.arrivedNanos() + MAX_REACTION_NANOS);
  }

  /**
   * Returns the last message that the request's handler sent to a server while the client waited,
   * preferring one without a reply.
   */
  private Optional<Message> lastRequestOfHandler() {
    return run.handlers().sentFor(request).reversed().stream()
        .filter(one -> !one.traced().involvesClient() && !one.isReply())
        .filter(one -> one.sentNanos() < request.arrivedNanos() + TIMEOUT_NANOS)
        .min(Comparator.comparing(one -> one.reply().filter(Message::hasArrived).isPresent()));
  }

  /**
   * Finds a message that answers no request, and that either goes to the waiting client or has the
   * type and the ID of its reply.
   */
  private Optional<Message> unmatchedReply() {
    return sentSoonAfter()
        .filter(one -> one.request().isEmpty())
        .filter(one ->
            one.dest().equals(request.sender())
                || one.type().equals(request.type() + "_ok")
                    && one.inReplyTo().equals(request.id()))
        .findFirst();
  }
}
