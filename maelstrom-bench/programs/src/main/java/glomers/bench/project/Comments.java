package glomers.bench.project;

import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Removes all comments from the source code of the languages whose imports the bench follows.
 * {@link SourceTree#code} suits any language, but removes only whole lines.
 */
final class Comments {
  private static final String QUOTED = "\"(?:[^\"\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\\n]|\\\\.)*+'";

  /** Go, JavaScript and the JVM's languages. A backslash may escape a slash in a pattern. */
  private static final Pattern SLASHES = syntax(QUOTED + "|`[^`]*+`|\\\\.", "//[^\n]*|/\\*.*?\\*/");

  /** In Rust, a single quote may begin a lifetime, and a string may have several lines. */
  private static final Pattern RUST =
      syntax("\"(?:[^\"\\\\]|\\\\.)*+\"|'\\\\?.'", "//[^\n]*|/\\*.*?\\*/");

  private static final String TRIPLE_QUOTED = "(?:\"{3}.*?\"{3}|'{3}.*?'{3})";

  /** Python and Ruby. A triple-quoted string that begins its line is a docstring. */
  private static final Pattern HASHES =
      syntax(TRIPLE_QUOTED + "|" + QUOTED, "#[^\n]*|^=begin.*?^=end|^[ \t]*+r?" + TRIPLE_QUOTED);

  private Comments() {}

  /** Matches literals as well as comments, because a literal may contain a comment's marker. */
  private static Pattern syntax(String literal, String comment) {
    return Pattern.compile(comment + "|(" + literal + ")", Pattern.DOTALL | Pattern.MULTILINE);
  }

  /** Returns a file's text without its comments, including those that follow code on a line. */
  static String removedFrom(Path file) {
    Pattern syntax =
        switch (SourceTree.extension(file)) {
          case "py", "rb" -> HASHES;
          case "rs" -> RUST;
          default -> SLASHES;
        };
    return syntax.matcher(SourceTree.text(file)).replaceAll("$1");
  }
}
