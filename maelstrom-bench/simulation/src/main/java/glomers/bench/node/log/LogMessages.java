package glomers.bench.node.log;

import glomers.bench.json.Json;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/** Separates a message from the fields that a structured logger writes around it. */
final class LogMessages {

  private static final Pattern COLOR = Pattern.compile("\u001b\\[[0-9;]*m");

  /**
   * Matches a log level. A line that has one comes from a logging library, which may have appended
   * fields to the message.
   */
  private static final Pattern LEVEL =
      Pattern.compile(
          "(?i)\\b(?:trace|debug|info|warn|warning|error|trc|dbg|inf|wrn|err|debu|erro)\\b");

  /**
   * Matches the start of the fields that a logger appends, such as {@code node=n1} or {@code
   * {"node":"n1"}}.
   */
  private static final Pattern FIELDS = Pattern.compile("\\s(?:[\\w.]+=|\\{\")");

  private LogMessages() {}

  /**
   * Returns a log line's message from the given marker onward. It supports JSON and logfmt, which
   * quote the message, and console formats, which append fields to the message.
   */
  static String from(String marker, String written) {
    String line = written.indexOf('\u001b') < 0 ? written : COLOR.matcher(written).replaceAll("");
    int start = line.indexOf(marker);
    if (start < 0) {
      return "";
    }
    if (isQuoted(line, start)) {
      return unescaped(line.substring(start, nextQuote(line, start)));
    }
    String message = line.substring(start);
    int assignment = message.indexOf(" = ");
    if (assignment >= 0 && LEVEL.matcher(line.substring(0, start)).find()) {
      Matcher field = FIELDS.matcher(message).region(assignment + " = ".length(), message.length());
      while (field.find()) {
        String value = message.substring(assignment, field.start());
        if (isComplete(value)) {
          return message.substring(0, field.start());
        }
      }
    }
    return message;
  }

  /**
   * Returns whether a value's brackets and quotes are balanced. For example, {@code Entry(term=1,}
   * is not complete.
   */
  private static boolean isComplete(String value) {
    long opened = value.chars().filter(each -> "([{".indexOf(each) >= 0).count();
    long closed = value.chars().filter(each -> ")]}".indexOf(each) >= 0).count();
    return opened <= closed && !value.endsWith(",") && !isQuoted(value, value.length());
  }

  private static boolean isQuoted(String line, int index) {
    boolean isQuoted = false;
    for (int quote = nextQuote(line, 0); quote < index; quote = nextQuote(line, quote + 1)) {
      isQuoted = !isQuoted;
    }
    return isQuoted;
  }

  /** Returns the index of the next unescaped quote, or the line's length if there is none. */
  private static int nextQuote(String line, int from) {
    int index = from;
    while (index < line.length() && line.charAt(index) != '"') {
      index += line.charAt(index) == '\\' ? 2 : 1;
    }
    return Math.min(index, line.length());
  }

  private static String unescaped(String quoted) {
    try {
      return quoted.indexOf('\\') < 0 ? quoted : Json.parse('"' + quoted + '"').asString();
    } catch (JacksonException e) {
      return quoted; // Go and Rust have escapes that JSON lacks
    }
  }
}
