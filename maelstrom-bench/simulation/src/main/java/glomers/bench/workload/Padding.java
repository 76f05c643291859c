package glomers.bench.workload;

import glomers.bench.json.Json;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Pads values in requests and strips the padding from replies. Nodes thus store and send values of
 * any size, while histories and checkers see the short values, which remain distinct. A value that
 * returns altered is left as it is, and matches no value that was sent.
 *
 * @param bytes the size of a padded value; 0 to disable padding
 */
public record Padding(int bytes) {

  /** How short a padded value can be: as long as the longest short one, and the mark behind it. */
  public static final int MIN_BYTES = 32;

  /** A short value as it is sent; null, which is none, stays null. */
  JsonNode padded(JsonNode value) {
    return bytes == 0 || value.isNull() ? value : Json.text(filled(value.toString()));
  }

  private String filled(String value) {
    return value + ":" + "x".repeat(Math.max(0, bytes - value.length() - 1));
  }

  /** An answer with all its values short again, however deep they stand. */
  JsonNode plain(JsonNode answer) {
    return bytes == 0 ? answer : withValues(answer, this::shortened);
  }

  private JsonNode shortened(JsonNode padded) {
    String text = padded.asString("");
    String value = text.substring(0, Math.max(0, text.lastIndexOf(':')));
    try {
      return padded.isString() && text.equals(filled(value)) ? Json.parse(value) : padded;
    } catch (JacksonException e) {
      return padded;
    }
  }

  /** A copy of a tree with other values in its lists and objects, however deep they stand. */
  public static JsonNode withValues(JsonNode json, UnaryOperator<JsonNode> change) {
    if (json.isArray()) {
      return Json.array().addAll(json.valueStream().map(one -> withValues(one, change)).toList());
    }
    if (json.isObject()) {
      ObjectNode copy = Json.object();
      json.forEachEntry((key, value) -> copy.set(key, withValues(value, change)));
      return copy;
    }
    return change.apply(json);
  }
}
