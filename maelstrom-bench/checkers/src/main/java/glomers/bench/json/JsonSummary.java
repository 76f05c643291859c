package glomers.bench.json;

import glomers.bench.text.PlainText;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Abbreviates JSON of any origin and size for display. */
public final class JsonSummary {

  private static final int MAX_CHARS = 24;
  private static final int MAX_ELEMENTS = 6;
  private static final int MAX_FIELDS = 3;

  /**
   * Matches strings that need no quotes, because they cannot be mistaken for a number, a keyword or
   * several values.
   */
  private static final Pattern WORD =
      Pattern.compile("(?!(true|false|null|-?\\d+([.]\\d+)?(e[+-]?\\d+)?)$)[^\\s\"=,\\[\\]{}]+");

  private JsonSummary() {}

  /** Returns a string without its quotes, and any other value as JSON. */
  public static String bare(JsonNode json) {
    return json.isString() ? json.stringValue() : json.toString();
  }

  /** Formats a key without quotes, truncating it if it is long. */
  public static String name(JsonNode key) {
    return cut(bare(key));
  }

  /**
   * Abbreviates a value, for example as {@code 7}, {@code [3 9]} or {@code 24 elements}. A string
   * is quoted only if it would otherwise be ambiguous.
   */
  public static String brief(JsonNode json) {
    if (json.isArray() && json.size() > MAX_ELEMENTS) {
      return json.size() + " elements";
    }
    if (json.isArray()) {
      return cut("[" + list(json) + "]");
    }
    if (json.isObject()) {
      String more = json.size() > MAX_FIELDS ? " …" : "";
      return cut("{" + fields(json.properties().stream()) + more + "}");
    }
    if (json.isIntegralNumber() || json.isBoolean()) {
      return cut(json.asString()); // much faster than toString, and a report formats every message
    }
    return cut(WORD.matcher(bare(json)).matches() ? bare(json) : json.toString());
  }

  public static String list(JsonNode json) {
    return json.valueStream().map(JsonSummary::brief).collect(Collectors.joining(" "));
  }

  private static String fields(Stream<Map.Entry<String, JsonNode>> fields) {
    return fields
        .limit(MAX_FIELDS)
        .map(field -> field.getKey() + "=" + brief(field.getValue()))
        .collect(Collectors.joining(" "));
  }

  public static String type(JsonNode body) {
    return cut(body.path("type").asString("?"));
  }

  /** Returns the body of a message, or an empty object if the message is not valid JSON. */
  public static JsonNode body(String message) {
    try {
      return Json.parse(message).path("body");
    } catch (JacksonException e) {
      return Json.object();
    }
  }

  public static String cut(String text) {
    return PlainText.cut(text, MAX_CHARS);
  }
}
