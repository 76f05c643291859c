package glomers.bench.checker;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Histories;
import glomers.bench.history.Operation.Outcome;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

final class PerformanceCheckerTest {

  @Test
  void each_quantile_is_the_latency_of_a_successful_operation() {
    Histories history = new Histories();
    for (int i = 1; i <= 100; i++) {
      history.ok("n0", i == 100 ? "add" : "read", "1", 1_000, 1_000 + i, "1");
    }
    history.bad("n0", "read", "1", 2_000, Outcome.FAIL, 3_000);

    Map<String, Object> figures = new PerformanceChecker().check(history.list()).figures();
    assertThat(figures)
        .containsEntry(
            "latency-millis", Map.of("0.5", 50.0, "0.95", 95.0, "0.99", 99.0, "1", 100.0));
    assertThat(figures.get("latency-millis-by-function"))
        .asInstanceOf(InstanceOfAssertFactories.MAP)
        .containsOnlyKeys("add", "read")
        .containsEntry("add", Map.of("0.5", 100.0, "0.95", 100.0, "0.99", 100.0, "1", 100.0));
  }
}
