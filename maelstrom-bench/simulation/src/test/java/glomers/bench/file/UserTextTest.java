package glomers.bench.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UserTextTest {

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "UTF-8, \uFEFFé | -w echo",
    "UTF-8, é | -w echo",
    "UTF-16LE, \uFEFFé | -w echo",
    "UTF-16BE, \uFEFFé | -w echo",
  })
  void a_byte_order_mark_selects_the_encoding_and_is_stripped(Charset charset, String text)
      throws IOException {
    Path file = Files.writeString(folder.resolve("list"), text + "\r\n#\n", charset);
    assertThat(UserText.lines(file)).containsExactly("é | -w echo", "#");
    assertThat(UserText.source(Files.readAllBytes(file))).isEqualTo("é | -w echo\r\n#\n");
  }

  @ParameterizedTest
  @CsvSource({"UTF-16LE", "UTF-16BE"})
  void utf_16_without_a_mark_is_refused_with_its_cause(Charset charset) throws IOException {
    Path file = Files.writeString(folder.resolve("list"), "a | -w echo", charset);
    assertThatThrownBy(() -> UserText.lines(file))
        .hasMessageContaining("UTF-16 without a byte-order mark");
  }

  @Test
  void source_code_may_have_invalid_bytes() {
    assertThat(UserText.source(HexFormat.of().parseHex("61e90a"))).isEqualTo("a\uFFFD\n");
  }

  @Test
  void very_short_files_are_read_and_binary_files_are_rejected() throws IOException {
    Path file = folder.resolve("file");
    assertThat(UserText.lines(Files.writeString(file, ""))).isEmpty();
    assertThat(UserText.lines(Files.writeString(file, "a"))).isEqualTo(List.of("a"));
    Files.write(file, HexFormat.of().parseHex("1f8b0800"));
    assertThatThrownBy(() -> UserText.lines(file)).hasMessageContaining("not UTF-8");
  }
}
