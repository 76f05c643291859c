package glomers.bench.project;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Extracts the options of a {@code test} command from a line of Markdown, data or source code. */
final class EmbeddedCommand {

  private static final Pattern TEST =
      Pattern.compile("(?<![^\\s\"'`,=])test(?=[\\s,]|[\"'][\\s,+]|`\\s)");

  /** Matches the start of a line that has opened a string, as in JSON, YAML or source code. */
  private static final Pattern OPEN_STRING =
      Pattern.compile(
          "(?:[^\"]*+\"[^\"]*+\")*+[^\"]*+(\")[^\"]*+"
              // An apostrophe after a word opens no string, except in Python's f'…'.
              + "|(?:(?<=\\w)(?<!\\bf)'|'[^']*+'|[^'])*+(')[^']*+");

  /** Matches an option whose value is in backticks: a command substitution, or code in Markdown. */
  private static final Pattern BACKTICK_VALUE = Pattern.compile("( -[\\w-]+[ =]+)`([^`]*)`");

  private static final String CONCATENATION = "\\s*(?:\\++|\\.+|<>)\\s*";

  /**
   * Matches the text from one string's closing quote to the opening quote of a string that is
   * appended. Without an operator, there must be a space at the boundary, unlike in a list of
   * words.
   */
  private static final Pattern STRING_JOINT =
      Pattern.compile(
          "(?:.%1$s(?:\\$?(?<expression>[\\w.()]+)%1$s)?|(?<= ).\\s*|.\\s*(?=f?. ))f?(?<quote>[\"'])"
              .formatted(CONCATENATION));

  /** Matches the gap between two spans of code, if it precedes an option or an option's value. */
  private static final Pattern SPAN_JOINT =
      Pattern.compile("` `(?= ?-\\S)|(?<=[ `]-[\\w-]{1,30} ?)` `");

  private EmbeddedCommand() {}

  /**
   * Returns the texts that a shell may get after the word {@code test}, most exact first. The last
   * ones ignore all quotes, so that a command is found in any language's notation.
   */
  static Stream<String> readings(String line) {
    // The line may also build the program, and Cargo has a command test with an option --bin too.
    List<MatchResult> tests = TEST.matcher(line).results().toList();
    return Stream.concat(
        tests.stream()
            .map(test -> shellText(line.substring(0, test.start()), line.substring(test.end()))),
        tests.reversed().stream().map(test -> withoutQuotes(line.substring(test.end()))));
  }

  /** Returns the text after the word {@code test}, as a shell would get it. */
  private static String shellText(String before, String after) {
    if (after.matches("[\"']?,.*")) { // a list of strings
      return after.substring(1).replaceAll("^,|,(?=\\s*[\"'])|(?<=[\"']),|[\\])]+[^\"']*$", " ");
    }
    String text = after.replace("`pwd`", "$PWD");
    boolean isInlineCode = before.chars().filter(character -> character == '`').count() % 2 == 1;
    if (isInlineCode) {
      text = SPAN_JOINT.matcher(text).replaceAll(" ");
    } else {
      text =
          BACKTICK_VALUE
              .matcher(text)
              .replaceAll(value -> value.group(2).contains(" ") ? "$1\\$($2)" : "$1$2");
    }
    Matcher open = OPEN_STRING.matcher(before);
    if (open.matches()) {
      String rest = restOfString(text, open.group(1) != null ? "\"" : "'");
      if (!rest.isEmpty()) {
        return rest;
      }
    }
    // Each word may be quoted, as in Clojure's (shell "maelstrom" "test" …).
    return text.matches("[\"'].*")
        ? text.substring(1).replaceFirst("(?<=[\"'])[\\])}]+$", "")
        : text;
  }

  /**
   * Returns the rest of an open string, followed by the strings that are appended to it. An
   * expression between two strings becomes a shell variable.
   */
  private static String restOfString(String text, String openingQuote) {
    var value = new StringBuilder();
    Matcher joint = STRING_JOINT.matcher(text).useTransparentBounds(true);
    String quote = openingQuote;
    int start = 0;
    while (true) {
      String content = text.substring(start).split("(?<!\\\\)" + quote, 2)[0];
      value.append(content.replace("\\" + quote, quote).replaceFirst("\\\\n$", ";"));
      if (!joint.region(start + content.length(), text.length()).lookingAt()) {
        return value.toString();
      }
      if (joint.group("expression") != null) {
        value.append('$').append(joint.group("expression"));
      }
      quote = joint.group("quote");
      start = joint.end();
    }
  }

  /** Removes all quotes, and the prose or code after the last one unless it extends the command. */
  private static String withoutQuotes(String text) {
    return text.replaceFirst("[\"'`][^\"'`+-]*$", "").replaceAll("[\"'`],?", " ");
  }
}
