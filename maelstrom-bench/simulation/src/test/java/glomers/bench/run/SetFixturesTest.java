package glomers.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.RunAssertions;
import glomers.bench.fixture.SetFixtures;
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

final class SetFixturesTest {

  private static final TestOptions CALM =
      TestOptions.defaults("g-set", 3)
          .with("--concurrency 3 --time-limit 20 --rate 20 --recovery 1");

  @Tag("seeded")
  @Test
  void a_set_with_periodic_full_state_gossip_is_valid_under_faults() {
    TestOptions options =
        CALM.withAdversity(
                new Adversity(
                    new Latency(20, Latency.Distribution.UNIFORM),
                    new LinkFaults(0.2, 0.2, 0.2),
                    Set.of(NemesisKind.PARTITION, NemesisKind.PAUSE),
                    2,
                    OptionalInt.empty()))
            .withMaxStale(2);
    for (long seed = 0; seed < Seeds.atMost(5); seed++) {
      RunAssertions run = RunAssertions.of(options.withSeed(seed), SetFixtures.GOOD).assertValid();
      assertThat((int) run.verdict().results().get("stale").get("checked-read-count")).isPositive();
    }
  }

  @Test
  void a_set_without_retries_is_incomplete_under_message_loss() {
    RunAssertions.of(CALM, SetFixtures.TELLS_ONCE).assertValid();
    TestOptions lossy =
        CALM.withAdversity(
            new Adversity(
                Latency.NONE, new LinkFaults(0.3, 0, 0), Set.of(), 10, OptionalInt.empty()));
    assertThat(RunAssertions.of(lossy, SetFixtures.TELLS_ONCE).types()).contains("incomplete-node");
  }

  @Test
  void a_set_without_replication_is_incomplete() {
    assertThat(RunAssertions.of(CALM, SetFixtures.TELLS_NOBODY).types())
        .contains("lost", "incomplete-node");
  }

  @Test
  void a_value_that_disappears_after_being_read_is_reported_as_vanished() {
    assertThat(RunAssertions.of(CALM, SetFixtures.TAKES_OVER).types()).contains("vanished");
  }
}
