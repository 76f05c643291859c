package glomers.core.runtime.startup;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.Init;
import glomers.core.message.InitOk;
import glomers.core.message.Message;
import glomers.core.runtime.wire.Inbound;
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
  private final StartupGate gate = new StartupGate(() -> nowNanos, sent::add, body -> body);

  private void pass(long seconds) {
    nowNanos += seconds * SECOND;
  }

  @Test
  void a_newly_initialized_node_sends_replies_but_holds_back_other_messages() {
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
  void the_first_message_after_init_opens_the_gate_and_starts_the_clock() {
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
  void the_gate_opens_after_a_timeout_even_without_input() {
    assertThat(gate.nanosUntil(0)).as("before init").isEqualTo(Long.MAX_VALUE);
    gate.onInput(new Inbound.Delivered(init));
    gate.send(update);
    pass(5);
    gate.openIfDue();

    assertThat(sent).containsExactly(update);
  }
}
