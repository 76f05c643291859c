package glomers.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import glomers.core.message.EchoVerbs;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Tunable;
import glomers.core.testing.NodeDriver;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the bench gets the program that a main method starts, with all its declarations. */
final class NodesTest {
  private static final NodeProgram<?, ?> PLAIN =
      NodeProgram.of(EchoVerbs.Request.class, _ -> _ -> {});

  @Test
  void each_declaration_of_a_program_keeps_the_others() {
    Promises guarantees = Promises.DEFAULTS.toleratingStandardFaults();
    NodeProgram<?, ?> declared =
        PLAIN.withStrictMessages().promising(guarantees).among(List.of("first")).tunedBy();

    NodeProgram<?, ?> started = Nodes.programOf(arguments -> Nodes.run(arguments, declared));

    assertThat(started.promises(Options.parse(List.of()))).isEqualTo(guarantees);
    assertThat(started.steps()).containsExactly("first");
    assertThat(started.hasStrictMessages()).isTrue();
    assertThat(PLAIN.hasStrictMessages()).isFalse();
    assertThat(PLAIN.promises(Options.parse(List.of()))).isEqualTo(Promises.DEFAULTS);
  }

  @Test
  void main_may_start_the_program_of_another_main() {
    Nodes.Main<RuntimeException> inner =
        arguments -> Nodes.run(arguments, EchoVerbs.Request.class, _ -> _ -> {});

    NodeProgram<?, ?> started =
        Nodes.programOf(arguments -> Nodes.run(arguments, Nodes.programOf(inner)));

    assertThat(started.requestType()).isEqualTo(EchoVerbs.Request.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void main_must_start_exactly_one_node(int count) {
    Nodes.Main<RuntimeException> main =
        arguments -> IntStream.range(0, count).forEach(_ -> Nodes.run(arguments, PLAIN));

    assertThatIllegalArgumentException().isThrownBy(() -> Nodes.programOf(main));
  }

  @ParameterizedTest
  @CsvSource({"--step first, true", "--step last, false", "--size 1, false"})
  void a_step_is_selected_by_its_name_and_the_last_is_the_default(
      String commandLine, boolean isFirst) {
    NodeProgram<?, ?> started = Nodes.programOf(NodesTest::runSteps, commandLine.split(" "));

    assertThat(started.hasStrictMessages()).isEqualTo(isFirst);
    assertThat(started.steps()).containsExactly("first", "last");
  }

  @Test
  void the_node_of_a_step_accepts_the_option_that_selected_it() {
    NodeProgram<?, ?> started = Nodes.programOf(NodesTest::runSteps, "--step", "first");

    assertThat(new NodeDriver(started, "n0", 1, "--step", "first").as(Node.class)).isNotNull();
  }

  @Test
  void an_unknown_step_is_rejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Nodes.programOf(NodesTest::runSteps, "--step", "other"));
  }

  @Test
  @ResourceLock(Resources.SYSTEM_OUT)
  void outside_a_simulation_main_uses_the_streams_of_the_process() {
    PrintStream console = System.out;
    var out = new ByteArrayOutputStream();
    System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
    try {
      runSteps(new String[] {"--help"});
    } finally {
      System.setOut(console);
    }

    assertThat(out.toString(StandardCharsets.UTF_8)).contains("first, last");
  }

  private static void runSteps(String[] arguments) {
    Nodes.run(arguments, Step.strict("first", PLAIN), new Step("last", PLAIN));
  }

  @Test
  void a_class_that_declares_nothing_has_the_defaults() {
    var program = new StdioRuntimeTest.EchoProgram();

    assertThat(program.hasStrictMessages()).isFalse();
    assertThat(program.promises(Options.parse(List.of()))).isEqualTo(Promises.DEFAULTS);
  }

  @Test
  void a_tunable_option_needs_at_least_one_valid_value() {
    assertThat(new Tunable.Number("--size", 0, 0).max()).isZero();
    assertThat(new Tunable.Choice("--mode", List.of("fast")).values()).containsExactly("fast");
    assertThatIllegalArgumentException().isThrownBy(() -> new Tunable.Number("--size", -1, 0));
    assertThatIllegalArgumentException().isThrownBy(() -> new Tunable.Number("--size", 1, 0));
    assertThatIllegalArgumentException().isThrownBy(() -> new Tunable.Choice("--mode", List.of()));
  }
}
