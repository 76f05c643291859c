package glomers.bench.terminal;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Breaks a line of prose between words, and indents the continuation below the line's text.
 * Commands, paths, Markdown tables and quoted source stay whole, so that they can be copied.
 */
final class WordWrap {
  /** Matches the start of a line that is not prose. */
  private static final Pattern VERBATIM =
      Pattern.compile(
          String.join(
              "|",
              "[ >]*(\\d+ )?\\|", // a row of a Markdown table, or a numbered line of source
              "  (report|its report|files|reproduce)  "));

  /** Matches a verdict, which may be colored, and the gap that separates it from its text. */
  private static final Pattern VERDICT =
      Pattern.compile(" *(\u001b\\[[\\d;]*m)?(VALID|INVALID|UNKNOWN|ABORTED)\\b.*?  (?=\\S)");

  /** Matches what precedes a line's text. */
  private static final Pattern MARGIN =
      Pattern.compile(
          String.join(
              "|",
              VERDICT.pattern(),
              " *(-|-->) ", // a bullet
              " +-?[\\d.,]+ s  .{1,16}?  +", // a trace's time and actors
              "  [a-z].{11}  (?=\\S)", // a label
              " +\\S.{0,60}  (?=\\S)", // all columns of an aligned row but the last
              " *"));

  /** Matches the start of a command, which extends to the end of its line. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?<=(, |and )run: |Run: )|(?<=^| )(sh -c |mvn |chmod |#!|"
              + Pattern.quote(CommandText.program())
              + " )");

  /**
   * Matches a word with the spaces before it. A number stays with its unit and the word before it,
   * and a short remark in parentheses, which may be a command, counts as one word.
   */
  private static final Pattern WORD =
      Pattern.compile(
          " *\\([^()]{1,40}\\)[^ ]*| *([a-z]+ (?=\\d))?[^ ]+((?<=\\d) (ms|s|%)[,.;:)]*(?![^ ]))?");

  private static final Pattern COLOR = Pattern.compile("\u001b\\[[\\d;]*m");
  private static final int MAX_SPACES_IN_PATH = 12;
  private static final int MIN_INDENT = 2;

  private WordWrap() {}

  /** Returns the rows of a line. A row exceeds the width only if its text cannot be broken. */
  static List<String> rows(String line, int columns) {
    if (width(line) <= columns || VERBATIM.matcher(withoutColor(line)).lookingAt()) {
      return List.of(line);
    }
    Matcher verdict = VERDICT.matcher(line);
    if (verdict.lookingAt() && width(verdict.group()) > columns / 2) {
      // A verdict under two rule sets leaves too little room beside it.
      String text = " ".repeat(MIN_INDENT) + line.substring(verdict.end());
      return Stream.concat(Stream.of(verdict.group().stripTrailing()), rows(text, columns).stream())
          .toList();
    }
    Matcher margin = MARGIN.matcher(line);
    String row = margin.lookingAt() ? margin.group() : "";
    String indent = " ".repeat(Math.min(Math.max(width(row), MIN_INDENT), columns / 2));
    List<String> rows = new ArrayList<>();
    boolean hasText = false;
    for (String piece : pieces(line.substring(row.length()))) {
      if (hasText && width(row + piece) > columns) {
        rows.add(row);
        row = indent + piece.stripLeading();
      } else {
        row += piece;
      }
      hasText = true;
    }
    rows.add(row);
    return rows;
  }

  /** Wraps an error message, except for its indented lines, which quote source or commands. */
  static String error(String message, int columns) {
    return message
        .lines()
        .map(line ->
            line.equals(line.stripLeading()) ? String.join("\n", rows(line, columns)) : line)
        .collect(Collectors.joining("\n"));
  }

  /** Splits text into the pieces that must not be broken, each with its leading spaces. */
  private static List<String> pieces(String text) {
    Matcher command = COMMAND.matcher(text);
    String prose = (command.find() ? text.substring(0, command.start()) : text).stripTrailing();
    List<String> words = WORD.matcher(prose).results().map(MatchResult::group).toList();
    List<String> pieces = new ArrayList<>();
    int start = 0;
    while (start < words.size()) {
      int end = endOfPiece(words, start);
      pieces.add(String.join("", words.subList(start, end)));
      start = end;
    }
    String rest = text.substring(prose.length());
    if (!rest.isBlank()) {
      pieces.add(rest);
    }
    return pieces;
  }

  /** Extends a word to a path with spaces. Only the file system can tell such a path from prose. */
  private static int endOfPiece(List<String> words, int start) {
    for (int end = Math.min(words.size(), start + 1 + MAX_SPACES_IN_PATH); end > start + 1; end--) {
      String path = String.join("", words.subList(start, end));
      if (path.contains("/") && new File(path.replaceAll("^[ ('\"]+|[.,:;)'\"]+$", "")).exists()) {
        return end;
      }
    }
    return start + 1;
  }

  private static int width(String text) {
    return withoutColor(text).length();
  }

  private static String withoutColor(String text) {
    return COLOR.matcher(text).replaceAll("");
  }
}
