package glomers.counter;

import static glomers.counter.Counters.driverOf;
import static glomers.counter.Counters.step;
import static glomers.counter.Trials.CALM;
import static glomers.counter.Trials.KILLED;
import static glomers.counter.Trials.RETRIED;
import static glomers.counter.Trials.STORM;
import static glomers.counter.Trials.STORM_WITHOUT_RETRIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import glomers.bench.junit.Seeds;
import glomers.bench.junit.Simulated;
import glomers.bench.options.TestOptions;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import glomers.core.node.Tunable;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each step passes under the faults that it claims to tolerate, and fails under the others. */
final class GuaranteesTest {

  @Tag("integration")
  @Test
  void a_sum_in_seq_kv_survives_kills_but_a_sum_in_memory_does_not() {
    NodeProgram<?, ?> seqKv = step("seq-kv");
    CALM.withBoundedStaleness().areValid(seqKv);
    STORM_WITHOUT_RETRIES.areValid(seqKv);
    KILLED.areValid(seqKv);
    KILLED.show("wrong-sum", Counters.quiescent());
    KILLED.allowingUnreplicatedLoss().areValid(Counters.quiescent());
  }

  @Tag("seeded")
  @Test
  void gossip_of_sums_ends_with_a_wrong_sum() {
    CALM.allShow("wrong-sum", step("sum"));
    STORM.allShow("wrong-sum", step("sum"));
  }

  @Tag("seeded")
  @Test
  void a_plain_g_counter_is_valid_unless_clients_retry() {
    NodeProgram<?, ?> plain = step("g-counter");
    CALM.areValid(plain);
    STORM_WITHOUT_RETRIES.withBoundedStaleness().areValid(plain);
    RETRIED.allShow("overcount", plain);
    RETRIED.allShow("overcount", step("seq-kv"));
  }

  @Tag("seeded")
  @Test
  void quiescent_is_valid_under_network_faults_and_retries_and_has_bounded_staleness() {
    RETRIED.areValid(Counters.quiescent());
    CALM.withBoundedStaleness().areValid(Counters.quiescent());
    STORM.withBoundedStaleness().areValid(Counters.quiescent());
  }

  @Tag("seeded")
  @Simulated(
      value =
          "-w g-counter --node-count 3 --rate 50 --nemesis kill,partition"
              + " --nemesis-interval 2 --max-down 3 --latency 10 --runs 10",
      arguments = {"--data", "simulated"})
  void with_a_disk_acknowledged_adds_survive_a_crash_of_all_nodes(Seeds seeds) {
    seeds.areValid(CounterProgram::main);
  }

  @Test
  void only_a_node_with_a_disk_guarantees_that_nothing_is_lost_when_all_nodes_crash() {
    assertThat(promisesOf("quiescent").durability()).isEqualTo(Durability.SURVIVORS);
    assertThat(promisesOf("quiescent", "--data", "simulated"))
        .extracting(Promises::down, Promises::durability)
        .containsExactly(Down.ALL, Durability.CLUSTER);
  }

  @Tag("integration")
  @Test
  void in_a_partitioned_cluster_of_25_only_quiescent_is_fresh_within_three_seconds() {
    Seeds large =
        Seeds.of(
            TestOptions.defaults("g-counter", /* nodes= */ 25)
                .with("--time-limit 40 --rate 100 --nemesis partition"),
            /* seeds= */ 3);

    large.with("--max-stale 3").areValid(step("quiescent"));
    large.with("--max-stale 3").show("stale-read", step("turns"));
    large.with("--max-stale 6.5").areValid(step("turns")); // 24 rounds take 6 s
  }

  @Test
  void quiescent_adds_only_freshness_to_the_guarantees_of_turns() {
    Promises turns = promisesOf("turns");

    assertThat(turns.staleness()).isEmpty();
    assertThat(promisesOf("quiescent")).isEqualTo(turns.freshWithin(Duration.ofSeconds(3)));
  }

  @Test
  void the_bound_on_stale_reads_grows_with_the_round() {
    Duration shorter = promisesOf("quiescent", "--round-millis", "500").staleness().orElseThrow();

    assertThat(promisesOf("quiescent", "--round-millis", "1000").staleness())
        .contains(shorter.multipliedBy(2));
  }

  @Test
  void the_search_may_vary_the_round_and_the_node_accepts_the_ends_of_each_range() {
    List<Tunable> tunables = step("quiescent").tunables();

    assertThat(tunables).map(Tunable::name).contains("--round-millis");
    for (Tunable tunable : tunables) {
      Tunable.Number range = (Tunable.Number) tunable;
      for (long value : List.of(range.min(), range.max())) {
        assertThatCode(() -> driverOf("quiescent", "n0", /* nodes= */ 2, range.name(), "" + value))
            .doesNotThrowAnyException();
      }
    }
  }

  private static Promises promisesOf(String step, String... options) {
    return step(step).promises(Options.parse(List.of(options)));
  }
}
