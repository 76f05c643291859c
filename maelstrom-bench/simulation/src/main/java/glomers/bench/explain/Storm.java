package glomers.bench.explain;

import static glomers.bench.text.PlainText.count;
import static glomers.bench.text.PlainText.format;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Describes the loop or the repetition that makes up a message storm. */
final class Storm {

  /** The minimum messages per operation for a storm, which is the limit of challenge 3d. */
  private static final long MIN_PER_OPERATION = 30;

  private static final int MIN_REPEATS = 20;
  private static final int MIN_CHAIN = 10;

  /** A loop is searched from this many messages, which are spread over the run. */
  private static final int SAMPLES = 8;

  private static final int MIN_LATE_RESENDS = 5;
  private static final int MAX_NAMED_NODES = 4;

  /** Heartbeats and periodic gossip have longer intervals than this. */
  private static final long MAX_RAPID_GAP_NANOS = 5_000_000;

  /** Nodes that pause this long before they reply exchange heartbeats, which are not a storm. */
  private static final long MIN_PAUSE_NANOS = 50_000_000;

  /** A type that has fewer than one in this many messages does not make up the storm. */
  private static final int MIN_SHARE = 10;

  /** A busy node may take this long to process a reply that was delivered to it. */
  private static final long MAX_BACKLOG_NANOS = 2_000_000_000;

  private Storm() {}

  private static boolean isChatty(RecordQueries run) {
    return run.record().isRunaway()
        || run.serverMessageCount() >= MIN_PER_OPERATION * Math.max(1, run.operations().count());
  }

  static Optional<Explanation> find(RecordQueries run) {
    if (!isChatty(run)) {
      return Optional.empty();
    }
    return Optional.of(run)
        .filter(_ -> run.record().isRunaway())
        .flatMap(Growth::find)
        .or(() -> loop(run))
        .or(() -> repeats(run));
  }

  /**
   * Finds a long chain of messages, each of which its sender sent on receiving the previous one.
   */
  private static Optional<Explanation> loop(RecordQueries run) {
    // The samples of all messages may all be dead ends, or follow the last recorded origin.
    List<Message> triggers =
        run.serverMessages()
            .filter(not(Message::isReply))
            .flatMap(one -> run.handlers().trigger(one).stream())
            .toList();
    return loop(run.serverMessages().toList(), run).or(() -> loop(triggers, run));
  }

  private static Optional<Explanation> loop(List<Message> messages, RecordQueries run) {
    return IntStream.range(0, messages.isEmpty() ? 0 : SAMPLES)
        .mapToObj(
            sample -> messages.get((int) ((messages.size() - 1L) * (SAMPLES - sample) / SAMPLES)))
        .map(last -> chainTo(last, run))
        .filter(chain -> chain.size() >= MIN_CHAIN)
        .flatMap(chain -> lap(chain, run).map(lap -> describeLoop(lap, chain, run)).stream())
        .findFirst();
  }

  /** Returns the messages that led to a message, in order, and that message. */
  private static List<Message> chainTo(Message last, RecordQueries run) {
    return Stream.iterate(Optional.of(last), Optional::isPresent, one -> cause(one.get(), run))
        .map(Optional::orElseThrow)
        .toList()
        .reversed();
  }

  /**
   * Returns the request that a message promptly answers, or else the message's recorded trigger.
   */
  private static Optional<Message> cause(Message effect, RecordQueries run) {
    return effect.request().isPresent()
        ? effect.request().filter(one -> effect.sentNanos() - one.arrivedNanos() < MIN_PAUSE_NANOS)
        : run.handlers().trigger(effect);
  }

  /**
   * Returns the first lap of the loop in which a chain ends, from a message up to its recurrence.
   * The lap begins with the message that best explains the loop: one between nodes, if possible a
   * forwarded one. Unless the run was aborted, the payload must keep recurring too, because a long
   * conversation can also make progress.
   */
  private static Optional<List<Message>> lap(List<Message> chain, RecordQueries run) {
    Map<String, Long> counts =
        chain.stream().collect(groupingBy(Storm::linkAndPayload, counting()));
    boolean recurs =
        2 * counts.values().stream().filter(count -> count == 1).count() < chain.size() / 2;
    if (!recurs && !run.record().isRunaway()) {
      return Optional.empty();
    }
    List<String> kinds =
        chain.stream()
            .map(one ->
                (recurs ? linkAndPayload(one) : one.link() + one.type())
                    + run.placeOf(one).orElse(""))
            .toList();
    // The chain may end in a handler's own loop of service calls, inside a loop between nodes. That
    // outer loop is still running if less than one of its laps has passed.
    int end = chain.size() - 1;
    int last =
        IntStream.rangeClosed(0, end)
            .filter(index -> chain.get(index).isBetweenNodes())
            .max()
            .stream()
            .filter(index ->
                previous(kinds, index) >= 0 && end - index < index - previous(kinds, index))
            .findFirst()
            .orElse(end);
    if (previous(kinds, last) < 0) {
      return Optional.empty();
    }
    int first =
        IntStream.range(previous(kinds, last), last)
            .mapToObj(index -> kinds.indexOf(kinds.get(index)))
            .filter(index -> kinds.lastIndexOf(kinds.get(index)) > index)
            .min(
                Comparator.comparing((Integer index) -> !chain.get(index).isBetweenNodes())
                    .thenComparing(index -> chain.get(index).isReply())
                    .thenComparing(index -> chain.get(index + 1).isReply())
                    .thenComparing(index -> index))
            .orElseThrow();
    int length = 1 + kinds.subList(first + 1, kinds.size()).indexOf(kinds.get(first));
    return Optional.of(chain.subList(first, first + length + 1));
  }

  /** Returns the index at which an element occurred last before a given index, or -1. */
  private static int previous(List<String> kinds, int index) {
    return kinds.subList(0, index).lastIndexOf(kinds.get(index));
  }

  private static Explanation describeLoop(
      List<Message> lap, List<Message> chain, RecordQueries run) {
    Message first = lap.getFirst();
    String sentence =
        format(
            "%s%s. After a lap of %s, the loop began again, in a chain of %s%,d messages.",
            heading(countOfType(first.type(), run), first, run),
            first.request().map(one -> ", in reply to " + one.text()).orElse(""),
            count(lap.size() - 1, "message"),
            run.record().isRunaway() ? "at least " : "",
            chain.size());
    List<Message> before = chain.subList(0, chain.indexOf(first));
    List<Event> events =
        Stream.of(
                lap.stream().limit(lap.size() - 1),
                before.stream().limit(1),
                before.reversed().stream().limit(2))
            .flatMap(some -> some)
            // A trace shows the reply of a service in the line of its request.
            .map(one -> one.request().filter(Message::isToService).orElse(one))
            .distinct()
            .map(Message::event)
            .toList();
    return new Explanation(Topic.LOOP, sentence, events)
        .showing(lap.getLast().event("the loop begins again"));
  }

  /** Names a storm and one of its messages. A full journal has recorded only the beginning. */
  private static String heading(long recorded, Message example, RecordQueries run) {
    return format(
        "Message storm of %s%s: %s",
        run.isComplete() ? "" : "at least ",
        count(recorded, example.typeName() + " message"),
        example.asSent());
  }

  private static long countOfType(String type, RecordQueries run) {
    return run.serverMessages()
        .filter(one -> one.type().equals(type) && !one.traced().isCopy())
        .count();
  }

  /**
   * Finds the most frequent type of message, and its payload that was repeated most on one link.
   */
  private static Optional<Explanation> repeats(RecordQueries run) {
    List<Message> messages =
        run.serverMessages()
            .filter(one -> one.request().isEmpty() && !one.traced().isCopy())
            .toList();
    Map<String, Long> byType = messages.stream().collect(groupingBy(Message::type, counting()));
    List<List<Message>> groups =
        messages.stream()
            .collect(groupingBy(Storm::linkAndPayload, LinkedHashMap::new, toList()))
            .values()
            .stream()
            .sorted(
                Comparator.comparing((List<Message> group) -> -byType.get(group.getFirst().type()))
                    .thenComparing(group -> -group.size()))
            .toList();
    long rapid = groups.stream().filter(Storm::areRapid).mapToLong(List::size).sum();
    if (!run.record().isRunaway() && 2 * rapid < messages.size()) {
      return Optional.empty();
    }

    long total = run.serverMessages().count();
    // A forwarded message may cause several calls of a service, which then outnumber it.
    Optional<List<Message>> repeated =
        Stream.concat(
                groups.stream()
                    .filter(group -> group.getFirst().isBetweenNodes() && areRapid(group)),
                groups.stream())
            .filter(group -> MIN_SHARE * byType.get(group.getFirst().type()) >= total)
            .findFirst();
    return repeated.map(
        copies -> describeRepeats(copies, byType.get(copies.getFirst().type()), groups, run));
  }

  private static Explanation describeRepeats(
      List<Message> copies, long ofType, List<List<Message>> groups, RecordQueries run) {
    Message first = copies.getFirst();
    JsonNode payload = first.payload();
    List<Message> equal =
        groups.stream().map(List::getFirst).filter(one -> one.payload().equals(payload)).toList();
    List<String> others =
        equal.stream()
            .map(Message::src)
            .filter(not(first.src()::equals))
            .distinct()
            .sorted()
            .toList();
    List<Message> settled =
        copies.stream().filter(one -> one.traced().fate() != Fate.PENDING).toList();
    List<Message> usual = mostCommon(settled.stream(), Storm::outcome);
    String sentence =
        heading(ofType, first, run)
            + (copies.size() == 1
                ? "."
                : format(", and %s.", count(copies.size() - 1, "more time")))
            + (usual.size() <= 1
                ? ""
                : format(
                    " In %,d of %,d cases, %s.",
                    usual.size(), copies.size(), outcome(usual.getFirst())))
            + (others.isEmpty()
                ? ""
                : format(" %s sent the same body.", PlainText.list(others, MAX_NAMED_NODES)));
    List<Event> events =
        Stream.of(
                typical(usual, run).stream(),
                Stream.of(first),
                equal.stream().filter(one -> !one.src().equals(first.src())).limit(2))
            .flatMap(some -> some)
            .distinct()
            .map(one -> one.event(one.isUnanswered() ? "no reply" : ""))
            .toList();
    return new Explanation(Topic.REPETITION, sentence, events);
  }

  /** Describes what happened to a message, in a clause. */
  private static String outcome(Message copy) {
    if (!copy.hasArrived()) {
      return "the message was " + copy.fate();
    }
    String silence = copy.isRequest() ? " received it but did not reply" : " received it";
    return copy.dest() + copy.reply().map(one -> " replied " + one.typeName()).orElse(silence);
  }

  /**
   * Returns the earliest copy that has the most common source lines. Lines are recorded only at the
   * beginning of a storm, so the copies without any are not counted.
   */
  private static Optional<Message> typical(List<Message> copies, RecordQueries run) {
    Function<Message, List<String>> lines =
        one -> Stream.concat(run.placeOf(one).stream(), run.placeOfReceiver(one).stream()).toList();
    List<Message> alike =
        mostCommon(copies.stream().filter(one -> !lines.apply(one).isEmpty()), lines);
    return Stream.concat(alike.stream(), copies.stream()).findFirst();
  }

  /** Returns the messages that have the most frequent value of a property, in order. */
  private static List<Message> mostCommon(Stream<Message> messages, Function<Message, ?> property) {
    return messages.collect(groupingBy(property, LinkedHashMap::new, toList())).values().stream()
        .max(Comparator.comparingInt(List::size))
        .orElse(List.of());
  }

  /** Returns whether most intervals between many messages are very short. */
  private static boolean areRapid(List<Message> copies) {
    long rapid =
        IntStream.range(1, copies.size())
            .filter(i ->
                copies.get(i).sentNanos() - copies.get(i - 1).sentNanos() < MAX_RAPID_GAP_NANOS)
            .count();
    return copies.size() >= MIN_REPEATS && 2 * rapid >= copies.size();
  }

  /** Shortens a long payload, so that the keys of a whole run fit in memory. */
  private static String linkAndPayload(Message message) {
    String payload = message.payload().toString();
    return message.link()
        + (payload.length() <= 100
            ? payload
            : payload.substring(0, 80) + " " + payload.length() + " " + payload.hashCode());
  }

  /**
   * Finds a request that is resent with the same {@code msg_id} long after its reply arrived. A
   * node that restarts may use its IDs again.
   */
  static Optional<String> resentAfterReply(RecordQueries run) {
    if (!isChatty(run)) {
      return Optional.empty();
    }
    Map<String, Message> firstReplies = new HashMap<>();
    Map<String, Integer> lateResends = new HashMap<>();
    for (Message request : run.peerMessages().filter(Message::isRequest).toList()) {
      String key = request.id() + " " + linkAndPayload(request);
      Message reply = firstReplies.get(key);
      if (reply == null) {
        request
            .reply()
            .filter(one -> one.hasArrived() && !one.isError())
            .ifPresent(one -> firstReplies.put(key, one));
      } else if (request.sentNanos() > reply.arrivedNanos() + MAX_BACKLOG_NANOS
          && !run.wasStopped(
              request.src(), reply.request().orElseThrow().sentNanos(), request.sentNanos())
          && lateResends.merge(key, 1, Integer::sum) == MIN_LATE_RESENDS) {
        return Optional.of(
            format(
                "%s kept resending %s to %s with msg_id %s, although the reply was delivered at %s.",
                request.src(),
                request.text(),
                request.dest(),
                request.id(),
                Seconds.of(reply.arrivedNanos())));
      }
    }
    return Optional.empty();
  }
}
