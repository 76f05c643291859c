package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.Call;
import glomers.bench.script.ScriptedCluster;
import glomers.core.message.ErrorCode;
import glomers.core.message.KafkaVerbs.Poll;
import glomers.core.message.KafkaVerbs.PollOk;
import glomers.core.message.KafkaVerbs.SendOk;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks the messages that an append causes. The first node, n0, is the leader. */
class AppendTest {

  @Test
  void a_single_node_is_its_own_majority() {
    Scenario log = Scenario.of(1);
    assertThat(log.send("n0", "k", 7).reply().offset()).isEqualTo(0);
    assertThat(log.send("n0", "k", 8).reply().offset()).isEqualTo(1);
    assertThat(log.poll("n0", "k")).containsExactly("0:7", "1:8");
    log.run(1_000);
    assertThat(log.cluster().messagesBetweenNodes()).isZero();
  }

  @Test
  void with_two_nodes_the_leader_waits_for_the_follower() {
    Scenario log = Scenario.of(2);
    log.run(50); // between two heartbeats
    var append = log.send("n0", "k", 7);
    log.run(1);
    assertThat(append.isDone()).isFalse();
    log.run(10);
    assertThat(append.reply().offset()).isEqualTo(3);
    assertThat(log.conversation())
        .containsSequence("n0 -> n1 replicate [k=7] at 3", "n1 -> n0 has up to 4");
  }

  @Test
  void with_two_nodes_a_follower_commits_an_entry_as_soon_as_it_receives_it() {
    Scenario log = Scenario.of(2);
    var append = log.send("n1", "k", 7);
    log.runUntil(append::isDone, 20);
    assertThat(log.conversation()).last().isEqualTo("n1 -> n0 has up to 4");
    assertThat(log.poll("n1", "k")).containsExactly("3:7");
  }

  @Test
  void with_three_nodes_one_follower_is_enough_to_commit() {
    Scenario log = Scenario.of(3);
    log.cluster().isolate("n2");
    var append = log.send("n0", "k", 7);
    log.run(10);
    assertThat(append.reply().offset()).isEqualTo(4);
  }

  @Test
  void with_five_nodes_a_forwarded_send_completes_once_three_nodes_have_it() {
    Scenario log = Scenario.of(5);
    log.cluster().isolate("n3");
    log.cluster().isolate("n4");
    var append = log.send("n1", "k", 7);
    log.run(2);
    assertThat(append.isDone()).as("two copies are not enough").isFalse();
    log.run(10);
    assertThat(append.reply().offset()).isEqualTo(6);
    assertThat(log.poll("n1", "k")).containsExactly("6:7");
  }

  @Test
  void sends_within_the_linger_time_are_batched() {
    Scenario log = Scenario.of(2);
    log.send("n0", "first", 0);
    log.run(3); // the result has arrived, and the leader lingers
    var sends = IntStream.range(0, 6).mapToObj(i -> log.send("n1", "k", i)).toList();
    log.run(20);
    assertThat(sends).allMatch(Call::isDone);
    assertThat(log.conversation())
        .contains("n0 -> n1 replicate [k=0, k=1, k=2, k=3, k=4, k=5] at 4");
  }

  @Test
  void an_idle_cluster_sends_only_heartbeats() {
    Scenario log = Scenario.of(3);
    long before = log.cluster().messagesBetweenNodes();
    log.run(10_000);
    long heartbeatsPerFollower = 100;
    assertThat(log.cluster().messagesBetweenNodes() - before)
        .isLessThanOrEqualTo(2 * 2 * heartbeatsPerFollower);
  }

  @Test
  void polls_return_only_committed_messages() {
    Scenario log = Scenario.of(3);
    log.send("n0", "k", 7);
    log.run(200);
    log.cluster().isolate("n0");
    var append = log.send("n0", "k", 8);
    log.run(500);
    assertThat(append.isDone()).isFalse();
    for (String node : log.cluster().names()) {
      assertThat(log.poll(node, "k")).as(node).containsExactly("4:7");
    }
  }

  @Test
  void a_poll_reply_is_bounded_and_the_next_poll_continues_from_there() {
    ScriptedCluster cluster =
        ScriptedCluster.of(Scenario.step("raft"), 1, 1, "--max-poll-records", "10");
    Scenario log = Scenario.of(cluster);
    IntStream.range(0, 12).forEach(i -> log.send("n0", "a", i));
    IntStream.range(0, 3).forEach(i -> log.send("n0", "b", i));
    Map<String, Long> offsets = new LinkedHashMap<>(Map.of("none", 0L));
    offsets.put("a", 0L);
    offsets.put("b", 0L);
    PollOk answer = cluster.askNow("n0", new Poll(offsets), PollOk.class);
    assertThat(answer.msgs()).containsOnlyKeys("a");
    assertThat(answer.msgs().get("a")).hasSize(10);
    offsets.put("a", answer.msgs().get("a").getLast().offset() + 1);
    PollOk more = cluster.askNow("n0", new Poll(offsets), PollOk.class);
    assertThat(more.msgs().get("a")).hasSize(2);
    assertThat(more.msgs().get("b")).hasSize(3);
  }

  @Test
  void a_retry_through_any_node_is_stored_once_and_gets_the_same_offset() {
    Scenario log = Scenario.of(3);
    long offset = asked(log, log.sendAs("c7", 70, "n0", "k", 5));
    for (String node : List.of("n0", "n1", "n2")) {
      assertThat(asked(log, log.sendAs("c7", 70, node, "k", 5))).isEqualTo(offset);
    }
    log.sendAs("c8", 80, "n1", "k", 6);
    log.sendAs("c8", 80, "n2", "k", 6);
    log.run(200);
    assertThat(log.poll("n0", "k")).containsExactly("4:5", "5:6");
  }

  @Test
  void forwarded_appends_are_retried_until_they_arrive() {
    Scenario log = Scenario.of(3);
    log.cluster().linkFaults(0.5, 0.5);
    var appends = IntStream.range(0, 50).mapToObj(i -> log.send("n1", "k", i)).toList();
    log.run(4_000);
    assertThat(appends).allMatch(Call::isDone);
    assertThat(appends.stream().map(append -> append.reply().offset())).doesNotHaveDuplicates();
    log.cluster().linkFaults(0, 0);
    log.run(500);
    assertThat(log.poll("n0", "k")).hasSize(50);
  }

  @Test
  void committed_offsets_converge_to_their_maximum() {
    Scenario log = Scenario.of(3);
    log.cluster().linkFaults(0.3, 0.3);
    log.commit("n1", "a", 5);
    log.commit("n2", "a", 9);
    log.commit("n1", "b", 3);
    log.run(3_000);
    for (String node : log.cluster().names()) {
      assertThat(log.committed(node, "a", "b", "c")).isEqualTo(Map.of("a", 9L, "b", 3L));
    }
  }

  @Test
  void a_send_without_a_quorum_times_out() {
    Scenario log = Scenario.of(3);
    log.cluster().isolate("n0");
    var stored = log.send("n0", "k", 7);
    log.run(5_000);
    assertThat(stored.error().is(ErrorCode.TIMEOUT)).as("may still happen").isTrue();
    var notPassedOn = log.send("n0", "k", 8);
    log.run(5_000);
    assertThat(notPassedOn.error().is(ErrorCode.TIMEOUT)).as("n0 cannot rule it out").isTrue();
  }

  @Test
  void a_retry_at_an_isolated_node_gets_no_definite_error() {
    Scenario log = Scenario.of(3);
    log.cluster().isolate("n2");
    log.run(3_000);
    var served = log.sendAs("c7", 70, "n1", "k", 5);
    log.runUntil(served::isDone, 1_000);
    var again = log.sendAs("c7", 70, "n2", "k", 5);
    log.run(5_000);
    assertThat(log.poll("n1", "k")).containsExactly(served.reply().offset() + ":5");
    assertThat(again.error().is(ErrorCode.TIMEOUT)).as("it has taken effect").isTrue();
  }

  @Test
  void requests_that_arrive_before_the_first_election_are_answered_after_it() {
    ScriptedCluster cluster = ScriptedCluster.of(Scenario.step("raft"), 3, 1);
    cluster.latency(Duration.ofMillis(100));
    Scenario log = Scenario.of(cluster);
    var append = log.send("n1", "k", 7);
    var poll = cluster.ask("n2", new Poll(Map.of("k", 0L)), PollOk.class);
    log.run(2_000);
    assertThat(append.reply().offset()).isPositive();
    assertThat(poll.reply().msgs()).isEmpty();
  }

  private static long asked(Scenario log, Call<SendOk> call) {
    log.runUntil(call::isDone, 1_000);
    return call.reply().offset();
  }
}
