package glomers.bench.checker.kafka;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyList;
import glomers.bench.checker.kafka.KeyLog.Assignment;
import glomers.bench.checker.kafka.KeyLog.Batch;
import glomers.bench.checker.kafka.KeyLog.Entry;
import glomers.bench.checker.kafka.KeyLog.Message;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The invariants of one key's log.
 *
 * <p>Every polled message was sent. Each message has one offset, and each offset holds one message.
 * A message that was acknowledged or polled is never lost: it appears in every poll whose range
 * covers its offset, and in the final polls of the whole log.
 *
 * <p>A client reads the log in order and skips nothing, whether within a poll, between consecutive
 * polls, or after the offset that it requested. Its own messages appear in the order in which it
 * sent them. Its starting position is no higher than an offset that some client could have
 * committed.
 *
 * <p>As in Jepsen, every known offset counts, no matter when it became known. A poll that returns
 * an offset must not omit earlier messages, because the client moves past them and never reads
 * them.
 */
final class LogRules {

  private final KeyLog log;
  private final AnomalyList anomalies;

  /**
   * For each skipped offset, the earliest-completing poll that read past the offset without
   * returning its message.
   */
  private final NavigableMap<Long, Batch> passers = new TreeMap<>();

  /**
   * Counts the sends that followed another client's message, which is normal with concurrent
   * producers.
   */
  private int sendSkips;

  LogRules(KeyLog log, AnomalyList anomalies) {
    this.log = log;
    this.anomalies = anomalies;
  }

  int sendSkips() {
    return sendSkips;
  }

  /**
   * Checks the log.
   *
   * @param isComplete false if the run is known to have ended before its final phase
   * @param hasFinalPhase whether the history has final polls
   */
  void check(KafkaHistory history, boolean isComplete, boolean hasFinalPhase) {
    checkUnique(LogAnomaly.INCONSISTENT_OFFSETS, Entry::offset, entry -> entry.message().value);
    checkUnique(LogAnomaly.DUPLICATE, entry -> entry.message().value, Entry::offset);
    for (Message message : log.messages) {
      message.earliestReader.ifPresent(reader -> checkSent(message, reader));
    }
    checkVanished();
    checkLost(isComplete, hasFinalPhase);
    log.batches.forEach(this::checkBatch);
    passers.forEach(this::checkAppearance);
    log.assignments.forEach(this::checkCommitted);
    checkSends(history);
  }

  /** Reports an anomaly whose description is formatted with a message's value and offset. */
  private void add(
      LogAnomaly kind, Operation at, Message message, long offset, Operation... evidence) {
    add(kind, at, List.of(message), List.of(evidence), message.value, offset);
  }

  /**
   * Reports an anomaly.
   *
   * @param at the operation that revealed the anomaly
   * @param about the messages involved; empty if the anomaly concerns the whole log
   */
  private void add(
      LogAnomaly kind,
      Operation at,
      List<Message> about,
      List<Operation> evidence,
      Object... arguments) {
    anomalies.add(
        kind.type,
        at,
        () -> log.anomaly(kind, about, PlainText.format(kind.words, arguments), evidence));
  }

  /**
   * Checks that each offset holds only one message, or that each message has only one offset,
   * depending on the arguments.
   */
  private void checkUnique(LogAnomaly kind, Function<Entry, ?> part, Function<Entry, ?> other) {
    Map<Object, List<Entry>> byPart = new HashMap<>();
    log.sightings.forEach((entry, shownBy) -> {
      List<Entry> rivals = byPart.computeIfAbsent(part.apply(entry), _ -> new ArrayList<>(1));
      rivals.add(entry);
      if (rivals.size() == 2) {
        anomalies.add(
            kind.type,
            shownBy,
            () -> {
              String differences = PlainText.join(rivals.stream().map(other), " and ");
              return log.anomaly(
                  kind,
                  rivals.stream().map(Entry::message).toList(),
                  PlainText.format(kind.words, part.apply(entry), differences),
                  rivals.stream().map(log.sightings::get).toList());
            });
      }
    });
  }

  private void checkSent(Message message, Operation reader) {
    long offset = message.offset.getAsLong();
    if (message.send.isEmpty()) {
      add(LogAnomaly.PHANTOM, reader, message, offset, reader);
      return;
    }
    Operation send = message.send.get();
    if (send.outcome() == Outcome.FAIL) {
      add(LogAnomaly.G1A, reader, message, offset, send, reader);
    }
    if (reader.completedNanos() < send.invokedNanos()) {
      add(LogAnomaly.G1C_REALTIME, reader, message, offset, reader, send);
    }
  }

  /**
   * Checks for lost messages. A duplicated message counts only at its lowest offset, so that one
   * bug is not reported twice.
   */
  private void checkLost(boolean isComplete, boolean hasFinalPhase) {
    Optional<Message> highest =
        log.messages.stream()
            .filter(message -> message.earliestReader.isPresent())
            .max(Comparator.comparingLong(message -> message.offset.getAsLong()));
    long passed = highest.map(polled -> polled.offset.getAsLong()).orElse(Long.MIN_VALUE);
    for (Message message : log.messages) {
      if (!message.isUnseen()) {
        continue;
      }
      Operation send = message.send.orElseThrow();
      long offset = message.acknowledged.getAsLong();
      if (offset <= passed && (isComplete || batchesOver(offset).findAny().isPresent())) {
        Operation reader = highest.get().earliestReader.orElseThrow();
        anomalies.add(LogAnomaly.LOST_WRITE.type, send, () -> lostWrite(message, passed, reader));
      } else if (hasFinalPhase) {
        anomalies.add(LogAnomaly.UNSEEN.type, send, () -> unseen(message));
      }
    }
  }

  /** Returns the batches whose range covers an offset. */
  private Stream<Batch> batchesOver(long offset) {
    return log.batches.stream()
        .filter(batch -> batch.start() <= offset && offset <= batch.highest());
  }

  /** Describes an unseen message, and the first poll that returned another one at its offset. */
  private Anomaly unseen(Message message) {
    long offset = message.acknowledged.getAsLong();
    String words = PlainText.format(LogAnomaly.UNSEEN.words, message.value, offset);
    Operation send = message.send.orElseThrow();
    for (Batch batch : log.batches) {
      for (Entry entry : batch.entries()) {
        if (entry.offset() == offset) {
          words += "; a poll returned message " + entry.message().value + " at that offset";
          return log.anomaly(
              LogAnomaly.UNSEEN, List.of(message), words, List.of(send, batch.poll()));
        }
      }
    }
    return log.anomaly(LogAnomaly.UNSEEN, List.of(message), words, List.of(send));
  }

  /**
   * Describes a lost message. The description starts with the first poll that read past the
   * message's offset.
   *
   * @param reader the first poll that returned the highest polled offset
   */
  private Anomaly lostWrite(Message message, long highestPolled, Operation reader) {
    long offset = message.acknowledged.getAsLong();
    String words =
        PlainText.format(LogAnomaly.LOST_WRITE.words, message.value, offset, highestPolled);
    List<Operation> operations = new ArrayList<>(List.of(message.send.orElseThrow(), reader));
    Operation first =
        batchesOver(offset).reduce(LogRules::firstToEnd).map(Batch::poll).orElse(reader);
    if (first.completedNanos() < reader.completedNanos()) {
      words +=
          PlainText.format(
              "; %s's poll at %s was the first to miss it", first.node(), first.began());
      operations.addFirst(first);
    }
    return log.anomaly(LogAnomaly.LOST_WRITE, List.of(message), words, operations);
  }

  private void checkVanished() {
    List<Batch> finalBatches =
        log.batches.stream().filter(batch -> batch.poll().isFinal()).toList();
    for (Message message : finalBatches.isEmpty() ? List.<Message>of() : log.messages) {
      if (message.mayBeStored()
          && message.latestReader.isPresent()
          && !message.isSeenInFinalPhase) {
        long offset = message.offset.getAsLong();
        Operation send = message.send.orElseThrow();
        Operation reader = message.latestReader.get();
        finalBatches.stream()
            .filter(batch -> batch.start() <= offset && offset <= batch.highest())
            .map(Batch::poll)
            .findFirst()
            .ifPresent(
                poll -> add(LogAnomaly.VANISHED_WRITE, poll, message, offset, send, reader, poll));
      }
    }
  }

  private void checkBatch(Batch batch) {
    Operation poll = batch.poll();
    if (batch.previous().isPresent()) {
      Batch previous = batch.previous().get();
      long last = previous.last();
      LogAnomaly back = LogAnomaly.NONMONOTONIC_POLL;
      checkStep(
          back, LogAnomaly.POLL_SKIP, batch, last + 1, last, batch.first(), previous.poll(), poll);
    } else {
      LogAnomaly back = LogAnomaly.POLL_BELOW_POSITION;
      LogAnomaly skip = LogAnomaly.POLL_BEYOND_POSITION;
      checkStep(back, skip, batch, batch.start(), batch.start(), batch.first(), poll);
    }
    long last = batch.first();
    for (Entry entry : batch.entries().subList(1, batch.entries().size())) {
      if (entry.offset() != last + 1) {
        LogAnomaly back = LogAnomaly.INT_NONMONOTONIC_POLL;
        checkStep(back, LogAnomaly.INT_POLL_SKIP, batch, last + 1, last, entry.offset(), poll);
      }
      last = entry.offset();
    }
  }

  /**
   * Checks that a client continues at the next occupied offset. In this example, the second poll
   * skips b. If it had returned a, it would have gone backward:
   *
   * <pre>
   * the log is a b c
   * p1 polls a
   * p1 polls c
   * </pre>
   *
   * @param from the offset at which the client should continue
   * @param reported the offset to name in the description: {@code from}, or the last offset
   *     received
   * @param next the offset that the client received
   * @param polls the polls involved, ending with this batch's poll
   */
  private void checkStep(
      LogAnomaly back,
      LogAnomaly skip,
      Batch batch,
      long from,
      long reported,
      long next,
      Operation... polls) {
    Operation poll = batch.poll();
    if (next < from) {
      add(back, poll, List.of(), List.of(polls), reported, next, poll.process());
      return;
    }
    NavigableMap<Long, Message> skipped = log.between(from, next);
    if (skipped.isEmpty()) {
      return;
    }
    skipped.keySet().stream()
        .filter(offset -> offset >= batch.start())
        .forEach(offset -> passers.merge(offset, batch, LogRules::firstToEnd));
    anomalies.add(
        skip.type,
        poll,
        () -> {
          Message message = skipped.firstEntry().getValue();
          List<Operation> evidence = new ArrayList<>(List.of(polls));
          message.send.ifPresent(evidence::addFirst);
          message.earliestReader.ifPresent(evidence::add);
          int others = skipped.size() - 1;
          String words =
              PlainText.format(skip.words, reported, next, poll.process())
                  + PlainText.format(
                      ", skipping message %s at offset %d", message.value, skipped.firstKey())
                  + (others == 0 ? "" : " and " + others + " more");
          return log.anomaly(skip, List.of(message), words, evidence);
        });
  }

  private static Batch firstToEnd(Batch one, Batch other) {
    return other.poll().completedNanos() < one.poll().completedNanos() ? other : one;
  }

  /**
   * Checks that no message appears at an offset that a client has already polled past. A skip alone
   * does not show whether the poll omitted the message or the log added it too late. This rule
   * detects the second case, in which the message was observed by an operation that began after the
   * poll had completed.
   */
  private void checkAppearance(long offset, Batch passer) {
    Message message = log.byOffset.get(offset);
    Operation poll = passer.poll();
    Stream.concat(message.latestReader.stream(), message.send.stream())
        .filter(observer -> observer.invokedNanos() > poll.completedNanos())
        .findFirst()
        .filter(observer -> passer.isAscending()) // an unordered poll may have it elsewhere
        .ifPresent(observer -> {
          List<Operation> evidence = new ArrayList<>(List.of(poll, observer));
          message.send.ifPresent(send -> evidence.add(1, send));
          Object[] words = {message.value, offset, passer.start(), passer.highest()};
          add(LogAnomaly.LATE_APPEARANCE, poll, List.of(message), evidence, words);
        });
  }

  /**
   * Checks that a committed offset is possible. A client commits only offsets that it has polled or
   * sent. A poll without a reply may still have committed, so after such a poll, any offset that
   * could exist is accepted. Starting before the latest commit is allowed, because messages are
   * then processed twice instead of being missed.
   */
  private void checkCommitted(Assignment assignment) {
    Operation assign = assignment.operation();
    Predicate<Operation> hasBegun = other -> other.invokedNanos() <= assign.completedNanos();
    boolean isPollUnanswered = log.unansweredPoll.filter(hasBegun).isPresent();
    LongStream sent =
        log.messages.stream()
            .takeWhile(message -> message.send.filter(hasBegun).isPresent())
            .mapToLong(message ->
                isPollUnanswered && message.send.get().outcome() == Outcome.INFO
                    ? message.offset.orElse(Long.MAX_VALUE)
                    : message.acknowledged.orElse(-1));
    LongStream polled =
        log.batches.stream()
            .takeWhile(batch -> hasBegun.test(batch.poll()))
            .mapToLong(Batch::highest);
    long highest = LongStream.concat(sent, polled).max().orElse(-1);
    long position = assignment.position();
    if (position - 1 > highest) {
      String end = highest < 0 ? "the log was empty" : "the log ended at offset " + highest;
      List<Operation> evidence = List.of(assign);
      add(LogAnomaly.PHANTOM_COMMIT, assign, List.of(), evidence, assign.process(), position, end);
    }
  }

  private void checkSends(KafkaHistory history) {
    Map<Integer, Message> lastByProcess = new HashMap<>();
    for (Message message : log.messages) {
      // A send of unknown outcome is included only if a poll revealed its offset.
      if (message.offset.isEmpty() || !message.mayBeStored()) {
        continue;
      }
      Operation send = message.send.orElseThrow();
      Message earlier = lastByProcess.put(send.process(), message);
      if (earlier == null) {
        continue;
      }
      long before = earlier.offset.getAsLong();
      long after = message.offset.getAsLong();
      if (after > before) {
        sendSkips += log.between(before + 1, after).isEmpty() ? 0 : 1;
        continue;
      }
      Operation earlierSend = earlier.send.orElseThrow();
      add(
          history.isForgotten(log.key, earlierSend, send)
              ? LogAnomaly.NONMONOTONIC_SEND_ACROSS_ASSIGN
              : LogAnomaly.NONMONOTONIC_SEND,
          send,
          List.of(message),
          List.of(earlierSend, send),
          send.process(),
          earlier.value,
          before,
          message.value,
          after);
    }
  }
}
