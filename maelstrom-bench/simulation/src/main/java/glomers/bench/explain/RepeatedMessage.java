package glomers.bench.explain;

import static glomers.bench.text.PlainText.count;
import static glomers.bench.text.PlainText.format;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Describes a message that a storm keeps repeating, and what happened to most of its copies. */
final class RepeatedMessage {

  private static final int MIN_REPEATS = 20;
  private static final int MAX_NAMED_NODES = 4;

  /** Heartbeats and periodic gossip have longer intervals than this. */
  private static final long MAX_RAPID_GAP_NANOS = 5_000_000;

  /** A type that has fewer than one in this many messages does not make up the storm. */
  private static final int MIN_SHARE = 10;

  private RepeatedMessage() {}

  /** Finds a frequent type of message, and its payload that was repeated most on one link. */
  static Optional<Explanation> find(RecordQueries run) {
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
    long rapid = groups.stream().filter(RepeatedMessage::areRapid).mapToLong(List::size).sum();
    if (!run.record().isRunaway() && 2 * rapid < messages.size()) {
      return Optional.empty();
    }

    long total = run.serverMessages().count();
    // A forwarded message may cause several calls of a service, which then outnumber it. A message
    // that a timer sends is not a forwarded one.
    Set<String> timedTypes =
        messages.stream()
            .filter(one -> run.handlers().originOf(one).isAfterTimer())
            .map(Message::type)
            .collect(toSet());
    Optional<List<Message>> repeated =
        Stream.concat(
                groups.stream()
                    .filter(group -> group.getFirst().isBetweenNodes() && areRapid(group))
                    .filter(group -> !timedTypes.contains(group.getFirst().type())),
                groups.stream())
            .filter(group -> MIN_SHARE * byType.get(group.getFirst().type()) >= total)
            .findFirst();
    return repeated.map(
        copies -> describe(copies, byType.get(copies.getFirst().type()), groups, run));
  }

  private static Explanation describe(
      List<Message> copies, long ofType, List<List<Message>> groups, RecordQueries run) {
    Message first = copies.getFirst();
    JsonNode payload = first.payload();
    List<Message> equal =
        groups.stream().map(List::getFirst).filter(one -> one.payload().equals(payload)).toList();
    List<String> others =
        equal.stream()
            .map(Message::sender)
            .filter(not(first.sender()::equals))
            .distinct()
            .sorted()
            .toList();
    List<Message> settled =
        copies.stream().filter(one -> one.traced().fate() != Fate.PENDING).toList();
    boolean expectsReply = !mayAcknowledgeOtherwise(copies, run);
    List<Message> usual = mostCommon(settled.stream(), one -> outcome(one, expectsReply));
    Optional<String> outcome =
        usual.size() > 1 ? outcome(usual.getFirst(), expectsReply) : Optional.empty();
    String sentence =
        Storm.heading(ofType, first, run)
            + (copies.size() == 1
                ? "."
                : format(", and %s.", count(copies.size() - 1, "more time")))
            + outcome
                .map(clause ->
                    format(" In %,d of %,d cases, %s.", usual.size(), copies.size(), clause))
                .orElse("")
            + (others.isEmpty()
                ? ""
                : format(
                    " %s sent the same %s message.",
                    PlainText.list(others, MAX_NAMED_NODES), first.typeName()));
    List<Event> events =
        Stream.of(
                typical(usual, run).stream(),
                Stream.of(first),
                equal.stream().filter(one -> !one.sender().equals(first.sender())).limit(2))
            .flatMap(some -> some)
            .distinct()
            .map(one -> one.event(expectsReply && one.isUnanswered() ? "no reply" : ""))
            .toList();
    return new Explanation(Topic.REPETITION, sentence, events);
  }

  /** Returns whether the receiver sent many other messages back, without {@code in_reply_to}. */
  private static boolean mayAcknowledgeOtherwise(List<Message> copies, RecordQueries run) {
    Message first = copies.getFirst();
    long returned =
        run.sentBy(first.dest()).stream()
            .filter(one -> one.dest().equals(first.sender()) && one.request().isEmpty())
            .filter(one -> !one.type().equals(first.type()))
            .count();
    return 2 * returned >= copies.size();
  }

  /** Describes what happened to a message, in a clause; empty if it merely arrived. */
  private static Optional<String> outcome(Message copy, boolean expectsReply) {
    if (!copy.hasArrived()) {
      return Optional.of("the message was " + copy.fate());
    }
    return expectsReply && copy.isUnanswered()
        ? Optional.of(copy.dest() + " received it but did not reply")
        : copy.reply().map(one -> copy.dest() + " replied " + one.typeName());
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
}
