package glomers.bench.text;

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
