package glomers.bench.node.origin;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.node.origin.Origin.Frame;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which of the lines that ran for a message stands for its handler. */
final class HandlerLinesTest {
  private static final Frame HANDLER = new Frame("node.py", 10, "add");
  private static final Frame LATER = new Frame("node.py", 20, "wait");

  private final HandlerLines lines = new HandlerLines();

  @Test
  void a_line_that_also_ran_before_the_first_message_belongs_to_no_handler() {
    lines.addStartup(List.of(LATER));
    lines.add(1, "add", List.of(HANDLER));
    lines.add(1, "add", List.of(LATER));

    assertThat(lines.byInput()).containsEntry(1L, HANDLER);
  }

  @Test
  void a_line_that_ran_after_the_reply_does_not_stand_for_that_reply() {
    lines.add(1, "add", List.of(HANDLER));
    lines.answer(1);
    lines.add(1, "add", List.of(LATER));

    assertThat(lines.byInput()).containsEntry(1L, HANDLER);
  }
}
