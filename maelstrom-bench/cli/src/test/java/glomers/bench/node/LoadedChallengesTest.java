package glomers.bench.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import glomers.bench.node.jvm.LoadedProgram;
import glomers.broadcast.BroadcastProgram;
import glomers.counter.CounterProgram;
import glomers.echo.EchoProgram;
import glomers.kafka.KafkaProgram;
import glomers.txn.TxnProgram;
import glomers.uniqueids.UniqueIdsProgram;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests loading the challenges' programs. The test is in this module because the simulation module
 * cannot depend on the challenges.
 */
final class LoadedChallengesTest {

  static List<Class<?>> ownChallenges() {
    return List.of(
        EchoProgram.class,
        UniqueIdsProgram.class,
        BroadcastProgram.class,
        CounterProgram.class,
        KafkaProgram.class,
        TxnProgram.class);
  }

  private static Path placeOf(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  @ParameterizedTest
  @MethodSource("ownChallenges")
  void the_nodes_of_each_challenge_can_share_their_loaded_classes(Class<?> program)
      throws Exception {
    assertThat(
            LoadedProgram.load(List.of(placeOf(program)), program.getName(), List.of(), () -> false)
                .diagnostic())
        .isEmpty();
  }

  @Test
  void new_arguments_for_a_loaded_program_are_validated() throws Exception {
    LoadedProgram best =
        LoadedProgram.load(
            List.of(placeOf(BroadcastProgram.class)),
            BroadcastProgram.class.getName(),
            List.of(),
            () -> false);
    assertThat(best.with(List.of())).isSameAs(best);
    assertThat(best.with(List.of("--step", "flood"))).isNotSameAs(best);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> best.with(List.of("--step", "nonsense")))
        .withMessageContaining("unknown step 'nonsense'");
  }
}
