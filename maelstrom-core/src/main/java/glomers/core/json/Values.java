package glomers.core.json;

import java.math.BigDecimal;
import java.util.Map;
import java.util.OptionalLong;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Helper methods that generated {@link BodyCodec}s use to read and write JSON values. Each read
 * method expects the parser at the value's first token, and leaves it at the value's last token.
 */
public final class Values {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** A cache of small non-negative integers. They are common, so all trees share their nodes. */
  private static final JsonNode[] SMALL_NUMBERS = new JsonNode[1 << 16];

  /** Kept small to save memory: most arrays are short, and a history holds many of them. */
  private static final int INITIAL_ARRAY_CAPACITY = 4;

  private Values() {}

  /** Returns the exception that a codec throws when its input does not have the expected shape. */
  public static StreamReadException irregular(JsonParser in) {
    return new StreamReadException(in, "the JSON does not have the expected shape");
  }

  private static void expect(JsonToken token, JsonParser in) {
    if (!in.hasToken(token)) {
      throw irregular(in);
    }
  }

  /** Checks that the current token starts an array. */
  public static void beginArray(JsonParser in) {
    expect(JsonToken.START_ARRAY, in);
  }

  /** Advances to the next token and checks that it ends the array. */
  public static void endArray(JsonParser in) {
    in.nextToken();
    expect(JsonToken.END_ARRAY, in);
  }

  /** Checks that the current token starts an object. */
  public static void beginObject(JsonParser in) {
    expect(JsonToken.START_OBJECT, in);
  }

  /** Reads a 64-bit integer. */
  public static long readLong(JsonParser in) {
    expect(JsonToken.VALUE_NUMBER_INT, in);
    return in.getLongValue();
  }

  /** Writes an integer, or JSON null if the value is null. */
  public static void writeLong(Long value, JsonGenerator out) {
    if (value == null) {
      out.writeNull();
    } else {
      out.writeNumber(value.longValue());
    }
  }

  /** Writes an integer. */
  public static void writeLong(long value, JsonGenerator out) {
    out.writeNumber(value);
  }

  /** Reads a 32-bit integer. */
  public static int readInt(JsonParser in) {
    expect(JsonToken.VALUE_NUMBER_INT, in);
    return in.getIntValue();
  }

  /** Writes an integer, or JSON null if the value is null. */
  public static void writeInt(Integer value, JsonGenerator out) {
    if (value == null) {
      out.writeNull();
    } else {
      out.writeNumber(value.intValue());
    }
  }

  /** Writes an integer. */
  public static void writeInt(int value, JsonGenerator out) {
    out.writeNumber(value);
  }

  /** Reads a boolean. */
  public static boolean readBoolean(JsonParser in) {
    return in.getBooleanValue(); // throws if the token is not a boolean
  }

  /** Writes a boolean, or JSON null if the value is null. */
  public static void writeBoolean(Boolean value, JsonGenerator out) {
    if (value == null) {
      out.writeNull();
    } else {
      out.writeBoolean(value);
    }
  }

  /** Reads a string. */
  public static String readString(JsonParser in) {
    expect(JsonToken.VALUE_STRING, in);
    return in.getString();
  }

  /** Reads a string, treating JSON null as the empty string. */
  public static String readStringOrNull(JsonParser in) {
    return in.hasToken(JsonToken.VALUE_NULL) ? "" : readString(in);
  }

  /** Writes a string, or JSON null if the value is null. */
  public static void writeString(String value, JsonGenerator out) {
    out.writeString(value);
  }

  /** Reads an optional integer, treating JSON null as empty. */
  public static OptionalLong readOptionalLong(JsonParser in) {
    return in.hasToken(JsonToken.VALUE_NULL) ? OptionalLong.empty() : OptionalLong.of(readLong(in));
  }

  /** Writes an optional integer, or JSON null if it is empty. */
  public static void writeOptionalLong(OptionalLong value, JsonGenerator out) {
    if (value != null && value.isPresent()) {
      out.writeNumber(value.getAsLong());
    } else {
      out.writeNull();
    }
  }

  /**
   * Returns the string that represents a constant of an enum. As in Jackson, that is its label, the
   * result of {@code toString}. If an earlier constant has the same label, it is the constant's
   * name, followed by as many {@code #} as make it differ from every label.
   */
  public static String nameOf(Enum<?> value, Enum<?>[] constants) {
    String label = value.toString();
    if (label != null && indexOfLabel(label, constants) == value.ordinal()) {
      return label;
    }
    String name = value.name();
    while (indexOfLabel(name, constants) >= 0) {
      name += "#";
    }
    return name;
  }

  /** Reads the result of {@link #nameOf}, or a constant's name as earlier releases stored it. */
  public static <E extends Enum<E>> E readConstant(JsonParser in, E[] constants) {
    String text = readString(in);
    int labeled = indexOfLabel(text, constants);
    if (labeled >= 0) {
      return constants[labeled];
    }
    for (E constant : constants) {
      if (text.equals(constant.name()) || text.equals(nameOf(constant, constants))) {
        return constant;
      }
    }
    throw irregular(in);
  }

  private static int indexOfLabel(String label, Enum<?>[] constants) {
    for (Enum<?> constant : constants) {
      if (label.equals(constant.toString())) {
        return constant.ordinal();
      }
    }
    return -1;
  }

  /** Reads any JSON value as a tree. */
  public static JsonNode readNode(JsonParser in) {
    return switch (in.currentToken()) {
      case START_OBJECT -> {
        ObjectNode object = NODES.objectNode();
        for (String key = in.nextName(); key != null; key = in.nextName()) {
          in.nextToken();
          object.set(key, readNode(in));
        }
        yield object;
      }
      case START_ARRAY -> {
        ArrayNode array = NODES.arrayNode(INITIAL_ARRAY_CAPACITY);
        while (in.nextToken() != JsonToken.END_ARRAY) {
          array.add(readNode(in));
        }
        yield array;
      }
      case VALUE_STRING -> NODES.stringNode(in.getString());
      case VALUE_NUMBER_INT ->
          switch (in.getNumberType()) {
            case INT -> number(in.getIntValue());
            case LONG -> NODES.numberNode(in.getLongValue());
            default -> NODES.numberNode(in.getBigIntegerValue());
          };
      case VALUE_NUMBER_FLOAT -> decimal(in.getDecimalValue(), in);
      case VALUE_TRUE -> NODES.booleanNode(true);
      case VALUE_FALSE -> NODES.booleanNode(false);
      case VALUE_NULL -> NODES.nullNode();
      default -> throw irregular(in);
    };
  }

  /**
   * Converts a number that has a decimal point or an exponent. The result survives a round trip:
   * another node that parses its serialized form gets an equal value.
   */
  private static JsonNode decimal(BigDecimal value, JsonParser in) {
    if (value.signum() == 0 && in.getString().startsWith("-")) {
      return NODES.numberNode(-0.0); // BigDecimal cannot represent negative zero
    }
    // Keep a decimal place, or 1e0 would be written as 1 and read back as an integer.
    return NODES.numberNode(value.scale() == 0 ? value.setScale(1) : value);
  }

  /**
   * Converts an integer to the same kind of {@code JsonNode} that {@link #readNode} produces, so
   * that it equals the value that a receiver parses.
   */
  public static JsonNode toNode(long value) {
    return value == (int) value ? number((int) value) : NODES.numberNode(value);
  }

  private static JsonNode number(int value) {
    if (value < 0 || value >= SMALL_NUMBERS.length) {
      return NODES.numberNode(value);
    }
    JsonNode cached = SMALL_NUMBERS[value];
    if (cached == null) {
      cached = NODES.numberNode(value); // a race is harmless: these nodes are immutable
      SMALL_NUMBERS[value] = cached;
    }
    return cached;
  }

  /** Writes any JSON value. */
  public static void writeNode(JsonNode value, JsonGenerator out) {
    if (value == null) {
      out.writeNull();
      return;
    }
    switch (value.getNodeType()) {
      case OBJECT -> {
        out.writeStartObject();
        for (Map.Entry<String, JsonNode> property : value.properties()) {
          out.writeName(property.getKey());
          writeNode(property.getValue(), out);
        }
        out.writeEndObject();
      }
      case ARRAY -> {
        out.writeStartArray();
        for (JsonNode element : value) {
          writeNode(element, out);
        }
        out.writeEndArray();
      }
      case STRING -> out.writeString(value.stringValue());
      case NUMBER -> writeNumber(value, out);
      case BOOLEAN -> out.writeBoolean(value.booleanValue());
      case NULL, MISSING -> out.writeNull();
      // The parser never produces these node types; they occur only in trees built by code.
      case BINARY, POJO -> out.writePOJO(value);
    }
  }

  private static void writeNumber(JsonNode value, JsonGenerator out) {
    switch (value.numberType()) {
      case INT -> out.writeNumber(value.intValue());
      case LONG -> out.writeNumber(value.longValue());
      case BIG_INTEGER -> out.writeNumber(value.bigIntegerValue());
      case FLOAT -> out.writeNumber(value.floatValue());
      case DOUBLE -> out.writeNumber(value.doubleValue());
      case BIG_DECIMAL -> out.writeNumber(value.decimalValue());
    }
  }
}
