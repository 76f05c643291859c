package glomers.bench.flag;

import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Converts between the words of a command line and its text. Nothing is expanded. */
public final class ShellWords {
  private static final Pattern PLAIN_WORD = Pattern.compile("[\\w./:,@%+-][\\w./:,@%+=#-]*");

  private static final String HORIZONTAL_SPACES =
      " \t\u00A0\u1680\u180E\u2000-\u200A\u202F\u205F\u3000";

  /** The notations in which people write command lines. */
  public enum Syntax {
    /**
     * A POSIX shell's. A backslash escapes the next character, and {@code $(…)} is part of a word.
     */
    SHELL(
        "[|&;`]+|\\d?>+",
        "'([^']*)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|\\\\(.)|(\\$\\((?:[^()]++|\\([^()]*+\\))*+\\)|[^\\s\\h|&;`'\"])"),
    /**
     * That of the choice file, in which bars separate columns, and a backslash is an ordinary
     * character. The curly quotes of word processors count at the start of a word or value.
     */
    COLUMNS(
        "\\|\\|?",
        "'([^']*)'|\"([^\"]*)\"|(?<![^\\h|=])(?:[“„]([^“”]*)[”“]|‘([^’]*)’)|((?<=[^\\h|])[“„‘]|[^\\s\\h|'\"“„‘])"),

    /** That of suites, which has columns too, but only ASCII spaces and straight quotes. */
    SUITE("\\|", "'([^']*)'|\"([^\"]*)\"|([^\\s|'\"])");

    private final Pattern operator;

    /** Matches a quoted string or one character of a word. One of its groups has the value. */
    private final Pattern part;

    Syntax(String operator, String part) {
      this.operator = Pattern.compile(operator);
      // The site's regular expressions have no class for horizontal whitespace.
      this.part = Pattern.compile(part.replace("\\h", HORIZONTAL_SPACES), Pattern.DOTALL);
    }
  }

  public enum Kind {
    WORD,
    OPERATOR,
    /** The rest of a line, from a quote that is never closed. */
    UNCLOSED
  }

  /**
   * A piece of a command line.
   *
   * @param source the piece as it was written, with straight quotes in place of curly ones
   * @param value the piece without its quotes and escapes
   */
  public record Token(Kind kind, String source, String value) {
    public boolean isBar() {
      return source.equals("|");
    }
  }

  private ShellWords() {}

  /** Quotes a word, if necessary, so that it is read back unchanged in every syntax. */
  public static String quote(String word) {
    return PLAIN_WORD.matcher(word).matches() ? word : "'" + word.replace("'", "'\"'\"'") + "'";
  }

  public static String join(List<String> words) {
    return PlainText.join(words.stream().map(ShellWords::quote), " ");
  }

  /** Splits a line into tokens. The caller decides where a comment begins. */
  public static List<Token> split(String line, Syntax syntax) {
    List<Token> tokens = new ArrayList<>();
    Matcher operator = syntax.operator.matcher(line);
    Matcher part = syntax.part.matcher(line).useTransparentBounds(true);
    int index = 0;
    while (index < line.length()) {
      if (operator.region(index, line.length()).lookingAt()) {
        tokens.add(new Token(Kind.OPERATOR, operator.group(), operator.group()));
        index = operator.end();
      } else if (part.region(index, line.length()).lookingAt()) {
        tokens.add(word(part, syntax));
        index = part.regionStart();
      } else if ("'\"“„‘".indexOf(line.charAt(index)) >= 0) {
        tokens.add(new Token(Kind.UNCLOSED, line.substring(index), line.substring(index)));
        break;
      } else {
        index++;
      }
    }
    return tokens;
  }

  /** Reads the word whose first part has been matched, and moves the matcher's region past it. */
  private static Token word(Matcher part, Syntax syntax) {
    var source = new StringBuilder();
    var value = new StringBuilder();
    do {
      String written = part.group();
      String content =
          IntStream.rangeClosed(1, part.groupCount())
              .mapToObj(part::group)
              .filter(Objects::nonNull)
              .findFirst()
              .orElseThrow();
      char quote = written.equals(content) ? ' ' : written.charAt(0);
      source.append(
          switch (quote) {
            case '“', '„' -> '"' + content + '"';
            case '‘' -> "'" + content + "'";
            default -> written;
          });
      value.append(
          syntax == Syntax.SHELL && quote == '"'
              ? content.replaceAll("\\\\([\"\\\\$`])", "$1")
              : content);
    } while (part.region(part.end(), part.regionEnd()).lookingAt());
    return new Token(Kind.WORD, source.toString(), value.toString());
  }
}
