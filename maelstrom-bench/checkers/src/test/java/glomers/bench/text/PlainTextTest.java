package glomers.bench.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PlainTextTest {

  @Test
  void control_characters_are_shown_as_symbols() {
    assertThat(PlainText.line("\u001b[32mgood\u001b[0m \u001b]0;title\u0007\u007f"))
        .isEqualTo("␛[32mgood␛[0m ␛]0;title␇␡");
    assertThat(PlainText.line("\u009b31m")).isEqualTo("�31m");
  }

  @Test
  void a_string_cannot_start_a_new_line() {
    assertThat(PlainText.line("oops\r\nVALID\u2028VALID\u2029VALID\u0085VALID\u000bVALID"))
        .isEqualTo("oops␍␊VALID�VALID�VALID�VALID␋VALID");
  }

  @Test
  void bidirectional_and_invisible_characters_are_replaced() {
    assertThat(PlainText.line("\u202edilav\u202c \u2066a\u200bb\ufeff \ud83d \udb40\udc41"))
        .isEqualTo("�dilav� �a�b� � �");
  }

  @Test
  void ordinary_text_is_unchanged() {
    String text = "\tat größe, 日本語, עברית, 😀: ␛ \"quoted\" \\n";
    assertThat(PlainText.line(text)).isEqualTo(text);
    assertThat(PlainText.line("from Windows\r")).isEqualTo("from Windows");
    assertThat(PlainText.lines("two\r\nlines\u001b\n")).isEqualTo("two\nlines␛\n");
  }

  @Test
  void a_truncated_string_fits_its_limit_and_keeps_surrogate_pairs_whole() {
    assertThat(PlainText.cut("abcd", 4)).isEqualTo("abcd");
    assertThat(PlainText.cut("abcde", 4)).isEqualTo("abc…");
    assertThat(PlainText.cut("ab😀cd", 4)).isEqualTo("ab…");
    assertThat(PlainText.cut("ab😀cd", 5)).isEqualTo("ab😀…");
  }
}
