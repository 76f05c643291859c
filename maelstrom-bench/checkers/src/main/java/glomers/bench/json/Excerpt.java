package glomers.bench.json;

import glomers.bench.text.PlainText;
import tools.jackson.databind.JsonNode;

/**
 * Shortens a long value to an excerpt around a given position or around its first difference from
 * another value.
 */
public final class Excerpt {

  private static final int MAX_ELEMENTS = 6;
  private static final int ELEMENTS_BEFORE = 2;
  private static final int MAX_CHARS = 40;
  private static final int CHARS_BEFORE = 12;

  private Excerpt() {}

  /** Formats a value, keeping the end of a long list or the beginning of any other long value. */
  public static String of(JsonNode value) {
    return around(value, value.size());
  }

  /** Formats a value like {@link #of}, but keeps the elements of a list around an index. */
  public static String around(JsonNode value, int index) {
    if (!value.isArray()) {
      return PlainText.cut(value.toString(), MAX_CHARS);
    }
    int first = Math.max(0, Math.min(index - ELEMENTS_BEFORE, value.size() - MAX_ELEMENTS));
    String elements =
        PlainText.join(
            value
                .valueStream()
                .skip(first)
                .limit(MAX_ELEMENTS)
                .map(element -> JsonSummary.cut(element.toString())),
            ",");
    return (first > 0 ? "[…," : "[")
        + elements
        + (first + MAX_ELEMENTS < value.size() ? ",…]" : "]");
  }

  /** Formats a value, keeping the part where it first differs from another value. */
  public static String differing(JsonNode value, JsonNode other) {
    if (isListOfNumbers(value) && isListOfNumbers(other)) {
      return around(value, commonLength(value, other));
    }
    String text = value.toString();
    String otherText = other.toString();
    if (text.length() <= MAX_CHARS) {
      return text;
    }
    int limit = Math.min(text.length(), otherText.length());
    int common = 0;
    while (common < limit && text.charAt(common) == otherText.charAt(common)) {
      common++;
    }
    int first = Math.max(0, common - CHARS_BEFORE);
    if (Character.isLowSurrogate(text.charAt(first))) {
      first--;
    }
    return PlainText.cut((first > 0 ? "…" : "") + text.substring(first), MAX_CHARS);
  }

  /** Returns the length of the common prefix of two lists. */
  private static int commonLength(JsonNode list, JsonNode other) {
    int common = 0;
    while (common < list.size() && list.path(common).equals(other.path(common))) {
      common++;
    }
    return common;
  }

  /**
   * Returns whether a value is a list of numbers. Only such lists are compared by element; other
   * lists may have long elements, and are compared by character.
   */
  private static boolean isListOfNumbers(JsonNode value) {
    return value.isArray() && value.valueStream().allMatch(JsonNode::isNumber);
  }
}
