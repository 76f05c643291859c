package glomers.bench.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WordWrapTest {
  @Test
  void prose_breaks_between_words_and_continues_below_its_text() {
    assertThat(WordWrap.rows("  - n1 still lacks the value at 10.001 s, after the partition", 38))
        .containsExactly("  - n1 still lacks the value", "    at 10.001 s, after the partition");
    assertThat(WordWrap.rows("  hint          The network may drop any message.", 38))
        .containsExactly("  hint          The network may drop", "                any message.");
  }

  @Test
  void colours_take_no_room() {
    assertThat(WordWrap.rows("\u001b[1;32mVALID\u001b[0m  echo, 1 node", 19)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "  report        store/broadcast/20270102T184247.974/index.html",
        "  reproduce     sh -c 'make all' && ./bench test --bin node --seed 1",
        "| mnb | VALID | 1.50 | 1,500 | 204, max 376 |",
        "  >   70 |     .forEach(neighbor -> context.send(neighbor, forward));"
      })
  void paths_commands_tables_and_source_lines_stay_whole(String line) {
    assertThat(WordWrap.rows(line, 30)).containsExactly(line);
  }

  @Test
  void a_command_after_prose_gets_a_row_of_its_own() {
    String command = CommandText.of("3c", "--deep", "--", "--step", "flood", "two words");
    assertThat(WordWrap.rows("Processes have no budget: " + command, 30))
        .containsExactly("Processes have no budget:", "  " + command);
    assertThat(WordWrap.rows("To allow it, run: sudo sysctl kernel.yama.ptrace_scope=1", 30))
        .containsExactly("To allow it, run:", "  sudo sysctl kernel.yama.ptrace_scope=1");
  }

  @Test
  void a_path_with_spaces_stays_whole(@TempDir Path folder) throws IOException {
    Path program = Files.createFile(folder.resolve("my first broadcast node"));
    assertThat(WordWrap.rows("Testing " + program + ": broadcast", 20))
        .containsExactly("Testing", "  " + program + ":", "  broadcast");
  }
}
