package glomers.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.CounterFixtures;
import glomers.bench.fixture.RunAssertions;
import glomers.bench.junit.Seeds;
import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Adversity;
import glomers.bench.options.TestOptions.NemesisKind;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class CounterFixturesTest {

  private static final TestOptions CALM =
      TestOptions.defaults("g-counter", 3)
          .with("--concurrency 3 --time-limit 20 --rate 50 --recovery 1");

  @Tag("seeded")
  @Test
  void a_correct_counter_converges_after_the_faults_end() {
    TestOptions options =
        CALM.withAdversity(
            new Adversity(
                new Latency(20, Latency.Distribution.UNIFORM),
                new LinkFaults(0.2, 0.2, 0.2),
                Set.of(NemesisKind.PARTITION, NemesisKind.PAUSE),
                2,
                OptionalInt.empty()));
    for (long seed = 0; seed < Seeds.atMost(10); seed++) {
      RunAssertions run =
          RunAssertions.of(options.withSeed(seed), CounterFixtures.GOOD).assertValid();
      run =
          RunAssertions.of(options.withSeed(seed).withMaxStale(2), CounterFixtures.GOOD)
              .assertValid();
      assertThat((int) run.verdict().results().get("stale").get("checked-read-count")).isPositive();
    }
  }

  @Tag("integration")
  @Test
  void counters_that_gossip_only_when_idle_violate_the_staleness_bound() {
    TestOptions busy = CALM.with("--concurrency 3 --time-limit 20 --rate 200 --recovery 5");
    RunAssertions.of(busy, CounterFixtures.TELLS_ONLY_WHEN_IDLE).assertValid();
    RunAssertions run =
        RunAssertions.of(busy.withMaxStale(3), CounterFixtures.TELLS_ONLY_WHEN_IDLE)
            .assertInvalid();
    assertThat(run.types()).containsExactly("stale-read");
  }

  @Test
  void a_counter_that_gossips_its_sum_overcounts() {
    RunAssertions run = RunAssertions.of(CALM, CounterFixtures.GOSSIPS_SUMS).assertInvalid();
    assertThat(run.types()).contains("overcount", "wrong-sum");
  }

  @Test
  void double_counting_a_retried_add_is_found_only_under_message_loss() {
    RunAssertions.of(CALM, CounterFixtures.COUNTS_A_RETRIED_ADD_TWICE).assertValid();
    TestOptions lossy =
        CALM.withAdversity(
            new Adversity(
                Latency.NONE, new LinkFaults(0.2, 0, 0), Set.of(), 10, OptionalInt.empty()));
    RunAssertions run =
        RunAssertions.of(lossy, CounterFixtures.COUNTS_A_RETRIED_ADD_TWICE).assertInvalid();
    assertThat(run.reasons()).anyMatch(reason -> reason.contains(" instead of "));
  }
}
