package glomers.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.Init;
import glomers.core.message.InitOk;
import glomers.core.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.StringNode;

class StartupGateTest {

  private static final long SECOND = 1_000_000_000;

  private final Message<?> init =
      new Message<>(
          "c0",
          "n1",
          new Init("n1", List.of("n0", "n1")),
          OptionalLong.of(1),
          OptionalLong.empty());
  private final Message<?> reply =
      new Message<>("n1", "c0", new InitOk(), OptionalLong.empty(), OptionalLong.of(1));
  private final Message<?> update =
      new Message<>("n1", "n0", new Echo(StringNode.valueOf("update")));

  private final List<Message<?>> sent = new ArrayList<>();
  private long nowNanos = 100 * SECOND;
  private final StartupGate gate = new StartupGate(() -> nowNanos, sent::add);

  private void pass(long seconds) {
    nowNanos += seconds * SECOND;
  }

  @Test
  void a_node_that_was_only_initialized_answers_and_keeps_all_else_to_itself() {
    pass(3);
    gate.onInput(new Inbound.Delivered(init));
    gate.send(update);
    gate.send(reply);
    pass(4);
    gate.openIfDue();

    assertThat(sent).containsExactly(reply);
    assertThat(gate.nanosUntil(Long.MAX_VALUE)).isEqualTo(SECOND);
  }

  @Test
  void it_speaks_as_soon_as_anybody_speaks_to_it_and_no_time_has_passed_for_it() {
    long bornNanos = gate.nanoTime();
    gate.onInput(new Inbound.Delivered(init));
    gate.send(update);
    pass(2);
    assertThat(gate.nanoTime()).isEqualTo(bornNanos);

    gate.onInput(new Inbound.Delivered(update));

    assertThat(sent).containsExactly(update);
    assertThat(gate.nanoTime()).isEqualTo(bornNanos);
    pass(1);
    assertThat(gate.nanoTime()).isEqualTo(bornNanos + SECOND);
    assertThat(gate.nanosUntil(bornNanos + 3 * SECOND)).isEqualTo(2 * SECOND);
  }

  @Test
  void it_speaks_after_a_while_even_if_nobody_does() {
    assertThat(gate.nanosUntil(0)).as("before init").isEqualTo(Long.MAX_VALUE);
    gate.onInput(new Inbound.Delivered(init));
    gate.send(update);
    pass(5);
    gate.openIfDue();

    assertThat(sent).containsExactly(update);
  }
}
