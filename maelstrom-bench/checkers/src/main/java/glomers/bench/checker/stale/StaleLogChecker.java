package glomers.bench.checker.stale;

import glomers.bench.checker.Checker;
import glomers.bench.checker.Subject;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.stale.Freshness.CheckedPeriod;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Checks that logs catch up: polls return the messages that were sent, and a client that is
 * assigned a key starts at the offset that other clients committed.
 *
 * <p>The requirement applies only while a majority is connected and has not lost its data.
 *
 * @param freshness determines which operations a poll or an assign must reflect
 */
public record StaleLogChecker(Freshness freshness) implements Checker {

  @Override
  public Verdict check(List<Operation> history) {
    StaleReads found = new StaleReads();
    Map<Message, Long> sentNanos = new HashMap<>();
    for (Operation operation : history) {
      if (isA("send", operation)) {
        Message message = new Message(key(operation), operation.input().get("msg"));
        sentNanos.merge(message, operation.invokedNanos(), Math::min);
      }
    }
    for (CheckedPeriod period :
        freshness.checkedPeriods(history, one -> isA("send", one), one -> isA("poll", one))) {
      Polls polls = new Polls(period, sentNanos, found);
      period.replay(polls::learn, polls::check);
    }
    Commits commits = new Commits(history, found);
    freshness
        .checkedPeriods(history, one -> isA("poll", one), commits.freshKeysByAssign::containsKey)
        .forEach(commits::check);
    return found.toVerdict();
  }

  private static boolean isA(String function, Operation operation) {
    return operation.function().equals(function);
  }

  private static String key(Operation send) {
    return send.input().get("key").asString();
  }

  private static long offset(Operation send) {
    return send.output().get("offset").asLong();
  }

  private record Message(String key, JsonNode value) {}

  /**
   * Checks that a poll returns at least one message for each key that has an overdue message at or
   * beyond the requested offset.
   *
   * <p>Other checkers verify which messages a poll returns. A poll may return only a few messages,
   * so it may fill up before it reaches some key. For a poll that returns messages for other keys,
   * this check therefore requires only that keys are served fairly. A key is <i>passed over</i>
   * when a poll returns a message for another key that was sent after the missing message was
   * acknowledged. A node that serves the oldest messages first never does this, and a round-robin
   * node does it at most once per other key. A key is reported as stale when it has been passed
   * over as many times as there are keys, and the client has requested the same offset for another
   * full staleness limit.
   */
  private static final class Polls {
    private final CheckedPeriod period;
    private final Map<Message, Long> sentNanos;
    private final StaleReads found;

    /** For each key, the overdue send with the highest offset. */
    private final Map<String, Operation> highest = new HashMap<>();

    /** The offsets that clients are still waiting for, by process and key. */
    private final Map<Integer, Map<String, PendingOffset>> unfulfilled = new HashMap<>();

    /**
     * An offset that a client keeps polling from without receiving a message.
     *
     * @param lacked the send of a message that the client is missing
     * @param passedOver how many polls passed over the key
     */
    private record PendingOffset(long position, long sinceNanos, Operation lacked, int passedOver) {
      PendingOffset after(long latestSentNanos) {
        boolean isPassedOver = latestSentNanos > lacked.completedNanos();
        return new PendingOffset(position, sinceNanos, lacked, passedOver + (isPassedOver ? 1 : 0));
      }
    }

    Polls(CheckedPeriod period, Map<Message, Long> sentNanos, StaleReads found) {
      this.period = period;
      this.sentNanos = sentNanos;
      this.found = found;
    }

    void learn(Operation send) {
      highest.merge(key(send), send, (one, two) -> offset(two) > offset(one) ? two : one);
    }

    void check(Operation poll) {
      JsonNode positions = poll.input().path("offsets");
      JsonNode returned = poll.output().get("msgs");
      boolean isEmpty = returned.valueStream().allMatch(JsonNode::isEmpty);
      long latestSentNanos = latestSentNanos(returned);
      Map<String, PendingOffset> before = unfulfilled.getOrDefault(poll.process(), Map.of());
      Map<String, PendingOffset> pending = new HashMap<>();
      List<Operation> lacked = new ArrayList<>();
      boolean isHeld = false;
      for (String key : positions.propertyNames()) {
        long position = positions.get(key).asLong();
        Operation send = highest.get(key);
        boolean isDue = send != null && offset(send) >= position;
        isHeld |= isDue;
        if (isDue && returned.path(key).isEmpty()) {
          PendingOffset waiting =
              Optional.ofNullable(before.get(key))
                  .filter(known -> known.position == position)
                  .orElse(new PendingOffset(position, poll.invokedNanos(), send, 0))
                  .after(latestSentNanos);
          pending.put(key, waiting);
          boolean hasWaited = poll.invokedNanos() - waiting.sinceNanos >= period.maxStaleNanos();
          if (isEmpty || hasWaited && waiting.passedOver >= positions.size()) {
            lacked.add(send);
          }
        }
      }
      unfulfilled.put(poll.process(), pending);
      if (isHeld) {
        found.checked();
      }
      if (!lacked.isEmpty()) {
        Operation send = lacked.getFirst();
        long position = positions.get(key(send)).asLong();
        JsonNode message = send.input().get("msg");
        String keys =
            key(send) + (lacked.size() == 1 ? "" : " and " + (lacked.size() - 1) + " more keys");
        String lack =
            PlainText.format(
                "returned nothing from offset %d of key %s, although %s had acknowledged message %s with offset %d at %s",
                position, keys, send.node(), message, offset(send), send.ended());
        found.add(
            period.side(), poll, lack, lacked, Subject.ofVersion(Json.text(key(send)), message));
      }
    }

    /** Returns the latest known send time of the polled messages. */
    private long latestSentNanos(JsonNode returned) {
      long latest = Long.MIN_VALUE;
      for (Map.Entry<String, JsonNode> ofKey : returned.properties()) {
        for (JsonNode message : ofKey.getValue()) {
          Message sent = new Message(ofKey.getKey(), message.get(1));
          latest = Math.max(latest, sentNanos.getOrDefault(sent, Long.MIN_VALUE));
        }
      }
      return latest;
    }
  }

  /**
   * Checks the committed offset that a client receives when it is assigned a key for which it has
   * no position. That offset must reflect every overdue commit, meaning every commit older than the
   * staleness limit.
   *
   * <p>If a commit is lower than the previous one, a node may keep either the higher offset or, as
   * Kafka does, the later one. A commit is therefore superseded only by an overdue commit that
   * began after it completed. A client may start at or above the lowest commit that is not
   * superseded. A successful poll commits the highest offsets that it returned. A poll of unknown
   * outcome may have committed any offset from its position on, at any time.
   */
  private static final class Commits {
    private final StaleReads found;
    private final Map<String, List<Commit>> byKey = new HashMap<>();

    /** For each {@code assign} operation, the keys for which the client had no position yet. */
    private final Map<Operation, List<String>> freshKeysByAssign = new HashMap<>();

    /**
     * An offset that may have been committed.
     *
     * @param offset the offset, or its lower bound if the poll's outcome is unknown
     */
    private record Commit(Operation poll, long offset) {
      /** Returns the time of the acknowledgement, or {@code Long.MAX_VALUE} if there was none. */
      long doneNanos() {
        return poll.isOk() ? poll.completedNanos() : Long.MAX_VALUE;
      }

      Commit orLater(Commit other) {
        return other.poll.invokedNanos() > poll.invokedNanos() ? other : this;
      }
    }

    Commits(List<Operation> history, StaleReads found) {
      this.found = found;
      // A client keeps its positions across assignments, and also gains a position for each key
      // that it polls.
      Map<Integer, Set<String>> ownByProcess = new HashMap<>();
      for (Operation operation : history) {
        Set<String> own = ownByProcess.computeIfAbsent(operation.process(), _ -> new HashSet<>());
        if (isA("poll", operation)) {
          Map<String, Commit> commits = commits(operation);
          commits.forEach(
              (key, commit) -> byKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(commit));
          own.addAll(operation.isOk() ? commits.keySet() : Set.of());
        } else if (isA("assign", operation) && operation.isOk()) {
          Collection<String> assigned = operation.output().get("offsets").propertyNames();
          if (!operation.input().path("seekToBeginning").booleanValue(false)) {
            freshKeysByAssign.put(
                operation, assigned.stream().filter(key -> !own.contains(key)).toList());
          }
          ownByProcess.put(operation.process(), new HashSet<>(assigned));
        }
      }
    }

    /**
     * Returns the highest offset that a poll returned for each key, or a lower bound if its outcome
     * is unknown.
     */
    private static Map<String, Commit> commits(Operation poll) {
      Map<String, Commit> commits = new HashMap<>();
      if (poll.isOk()) {
        poll.output()
            .get("msgs")
            .forEachEntry((key, pairs) ->
                pairs
                    .valueStream()
                    .mapToLong(pair -> pair.get(0).asLong())
                    .max()
                    .ifPresent(offset -> commits.put(key, new Commit(poll, offset))));
      } else if (poll.outcome() == Outcome.INFO) {
        poll.input()
            .path("offsets")
            .forEachEntry((key, position) -> commits.put(key, new Commit(poll, position.asLong())));
      }
      return commits;
    }

    void check(CheckedPeriod period) {
      Map<String, Commit> latest = new HashMap<>();
      period.replay(
          poll ->
              commits(poll).forEach((key, commit) -> latest.merge(key, commit, Commit::orLater)),
          assign -> check(period, assign, latest));
    }

    private void check(CheckedPeriod period, Operation assign, Map<String, Commit> latest) {
      JsonNode committed = assign.output().path("committed");
      JsonNode reported = committed.isObject() ? committed : assign.output().get("offsets");
      List<String> held =
          freshKeysByAssign.get(assign).stream().filter(latest::containsKey).toList();
      List<String> ignored =
          held.stream()
              .filter(
                  key -> reported.path(key).asLong(0) < lowestOffset(key, assign, latest.get(key)))
              .toList();
      if (!held.isEmpty()) {
        found.checked();
      }
      if (!ignored.isEmpty()) {
        String key = ignored.getFirst();
        Commit commit = latest.get(key);
        long lowest = lowestOffset(key, assign, commit);
        String later = lowest == commit.offset ? "" : ", and no later commit was below " + lowest;
        String lack =
            PlainText.format(
                "returned committed offset %d for key %s, although %s had acknowledged a commit of offset %d at %s%s",
                reported.path(key).asLong(0),
                key,
                commit.poll.node(),
                commit.offset,
                commit.poll.ended(),
                later);
        List<Operation> polls = ignored.stream().map(each -> latest.get(each).poll).toList();
        found.add(period.side(), assign, lack, polls, Subject.ofKey(Json.text(key)));
      }
    }

    /**
     * Returns the lowest valid committed offset for an {@code assign} operation that must reflect
     * the given commit.
     */
    private long lowestOffset(String key, Operation assign, Commit latest) {
      return byKey.get(key).stream()
          .filter(commit -> commit.poll.invokedNanos() <= assign.completedNanos())
          .filter(commit -> commit.doneNanos() >= latest.poll.invokedNanos())
          .mapToLong(Commit::offset)
          .reduce(latest.offset, Math::min);
    }
  }
}
