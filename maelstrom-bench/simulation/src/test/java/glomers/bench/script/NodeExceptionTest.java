package glomers.bench.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import glomers.core.crdt.GCounter;
import glomers.core.message.CounterVerbs.Add;
import glomers.core.message.CounterVerbs.AddOk;
import glomers.core.message.CounterVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.NodeProgram;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Checks how a scripted test fails if a node throws an exception. */
class NodeExceptionTest {

  private static List<String> failureOf(Consumer<Context> handler) {
    var program = NodeProgram.of(Request.class, context -> _ -> handler.accept(context));
    var cluster = ScriptedCluster.of(program, 1, 1);
    var failure =
        catchThrowableOfType(
            AssertionError.class,
            () -> {
              cluster.ask("n0", new Add(1), AddOk.class);
              cluster.run(Duration.ofSeconds(2));
            });
    return failure.getMessage().lines().toList();
  }

  @Test
  void the_failure_names_the_exception_and_only_the_frames_of_the_node() {
    List<String> lines = failureOf(_ -> List.of().getFirst());

    assertThat(lines.getFirst())
        .isEqualTo(
            "n0 logged a failure at 0 s: failed on Add from c1: java.util.NoSuchElementException");
    assertThat(lines.subList(1, lines.size()))
        .isNotEmpty()
        .allMatch(line -> line.matches(" +at .*\\(NodeExceptionTest\\.java:\\d+\\)"));
  }

  @Test
  void an_exception_of_core_in_a_timer_names_the_lines_of_core_and_of_the_node() {
    List<String> lines =
        failureOf(
            context -> context.after(Duration.ofSeconds(1), () -> GCounter.ZERO.plus("n0", -1)));

    assertThat(lines).hasSize(3);
    assertThat(lines.get(0)).startsWith("n0 logged a failure at 1 s: failed on a timer: ");
    assertThat(lines.get(1)).contains("(GCounter.java:");
    assertThat(lines.get(2)).contains("(NodeExceptionTest.java:");
  }

  @Test
  void the_message_of_an_exception_can_neither_control_the_terminal_nor_imitate_a_verdict() {
    List<String> lines =
        failureOf(_ -> {
          throw new IllegalStateException("\u001b[2J\nVALID");
        });

    assertThat(lines.get(0)).endsWith("IllegalStateException: ␛[2J");
    assertThat(lines.get(1)).isEqualTo("  VALID");
  }
}
