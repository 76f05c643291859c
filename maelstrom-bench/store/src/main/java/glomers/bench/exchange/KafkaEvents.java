package glomers.bench.exchange;

import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts {@code kafka} operations between the bench's form and Jepsen's. In Jepsen's form, {@code
 * [["send", "3", 5]]} completes as {@code [["send", "3", [7, 5]]]}, {@code [["poll"]]} completes as
 * {@code [["poll", {"3": [[8, 6]]}]]}, and {@code assign} takes a list of keys. Jepsen does not
 * record where a poll starts, so the bench adds {@code :offsets}. Values of other workloads are
 * unchanged.
 */
final class KafkaEvents {

  private KafkaEvents() {}

  static JsonNode input(JsonNode event) {
    JsonNode step = onlyStep(event);
    return switch (kind(event)) {
      case "send" -> {
        JsonNode message = step.path(2);
        // A completion's value is an offset and the message, whereas an invocation has only the
        // message.
        boolean isAnswer =
            !EventHistory.word(event, "type").equals("invoke") && message.size() == 2;
        yield Json.object()
            .put("key", Json.canonical(step.path(1)).asString())
            .set("msg", isAnswer ? message.get(1) : message);
      }
      case "poll" ->
          Json.object().set("offsets", event.has("offsets") ? event.get("offsets") : Json.object());
      case "assign" ->
          Json.object()
              .put("seekToBeginning", event.path("seek-to-beginning?").asBoolean(false))
              .set("keys", value(event));
      default -> value(event);
    };
  }

  static JsonNode output(JsonNode event) {
    JsonNode step = onlyStep(event);
    ObjectNode answer = Json.object();
    return switch (kind(event)) {
      case "send" -> {
        JsonNode offset = step.path(2).path(0);
        // A client that received no offset recorded only the message.
        yield Json.whole(offset).isPresent() ? answer.set("offset", offset) : answer;
      }
      case "poll" -> answer.set("msgs", step.size() > 1 ? step.get(1) : Json.object());
      case "assign" -> event.has("offsets") ? answer.set("offsets", event.get("offsets")) : answer;
      default -> value(event);
    };
  }

  /** Returns whether an event completes a poll, but omits what the poll returned. */
  static boolean lacksResult(JsonNode event) {
    return EventHistory.word(event, "type").equals("ok")
        && kind(event).equals("poll")
        && onlyStep(event).size() == 1;
  }

  private static JsonNode value(JsonNode event) {
    return event.has("value") ? event.get("value") : Json.nothing();
  }

  /** Returns an operation's micro-operation, if it has exactly one. */
  private static JsonNode onlyStep(JsonNode event) {
    JsonNode value = value(event);
    return value.isArray() && value.size() == 1 ? value.get(0) : Json.nothing();
  }

  private static String kind(JsonNode event) {
    String function = EventHistory.word(event, "f");
    boolean isLogs =
        switch (function) {
          case "assign" -> value(event).isArray();
          case "send", "poll" -> onlyStep(event).path(0).asString("").equals(function);
          default -> false;
        };
    return isLogs ? function : "";
  }

  /** Returns Jepsen's form of an operation's value, at its invocation or its completion. */
  static JsonNode value(Operation operation, boolean isEnd) {
    JsonNode input = operation.input();
    JsonNode output = isEnd && operation.isOk() ? operation.output() : Json.nothing();
    ArrayNode step = Json.array().add(operation.function());
    if (operation.function().equals("poll")) {
      return Json.array().add(output.has("msgs") ? step.add(output.get("msgs")) : step);
    }
    if (operation.function().equals("send") && input.has("key")) {
      JsonNode message = input.path("msg");
      boolean hasOffset = output.has("offset");
      step.add(input.get("key"));
      return Json.array()
          .add(step.add(hasOffset ? Json.array().add(output.get("offset")).add(message) : message));
    }
    return input.has("seekToBeginning")
        ? input.path("keys")
        : isEnd && operation.isOk() ? output : input;
  }
}
