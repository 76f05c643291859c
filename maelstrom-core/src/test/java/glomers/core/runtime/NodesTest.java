package glomers.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import glomers.core.message.EchoVerbs;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
}
