package glomers.bench.play;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.play.Choice.Act;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which of a player's faults the explanation of a failure names. */
final class BlameTest {

  /**
   * Plays moves such as {@code kill n2}, which must end in a failure. A move about a message names
   * a link, and applies to its oldest message in flight. The move {@code again n2} sends the first
   * request again, to n2.
   */
  private static Blame play(String workload, String step, String moves) {
    Game game = GameTest.game(workload, "--step", step);
    List<Choice> choices = new ArrayList<>();
    for (String move : moves.split(", ")) {
      String[] words = move.split(" ");
      choices.add(
          words[0].equals("again")
              ? choice(new String[] {"ask", words[1]}, game.after(List.of()))
              : choice(words, game.after(choices)));
    }
    List<GameState> moments =
        IntStream.rangeClosed(0, choices.size())
            .mapToObj(count -> game.after(choices.subList(0, count)))
            .toList();
    assertThat(moments.getLast().isBroken()).as("the run fails").isTrue();
    return new Blame(game, choices, moments);
  }

  private static Choice choice(String[] words, GameState now) {
    Act act = Act.valueOf(words[0].toUpperCase(Locale.ROOT));
    return switch (act) {
      case ASK -> Choice.ask(words[1], new Requests(now.plan()).next().getFirst());
      case ARRIVE, LOSE, TWICE ->
          Choice.about(
              act,
              now.flying().stream()
                  .map(GameState.Sent::name)
                  .filter(name -> name.subject().equals(words[1]))
                  .findFirst()
                  .orElseThrow());
      default -> Choice.of(act, words.length > 1 ? words[1] : "");
    };
  }

  /** Returns the explanation of a failure, without its times. */
  private static String causeOf(Blame blame) {
    return blame.explainedRun().verdict().cause().orElseThrow().replaceAll(" at [\\d.]+ s", "");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ask n0, wait, lose n0>n1, all, all, wait, all, all, kill n2, kill n2",
        "ask n0, wait, twice n0>n1, all, all, kill n2, kill n2",
        "ask n0, cut n1, wait, all, all, cut n1, wait, all, all, kill n2, kill n2",
        "kill n1, kill n1, ask n0, wait, all, all, kill n2, kill n2",
        "kill n2, kill n2, ask n0, wait, all, all, kill n2",
        "ask n0, wait, all, all, kill n2, kill n2, ask n0, wait, lose n0>n1, all, cut n1"
      })
  void a_fault_that_the_program_repairs_is_not_named_beside_a_crash(String moves) {
    Blame blame = play("broadcast", "batch", moves);

    assertThat(causeOf(blame)).isEqualTo("n2 was killed. Without this fault, the same run passes.");
    assertThat(blame.untolerated()).containsExactly("crashes");
  }

  @Test
  void the_fault_that_first_broke_the_run_is_not_named_once_it_is_repaired() {
    String moves = "ask n0, wait, all, all, kill n2, kill n2, kill n1, kill n1, again n2";

    assertThat(causeOf(play("broadcast", "batch", moves)))
        .isEqualTo("n1 was killed. Without this fault, the same run passes.");
  }

  @Test
  void two_crashes_that_each_lose_a_value_are_both_named() {
    String moves = "ask n0, wait, lose n0>n1, all, all, wait, all, all, kill n2, kill n2, kill n1";

    assertThat(causeOf(play("broadcast", "batch", moves)))
        .isEqualTo("n2 was killed. n1 was killed. Without these faults, the same run passes.");
  }

  @Test
  void a_crash_is_blamed_if_it_keeps_a_dropped_message_from_being_resent() {
    Blame blame = play("broadcast", "retry", "ask n0, lose n0>n1, all, all, kill n0");

    assertThat(causeOf(blame)).isEqualTo("n0 was killed. Without this fault, the same run passes.");
    assertThat(blame.untolerated()).containsExactly("crashes");
  }

  @Test
  void a_harmless_crash_does_not_excuse_a_failure_that_a_dropped_message_causes() {
    Blame blame = play("broadcast", "flood", "kill n2, kill n2, ask n0, lose n0>n1");

    assertThat(causeOf(blame)).contains("the network lost it").doesNotContain("killed");
    assertThat(blame.untolerated()).isEmpty();
  }

  @Test
  void each_dropped_message_that_loses_a_value_is_counted_but_a_duplicate_is_not() {
    String moves = "ask n0, lose n0>n1, twice n0>n2, all, ask n0, lose n0>n2";

    assertThat(causeOf(play("broadcast", "flood", moves)))
        .startsWith("The network lost 2 messages")
        .doesNotContain("duplicated");
  }

  @Test
  void only_the_partition_that_loses_a_value_is_named() {
    String moves = "cut n2, cut n2, ask n0, cut n1, all, cut n1, cut n2";

    assertThat(causeOf(play("broadcast", "flood", moves)))
        .contains("to n1, and a partition dropped it")
        .endsWith("Without this fault, the same run passes.");
  }

  @Test
  void no_fault_excuses_a_program_that_fails_without_faults() {
    assertThat(play("broadcast", "list", "ask n0, kill n1").untolerated()).isEmpty();
  }
}
