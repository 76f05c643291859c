package glomers.counter;

import static glomers.core.testing.Errors.assertError;
import static glomers.counter.Counters.add;
import static glomers.counter.Counters.clusterOf;
import static glomers.counter.Counters.driverOf;
import static glomers.counter.Counters.read;
import static glomers.counter.Counters.readAll;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.Call;
import glomers.bench.script.ScriptedCluster;
import glomers.core.message.CounterVerbs.Add;
import glomers.core.message.CounterVerbs.AddOk;
import glomers.core.message.CounterVerbs.Read;
import glomers.core.message.CounterVerbs.ReadOk;
import glomers.core.message.ErrorCode;
import glomers.core.message.Message;
import glomers.core.testing.NodeDriver;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows what each gossiping step gets right, and which failure motivates the next step. */
class StepsTest {

  private static final Duration ROUND = Duration.ofMillis(250);

  private static ScriptedCluster cluster(String step) {
    return clusterOf(step, /* nodes= */ 3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sum", "g-counter", "turns", "quiescent"})
  void sequential_adds_are_all_counted(String step) {
    ScriptedCluster cluster = cluster(step);
    for (String node : cluster.names()) {
      add(cluster, node, 5);
      cluster.run(Duration.ofSeconds(2));
    }
    assertThat(readAll(cluster)).containsOnly(15L);
  }

  @ParameterizedTest
  @CsvSource({"sum, 5", "g-counter, 10", "turns, 10", "quiescent, 10"})
  void a_gossiped_sum_loses_one_of_two_concurrent_adds(String step, long sum) {
    ScriptedCluster cluster = cluster(step);
    add(cluster, "n0", 5);
    add(cluster, "n1", 5);
    cluster.run(Duration.ofSeconds(10));
    assertThat(readAll(cluster)).containsOnly(sum);
  }

  @ParameterizedTest
  @CsvSource({"g-counter, 100", "turns, 107", "quiescent, 107"})
  void an_add_right_after_a_restart_is_lost_unless_each_incarnation_has_its_own_slot(
      String step, long sum) {
    ScriptedCluster cluster = cluster(step);
    add(cluster, "n1", 100);
    cluster.run(Duration.ofSeconds(10));
    cluster.crash("n1");
    cluster.restart("n1");
    add(cluster, "n1", 7);
    cluster.run(Duration.ofSeconds(10));
    assertThat(readAll(cluster)).containsOnly(sum);
  }

  @ParameterizedTest
  @CsvSource({"g-counter, 10", "turns, 5", "quiescent, 5"})
  void a_retried_add_counts_twice_without_deduplication(String step, long sum) {
    ScriptedCluster cluster = cluster(step);
    for (int attempt = 0; attempt < 2; attempt++) {
      cluster.ask("c1", /* msgId= */ 7, "n0", new Add(5), AddOk.class).reply();
    }
    assertThat(read(cluster, "n0")).isEqualTo(sum);
  }

  @ParameterizedTest
  @CsvSource({"g-counter, 240", "turns, 120", "quiescent, 0"})
  void an_idle_cluster_keeps_sending_if_it_gossips_full_states(String step, long messages) {
    ScriptedCluster cluster = cluster(step);
    cluster.run(Duration.ofSeconds(10));
    cluster.takeTrace();
    cluster.run(ROUND.multipliedBy(40));
    assertThat(cluster.takeTrace()).hasSize((int) messages);
  }

  @Test
  void an_add_that_overflows_64_bits_is_rejected_and_the_node_keeps_running() {
    ScriptedCluster cluster = cluster("seq-kv");
    var adds =
        LongStream.of(Long.MAX_VALUE, 1, 0)
            .mapToObj(delta -> {
              var add = cluster.ask("n0", new Add(delta), AddOk.class);
              cluster.run(Duration.ofSeconds(1));
              return add;
            })
            .toList();
    assertThat(adds).extracting(Call::isOk).containsExactly(true, false, true);
    assertThat(adds.get(1).error().text()).contains("64 bits");
  }

  @Test
  void full_state_gossip_tolerates_loss_and_converges_one_round_after_healing() {
    ScriptedCluster cluster = cluster("g-counter");
    cluster.isolate("n2");
    cluster.linkFaults(/* loss= */ 0.5, /* duplication= */ 0.5);
    add(cluster, "n0", 5);
    add(cluster, "n2", 6);
    cluster.run(Duration.ofSeconds(10));
    cluster.heal();
    cluster.linkFaults(/* loss= */ 0, /* duplication= */ 0);
    cluster.run(ROUND);
    assertThat(readAll(cluster)).containsOnly(11L);
  }

  @ParameterizedTest(name = "{0}, adding {1}")
  @CsvSource({
    "turns, -1, CRASH",
    "turns, 9223372036854775807, CRASH",
    "quiescent, -1, MALFORMED_REQUEST",
    "quiescent, 9223372036854775807, PRECONDITION_FAILED"
  })
  void an_invalid_add_fails_on_every_attempt(String step, long delta, ErrorCode code) {
    NodeDriver node = driverOf(step, "n0", /* nodes= */ 1);
    node.ask(new Add(5));
    Message<?> refused = node.submit(new Add(delta));

    assertError(node.replyTo(refused), code);
    assertError(node.retry(refused), code);
    assertThat(node.ask(new Read())).isEqualTo(new ReadOk(5));
  }
}
