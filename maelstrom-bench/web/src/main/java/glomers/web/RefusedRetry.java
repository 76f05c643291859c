package glomers.web;

import glomers.bench.history.Operation;
import glomers.bench.json.JsonSummary;
import glomers.bench.network.TracedMessage;
import glomers.bench.recording.RunRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request that a node repeats unchanged after error replies, while its client waits in vain. A
 * loop that pauses between its attempts stays within every budget of work, and a run with an
 * unanswered client is valid, so the live cluster would otherwise look healthy.
 */
record RefusedRetry(Operation operation, TracedMessage request, int errorCode) {

  private static final int MIN_ATTEMPTS = 3;

  static Optional<RefusedRetry> find(RunRecord record) {
    return record.history().stream()
        .filter(operation -> operation.outcome() == Operation.Outcome.INFO)
        .findFirst()
        .flatMap(operation -> during(operation, record.messages()));
  }

  private static Optional<RefusedRetry> during(Operation operation, List<TracedMessage> messages) {
    Map<JsonNode, TracedMessage> requestsById = new HashMap<>();
    Map<String, Integer> refusals = new HashMap<>();
    for (TracedMessage message : messages) {
      if (message.isCopy()
          || message.sentNanos() < operation.invokedNanos()
          || message.sentNanos() > operation.completedNanos()) {
        continue;
      }
      JsonNode body = JsonSummary.body(message.json());
      if (message.sender().equals(operation.node()) && body.has("msg_id")) {
        requestsById.put(body.path("msg_id"), message);
      } else if (message.dest().equals(operation.node())
          && body.path("type").asString("").equals("error")
          && requestsById.remove(body.path("in_reply_to")) instanceof TracedMessage request
          && refusals.merge(request.dest() + payload(request), 1, Integer::sum) == MIN_ATTEMPTS) {
        return Optional.of(new RefusedRetry(operation, request, body.path("code").asInt(0)));
      }
    }
    return Optional.empty();
  }

  private static JsonNode payload(TracedMessage request) {
    ObjectNode body = (ObjectNode) JsonSummary.body(request.json());
    body.remove("msg_id");
    return body;
  }

  String sentence() {
    return String.format(
        Locale.ROOT,
        "%s never completes a client's %s: it keeps sending the same %s to %s, which replies with error %d.",
        operation.node(),
        operation.function(),
        payload(request).path("type").asString("request"),
        request.dest(),
        errorCode);
  }
}
