package glomers.bench.project;

import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Recognizes unit tests among a program's sources. A test may quote the messages of any challenge,
 * so it is no evidence of what the program solves.
 */
final class UnitTests {

  /** A Rust attribute that limits the next item to tests, with any further attributes. */
  private static final String RUST =
      "#\\[(?:cfg\\((?:all\\()?test\\b|(?:\\w+::)?test\\b)[^\\]]*]\\s*(?:#\\[[^\\]]*]\\s*)*";

  private static final String PYTHON =
      "(?:async )?def test_\\w*\\((?:self)?\\)|class \\w+\\([\\w.]*TestCase\\)";

  /** The first line of a test, and all following lines that are blank or indented further. */
  private static final Pattern TEST =
      Pattern.compile(
          "(?m)^([ \\t]*)(?:" + RUST + "|" + PYTHON + "|Deno\\.test\\().*(?:\\R+\\1[ \\t].*)*+");

  private UnitTests() {}

  static String removedFrom(String source) {
    return TEST.matcher(source).replaceAll("");
  }

  /** Returns whether a Rust module has one of the conventional names for a file of tests. */
  static boolean isRustModule(Path file) {
    return SourceTree.stem(file).matches("(.*_)?tests?");
  }
}
