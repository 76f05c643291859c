package glomers.bench.checker.kafka;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Subject;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import tools.jackson.databind.JsonNode;

/**
 * The log of one key, reconstructed from its sends and polls: which message is at which offset, and
 * which clients saw it. All sends are added before all polls, each in invocation order. Offsets may
 * be sparse.
 */
final class KeyLog {

  /** A message that was sent, or polled though nobody had sent it. */
  static final class Message {
    final JsonNode value;

    /** Who sent it; empty if nobody did. */
    final Optional<Operation> send;

    /** Where it was acknowledged to stand; empty unless the send is ok. */
    final OptionalLong acknowledged;

    /** The lowest offset at which it was seen, if any. */
    OptionalLong offset = OptionalLong.empty();

    /** The poll that was the first to end among those that returned it. */
    Optional<Operation> earliestReader = Optional.empty();

    /** The poll that was the last to begin among those that returned it. */
    Optional<Operation> latestReader = Optional.empty();

    boolean isSeenInFinalPhase;

    /** Since when it is known that the log holds a message here or beyond. */
    private long knownNanos;

    /** Whether it may stand in the log: somebody sent it, and was not told that it failed. */
    boolean mayBeStored() {
      return send.filter(sent -> sent.outcome() != Outcome.FAIL).isPresent();
    }

    /** Whether it was acknowledged, and nobody ever polled it. */
    boolean isUnseen() {
      return acknowledged.isPresent() && earliestReader.isEmpty();
    }

    private Message(JsonNode value, Optional<Operation> send, OptionalLong acknowledged) {
      this.value = value;
      this.send = send;
      this.acknowledged = acknowledged;
    }
  }

  /** An offset and the message that somebody saw there. */
  record Entry(long offset, Message message) {}

  /**
   * What one successful poll returned of this log.
   *
   * @param start the lowest offset that it would have had to return
   * @param entries in the order of the reply; at least one
   * @param previous the same client's batch before this one, unless the client took up another
   *     position in between
   */
  record Batch(Operation poll, long start, List<Entry> entries, Optional<Batch> previous) {

    long first() {
      return entries.getFirst().offset();
    }

    long last() {
      return entries.getLast().offset();
    }

    long highest() {
      return entries.stream().mapToLong(Entry::offset).max().orElseThrow();
    }

    boolean isAscending() {
      return IntStream.range(1, entries.size())
          .allMatch(i -> entries.get(i - 1).offset() < entries.get(i).offset());
    }
  }

  /** A position above 0 from which a client was told to poll: at 0 nobody skips anything. */
  record Assignment(Operation operation, long position) {}

  /** Where a client reads on after a successful poll, and when that began. */
  record Position(long next, long polledNanos) {}

  final String key;

  /** In the order of their sends, then what nobody sent. */
  final List<Message> messages = new ArrayList<>();

  /** Whatever is known to stand in the log; of several at one offset the first to be known. */
  final NavigableMap<Long, Message> byOffset = new TreeMap<>();

  final List<Batch> batches = new ArrayList<>();
  final List<Position> positions = new ArrayList<>();
  final List<Assignment> assignments = new ArrayList<>();

  /** Who first showed each message at each of its offsets, in that order. */
  final Map<Entry, Operation> sightings = new LinkedHashMap<>();

  /** The first poll that asked for this key and whose reply, if any, the history lacks. */
  Optional<Operation> unansweredPoll = Optional.empty();

  private final Map<JsonNode, Message> byValue = new HashMap<>();

  KeyLog(String key) {
    this.key = key;
  }

  void send(Operation send, JsonNode value, OptionalLong offset) {
    Message message = new Message(value, Optional.of(send), offset);
    if (byValue.putIfAbsent(value, message) != null) {
      throw new IllegalArgumentException(
          "messages must be unique within a key, but %s was sent twice to \"%s\"."
              .formatted(value, key));
    }
    messages.add(message);
    offset.ifPresent(known -> place(message, known, send));
  }

  /**
   * Adds what a poll returned.
   *
   * @param position the offset that the client asked from, if it named one
   */
  Batch poll(Operation poll, OptionalLong position, JsonNode pairs, Optional<Batch> previous) {
    List<Entry> entries = new ArrayList<>(pairs.size());
    for (JsonNode pair : pairs) {
      Message message = byValue.computeIfAbsent(pair.get(1), this::unsent);
      entries.add(new Entry(pair.get(0).longValue(), message));
      place(message, entries.getLast().offset(), poll);
      if (message.earliestReader.isEmpty()
          || poll.completedNanos() < message.earliestReader.get().completedNanos()) {
        message.earliestReader = Optional.of(poll);
      }
      if (message.latestReader.isEmpty()
          || poll.invokedNanos() > message.latestReader.get().invokedNanos()) {
        message.latestReader = Optional.of(poll);
      }
      message.isSeenInFinalPhase |= poll.isFinal();
    }
    long first = entries.getFirst().offset();
    long start = position.orElse(previous.map(last -> last.last() + 1).orElse(first));
    batches.add(new Batch(poll, start, entries, previous));
    return batches.getLast();
  }

  private Message unsent(JsonNode value) {
    messages.add(new Message(value, Optional.empty(), OptionalLong.empty()));
    return messages.getLast();
  }

  private void place(Message message, long offset, Operation shownBy) {
    if (message.offset.isEmpty() || message.offset.getAsLong() != offset) {
      sightings.putIfAbsent(new Entry(offset, message), shownBy);
      byOffset.putIfAbsent(offset, message);
      message.offset = OptionalLong.of(Math.min(offset, message.offset.orElse(offset)));
    }
  }

  /**
   * How far each successful poll trailed the log: when it began, how long had it been known that
   * there was a message beyond the last that its client has now read? A lower bound, after Jepsen's
   * figure of the same name; zero for a client that is up to date. No promise is broken by lag.
   */
  LongStream lagsNanos() {
    long soonest = Long.MAX_VALUE;
    for (Message message : byOffset.descendingMap().values()) {
      if (message.acknowledged.isPresent()) {
        soonest = Math.min(soonest, message.send.orElseThrow().completedNanos());
      }
      if (message.earliestReader.isPresent()) {
        soonest = Math.min(soonest, message.earliestReader.get().completedNanos());
      }
      message.knownNanos = soonest;
    }
    return positions.stream()
        .mapToLong(position -> {
          Map.Entry<Long, Message> missed = byOffset.ceilingEntry(position.next());
          return missed == null
              ? 0
              : Math.max(0, position.polledNanos() - missed.getValue().knownNanos);
        });
  }

  /** What is known to stand from an offset on, up to another one. */
  NavigableMap<Long, Message> between(long from, long to) {
    return byOffset.subMap(from, true, to, false);
  }

  /**
   * An anomaly of this log.
   *
   * @param about the messages that it is about; none if it is the whole log
   * @param words what happened
   * @param story the operations that show it
   */
  Anomaly anomaly(LogAnomaly kind, List<Message> about, String words, List<Operation> story) {
    List<JsonNode> values = about.stream().map(message -> message.value).toList();
    return new Anomaly(kind.type, "key " + key + ": " + words, story)
        .about(Subject.ofVersions(Json.text(key), values));
  }
}
