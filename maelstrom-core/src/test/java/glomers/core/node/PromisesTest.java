package glomers.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what a program declares, which decides the faults and the rules of a search. */
final class PromisesTest {
  @Test
  void the_standard_faults_are_those_that_released_programs_declare() {
    assertThat(Promises.DEFAULTS.toleratingStandardFaults().hardships())
        .containsExactlyInAnyOrder(
            Hardship.PARTITION,
            Hardship.PAUSE,
            Hardship.KILL,
            Hardship.LOSS,
            Hardship.DUPLICATION,
            Hardship.REORDERING,
            Hardship.REPETITION,
            Hardship.REPETITION_ELSEWHERE);
  }

  @Test
  void a_program_can_exclude_and_add_faults() {
    Promises declared =
        Promises.DEFAULTS
            .toleratingStandardFaultsExcept(Hardship.LOSS)
            .alsoTolerating(Hardship.CLOCK);

    assertThat(List.of(Hardship.LOSS, Hardship.CLOCK, Hardship.KILL, Hardship.ONE_WAY))
        .filteredOn(declared::tolerates)
        .containsExactly(Hardship.CLOCK, Hardship.KILL);
  }

  @Test
  void each_declaration_keeps_the_others() {
    Promises declared =
        Promises.DEFAULTS
            .freshWithin(Duration.ofSeconds(3))
            .availableWithin(Duration.ofSeconds(4))
            .recoveringWithin(Duration.ofSeconds(2))
            .consistent(List.of("causal"), List.of("read-committed"))
            .totallyAvailable()
            .underKills(Promises.Down.ALL_BUT_ONE, Promises.Durability.SURVIVORS)
            .upToLatency(Duration.ofSeconds(1));

    assertThat(declared)
        .isEqualTo(
            new Promises(
                Promises.DEFAULTS.hardships(),
                Promises.Down.ALL_BUT_ONE,
                Promises.Durability.SURVIVORS,
                true,
                List.of("causal"),
                List.of("read-committed"),
                Duration.ofSeconds(1),
                Duration.ofSeconds(2),
                Optional.of(Duration.ofSeconds(3)),
                Optional.of(Duration.ofSeconds(4))));
  }

  @Test
  void all_nodes_may_be_killed_only_if_they_have_a_journal() {
    assertThat(Promises.DEFAULTS.withJournal(Options.parse(List.of())))
        .isEqualTo(Promises.DEFAULTS);
    assertThat(Promises.DEFAULTS.withJournal(Options.parse(List.of(Journal.OPTION, "data"))).down())
        .isEqualTo(Promises.Down.ALL);
  }
}
