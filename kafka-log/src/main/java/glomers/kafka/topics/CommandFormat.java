package glomers.kafka.topics;

import glomers.core.json.Values;
import glomers.core.node.RequestId;
import glomers.kafka.topics.Command.AdmitVoter;
import glomers.kafka.topics.Command.CommitOffsets;
import glomers.kafka.topics.Command.NoOp;
import glomers.kafka.topics.Command.Publish;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes a {@link Command} as a JSON array, for messages, journals and archives.
 *
 * <pre>
 * ["send", key, message, client, msgId, fingerprint]
 * ["commit", {key: offset}, client, msgId, fingerprint]
 * ["admit", voter]
 * ["found", voter]
 * ["no-op"]
 * </pre>
 */
final class CommandFormat {

  private CommandFormat() {}

  static JsonNode write(Command command) {
    ArrayNode json = JsonNodeFactory.instance.arrayNode();
    return switch (command) {
      case Publish(RequestId id, String key, JsonNode message) ->
          writeId(id, json.add("send").add(key).add(message));
      case CommitOffsets(RequestId id, Map<String, Long> offsets) -> {
        ObjectNode object = json.add("commit").addObject();
        offsets.forEach((key, offset) -> object.set(key, Values.toNode(offset)));
        yield writeId(id, json);
      }
      case AdmitVoter(String voter, boolean isFounding) ->
          json.add(isFounding ? "found" : "admit").add(voter);
      case NoOp _ -> json.add("no-op");
    };
  }

  private static JsonNode writeId(RequestId id, ArrayNode json) {
    return json.add(id.client()).add(id.msgId()).add(id.fingerprint());
  }

  static Command read(JsonNode json) {
    String type = readString(json, 0);
    return switch (type) {
      case "send" -> new Publish(readId(json, 3), readString(json, 1), json.get(2));
      case "commit" -> {
        Map<String, Long> offsets = new LinkedHashMap<>();
        json.required(1)
            .asObject()
            .forEachEntry((key, offset) -> offsets.put(key, offset.longValue()));
        yield new CommitOffsets(readId(json, 2), offsets);
      }
      case "admit" -> AdmitVoter.joining(readString(json, 1));
      case "found" -> AdmitVoter.founding(readString(json, 1));
      case "no-op" -> new NoOp();
      default -> throw new IllegalArgumentException("unknown command: " + type);
    };
  }

  private static String readString(JsonNode json, int index) {
    if (!json.path(index).isString()) {
      throw new IllegalArgumentException("element " + index + " of a command must be a string");
    }
    return json.get(index).stringValue();
  }

  private static RequestId readId(JsonNode json, int start) {
    return new RequestId(
        readString(json, start),
        json.required(start + 1).longValue(),
        json.required(start + 2).longValue());
  }
}
