package glomers.bench.explain;

import static glomers.bench.text.PlainText.count;
import static glomers.bench.text.PlainText.format;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Describes the loop or the repetition that makes up a message storm. */
final class Storm {

  /** The minimum messages per operation for a storm, which is the limit of challenge 3d. */
  private static final long MIN_PER_OPERATION = 30;

  private static final int MIN_REPEATS = 20;
  private static final int MIN_CHAIN = 10;
  private static final int MAX_SHOWN_LAP = 4;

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
        .flatMap(chain -> lap(chain, run).map(lap -> describe(lap, chain, run)).stream())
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
   * Returns the first lap of the loop in which a chain ends. The lap begins with a request, if it
   * has one. Unless the run was aborted, the payload must keep recurring too, because a long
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
    int last = chain.size() - 1;
    int previous = kinds.subList(0, last).lastIndexOf(kinds.get(last));
    if (previous < 0) {
      return Optional.empty();
    }
    int first =
        IntStream.range(previous, last)
            .map(index -> kinds.indexOf(kinds.get(index)))
            .boxed()
            .filter(index -> kinds.lastIndexOf(kinds.get(index)) > index)
            .min(
                Comparator.comparing((Integer index) -> chain.get(index).isReply())
                    .thenComparing(index -> index))
            .orElseThrow();
    int length = 1 + kinds.subList(first + 1, kinds.size()).indexOf(kinds.get(first));
    return Optional.of(chain.subList(first, first + length + 1));
  }

  private static Explanation describe(List<Message> lap, List<Message> chain, RecordQueries run) {
    Message first = lap.getFirst();
    StringBuilder sentence =
        new StringBuilder(
            format(
                "Message storm of %s: %s",
                size(countOfType(first.type(), run), first, run), first.asSent()));
    List<Message> shown = lap.subList(0, Math.min(lap.size() - 1, MAX_SHOWN_LAP));
    for (Message next : shown.subList(1, shown.size())) {
      sentence.append(
          next.request().isPresent()
              ? format(", which replied %s", next.text())
              : format(", which then sent %s to %s", next.text(), next.dest()));
    }
    sentence.append(
        format(
            ". %s, the loop began again, in a chain of %s%,d messages.",
            shown.size() == lap.size() - 1
                ? "With that"
                : "After " + count(lap.size() - 1 - shown.size(), "more step"),
            run.record().isRunaway() ? "at least " : "",
            chain.size()));
    List<Event> events = new ArrayList<>(shown.stream().map(Message::event).toList());
    List<Message> before = chain.subList(0, chain.indexOf(first));
    Stream.concat(before.stream().limit(1), before.reversed().stream().limit(2))
        .distinct()
        .map(Message::event)
        .forEach(events::add);

    events.add(lap.getLast().event("the loop begins again"));
    return new Explanation(Topic.LOOP, sentence.toString(), events);
  }

  /** Describes the size of a storm, of which a full journal has recorded only the beginning. */
  private static String size(long recorded, Message example, RecordQueries run) {
    return (run.isComplete() ? "" : "at least ") + count(recorded, example.typeName() + " message");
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
    if (groups.isEmpty() || !run.record().isRunaway() && 2 * rapid < messages.size()) {
      return Optional.empty();
    }

    List<Message> copies = groups.getFirst();
    Message first = copies.getFirst();
    long ofType = byType.get(first.type());
    if (MIN_SHARE * ofType < run.serverMessages().count()) {
      return Optional.empty();
    }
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
    String sentence =
        format("Message storm of %s: %s", size(ofType, first, run), first.asSent())
            + (copies.size() == 1
                ? "."
                : format(", and %s.", count(copies.size() - 1, "more time")))
            + (others.isEmpty()
                ? ""
                : format(" %s sent the same body.", PlainText.list(others, MAX_NAMED_NODES)));
    return Optional.of(
        new Explanation(
            Topic.REPETITION,
            sentence,
            Stream.concat(
                    Stream.concat(
                        copies.stream()
                            .filter(one ->
                                run.placeOf(one).isPresent()
                                    && !run.placeOf(one).equals(run.placeOf(first)))
                            .limit(1),
                        Stream.of(first)),
                    equal.stream().filter(one -> !one.src().equals(first.src())).limit(2))
                .map(Message::event)
                .toList()));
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
