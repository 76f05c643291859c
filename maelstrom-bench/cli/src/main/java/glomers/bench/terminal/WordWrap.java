package glomers.bench.terminal;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Breaks a line of prose between words, and indents the continuation below the line's text.
 * Commands, paths, table rows and quoted source stay whole, so that they can be copied.
 */
final class WordWrap {
  /** Matches a row of a table, or a numbered line of source code. */
  private static final Pattern VERBATIM = Pattern.compile("[ >]*(\\d+ )?\\|");

  /** Matches what precedes a line's text: a bullet, a trace's time and actors, or a label. */
  private static final Pattern MARGIN =
      Pattern.compile(" *(-|-->) | +-?[\\d.,]+ s  .{1,16}?  +|  [a-z].{11}  (?=\\S)| *");

  /** Matches the start of a command, which extends to the end of its line. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?<=(, |and )run: |Run: )|(?<=^| )(sh -c |mvn |"
              + Pattern.quote(CommandText.program())
              + " )");

  /**
   * Matches a word with the spaces before it. A number stays with its unit and the word before it.
   */
  private static final Pattern WORD =
      Pattern.compile(" *([a-z]+ (?=\\d))?[^ ]+((?<=\\d) (ms|s|%)[,.;:)]*(?![^ ]))?");

  private static final Pattern COLOR = Pattern.compile("\u001b\\[[\\d;]*m");
  private static final int MAX_SPACES_IN_PATH = 12;
  private static final int MIN_INDENT = 2;

  private WordWrap() {}

  /** Returns the rows of a line. A row exceeds the width only if its text cannot be broken. */
  static List<String> rows(String line, int columns) {
    if (width(line) <= columns || VERBATIM.matcher(line).lookingAt()) {
      return List.of(line);
    }
    Matcher margin = MARGIN.matcher(line);
    String row = margin.lookingAt() ? margin.group() : "";
    String indent = " ".repeat(Math.min(Math.max(row.length(), MIN_INDENT), columns / 2));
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
    return COLOR.matcher(text).replaceAll("").length();
  }
}
