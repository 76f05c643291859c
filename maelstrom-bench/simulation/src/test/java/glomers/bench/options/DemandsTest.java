package glomers.bench.options;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.RuleSet;
import glomers.bench.options.TestOptions.Demands;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

final class DemandsTest {

  private static final OptionalDouble NONE = OptionalDouble.empty();

  private static Demands demands(
      String model, OptionalDouble okFraction, OptionalDouble maxStall, OptionalDouble maxStale) {
    return new Demands(
        List.of(model), okFraction, maxStall, maxStale, RuleSet.ALL, TestOptions.Severity.FAIL);
  }

  private static OptionalDouble okFraction(OptionalDouble one, OptionalDouble other) {
    Demands both = demands("causal", one, NONE, NONE).and(demands("causal", other, NONE, NONE));
    return both.okFraction();
  }

  @Test
  void combined_demands_use_the_stricter_value_of_each() {
    Demands one = demands("read-committed", NONE, OptionalDouble.of(3), NONE);
    Demands other =
        demands("causal", OptionalDouble.of(1), OptionalDouble.of(5), OptionalDouble.of(2));
    Demands both =
        new Demands(
            List.of("read-committed", "causal"),
            OptionalDouble.of(1),
            OptionalDouble.of(3),
            OptionalDouble.of(2),
            RuleSet.ALL,
            TestOptions.Severity.FAIL);
    assertThat(one.and(other)).isEqualTo(both);
    assertThat(both.and(both)).isEqualTo(both);
  }

  @Test
  void a_required_success_rate_of_zero_is_dropped_when_demands_are_combined() {
    assertThat(okFraction(OptionalDouble.of(0), NONE)).isEmpty();
    assertThat(okFraction(OptionalDouble.of(0), OptionalDouble.of(0.5))).hasValue(0.5);
    assertThat(okFraction(OptionalDouble.of(0.5), OptionalDouble.of(0.9))).hasValue(0.9);
  }
}
