package glomers.bench.checker.kafka;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Subject;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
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

  /** A message that a client sent, or a phantom message that appears only in a poll. */
  static final class Message {
    final JsonNode value;

    /** The operation that sent the message; empty if there is none. */
    final Optional<Operation> send;

    /** The acknowledged offset; empty unless the send succeeded. */
    final OptionalLong acknowledged;

    /** The lowest offset at which the message was observed, if any. */
    OptionalLong offset = OptionalLong.empty();

    /** Of the polls that returned the message, the one that completed first. */
    Optional<Operation> earliestReader = Optional.empty();

    /** Of the polls that returned the message, the one that began last. */
    Optional<Operation> latestReader = Optional.empty();

    boolean isSeenInFinalPhase;

    /** The time at which the log was first known to hold a message at this offset or beyond. */
    private long knownNanos;

    /** Returns whether the message may be in the log: it was sent, and the send did not fail. */
    boolean mayBeStored() {
      return send.filter(sent -> sent.outcome() != Outcome.FAIL).isPresent();
    }

    /** Returns whether the message was acknowledged but never polled. */
    boolean isUnseen() {
      return acknowledged.isPresent() && earliestReader.isEmpty();
    }

    private Message(JsonNode value, Optional<Operation> send, OptionalLong acknowledged) {
      this.value = value;
      this.send = send;
      this.acknowledged = acknowledged;
    }
  }

  /** An offset, and the message that a client observed there. */
  record Entry(long offset, Message message) {}

  /**
   * The entries of this log that one successful poll returned.
   *
   * @param start the offset from which the poll had to return messages
   * @param entries in the order of the reply; at least one
   * @param previous the same client's previous batch, unless the client changed its position in
   *     between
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

  /**
   * A position that an {@code assign} operation returned. Position 0 is not recorded, because a
   * client that starts there cannot skip any messages.
   */
  record Assignment(Operation operation, long position) {}

  /** A client's next offset after a successful poll, and the time at which that poll began. */
  record Position(long next, long polledNanos) {}

  final String key;

  /** The messages in send order, followed by those that no client sent. */
  final List<Message> messages = new ArrayList<>();

  /** The known messages by offset. If several share an offset, the first one observed is kept. */
  final NavigableMap<Long, Message> byOffset = new TreeMap<>();

  final List<Batch> batches = new ArrayList<>();
  final List<Position> positions = new ArrayList<>();
  final List<Assignment> assignments = new ArrayList<>();

  /** The first operation that observed each message at each offset, in the order of observation. */
  final Map<Entry, Operation> sightings = new LinkedHashMap<>();

  /** The first poll of this key that has no successful reply in the history. */
  Optional<Operation> unansweredPoll = Optional.empty();

  private final Map<JsonNode, Message> byValue = new HashMap<>();

  KeyLog(String key) {
    this.key = key;
  }

  void send(Operation send, JsonNode value, OptionalLong offset) {
    Message message = new Message(value, Optional.of(send), offset);
    if (byValue.putIfAbsent(value, message) != null) {
      throw new IllegalArgumentException(
          PlainText.format(
              "messages must be unique within a key, but %s was sent twice to \"%s\".",
              value, key));
    }
    messages.add(message);
    offset.ifPresent(known -> place(message, known, send));
  }

  /**
   * Adds the entries that a poll returned.
   *
   * @param position the offset that the client requested, if the history records it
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
   * Returns the lag of each successful poll before the final reads. The lag is the age, at the
   * start of the poll, of the first message that the poll left unread, counted from when that
   * message became known. Like Jepsen's metric of the same name, it is a lower bound, and is zero
   * for a client that is up to date. Lag is not a violation.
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

  /** Returns the known messages from one offset (inclusive) to another (exclusive). */
  NavigableMap<Long, Message> between(long from, long to) {
    return byOffset.subMap(from, true, to, false);
  }

  /**
   * Creates an anomaly of this log.
   *
   * @param about the messages involved; empty if the anomaly concerns the whole log
   * @param words what happened
   * @param evidence the operations that demonstrate the anomaly
   */
  Anomaly anomaly(LogAnomaly kind, List<Message> about, String words, List<Operation> evidence) {
    List<JsonNode> values = about.stream().map(message -> message.value).toList();
    return new Anomaly(kind.type, "key " + key + ": " + words, evidence)
        .about(Subject.ofVersions(Json.text(key), values));
  }
}
