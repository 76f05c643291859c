package glomers.bench.flag;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.flag.ShellWords.Syntax;
import glomers.bench.flag.ShellWords.Token;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the parser and the quoting with a real shell. */
final class ShellWordsTest {
  private static final List<String> WORDS =
      List.of(
          "",
          "a b",
          "it's",
          "\"",
          "\\",
          "$HOME",
          "`x`",
          "*",
          "~",
          "#1",
          "a|b",
          "a;b",
          "2>x",
          "--peers=a,b",
          "{a,b}",
          "a\nb",
          "x".repeat(50_000) + " ");

  private static List<String> inShell(String line) throws IOException {
    Process shell = new ProcessBuilder("sh", "-c", "printf '%s\\0' " + line).start();
    return List.of(shell.inputReader().readAllAsString().split("\0"));
  }

  private static List<String> parsed(String line, Syntax syntax) {
    return ShellWords.split(line, syntax).stream().map(Token::value).toList();
  }

  @Tag("integration")
  @Test
  void quoted_words_are_read_back_unchanged() throws IOException {
    String line = ShellWords.join(WORDS);
    assertThat(inShell(line)).isEqualTo(WORDS);
    assertThat(parsed(line, Syntax.SHELL)).isEqualTo(WORDS);
    assertThat(parsed(line, Syntax.COLUMNS)).isEqualTo(WORDS);
    assertThat(parsed(line, Syntax.SUITE)).isEqualTo(WORDS);
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(
      strings = {"a\\ b  c", "x\"y z\"'' '' w", "\"a\\\"b\\n\\\\\" 'c\\'", "it\\'s\t--k='a, b'"})
  void a_line_has_the_words_that_a_shell_passes(String line) throws IOException {
    assertThat(parsed(line, Syntax.SHELL)).isEqualTo(inShell(line));
  }

  @Test
  void the_files_of_the_bench_keep_backslashes_and_the_operators_of_shells() {
    assertThat(parsed("\\d+ a;b >c l‘a", Syntax.COLUMNS))
        .containsExactly("\\d+", "a;b", ">c", "l‘a");
  }

  @Test
  void a_command_substitution_stays_in_its_word() {
    assertThat(parsed("bin/$(basename $(pwd) | cut -c1) x", Syntax.SHELL))
        .containsExactly("bin/$(basename $(pwd) | cut -c1)", "x");
  }

  @Tag("integration")
  @Test
  void a_printed_command_has_no_control_character_and_keeps_its_words() throws IOException {
    List<String> words =
        List.of(
            "",
            "a b",
            "fast\nbug",
            "\n",
            "it's\r\n",
            "a\tb",
            "x\u200cy",
            "\u001b[31m",
            "$'\\n'",
            "\udb40\udc671");
    String line = ShellWords.printable(words);
    Process bash = new ProcessBuilder("bash", "-c", "printf '%s\\0' " + line).start();

    assertThat(line).matches("[ -~]*");
    assertThat(bash.inputReader(StandardCharsets.UTF_8).readAllAsString().split("\0"))
        .containsExactlyElementsOf(words);
    assertThat(parsed(line, Syntax.SHELL)).isEqualTo(words);
  }

  @Test
  void visible_characters_are_printed_as_they_are() {
    assertThat(ShellWords.printable(List.of("é 😀", "a\nb"))).isEqualTo("'é 😀' a$'\\n'b");
  }
}
