package glomers.bench.explain;

import static glomers.bench.text.PlainText.count;
import static glomers.bench.text.PlainText.format;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import glomers.bench.text.Seconds;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes a message storm by its {@link Growth}, its loop or its {@link RepeatedMessage}. */
final class Storm {

  /** The minimum messages per operation for a storm, which is the limit of challenge 3d. */
  private static final long MIN_PER_OPERATION = 30;

  private static final int MIN_CHAIN = 10;

  /** A loop is searched from this many messages, which are spread over the run. */
  private static final int SAMPLES = 8;

  private static final int MIN_LATE_RESENDS = 5;

  /** Nodes that pause this long before they reply exchange heartbeats, which are not a storm. */
  private static final long MIN_PAUSE_NANOS = 50_000_000;

  /** A busy node may take this long to process a reply that was delivered to it. */
  private static final long MAX_BACKLOG_NANOS = 2_000_000_000;

  /**
   * A loop in a chain of messages.
   *
   * @param approach the messages that led to the first lap
   * @param lap a typical lap, from a message up to its recurrence
   */
  private record Loop(List<Message> approach, List<Message> lap) {}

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
        .or(() -> RepeatedMessage.find(run));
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
        .flatMap(chain -> loopOf(chain, run).map(loop -> describe(loop, chain, run)).stream())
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
   * Returns the loop in which a chain ends. Unless the run was aborted, the payload must keep
   * recurring too, because a long conversation can also make progress.
   */
  private static Optional<Loop> loopOf(List<Message> chain, RecordQueries run) {
    Map<String, Long> counts =
        chain.stream().collect(groupingBy(Storm::linkAndPayload, counting()));
    boolean recurs =
        2 * counts.values().stream().filter(count -> count == 1).count() < chain.size() / 2;
    if (!recurs && !run.record().isRunaway()) {
      return Optional.empty();
    }
    int[] calls = numberCalls(chain);
    List<String> kinds = new ArrayList<>();
    for (Message one : chain) {
      String content = recurs ? linkAndPayload(one) : one.link() + one.type();
      kinds.add(calls[kinds.size()] + " " + content + run.placeOf(one).orElse(""));
    }
    int last = chain.size() - 1;
    int previous = kinds.subList(0, last).lastIndexOf(kinds.get(last));
    if (previous < 0) {
      return Optional.empty();
    }
    int first =
        mostRelevant(
            chain,
            IntStream.range(previous, last)
                .map(index -> kinds.indexOf(kinds.get(index)))
                .filter(index -> kinds.lastIndexOf(kinds.get(index)) > index));
    return Optional.of(
        new Loop(chain.subList(0, first), typicalLap(chain, kinds, kinds.get(first))));
  }

  /**
   * Cuts a chain into laps at each message of one kind, and returns the first lap that takes the
   * most frequent course. Other laps may contain messages that do not keep the loop going, such as
   * those that create a missing key. In a tie, the lap with fewer one-time messages wins.
   */
  private static List<Message> typicalLap(List<Message> chain, List<String> kinds, String start) {
    int[] starts =
        IntStream.range(0, kinds.size()).filter(index -> kinds.get(index).equals(start)).toArray();
    List<List<String>> laps =
        IntStream.range(1, starts.length)
            .mapToObj(lap -> kinds.subList(starts[lap - 1], starts[lap]))
            .toList();
    Map<List<String>, Long> lapCounts = laps.stream().collect(groupingBy(lap -> lap, counting()));
    Map<String, Long> kindCounts = kinds.stream().collect(groupingBy(kind -> kind, counting()));
    Comparator<List<String>> byOneTimeMessages =
        Comparator.comparing(lap -> lap.stream().filter(kind -> kindCounts.get(kind) == 1).count());
    Comparator<List<String>> byFrequency = Comparator.comparing(lapCounts::get);
    int typical =
        laps.indexOf(
            Collections.max(laps, byFrequency.thenComparing(byOneTimeMessages.reversed())));
    return chain.subList(starts[typical], starts[typical + 1] + 1);
  }

  /**
   * Numbers the messages to and from services after each hop between nodes, so that a handler's
   * repeated calls do not count as a loop. If the chain ends in more calls than preceded any hop,
   * those calls are the loop, and all numbers are 0.
   */
  private static int[] numberCalls(List<Message> chain) {
    int[] numbers = new int[chain.size()];
    int mostBeforeHop = 0;
    for (int index = 1; index < chain.size(); index++) {
      if (chain.get(index).isBetweenNodes()) {
        mostBeforeHop = Math.max(mostBeforeHop, numbers[index - 1]);
      } else {
        numbers[index] = numbers[index - 1] + 1;
      }
    }
    return numbers[chain.size() - 1] <= mostBeforeHop ? numbers : new int[chain.size()];
  }

  /**
   * Returns the index of the message that best explains a loop. It prefers a message between nodes,
   * a request to a reply, and a forwarded request to a call whose reply continues the chain.
   */
  private static int mostRelevant(List<Message> chain, IntStream indexes) {
    return indexes
        .boxed()
        .min(
            Comparator.comparing((Integer index) -> !chain.get(index).isBetweenNodes())
                .thenComparing(index -> chain.get(index).isReply())
                .thenComparing(index -> chain.get(index + 1).isReply())
                .thenComparing(index -> index))
        .orElseThrow();
  }

  private static Explanation describe(Loop loop, List<Message> chain, RecordQueries run) {
    List<Message> lap = loop.lap();
    int index = mostRelevant(lap, IntStream.range(0, lap.size() - 1));
    Message named = lap.get(index);
    String sentence =
        format(
            "%s%s. After a lap of %s, the loop began again, in a chain of %s%,d messages.",
            heading(countOfType(named.type(), run), named, run),
            reaction(lap.get(index + 1)),
            count(lap.size() - 1, "message"),
            run.record().isRunaway() ? "at least " : "",
            chain.size());
    List<Event> events =
        Stream.of(
                Stream.of(named),
                lap.stream().limit(lap.size() - 1),
                loop.approach().stream().limit(1),
                loop.approach().reversed().stream().limit(2))
            .flatMap(some -> some)
            // A trace shows the reply of a service in the line of its request.
            .map(one -> one.request().filter(Message::isToService).orElse(one))
            .distinct()
            .map(Message::event)
            .toList();
    return new Explanation(Topic.LOOP, sentence, events)
        .showing(lap.getLast().event("the loop begins again"));
  }

  /** Describes the next message of a lap in a clause, unless it merely calls a service. */
  private static String reaction(Message next) {
    if (next.request().isPresent()) {
      return format(", and %s replied %s", next.sender(), next.text());
    }
    return next.isBetweenNodes()
        ? format(", and %s then sent %s to %s", next.sender(), next.text(), next.dest())
        : "";
  }

  /** Names a storm and one of its messages. A full journal has recorded only the beginning. */
  static String heading(long recorded, Message example, RecordQueries run) {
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

  /** Shortens a long payload, so that the keys of a whole run fit in memory. */
  static String linkAndPayload(Message message) {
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
              request.sender(), reply.request().orElseThrow().sentNanos(), request.sentNanos())
          && lateResends.merge(key, 1, Integer::sum) == MIN_LATE_RESENDS) {
        return Optional.of(
            format(
                "%s kept resending %s to %s with msg_id %s, although the reply was delivered at %s.",
                request.sender(),
                request.text(),
                request.dest(),
                request.id(),
                Seconds.of(reply.arrivedNanos())));
      }
    }
    return Optional.empty();
  }
}
