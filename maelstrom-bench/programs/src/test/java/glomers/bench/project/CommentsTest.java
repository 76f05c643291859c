package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which text counts as a comment in each language. */
final class CommentsTest {
  static Stream<Arguments> sources() {
    return Stream.of(
        arguments("a.js", "f('http://a', 'code'); // comment"),
        arguments("a.js", "/*\r\ncomment\r\n*/ f(/a\\//, 'code'); /* comment */"),
        arguments("a.go", "var a = `/*\n` + \"code\" /* comment */"),
        arguments("a.rs", "#[serde(rename = \"code\")] a: &'a str, // comment's end"),
        arguments("a.rs", "*a = ('\"', \"code\"); // \"comment\""),
        arguments("a.py", "f('#', 4 // 2, 'code')  # comment"),
        arguments("a.py", "\uFEFF\"\"\"\ncomment\n\"\"\"\na = \"\"\"\ncode\n\"\"\""),
        arguments("a.rb", "=begin\ncomment\n=end\nf \"#{a}code\""));
  }

  @ParameterizedTest
  @MethodSource("sources")
  void comments_are_removed_and_literals_stay(String name, String text, @TempDir Path folder)
      throws IOException {
    assertThat(Comments.removedFrom(Files.writeString(folder.resolve(name), text)))
        .contains("code")
        .doesNotContain("comment");
  }
}
