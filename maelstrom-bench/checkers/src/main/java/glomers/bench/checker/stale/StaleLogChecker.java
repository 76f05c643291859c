package glomers.bench.checker.stale;

import glomers.bench.checker.Checker;
import glomers.bench.checker.Subject;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.stale.Freshness.CheckedPeriod;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.json.Json;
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
   * A poll gets something of each key of which it has to know a message at or beyond the position
   * that it asks from.
   *
   * <p>Which messages it gets is for others to judge: a poll may bring as few as it likes, and one
   * that leaves out a message between others is a skip. It may even be full before a key's turn
   * comes, and how soon there are as many polls as it takes is the client's affair. So while polls
   * bring messages of other keys, what is asked for is fairness. A key is passed over when others
   * bring what was sent only after the message that it lacks had been acknowledged. Whoever brings
   * the oldest first never does that, and whoever gives each key its turn no more often than there
   * are other keys. It counts when it has happened as often as there are keys, the client having
   * asked from the same position for as long as it has to wait at first once again.
   */
  private static final class Polls {
    private final CheckedPeriod period;
    private final Map<Message, Long> sentNanos;
    private final StaleReads found;

    /** By key, the one with the highest offset among the sends that polls have to know of. */
    private final Map<String, Operation> highest = new HashMap<>();

    /** By process and key. */
    private final Map<Integer, Map<String, Wish>> unfulfilled = new HashMap<>();

    /**
     * A client has been asking from a position without an answer.
     *
     * @param lacked a message that it lacks
     * @param passedOver how often others had their turn
     */
    private record Wish(long position, long sinceNanos, Operation lacked, int passedOver) {
      Wish after(long latestSentNanos) {
        boolean isPassedOver = latestSentNanos > lacked.completedNanos();
        return new Wish(position, sinceNanos, lacked, passedOver + (isPassedOver ? 1 : 0));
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
      JsonNode brought = poll.output().get("msgs");
      boolean isEmpty = brought.valueStream().allMatch(JsonNode::isEmpty);
      long latestSentNanos = latestSentNanos(brought);
      Map<String, Wish> before = unfulfilled.getOrDefault(poll.process(), Map.of());
      Map<String, Wish> wishes = new HashMap<>();
      List<Operation> lacked = new ArrayList<>();
      boolean isHeld = false;
      for (String key : positions.propertyNames()) {
        long position = positions.get(key).asLong();
        Operation send = highest.get(key);
        boolean isDue = send != null && offset(send) >= position;
        isHeld |= isDue;
        if (isDue && brought.path(key).isEmpty()) {
          Wish wish =
              Optional.ofNullable(before.get(key))
                  .filter(known -> known.position == position)
                  .orElse(new Wish(position, poll.invokedNanos(), send, 0))
                  .after(latestSentNanos);
          wishes.put(key, wish);
          boolean hasWaited = poll.invokedNanos() - wish.sinceNanos >= period.maxStaleNanos();
          if (isEmpty || hasWaited && wish.passedOver >= positions.size()) {
            lacked.add(send);
          }
        }
      }
      unfulfilled.put(poll.process(), wishes);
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
            "returned nothing from offset %d of key %s; message %s had offset %d (%s, %s)"
                .formatted(position, keys, message, offset(send), send.node(), send.ended());
        found.add(
            period.side(), poll, lack, lacked, Subject.ofVersion(Json.text(key(send)), message));
      }
    }

    /** When the youngest of these messages was sent, as far as that is known. */
    private long latestSentNanos(JsonNode brought) {
      long latest = Long.MIN_VALUE;
      for (Map.Entry<String, JsonNode> ofKey : brought.properties()) {
        for (JsonNode message : ofKey.getValue()) {
          Message sent = new Message(ofKey.getKey(), message.get(1));
          latest = Math.max(latest, sentNanos.getOrDefault(sent, Long.MIN_VALUE));
        }
      }
      return latest;
    }
  }

  /**
   * A client that is assigned a key for which it has no position of its own is told no lower
   * committed offset than it has to know of.
   *
   * <p>Which that is depends on what a node does with a commit that is lower than the one before:
   * keep the higher one, or, as Kafka does, the later one. Both are right. So a client may start at
   * the offset of each commit after which no other was begun that it has to know of, and anywhere
   * above the lowest of these. A poll that brought messages is a commit of the highest offsets that
   * it brought. One of unknown outcome may have committed any offset from its position on, at any
   * time.
   */
  private static final class Commits {
    private final StaleReads found;
    private final Map<String, List<Commit>> byKey = new HashMap<>();

    /** The keys for which a client has no position of its own when it is assigned them. */
    private final Map<Operation, List<String>> freshKeysByAssign = new HashMap<>();

    /**
     * An offset that may have been committed.
     *
     * @param offset the offset, or the lowest that it may be
     */
    private record Commit(Operation poll, long offset) {
      /** When it was acknowledged; the end of time if it never was. */
      long doneNanos() {
        return poll.isOk() ? poll.completedNanos() : Long.MAX_VALUE;
      }

      Commit orLater(Commit other) {
        return other.poll.invokedNanos() > poll.invokedNanos() ? other : this;
      }
    }

    Commits(List<Operation> history, StaleReads found) {
      this.found = found;
      // A client keeps its positions from one assign to the next, and adds those that it polls.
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

    /** The highest offset of each key that a poll brought, or the lowest that it may have. */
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
      JsonNode told = committed.isObject() ? committed : assign.output().get("offsets");
      List<String> held =
          freshKeysByAssign.get(assign).stream().filter(latest::containsKey).toList();
      List<String> ignored =
          held.stream()
              .filter(key -> told.path(key).asLong(0) < lowestOffset(key, assign, latest.get(key)))
              .toList();
      if (!held.isEmpty()) {
        found.checked();
      }
      if (!ignored.isEmpty()) {
        String key = ignored.getFirst();
        Commit commit = latest.get(key);
        long lowest = lowestOffset(key, assign, commit);
        String when = commit.poll.node() + ", " + commit.poll.ended();
        String later = lowest == commit.offset ? "" : " and nothing below " + lowest + " later";
        String lack =
            "returned offset %d as committed for key %s; %d had been committed (%s)%s"
                .formatted(told.path(key).asLong(0), key, commit.offset, when, later);
        List<Operation> polls = ignored.stream().map(each -> latest.get(each).poll).toList();
        found.add(period.side(), assign, lack, polls, Subject.ofKey(Json.text(key)));
      }
    }

    /** The lowest offset that may be the committed one, when the latest commit has to be known. */
    private long lowestOffset(String key, Operation assign, Commit latest) {
      return byKey.get(key).stream()
          .filter(commit -> commit.poll.invokedNanos() <= assign.completedNanos())
          .filter(commit -> commit.doneNanos() >= latest.poll.invokedNanos())
          .mapToLong(Commit::offset)
          .reduce(latest.offset, Math::min);
    }
  }
}
