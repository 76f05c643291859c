package glomers.bench.project;

import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Recognizes unit tests among a program's sources. A test may quote the messages of any challenge,
 * so it is no evidence of what the program solves.
 */
final class UnitTests {

  /** A Rust attribute that limits the next item to tests, with further attributes and comments. */
  private static final String RUST =
      "#\\[(?:cfg\\((?:all\\()?test\\b|(?:\\w+::)?test\\b)[^\\]\\n]*+](?:\\s*+(?:#\\[[^\\]\\n]*+]|//.*+))*+\\s*+";

  private static final String PYTHON =
      "(?:async )?def test_\\w*\\((?:self)?\\)|class \\w+\\([\\w.]*TestCase\\)";

  private static final String START = "(?:" + RUST + "|" + PYTHON + "|Deno\\.test\\()";

  /** A raw string of Rust may continue a line at any indentation. */
  private static final String REST_OF_LINE = "(?:r#\"(?s:.*?)\"#|.)*+";

  /** The first line of a test, and all following lines that are blank or indented further. */
  private static final Pattern TEST =
      Pattern.compile(
          "(?m)^([ \\t]*+)"
              + START
              + REST_OF_LINE
              + "(?:\\s*\\n\\1[ \\t]++(?=\\S)"
              + REST_OF_LINE
              + ")*+");

  private UnitTests() {}

  static String removedFrom(String source) {
    return TEST.matcher(source).replaceAll("");
  }

  /** Returns whether a Rust module has the conventional name for a file of tests. */
  static boolean isRustModule(Path file) {
    return SourceTree.stem(file).equals("tests");
  }
}
