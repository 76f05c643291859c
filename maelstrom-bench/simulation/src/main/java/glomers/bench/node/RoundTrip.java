package glomers.bench.node;

import glomers.bench.json.Json;
import glomers.core.json.Values;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Changes a message as Maelstrom does, which parses each message and writes it again. An ordinary
 * message changes only in its layout, so it is copied without building a tree.
 *
 * <p>These are the effects:
 *
 * <ul>
 *   <li>A field that appears twice, at any depth, arrives once, with its last value.
 *   <li>Spaces between tokens are removed, and the order becomes {@code id}, {@code src}, {@code
 *       dest}, {@code body}.
 *   <li>A decimal becomes the nearest 64-bit float: {@code 1e2}, {@code 1.50} and {@code
 *       0.12345678901234567890} arrive as {@code 100.0}, {@code 1.5} and {@code
 *       0.12345678901234568}.
 *   <li>{@code -0} arrives as {@code 0}, and {@code 1e400} as {@code "Infinity"}.
 *   <li>An unnecessary escape, such as that of a slash or a less-than sign, becomes its character.
 *   <li>A byte that is not UTF-8 becomes the replacement character, U+FFFD.
 * </ul>
 *
 * <p>Maelstrom also reorders the fields of an object that has more than eight, and replaces an
 * unpaired surrogate with {@code ?}. The bench does neither. Decimals change in the same way in the
 * simulator for Java, and in the requests of a {@code ScriptedCluster}.
 */
public final class RoundTrip {

  /** A message's receiver applies its own limit to the length of a number. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder().maxNumberLength(Integer.MAX_VALUE).build())
          .build();

  private RoundTrip() {}

  /**
   * Returns a message that {@code maelstrom-core} has encoded, as its receiver gets it. Only a
   * decimal can change its value, so a message without one is not parsed.
   */
  public static byte[] ofEncoded(byte[] message) {
    if (!hasDecimal(message)) {
      return message;
    }
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), message)) {
      parser.nextToken();
      return rewritten(parser);
    }
  }

  /** Returns whether JSON contains a number with a decimal point or an exponent. */
  private static boolean hasDecimal(byte[] json) {
    for (int i = 1; i < json.length; i++) {
      byte next = json[i];
      if (next == '"') {
        for (i++; i < json.length && json[i] != '"'; i++) {
          i += json[i] == '\\' ? 1 : 0;
        }
      } else if ((next == '.' || next == 'e' || next == 'E') && Character.isDigit(json[i - 1])) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a line is printable ASCII, without escapes that Maelstrom would resolve. */
  static boolean hasPlainText(byte[] line) {
    for (int i = 0; i < line.length; i++) {
      if (line[i] < ' '
          || line[i] == '\\' && i + 1 < line.length && (line[i + 1] == 'u' || line[i + 1] == '/')) {
        return false;
      }
    }
    return true;
  }

  /** Replaces the bytes that are not UTF-8 with the replacement character. */
  static byte[] withValidCharacters(byte[] line) {
    return new String(line, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Skips the current value, and returns whether Maelstrom would keep all its fields and numbers.
   */
  static boolean keepsValue(JsonParser parser) {
    JsonToken token = parser.currentToken();
    boolean isKept = true;
    if (token == JsonToken.START_OBJECT) {
      Set<String> keys = new HashSet<>();
      for (String key = parser.nextName(); key != null; key = parser.nextName()) {
        parser.nextToken();
        isKept &= keepsValue(parser) && keys.add(key);
      }
    } else if (token == JsonToken.START_ARRAY) {
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        isKept &= keepsValue(parser);
      }
    } else if (token == JsonToken.VALUE_NUMBER_INT) {
      isKept = parser.getStringLength() != 2 || parser.getIntValue() != 0; // -0 becomes 0
    } else if (token == JsonToken.VALUE_NUMBER_FLOAT) {
      isKept = parser.getString().equals(Double.toString(Double.parseDouble(parser.getString())));
    }
    return isKept;
  }

  /**
   * Returns a message whose body is a part of a line, without the spaces between its tokens. The
   * names of nodes, clients and services need no escapes.
   */
  static byte[] copied(String src, String dest, byte[] line, int bodyStart, int bodyEnd) {
    byte[] head =
        ("{\"src\":\"" + src + "\",\"dest\":\"" + dest + "\",\"body\":")
            .getBytes(StandardCharsets.UTF_8);
    byte[] json = Arrays.copyOf(head, head.length + bodyEnd - bodyStart + 1);
    int length = head.length;
    boolean isInString = false;
    for (int i = bodyStart; i < bodyEnd; i++) {
      byte next = line[i];
      if (next != ' ' || isInString) {
        json[length++] = next;
      }
      if (next == '"') {
        isInString = !isInString;
      } else if (next == '\\') {
        json[length++] = line[++i];
      }
    }
    json[length++] = '}';
    return length == json.length ? json : Arrays.copyOf(json, length);
  }

  /**
   * Parses the message at the parser's position, and writes its sender, receiver and body again.
   */
  static byte[] rewritten(JsonParser parser) {
    JsonNode message = value(parser);
    ObjectNode plain = Json.object();
    plain.set("src", message.get("src"));
    plain.set("dest", message.get("dest"));
    plain.set("body", message.path("body").isObject() ? message.get("body") : Json.object());
    return Json.bytes(plain);
  }

  private static JsonNode value(JsonParser parser) {
    return switch (parser.currentToken()) {
      case START_OBJECT -> {
        ObjectNode object = Json.object();
        for (String key = parser.nextName(); key != null; key = parser.nextName()) {
          parser.nextToken();
          object.set(key, value(parser));
        }
        yield object;
      }
      case START_ARRAY -> {
        ArrayNode array = Json.array();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          array.add(value(parser));
        }
        yield array;
      }
      case VALUE_NUMBER_FLOAT ->
          JsonNodeFactory.instance.numberNode(Double.parseDouble(parser.getString()));
      default -> Values.readNode(parser);
    };
  }
}
