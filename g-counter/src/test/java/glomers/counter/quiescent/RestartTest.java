package glomers.counter.quiescent;

import static glomers.counter.Counters.add;
import static glomers.counter.Counters.read;
import static glomers.counter.Counters.readAll;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.core.message.CounterVerbs.Add;
import glomers.core.message.CounterVerbs.AddOk;
import glomers.core.message.ErrorCode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A restarted node recovers its adds from its peers or from its disk. */
class RestartTest {

  private static final Duration LONG = Duration.ofSeconds(30);

  private final ScriptedCluster cluster = ScriptedCluster.of(new QuiescentProgram(), 3, 1);

  @Test
  void adds_from_before_and_after_a_restart_both_count() {
    add(cluster, "n1", 100);
    cluster.run(LONG);
    cluster.crash("n1");
    cluster.restart("n1");
    add(cluster, "n1", 7);
    cluster.run(LONG);
    assertThat(readAll(cluster)).containsOnly(107L);
  }

  @Test
  void a_node_that_restarts_in_an_idle_cluster_catches_up_and_gossip_then_stops() {
    add(cluster, "n0", 1);
    add(cluster, "n1", 2);
    add(cluster, "n2", 3);
    cluster.run(LONG);
    cluster.crash("n1");
    cluster.run(LONG);
    cluster.restart("n1");
    assertThat(read(cluster, "n1")).isZero();
    cluster.run(Duration.ofMillis(800));
    assertThat(read(cluster, "n1")).isEqualTo(6);
    cluster.run(LONG);
    cluster.takeTrace();
    cluster.run(LONG);
    assertThat(cluster.takeTrace()).isEmpty();
  }

  @Test
  void a_node_that_restarts_during_a_partition_catches_up_after_healing() {
    add(cluster, "n0", 1);
    cluster.run(LONG);
    cluster.isolate("n1");
    cluster.crash("n1");
    cluster.restart("n1");
    add(cluster, "n1", 10);
    add(cluster, "n2", 100);
    cluster.run(LONG);
    cluster.heal();
    cluster.run(LONG);
    assertThat(readAll(cluster)).containsOnly(111L);
  }

  @Test
  void a_rolling_restart_loses_no_adds() {
    for (int i = 0; i < 9; i++) {
      String node = "n" + i % 3;
      add(cluster, node, 1);
      cluster.run(LONG);
      cluster.crash(node);
      cluster.restart(node);
      cluster.run(LONG);
    }
    assertThat(readAll(cluster)).containsOnly(9L);
  }

  @Test
  void with_a_disk_the_largest_sum_survives_a_full_restart_and_a_further_add_is_rejected() {
    ScriptedCluster stored =
        ScriptedCluster.of(new QuiescentProgram(), 2, 1, "--data", "simulated");
    long half = Long.MAX_VALUE / 2;
    // The second iteration imitates a new test, whose client reuses the name and msg_id.
    for (long delta : List.of(half, half + 1)) {
      var taken = stored.ask("c1", 1, "n0", new Add(delta), AddOk.class);
      stored.run(LONG);
      assertThat(taken.isOk()).isTrue();
      stored.names().forEach(stored::crash);
      stored.names().forEach(stored::restart);
      stored.run(LONG);
    }
    assertThat(readAll(stored)).containsOnly(Long.MAX_VALUE);
    var refused = stored.ask("c1", 2, "n1", new Add(1), AddOk.class);
    assertThat(refused.error().is(ErrorCode.PRECONDITION_FAILED)).isTrue();
  }

  @Test
  void with_a_disk_an_add_that_is_retried_after_a_restart_counts_once() {
    ScriptedCluster stored =
        ScriptedCluster.of(new QuiescentProgram(), 1, 1, "--data", "simulated");
    for (int attempt = 0; attempt < 2; attempt++) {
      var add = stored.ask("c7", 40, "n0", new Add(5), AddOk.class);
      stored.run(LONG);
      assertThat(add.isOk()).isTrue();
      stored.crash("n0");
      stored.restart("n0");
      stored.run(LONG);
    }
    assertThat(read(stored, "n0")).isEqualTo(5);
  }

  @Tag("integration")
  @Test
  void a_snapshot_replaces_a_long_journal_and_still_recognizes_a_retry() {
    ScriptedCluster stored =
        ScriptedCluster.of(new QuiescentProgram(), 1, 1, "--data", "simulated");
    stored.ask("c7", 40, "n0", new Add(5), AddOk.class);
    for (int msgId = 0; msgId < 12_000; msgId++) {
      stored.ask("c8", msgId, "n0", new Add(1), AddOk.class);
      stored.run(Duration.ofMillis(1));
    }
    stored.run(LONG);
    stored.crash("n0");
    stored.restart("n0");

    var retry = stored.ask("c7", 40, "n0", new Add(5), AddOk.class);
    stored.run(LONG);
    assertThat(retry.error().is(ErrorCode.TIMEOUT)).as("a snapshot stores no replies").isTrue();
    assertThat(read(stored, "n0")).isEqualTo(12_005);
  }

  @Test
  void without_a_disk_a_crash_loses_only_the_adds_that_were_not_replicated() {
    add(cluster, "n0", 1);
    cluster.run(LONG);
    cluster.isolate("n0");
    add(cluster, "n0", 1_000);
    cluster.crash("n0");
    cluster.restart("n0");
    cluster.heal();
    cluster.run(LONG);
    assertThat(readAll(cluster)).isEqualTo(List.of(1L, 1L, 1L));
  }
}
