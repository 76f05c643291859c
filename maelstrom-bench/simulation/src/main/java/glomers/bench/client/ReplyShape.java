package glomers.bench.client;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * The expected form of a reply's body. As on Maelstrom, every key must be present, and the only
 * additional keys may be {@code type}, {@code in_reply_to} and {@code msg_id}.
 */
public record ReplyShape(String type, Map<String, ValueShape> keys) {

  private static final Set<String> COMMON = Set.of("type", "in_reply_to", "msg_id");

  /** Returns why the reply does not have this shape, or empty if it does. */
  public Optional<String> flaw(ObjectNode answer) {
    String answered = answer.path("type").asString("");
    if (!type.equals(answered)) {
      return Optional.of("its type is '" + answered + "', not '" + type + "'");
    }
    for (String key : keys.keySet()) {
      if (!answer.has(key)) {
        return Optional.of("it lacks the key '" + key + "'");
      }
      if (!keys.get(key).isMet().test(answer.get(key))) {
        return Optional.of("the value of '" + key + "' is not " + keys.get(key).description());
      }
    }
    if (type.equals("init_ok")) {
      return Optional.empty(); // Maelstrom checks only the type of this reply
    }
    if (answer.has("msg_id") && !answer.get("msg_id").isIntegralNumber()) {
      return Optional.of("its msg_id is not an integer");
    }
    for (String key : answer.propertyNames()) {
      if (!COMMON.contains(key) && !keys.containsKey(key)) {
        return Optional.of("it has the unknown key '" + key + "'");
      }
    }
    return Optional.empty();
  }
}
