package glomers.bench.flag;

import glomers.bench.text.PlainText;
import java.nio.charset.StandardCharsets;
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
        "\\$'((?:\\\\n|\\\\x[0-9a-f]{2})++)'|'([^']*)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|\\\\(.)|(\\$\\((?:[^()]++|\\([^()]*+\\))*+\\)|[^\\s\\h|&;`'\"])"),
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

  /**
   * Formats a command for a person to paste into a shell. A terminal cannot show some characters,
   * so they become escapes such as {@code $'\n'}, which Bash and Zsh read.
   */
  public static String printable(List<String> words) {
    return PlainText.join(words.stream().map(ShellWords::printable), " ");
  }

  public static String printable(String word) {
    var text = new StringBuilder();
    int start = 0;
    for (int index = 0; index < word.length(); index = word.offsetByCodePoints(index, 1)) {
      int character = word.codePointAt(index);
      if (character == '\t' || !PlainText.isPlain(character)) {
        text.append(index > start ? quote(word.substring(start, index)) : "");
        start = word.offsetByCodePoints(index, 1);
        text.append("$'").append(escape(word.substring(index, start))).append("'");
      }
    }
    return text + (start == 0 || start < word.length() ? quote(word.substring(start)) : "");
  }

  /** Escapes the bytes of a character, because Bash's Unicode escapes depend on the locale. */
  private static String escape(String character) {
    var escapes = new StringBuilder();
    for (byte one : character.getBytes(StandardCharsets.UTF_8)) {
      escapes.append(one == '\n' ? "\\n" : PlainText.format("\\x%02x", one & 0xff));
    }
    return escapes.toString();
  }

  private static String unescape(String escapes) {
    String digits = escapes.replace("\\n", "0a").replace("\\x", "");
    byte[] bytes = new byte[digits.length() / 2];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) Integer.parseInt(digits.substring(2 * i, 2 * i + 2), 16);
    }
    return new String(bytes, StandardCharsets.UTF_8);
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
          switch (syntax == Syntax.SHELL ? quote : ' ') {
            case '"' -> content.replaceAll("\\\\([\"\\\\$`])", "$1");
            case '$' -> unescape(content);
            default -> content;
          });
    } while (part.region(part.end(), part.regionEnd()).lookingAt());
    return new Token(Kind.WORD, source.toString(), value.toString());
  }
}
