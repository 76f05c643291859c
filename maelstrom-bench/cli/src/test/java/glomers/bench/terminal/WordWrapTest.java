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
    assertThat(WordWrap.rows("\u001b[1;32mgreen\u001b[0m  echo, 1 node", 19)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "  report        store/broadcast/20270102T184247.974/index.html",
        "  reproduce     sh -c 'make all' && ./bench test --bin node --seed 1",
        "  files         my runs/broadcast/a deleted run",
        "| mnb | VALID | 1.50 | 1,500 | 204, max 376 |",
        "  >   70 |     .forEach(neighbor -> context.send(neighbor, forward));"
      })
  void paths_commands_tables_and_source_lines_stay_whole(String line) {
    assertThat(WordWrap.rows(line, 30)).containsExactly(line);
  }

  @Test
  void a_verdict_breaks_between_words_and_continues_below_its_text() {
    assertThat(WordWrap.rows("VALID  broadcast, 5 nodes, 20 s at 10 ops/s, seed 1", 50))
        .containsExactly("VALID  broadcast, 5 nodes, 20 s at 10 ops/s,", "       seed 1");
    String invalid = "\u001b[1;31mINVALID\u001b[0m";
    assertThat(WordWrap.rows(invalid + "  3c fails under the course's conditions", 36))
        .containsExactly(invalid + "  3c fails under the course's", "         conditions");
  }

  @Test
  void a_verdict_under_two_rule_sets_gets_a_row_of_its_own() {
    String verdict = "\u001b[1;31mVALID by Maelstrom's rules, INVALID by ours\u001b[0m";
    String title = "  txn-rw-register, 2 nodes, 20 s at 1000 ops/s, seed 1";
    assertThat(WordWrap.rows(verdict + title, 80)).containsExactly(verdict, title);
    assertThat(WordWrap.rows(verdict + title, 100)).containsExactly(verdict + title);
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

  @Test
  void an_aligned_row_continues_in_its_last_column() {
    String cells = "    T3  n2  client 2  0.06 s  ";
    assertThat(WordWrap.rows(cells + "write key 1 = 11, read key 2, append 3 to key 4", 60))
        .containsExactly(
            cells + "write key 1 = 11, read key 2,",
            " ".repeat(cells.length()) + "append 3 to key 4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"chmod +x", "(rustup target add wasm32-wasip1)", "#!/usr/bin/env node"})
  void a_command_within_a_sentence_stays_whole(String command) {
    assertThat(WordWrap.rows("It needs " + command, 8)).containsExactly("It needs", "  " + command);
  }

  @Test
  void an_error_is_wrapped_but_not_the_source_that_it_quotes() {
    String quoted = "\n    int total = first + second + third\n        ^";
    assertThat(WordWrap.error("The program does not compile:" + quoted, 20))
        .isEqualTo("The program does not\n  compile:" + quoted);
  }
}
