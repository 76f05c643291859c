package glomers.bench.client;

import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A constraint on a value in a reply or a plan, with a description for error messages. */
public record ValueShape(String description, Predicate<JsonNode> isMet) {

  public static final ValueShape ANY = new ValueShape("any value", value -> true);

  public static final ValueShape NOT_NULL = new ValueShape("a value", value -> !value.isNull());
  public static final ValueShape INTEGER =
      new ValueShape(
          "a 64-bit integer", value -> value.isIntegralNumber() && value.canConvertToLong());

  /**
   * Returns the shape of a list whose elements have the given shape. As on Maelstrom, null is
   * accepted; the checkers report it separately.
   */
  public static ValueShape listOf(ValueShape element) {
    return new ValueShape(
        element == ANY ? "a list" : "a list in which each element is " + element.description,
        value -> value.isNull() || value.isArray() && element.isMetByAll(value));
  }

  /** Returns the shape of a list with exactly one element for each given shape. */
  public static ValueShape tuple(ValueShape... shapes) {
    return new ValueShape(
        Stream.of(shapes)
            .map(ValueShape::description)
            .collect(Collectors.joining(", ", "a list of ", "")),
        value ->
            value.isArray()
                && value.size() == shapes.length
                && IntStream.range(0, shapes.length)
                    .allMatch(i -> shapes[i].isMet.test(value.get(i))));
  }

  /** Returns the shape of an object with any keys, whose values have the given shape. */
  public static ValueShape mapTo(ValueShape element) {
    return new ValueShape(
        "an object in which each value is " + element.description,
        value -> value.isObject() && element.isMetByAll(value));
  }

  /** Returns the same constraint with another description. */
  public ValueShape describedAs(String other) {
    return new ValueShape(other, isMet);
  }

  private boolean isMetByAll(JsonNode values) {
    // Skip the scan of a long list if any value is allowed.
    return this == ANY || values.valueStream().allMatch(isMet);
  }
}
