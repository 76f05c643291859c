package glomers.bench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BuggyNodes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SeedBudgetTest {

  @ParameterizedTest
  @CsvSource({"0, 10", "12000, 10", "20000, 6", "25001, 1"})
  void the_seeds_share_a_fixed_amount_of_work(long work, int seeds) {
    assertThat(SeedBudget.seedsFor(work)).isEqualTo(seeds);
  }

  @ParameterizedTest
  @CsvSource({"1000, 10", "1, 1"})
  void timers_count_as_work(int periodMillis, int seeds) {
    var budget = new SeedBudget();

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
