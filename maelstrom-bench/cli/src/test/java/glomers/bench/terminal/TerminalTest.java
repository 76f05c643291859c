package glomers.bench.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class TerminalTest {

  private static Terminal terminal(boolean isTerminal, Map<String, String> environment) {
    return Terminal.of(System.out, isTerminal, environment);
  }

  @Test
  void colours_are_used_only_on_a_terminal() {
    assertThat(terminal(true, Map.of("TERM", "xterm")).hasColor()).isTrue();
    assertThat(terminal(false, Map.of("TERM", "xterm")).hasColor()).isFalse();
  }

  @Test
  void a_non_empty_no_color_variable_disables_colours_but_not_the_progress_line() {
    assertThat(terminal(true, Map.of("NO_COLOR", "1")).hasColor()).isFalse();
    assertThat(terminal(true, Map.of("NO_COLOR", "0")).hasColor()).isFalse();
    assertThat(terminal(true, Map.of("NO_COLOR", "")).hasColor()).isTrue();
    assertThat(terminal(true, Map.of("NO_COLOR", "1")).isInteractive()).isTrue();
  }

  @Test
  void a_dumb_terminal_gets_plain_lines() {
    Terminal dumb = terminal(true, Map.of("TERM", "dumb"));
    assertThat(dumb.hasColor()).isFalse();
    assertThat(dumb.isInteractive()).isFalse();
  }

  private static String output(boolean isInteractive, Consumer<Terminal> action) {
    var bytes = new ByteArrayOutputStream();
    action.accept(
        new Terminal(new PrintStream(bytes, true, StandardCharsets.UTF_8), isInteractive, false));
    return bytes.toString(StandardCharsets.UTF_8);
  }

  @Test
  void only_prose_is_wrapped_and_only_on_a_terminal() {
    String line = "word ".repeat(20).strip();
    assertThat(output(true, terminal -> terminal.println(line))).hasLineCount(2);
    assertThat(output(true, terminal -> terminal.printVerbatim(line))).hasLineCount(1);
    assertThat(output(false, terminal -> terminal.println(line))).hasLineCount(1);
  }

  @Test
  void a_progress_line_is_truncated_to_one_row() {
    assertThat(output(true, terminal -> terminal.progress("x".repeat(200))))
        .contains("x…")
        .doesNotContain("x".repeat(78));
  }

  @Test
  void no_progress_line_remains_when_the_bench_exits() {
    String output =
        output(
            true,
            terminal -> {
              terminal.progress("first");
              terminal.endProgress();
              terminal.progress("second");
            });
    assertThat(output).contains("first").endsWith("\r\u001b[K");
  }

  @Test
  void a_progress_line_is_erased_before_an_error_is_printed() {
    String output =
        output(
            true,
            terminal -> {
              PrintStream errors = terminal.erasingProgress(terminal.out());
              terminal.progress("  build         running");
              errors.print("The build failed");
              errors.print(".");
            });
    assertThat(output).contains("running").endsWith("\r\u001b[KThe build failed.");
  }

  @Test
  void an_error_is_not_wrapped_without_a_terminal() {
    String message = "word ".repeat(20);
    assertThat(terminal(false, Map.of()).wrapError(message)).isEqualTo(message);
  }
}
