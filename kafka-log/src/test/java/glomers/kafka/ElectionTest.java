package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.junit.Seeds;
import glomers.bench.script.ScriptedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures how long a failover takes. The election timeout is 600 to 1,200 ms. */
class ElectionTest {

  private static final int SEEDS = 100;

  @Test
  void the_default_election_timeout_grows_with_the_heartbeat() {
    Scenario log = Scenario.of(Scenario.step("raft"), 3, 1, "--heartbeat-millis", "400");
    var send = log.send("n1", "k", 7);
    log.run(1_000);
    assertThat(send.isOk()).isTrue();
  }

  @Test
  void the_election_timeout_must_span_two_heartbeats() {
    assertThat(Scenario.of(timeout("200")).send("n0", "k", 7).isDone()).isTrue();
    assertThatThrownBy(() -> timeout("199"))
        .hasMessageContaining(
            "--election-timeout-millis 199 is less than two heartbeats of 100 ms");
  }

  private static ScriptedCluster timeout(String millis) {
    ScriptedCluster cluster =
        ScriptedCluster.of(Scenario.step("raft"), 1, 1, "--election-timeout-millis", millis);
    cluster.run(Duration.ofSeconds(1));
    return cluster;
  }

  @Tag("seeded")
  @Test
  void simultaneous_timeouts_do_not_split_the_vote() {
    List<Duration> outages = new ArrayList<>();
    for (int seed = 0; seed < Seeds.atMost(SEEDS); seed++) {
      Scenario log = cluster(seed);
      log.cluster().crash("n0");
      outages.add(outage(log));
    }
    // One timeout, a pre-vote, an election and an append. A second timeout would add 600 ms.
    assertThat(outages).allMatch(outage -> outage.toMillis() < 1_200 + 500);
  }

  @Tag("seeded")
  @Test
  void a_candidate_that_cannot_win_does_not_block_an_election() {
    for (int seed = 0; seed < Seeds.atMost(SEEDS); seed++) {
      Scenario log = cluster(seed);
      log.cluster().isolate("n2");
      var missed = log.send("n1", "k", 1);
      log.runUntil(missed::isDone, 3_000);
      // By now n2 has timed out, and requests pre-votes every 100 ms.
      log.run(2_000);
      log.cluster().crash("n0");
      log.run(100);
      log.cluster().heal();
      // One timeout, a pre-vote, an election, and the time for n2 to catch up.
      assertThat(outage(log)).as("seed %d", seed).isLessThan(Duration.ofMillis(1_200 + 700));
    }
  }

  @Tag("seeded")
  @Test
  void a_candidate_that_receives_no_messages_does_not_block_an_election() {
    for (int seed = 0; seed < Seeds.atMost(SEEDS); seed++) {
      Scenario log = cluster(seed);
      log.cluster().isolateInbound("n0");
      assertThat(outage(log)).as("seed %d", seed).isLessThan(Duration.ofSeconds(5));
    }
  }

  /** As a process, the first node stays silent for 5 s unless it receives a message. */
  @Test
  void a_new_follower_contacts_the_first_node_at_once() {
    Scenario log = Scenario.of(ScriptedCluster.of(Scenario.step("raft"), 2, 1));
    assertThat(log.conversation()).contains("n1 -> n0 asks for a pre-vote for term 2");
  }

  private static Duration outage(Scenario log) {
    var append = log.send("n1", "k", 2);
    return log.runUntil(append::isDone, 10_000);
  }

  private static Scenario cluster(int seed) {
    ScriptedCluster cluster = ScriptedCluster.of(Scenario.step("raft"), 3, seed);
    cluster.latency(Duration.ofMillis(50));
    Scenario log = Scenario.of(cluster);
    log.run(3_000);
    return log;
  }
}
