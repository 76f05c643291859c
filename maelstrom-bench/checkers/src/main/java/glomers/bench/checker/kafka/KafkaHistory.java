package glomers.bench.checker.kafka;

import glomers.bench.checker.AnomalyList;
import glomers.bench.checker.NullLists;
import glomers.bench.checker.kafka.KeyLog.Assignment;
import glomers.bench.checker.kafka.KeyLog.Batch;
import glomers.bench.checker.kafka.KeyLog.Position;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;

/**
 * A history of the kafka workload, split by key.
 *
 * <p>It recognizes these operations:
 *
 * <ul>
 *   <li>{@code send} of {@code {"key":"3","msg":5}}, which returns {@code {"offset":7}};
 *   <li>{@code poll} of {@code {"offsets":{"3":8}}}, which returns {@code {"msgs":{"3":[[8,6]]}}};
 *   <li>{@code assign} of {@code {"keys":["3"],"seekToBeginning":false}}, which returns the
 *       positions to poll from, {@code {"offsets":{"3":8}}}, and the {@code committed} offsets if
 *       the client does not start at them.
 * </ul>
 *
 * <p>Other operations, such as {@code crash}, are ignored. A history from another tool may lack the
 * positions; the rules that need them are then skipped.
 */
final class KafkaHistory {

  private final Map<String, KeyLog> logs = new LinkedHashMap<>();
  private final List<Operation> assigns = new ArrayList<>();

  /**
   * Each client's previous batch for each key. An entry is kept only while the client continues to
   * read from the end of that batch.
   */
  private final Map<Integer, Map<String, Batch>> lastBatches = new HashMap<>();

  /**
   * Splits a history into one log per key.
   *
   * @param anomalies receives a warning if a reply has null instead of a list
   * @throws IllegalArgumentException if the history sends the same message to a key twice
   */
  KafkaHistory(List<Operation> history, AnomalyList anomalies) {
    for (Operation operation : history) {
      if (operation.function().equals("send")) {
        send(operation);
      }
    }
    for (Operation operation : history) {
      switch (operation.function()) {
        case "poll" -> poll(operation, anomalies);
        case "assign" -> assign(operation);
        default -> {}
      }
    }
  }

  /** Returns the logs, in the order in which their keys first appear. */
  Collection<KeyLog> logs() {
    return logs.values();
  }

  private KeyLog log(String key) {
    return logs.computeIfAbsent(key, KeyLog::new);
  }

  private void send(Operation send) {
    log(send.input().required("key").asString())
        .send(
            send,
            send.input().required("msg"),
            send.isOk() ? Json.whole(send.output().path("offset")) : OptionalLong.empty());
  }

  private void poll(Operation poll, AnomalyList anomalies) {
    JsonNode positions = poll.input().path("offsets");
    if (poll.isOk() && poll.output().isNull()) {
      throw new IllegalArgumentException(
          "it omits the result of a poll. Maelstrom 0.2.3 writes the results of final polls only to history.txt, so analyze a run's folder that has this file");
    }
    JsonNode messages = poll.isOk() ? poll.output().required("msgs") : Json.nothing();
    for (Map.Entry<String, JsonNode> asked : positions.properties()) {
      KeyLog log = log(asked.getKey());
      if (poll.isOk()) {
        long next = asked.getValue().longValue(0);
        for (JsonNode pair : messages.path(asked.getKey())) {
          next = Math.max(next, pair.get(0).longValue() + 1);
        }
        // The final polls reread the whole log, so their positions do not measure lag.
        if (!poll.isFinal()) {
          log.positions.add(new Position(next, poll.invokedNanos()));
        }
      } else if (log.unansweredPoll.isEmpty()) {
        log.unansweredPoll = Optional.of(poll);
      }
    }
    Map<String, Batch> last =
        lastBatches.computeIfAbsent(poll.process(), process -> new HashMap<>());
    for (Map.Entry<String, JsonNode> answer : messages.properties()) {
      String key = answer.getKey();
      KeyLog log = log(key);
      if (answer.getValue().isNull()) {
        String field = PlainText.format("\"msgs\": {\"%s\": null}", key);
        NullLists.warn(anomalies, poll, field, "msgs[key] = [][2]int{}, not a nil slice");
      } else if (!answer.getValue().isEmpty()) {
        JsonNode position = positions.path(key);
        OptionalLong from =
            position.isMissingNode() ? OptionalLong.empty() : OptionalLong.of(position.longValue());
        last.put(key, log.poll(poll, from, answer.getValue(), Optional.ofNullable(last.get(key))));
      }
    }
  }

  private void assign(Operation assign) {
    if (!assign.isOk()) {
      return;
    }
    assigns.add(assign);
    boolean isAtBeginning = assign.input().path("seekToBeginning").booleanValue(false);
    JsonNode positions = assign.output().path("offsets");
    JsonNode committed = assign.output().path("committed");
    Collection<String> keys = keys(assign);
    if (isAtBeginning || positions.isObject()) {
      keys.forEach(this::log);
    }
    for (Map.Entry<String, JsonNode> position : positions.properties()) {
      String key = position.getKey();
      long reported = Math.max(position.getValue().longValue(0), committed.path(key).longValue(0));
      if (reported > 0) {
        log(key).assignments.add(new Assignment(assign, reported));
      }
    }
    lastBatches
        .getOrDefault(assign.process(), new HashMap<>())
        .entrySet()
        .removeIf(last -> {
          JsonNode position = positions.path(last.getKey());
          return isAtBeginning
              || !keys.contains(last.getKey())
              || !position.isMissingNode() && last.getValue().last() + 1 != position.longValue();
        });
  }

  /** Returns the keys that an {@code assign} operation assigns to its client. */
  private static Collection<String> keys(Operation assign) {
    JsonNode positions = assign.output().path("offsets");
    return positions.isMissingNode()
        ? assign.input().path("keys").valueStream().map(JsonNode::asString).toList()
        : positions.propertyNames();
  }

  /**
   * Returns whether Jepsen would skip comparing two sends of one client, because the client was
   * assigned only other keys in between. This checker still compares them, because an assignment
   * affects only polls.
   */
  boolean isForgotten(String key, Operation earlier, Operation later) {
    return assigns.stream()
        .anyMatch(assign ->
            assign.process() == later.process()
                && assign.index() > earlier.index()
                && assign.index() < later.index()
                && !keys(assign).contains(key));
  }
}
