package glomers.bench.exchange;

import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses text into JSON trees. The text may be JSON, or EDN as Clojure prints it. Keywords,
 * symbols, characters and map keys become strings; lists, vectors and sets become arrays; and tags
 * are dropped. Terminal colour codes count as whitespace.
 */
public final class Edn {

  /** The result of {@link #peek} at the end of the input. */
  static final int END = -1;

  /**
   * The nesting limit. It is far above what any history, plan or result needs, but low enough that
   * recursion cannot overflow the stack.
   */
  private static final int MAX_DEPTH = 500;

  private static final int MAX_DIGITS = 1_000;
  private static final int ESCAPE = 0x1b;

  private static final Pattern WHOLE = Pattern.compile("[+-]?(?:\\d+|0[xX]\\p{XDigit}+)");
  private static final Pattern BASED = Pattern.compile("([+-]?)(\\d{1,2})[rR](\\w+)");
  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?\\d+(?:\\.\\d*)?(?:[eE][+-]?\\d+)?M?");

  /** The characters that have a name in EDN and a one-letter escape in strings. */
  private static final String NAMED = "\n\t\r\b\f ";

  private static final List<String> NAMES =
      List.of("newline", "tab", "return", "backspace", "formfeed", "space");

  private final String text;
  private int at;
  private int depth;
  private int line = 1;

  /** The position up to which line breaks have been counted. */
  private int counted;

  public Edn(String text) {
    this.text = text;
  }

  int line() {
    for (; counted < at; counted++) {
      line += text.charAt(counted) == '\n' ? 1 : 0;
    }
    return line;
  }

  /** Returns the next character without consuming it, or {@link #END}. */
  int peek() {
    return peek(0);
  }

  private int peek(int ahead) {
    return at + ahead < text.length() ? text.charAt(at + ahead) : END;
  }

  /** Consumes the next character. */
  int take() {
    int next = peek();
    at += next == END ? 0 : 1;
    return next;
  }

  /** Skips whitespace, comments and discarded values, and returns the next character. */
  int next() throws IOException {
    for (int next = peek(); ; next = peek()) {
      if (next == ';') {
        restOfLine();
      } else if (next == '#' && peek(1) == '_') {
        at += 2;
        value();
      } else if (isBlank(next)) {
        skipBlank();
      } else {
        return next;
      }
    }
  }

  private String takeWhile(IntPredicate belongs) {
    int from = at;
    while (at < text.length() && belongs.test(text.charAt(at))) {
      at++;
    }
    return text.substring(from, at);
  }

  String restOfLine() {
    return takeWhile(next -> next != '\n');
  }

  /** Reads up to the next whitespace or bracket. */
  String token() {
    return takeWhile(next -> !isBlank(next) && "()[]{}\";".indexOf(next) < 0);
  }

  /** Zero-width characters, which pasted text often contains, count as whitespace. */
  private static boolean isBlank(int next) {
    return next == ','
        || next != END && next <= ' '
        || next > '~'
            && (Character.isWhitespace(next)
                || Character.isSpaceChar(next)
                || Character.getType(next) == Character.FORMAT);
  }

  private void skipBlank() {
    if (take() == ESCAPE && peek() == '[') {
      takeWhile(next -> !Character.isLetter(next));
      take();
    }
  }

  /** Skips whitespace within the line, and returns whether the line continues. */
  boolean hasMoreInLine() {
    while (peek() != '\n' && isBlank(peek())) {
      skipBlank();
    }
    return peek() != '\n' && peek() != END;
  }

  /**
   * Returns whether a map starts at the current position. An opening brace counts only if a name
   * follows it.
   */
  boolean isMap() {
    int ahead = 1;
    while (isBlank(peek(ahead))) {
      ahead++;
    }
    return peek() == '{' && (peek(ahead) == ':' || peek(ahead) == '"');
  }

  /**
   * Reads the next value.
   *
   * @throws IOException if there is no valid value; the message gives the line and the reason
   */
  public JsonNode value() throws IOException {
    if (depth == MAX_DEPTH) {
      throw wrong("values are nested more than " + MAX_DEPTH + " levels deep");
    }
    depth++;
    int next = next();
    if (isEnd(next)) {
      throw wrong("a value is missing before " + named(next));
    }
    int firstLine = line();
    take();
    JsonNode value =
        switch (next) {
          case '{' -> map(firstLine);
          case '[' -> list(']', firstLine);
          case '(' -> list(')', firstLine);
          case '"' -> Json.text(text(firstLine));
          case '#' -> tagged();
          case ':' -> Json.text(token());
          case '\\' -> Json.text(character());
          case '\'', '`', '@', '~' -> value();
          case '^' -> {
            value(); // discard the metadata of the next value
            yield value();
          }
          default -> atom((char) next + token());
        };
    depth--;
    return value;
  }

  private IOException wrong(String flaw) {
    depth = 0;
    return new IOException("line " + line() + ": " + flaw);
  }

  private static String named(int next) {
    return next == END ? "the end of the input" : "'" + (char) next + "'";
  }

  private static boolean isEnd(int next) {
    return next == END || next == ')' || next == ']' || next == '}';
  }

  /** Consumes the closing bracket of a list or a map, if it comes next. */
  private boolean closes(char close, int firstLine) throws IOException {
    int next = next();
    if (next != close && isEnd(next)) {
      String flaw = "found %s, but expected '%s' to close the collection opened on line %d";
      throw wrong(PlainText.format(flaw, named(next), close, firstLine));
    }
    return next == close && take() == close;
  }

  private JsonNode list(char close, int firstLine) throws IOException {
    ArrayNode list = Json.array();
    while (!closes(close, firstLine)) {
      list.add(value());
    }
    return list;
  }

  private JsonNode map(int firstLine) throws IOException {
    ObjectNode map = Json.object();
    while (!closes('}', firstLine)) {
      boolean isText = peek() == '"';
      JsonNode key = value();
      boolean isClose = peek() == ':';
      // This colon is JSON's separator, not the start of a keyword.
      if (isText && next() == ':' && (isClose || !Character.isLetter(peek(1)))) {
        take();
      }
      if (next() == '}') {
        throw wrong("the map's key " + key + " has no value");
      }
      map.set(key.isString() ? key.stringValue() : key.toString(), value());
    }
    return map;
  }

  /** Reads the value after a {@code #}. */
  private JsonNode tagged() throws IOException {
    switch (peek()) {
      case '{' -> {
        take();
        return list('}', line());
      }
      case '#' -> { // ##Inf
        return Json.text(token().substring(1));
      }
      case '<' -> { // an object that Clojure cannot print
        String object = takeWhile(next -> next != '>');
        take();
        return Json.text(object);
      }
      case '"', '(', '\'', '^' -> {}
      default -> token();
    }
    return value();
  }

  private String text(int firstLine) throws IOException {
    StringBuilder word = new StringBuilder();
    for (int next = take(); next != '"'; next = take()) {
      if (next == END) {
        throw wrong("the string that begins on line " + firstLine + " is not terminated");
      }
      word.append((char) (next == '\\' ? escaped(take()) : next));
    }
    return word.toString();
  }

  private int escaped(int next) {
    if (next == 'u') {
      int code = 0;
      for (int i = 0; i < 4; i++) {
        code = code << 4 | Math.max(0, Character.digit(take(), 16));
      }
      return code;
    }
    int known = "ntrbf".indexOf(next);
    return known < 0 ? next : NAMED.charAt(known);
  }

  private String character() {
    int first = take();
    String name = (char) first + (Character.isLetterOrDigit(first) ? token() : "");
    if (name.matches("u\\p{XDigit}{4}")) {
      return Character.toString(Integer.parseInt(name.substring(1), 16));
    }
    return NAMES.contains(name) ? "" + NAMED.charAt(NAMES.indexOf(name)) : name;
  }

  private static JsonNode atom(String token) {
    return switch (token) {
      case "nil", "null" -> Json.nothing();
      case "true" -> Json.value(true);
      case "false" -> Json.value(false);
      default -> token.length() <= MAX_DIGITS ? number(token) : Json.text(token);
    };
  }

  /** Parses a number. A ratio, or a token that only resembles a number, becomes a string. */
  private static JsonNode number(String token) {
    String digits = token.endsWith("N") ? token.substring(0, token.length() - 1) : token;
    try {
      if (WHOLE.matcher(digits).matches()) {
        return digits.length() <= 18 // always fits in a long
            ? Json.number(Long.decode(digits))
            : whole(new BigInteger(digits));
      }
      Matcher based = BASED.matcher(digits);
      if (based.matches()) {
        int radix = Integer.parseInt(based.group(2));
        return whole(new BigInteger(based.group(1) + based.group(3), radix));
      }
      if (DECIMAL.matcher(token).matches()) {
        double value = Double.parseDouble(token.replace("M", ""));
        return Double.isFinite(value) ? Json.value(value) : Json.text(token);
      }
    } catch (NumberFormatException e) {
      // The digits are not valid in the number's base.
    }
    return Json.text(token);
  }

  private static JsonNode whole(BigInteger value) {
    return value.bitLength() < Long.SIZE ? Json.number(value.longValue()) : Json.value(value);
  }
}
