package glomers.bench.json;

import glomers.bench.text.PlainText;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.OptionalLong;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.core.util.JsonRecyclerPools;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.NumericNode;
import tools.jackson.databind.node.ObjectNode;

/** Builds, parses and writes JSON trees. */
public final class Json {

  private static final JsonNodeFactory FACTORY = new SharedNumbers();

  private static final Databind DATABIND = new Databind(factory(Escapes.NUMBERS).build(), FACTORY);

  /** Is there from when it is needed on. */
  private static final class ForPeople {
    static final Databind DATABIND = new Databind(factory(Escapes.PICTURES).build(), FACTORY);
  }

  private Json() {}

  /** Numbers from 0 on come time and again: each is one node, however many lists have it. */
  private static final class SharedNumbers extends JsonNodeFactory {
    private static final long serialVersionUID = 1;
    private final transient NumericNode[] shared = new NumericNode[1 << 16];

    @Override
    public NumericNode numberNode(int value) {
      if (value < 0 || value >= shared.length) {
        return super.numberNode(value);
      }
      NumericNode known = shared[value];
      if (known == null) {
        known = super.numberNode(value); // by several threads at once, perhaps
        shared[value] = known;
      }
      return known;
    }
  }

  /** Its buffers are each thread's own: threads that simulate at the same time share none. */
  private static JsonFactoryBuilder factory(Escapes escapes) {
    return JsonFactory.builder()
        .recyclerPool(JsonRecyclerPools.threadLocalPool())
        .rootValueSeparator("")
        .characterEscapes(escapes);
  }

  public static ObjectNode object() {
    return FACTORY.objectNode();
  }

  public static ArrayNode array() {
    return FACTORY.arrayNode(4); // most are short, and histories hold many of them
  }

  public static JsonNode nothing() {
    return NullNode.getInstance();
  }

  /** A number, as the node that reading it would give: trees of the same number are equal then. */
  public static JsonNode number(long value) {
    return value == (int) value ? FACTORY.numberNode((int) value) : FACTORY.numberNode(value);
  }

  /**
   * A whole number, written as 5 or 5.0; empty if a value is something else, or has more than 64
   * bits. A text is none, whatever it says.
   */
  public static OptionalLong whole(JsonNode value) {
    return value.isNumber() && value.canConvertToExactIntegral() && value.canConvertToLong()
        ? OptionalLong.of(value.longValue())
        : OptionalLong.empty();
  }

  /**
   * One form for all JSON texts that mean the same value, so that equal values are {@link
   * Object#equals}: whether a number was written as 1, as 1.0 or as 1e0.
   */
  public static JsonNode canonical(JsonNode value) {
    if (value.isArray()) {
      ArrayNode array = FACTORY.arrayNode(value.size());
      value.forEach(element -> array.add(canonical(element)));
      return array;
    }
    if (value.isObject()) {
      ObjectNode object = object();
      value
          .properties()
          .forEach(property -> object.set(property.getKey(), canonical(property.getValue())));
      return object;
    }
    if (!value.isNumber() || value.isInt()) {
      return value;
    }
    if (value.isLong()) {
      return number(value.longValue());
    }
    BigDecimal exact = value.decimalValue().stripTrailingZeros();
    boolean isSmallInteger = exact.scale() <= 0 && exact.precision() - exact.scale() <= 18;
    return isSmallInteger ? number(exact.longValueExact()) : decimal(exact);
  }

  public static JsonNode text(String value) {
    return FACTORY.stringNode(value);
  }

  /** A message's body of the given type, to which its other keys are to be added. */
  public static ObjectNode body(String type) {
    return object().put("type", type);
  }

  /** A request's: its number, which it gets when it is sent, comes first behind the type. */
  public static ObjectNode request(String type) {
    return body(type).put("msg_id", 0);
  }

  /**
   * Reads a value.
   *
   * @throws JacksonException if there is none
   */
  public static JsonNode parse(byte[] json) {
    return DATABIND.read(json);
  }

  /**
   * Reads a value.
   *
   * @throws JacksonException if there is none
   */
  public static JsonNode parse(String json) {
    return DATABIND.read(json);
  }

  /**
   * A tree as an object of plain Java.
   *
   * @throws JacksonException if it is none; {@link #flaw} says where
   */
  public static <T> T convert(JsonNode tree, Class<T> type) {
    return DATABIND.convert(tree, type);
  }

  /** What is wrong with a text that cannot be read, for people. */
  public static String flaw(JacksonException e) {
    return e instanceof StreamConstraintsException
        ? "values are nested more than 500 levels deep, or a number has more than 1,000 digits"
        : "not JSON: " + e.getOriginalMessage();
  }

  /** Where a tree has something that could not be converted, for people. */
  public static String flaw(JacksonException e, JsonNode tree) {
    StringBuilder place = new StringBuilder();
    JsonNode value = tree;
    for (JacksonException.Reference step : e.getPath()) {
      String name = step.getPropertyName();
      value = name == null ? value.path(step.getIndex()) : value.path(name);
      place.append(
          name == null ? "[" + step.getIndex() + "]" : place.isEmpty() ? name : "." + name);
    }
    return (place.isEmpty() ? "the value" : place)
        + (value.isMissingNode() ? " is missing" : " must not be " + value);
  }

  /** A value of plain Java as a tree. */
  public static JsonNode value(Object value) {
    return value == null ? nothing() : DATABIND.tree(value);
  }

  /** An object of plain Java as a tree. */
  public static ObjectNode tree(Map<String, ?> map) {
    return (ObjectNode) DATABIND.tree(map);
  }

  public static JsonNode tree(Object value) {
    return DATABIND.tree(value);
  }

  /** A decimal number, written out and exact. */
  public static JsonNode decimal(BigDecimal value) {
    return FACTORY.numberNode(value);
  }

  /** Writes a value on one line. */
  public static byte[] bytes(Object value) {
    return DATABIND.bytes(value);
  }

  /** Writes a value on one line, with escapes for halves of characters, which no file can hold. */
  public static String line(Object value) {
    return new String(bytes(value), StandardCharsets.UTF_8);
  }

  /** Writes a value whose texts people are going to see: as {@link PlainText} shows them. */
  public static String shown(Object value) {
    return new String(ForPeople.DATABIND.bytes(value), StandardCharsets.UTF_8);
  }

  /** JSON that somebody else wrote: as it is, or if it cannot be shown so, as we write it. */
  public static String escaped(String json) {
    return PlainText.isPlain(json) ? json : line(parse(json));
  }

  /** Writes a value for people, on several lines. */
  public static String pretty(Object value) {
    return DATABIND.pretty(value);
  }
}
