package glomers.bench.play;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.broadcast.BroadcastProgram;
import glomers.core.runtime.Nodes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which links a cluster shows before the first move. */
final class OverlayTest {

  private static Game broadcast(String step, int nodeCount) {
    String[] arguments = {"--step", step};
    return new Game(
        ProgramSource.of(Nodes.programOf(BroadcastProgram::main, arguments)),
        TestOptions.defaults("broadcast", nodeCount).withSeed(1),
        List.of(arguments));
  }

  private static List<String> links(Game game) {
    return game.overlay().stream().map(ends -> String.join(",", ends)).sorted().toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "flood retry; 5; n0,n1 n0,n3 n1,n2 n1,n4 n3,n4",
        "flood retry; 4; n0,n1 n0,n2 n1,n3 n2,n3",
        "batch star hub; 5; n0,n1 n0,n2 n0,n3 n0,n4",
        "batch star hub; 4; n0,n1 n0,n2 n0,n3",
        "flood retry batch star hub; 3; n0,n1 n0,n2",
        "flood retry batch gossip star hub; 2; n0,n1",
        "flood retry batch gossip star hub; 1; ''",
        "list; 5; ''"
      })
  void a_step_has_the_links_that_spread_one_value(String steps, int nodeCount, String links) {
    for (String step : steps.split(" ")) {
      assertThat(String.join(" ", links(broadcast(step, nodeCount)))).as(step).isEqualTo(links);
    }
  }

  @Test
  void gossip_has_a_link_at_every_node() {
    Game game = broadcast("gossip", 5);
    assertThat(game.overlay().stream().flatMap(List::stream)).containsAll(game.nodes());
  }

  @Test
  void a_program_without_steps_has_no_links() {
    ProgramSource withoutSteps = broadcast("retry", 3).program::starter;
    var game = new Game(withoutSteps, TestOptions.defaults("broadcast", 3), List.of());
    assertThat(game.hasMessages()).isTrue();
    assertThat(links(game)).isEmpty();
  }

  @Test
  void a_step_of_another_workload_has_no_links() {
    assertThat(links(GameTest.game("g-counter", "--step", "quiescent"))).isEmpty();
  }
}
