package glomers.bench.explain;

import static glomers.bench.text.PlainText.count;
import static glomers.bench.text.PlainText.format;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import glomers.bench.run.Explanation;
import glomers.bench.run.Explanation.Topic;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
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

/** Describes the messages that make up a message storm. */
final class Storm {

  /** The minimum messages per operation for a storm, which is the limit of challenge 3d. */
  private static final long MIN_PER_OPERATION = 30;

  private static final int MIN_REPEATS = 20;
  private static final int MIN_REPLY_CHAIN = 10;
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

  private static boolean isChatty(RecordedRun run) {
    return run.record().isAbortedStorm()
        || run.serverMessageCount() >= MIN_PER_OPERATION * Math.max(1, run.operations().count());
  }

  static Optional<Explanation> find(RecordedRun run) {
    return isChatty(run) ? replyLoop(run).or(() -> repeats(run)) : Optional.empty();
  }

  /** Finds a long chain of immediate replies to replies in which the same payload recurs. */
  private static Optional<Explanation> replyLoop(RecordedRun run) {
    for (Message start : run.peerMessages().filter(one -> one.request().isEmpty()).toList()) {
      List<Message> chain = new ArrayList<>(List.of(start));
      while (chain.getLast().reply().isPresent()) {
        chain.add(chain.getLast().reply().get());
      }
      long immediate =
          IntStream.range(1, chain.size())
              .filter(
                  i -> chain.get(i).sentNanos() - chain.get(i - 1).arrivedNanos() < MIN_PAUSE_NANOS)
              .count();
      if (chain.size() >= MIN_REPLY_CHAIN
          && 2 * immediate >= chain.size()
          && chain.get(chain.size() - 3).payload().equals(chain.getLast().payload())) {
        String sentence =
            format(
                "Message storm: %s, which replied %s. The two nodes then replied to each other's replies, in a chain of %,d messages.",
                start.asSent(), chain.get(1).text(), chain.size());
        return Optional.of(
            new Explanation(
                Topic.STORM, sentence, chain.stream().limit(3).map(Message::event).toList()));
      }
    }
    return Optional.empty();
  }

  /**
   * Finds the most frequent type of message, and its payload that was repeated most on one link.
   */
  private static Optional<Explanation> repeats(RecordedRun run) {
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
    if (groups.isEmpty() || !run.record().isAbortedStorm() && 2 * rapid < messages.size()) {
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
        format("Message storm of %s: %s", count(ofType, first.type() + " message"), first.asSent())
            + (copies.size() == 1
                ? "."
                : format(", and %s.", count(copies.size() - 1, "more time")))
            + (others.isEmpty()
                ? ""
                : format(" %s sent the same body.", PlainText.list(others, MAX_NAMED_NODES)));
    return Optional.of(
        new Explanation(
            Topic.STORM,
            sentence,
            Stream.concat(
                    Stream.of(first),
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
  static Optional<String> resentAfterReply(RecordedRun run) {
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
