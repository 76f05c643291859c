package glomers.bench.text;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Makes untrusted strings, mainly the output of nodes, safe to display. A control character is
 * replaced by its symbol, for example ␛, and an invisible or bidirectional formatting character by
 * �. A string therefore cannot control the terminal, imitate another string, or start a new line.
 */
public final class PlainText {

  /** The start of Unicode's Control Pictures block. */
  private static final char FIRST_PICTURE = '\u2400';

  private static final char DELETE = '\u007f';
  private static final char PICTURE_OF_DELETE = '\u2421';
  private static final char REPLACEMENT = '\ufffd';

  private PlainText() {}

  /** Formats a string independently of the default locale. */
  public static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }

  /** Joins the string forms of the parts with a separator. */
  public static String join(Stream<?> parts, String separator) {
    return parts.map(Object::toString).collect(joining(separator));
  }

  /**
   * Lists items in prose, as in {@code a, b and c}. A list that exceeds the limit is shortened to
   * {@code a, b and 5 more}.
   */
  public static String list(List<?> items, int maxItems) {
    int count = items.size() > maxItems ? maxItems : items.size() - 1;
    if (count <= 0) {
      return join(items.stream(), "");
    }
    Object last = items.size() > maxItems ? items.size() - maxItems + " more" : items.getLast();
    return join(items.stream().limit(count), ", ") + " and " + last;
  }

  /**
   * Returns a constant's name as used on the command line and in files, for example {@code
   * one-way}.
   */
  public static String label(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Returns the constant with the given label.
   *
   * @throws IllegalArgumentException if no constant has that label
   */
  public static <E extends Enum<E>> E constant(Class<E> type, String label) {
    return Enum.valueOf(type, label.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  /**
   * Makes a string safe to display on one line. A trailing carriage return is dropped, because it
   * is part of a Windows line ending.
   */
  public static String line(String text) {
    if (isPlain(text)) {
      return text;
    }
    StringBuilder plain = new StringBuilder(text.length());
    text.codePoints()
        .limit(text.endsWith("\r") ? text.codePointCount(0, text.length() - 1) : text.length())
        .forEach(c -> plain.appendCodePoint(shown(c)));
    return plain.toString();
  }

  /** Makes a string safe to display, keeping its line breaks. */
  public static String lines(String text) {
    return Stream.of(text.split("\n", -1)).map(PlainText::line).collect(joining("\n"));
  }

  /** Returns whether a string is safe to display unchanged on one line. */
  public static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (!isPlain(text.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  /** Returns the character if it is safe to display, or else its replacement symbol. */
  public static int shown(int c) {
    if (isPlain(c)) {
      return c;
    }
    return c < ' ' ? FIRST_PICTURE + c : c == DELETE ? PICTURE_OF_DELETE : REPLACEMENT;
  }

  /**
   * Returns whether a character is safe to display. Tabs are allowed, because programs indent their
   * logs with them.
   */
  public static boolean isPlain(int c) {
    if (c >= ' ' && c < DELETE || c == '\t') {
      return true;
    }
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          false;
      default -> true;
    };
  }

  /** Formats a count with a noun that has a regular plural: {@code 1 node}, {@code 1,200 nodes}. */
  public static String count(long count, String noun) {
    return format("%,d %s%s", count, noun, count == 1 ? "" : "s");
  }

  /** Truncates a string to a length that includes the ellipsis, and splits no surrogate pair. */
  public static String cut(String text, int maxChars) {
    if (text.length() <= maxChars) {
      return text;
    }
    int end = maxChars - 1;
    return text.substring(0, end > 0 && Character.isLowSurrogate(text.charAt(end)) ? end - 1 : end)
        + "…";
  }
}
