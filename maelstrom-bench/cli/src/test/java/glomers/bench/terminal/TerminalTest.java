package glomers.bench.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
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
}
