package glomers.bench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BuggyNodes;
import glomers.bench.run.RunSpec;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SeedBudgetTest {

  @ParameterizedTest
  @CsvSource({"0, 10", "12000, 10", "20000, 6", "25001, 1"})
  void the_seeds_share_a_fixed_amount_of_work(long work, int seeds) {
    assertThat(SeedBudget.seedsFor(work)).isEqualTo(seeds);
  }

  @ParameterizedTest
  @CsvSource({"2, true, 10", "2, false, 1", "1, true, 1"})
  void a_cheap_series_of_several_nodes_gets_more_seeds_if_allowed(
      int nodes, boolean isAllowed, int seeds) {
    RunSpec test =
        BuggyNodes.test(
            "echo",
            nodes,
            "--time-limit 1",
            node -> node.on("echo", echo -> echo.reply("echo", echo.get("echo"))));

    CombinedResult result =
        Runner.run(
            List.of(Series.ofSeeds("", test, 1, Limits.NONE)),
            new SeedBudget(_ -> isAllowed),
            Policy.CHECK,
            Runner.Listener.NONE);

    assertThat(result.tally().valid()).isEqualTo(seeds);
  }

  @ParameterizedTest
  @CsvSource({"1000, 10", "1, 1"})
  void timers_count_as_work(int periodMillis, int seeds) {
    var budget = new SeedBudget(_ -> true);

    BuggyNodes.test(
            "echo",
            2,
            "--time-limit 30 --rate 1",
            node -> {
              node.on("echo", echo -> echo.reply("echo", echo.get("echo")));
              node.every(periodMillis, () -> {});
            })
        .run(budget);

    assertThat(budget.seeds()).isEqualTo(seeds);
  }
}
