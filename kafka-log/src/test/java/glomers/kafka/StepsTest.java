package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.Call;
import glomers.bench.script.ScriptedCluster;
import glomers.core.message.ErrorCode;
import glomers.core.message.KafkaVerbs.ListCommittedOffsets;
import glomers.core.message.KafkaVerbs.ListCommittedOffsetsOk;
import glomers.core.message.KafkaVerbs.Poll;
import glomers.core.message.KafkaVerbs.PollOk;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.KafkaVerbs.SendOk;
import glomers.core.node.NodeProgram;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.DecimalNode;

/** Each step does something that the previous step cannot. */
class StepsTest {

  private static final NodeProgram<?, ?> LIST = Scenario.step("list");

  @Test
  void per_node_lists_assign_duplicate_offsets_and_a_leader_does_not() {
    assertThat(offsetsOfTwo(LIST)).containsExactly(0L, 0L);
    assertThat(offsetsOfTwo(Scenario.step("leader"))).doesNotHaveDuplicates();
  }

  private static List<Long> offsetsOfTwo(NodeProgram<?, ?> program) {
    Scenario log = Scenario.of(program, 2);
    var sends = Stream.of("n0", "n1").map(node -> log.send(node, "k", 7)).toList();
    log.run(100);
    return sends.stream().map(send -> send.reply().offset()).toList();
  }

  @Test
  void the_list_step_implements_a_log_on_one_node() {
    Scenario log = Scenario.of(LIST, 1);
    log.send("n0", "k", 7);
    log.send("n0", "k", 8);
    log.commit("n0", "k", 1);
    log.commit("n0", "k", 0);
    assertThat(log.poll("n0", "k")).containsExactly("0:7", "1:8");
    assertThat(log.committed("n0", "k", "other")).containsOnly(Map.entry("k", 1L));
  }

  @Test
  void the_lin_kv_step_appends_after_a_message_whose_number_has_trailing_zeros() {
    Scenario log = Scenario.of(Scenario.step("lin-kv"), 1);
    Send decimal = new Send("k", DecimalNode.valueOf(new BigDecimal("1.10")));
    log.cluster().ask("n0", decimal, SendOk.class);
    log.run(100);
    var next = log.send("n0", "k", 7);
    log.run(100);
    assertThat(next.reply().offset()).isEqualTo(1);
  }

  @Test
  void the_owner_step_merges_the_replies_of_all_owners() {
    Scenario log = Scenario.of(Scenario.step("owner"), 3);
    List<String> keys = List.of("a", "b", "c"); // one for each node
    keys.forEach(key -> log.send("n0", key, 7));
    keys.forEach(key -> log.commit("n1", key, 0));
    var poll = log.cluster().ask("n2", new Poll(Map.of("a", 0L, "b", 0L, "c", 0L)), PollOk.class);
    var list =
        log.cluster().ask("n2", new ListCommittedOffsets(keys), ListCommittedOffsetsOk.class);
    log.run(100);
    assertThat(poll.reply().msgs()).containsOnlyKeys(keys);
    assertThat(list.reply().offsets()).containsOnlyKeys(keys);
  }

  @Test
  void a_key_is_unavailable_while_its_owner_is_unreachable_and_lost_if_it_crashes() {
    Scenario log = Scenario.of(Scenario.step("owner"), 3);
    log.send("n0", "a", 1); // n1 owns a, and n2 owns b
    log.run(100);
    log.cluster().isolate("n1");
    var stranded = log.send("n0", "a", 2);
    var other = log.send("n0", "b", 3);
    log.run(5_000);
    assertThat(stranded.error().is(ErrorCode.TIMEOUT)).isTrue();
    assertThat(other.isOk()).isTrue();

    log.cluster().crash("n1");
    log.cluster().restart("n1");
    assertThat(log.poll("n1", "a")).isEmpty();
  }

  @Test
  void a_leader_commits_with_a_majority_despite_loss_and_duplication() {
    Scenario log = Scenario.of(Scenario.step("leader"), 5);
    log.cluster().linkFaults(0.3, 0.3);
    log.cluster().isolate("n3");
    log.cluster().isolate("n4");
    var sends = IntStream.range(0, 60).mapToObj(i -> log.send("n" + i % 3, "k", i)).toList();
    log.run(4_000);
    assertThat(sends).allMatch(Call::isOk);
    assertThat(sends.stream().map(send -> send.reply().offset())).doesNotHaveDuplicates();
    log.cluster().heal();
    log.run(4_000);
    assertThat(log.poll("n4", "k")).hasSize(60).isEqualTo(log.poll("n0", "k"));
  }

  @Test
  void a_follower_acknowledges_a_send_only_when_its_own_polls_return_it() {
    Scenario log = Scenario.of(Scenario.step("leader"), 3);
    log.cluster().isolate("n1");
    log.send("n0", "k", 1);
    log.run(20); // n1 has lost this batch, and gets no other until the leader resends it
    log.cluster().heal();
    var send = log.send("n1", "k", 2);
    log.runUntil(send::isDone, 1_000);
    assertThat(log.poll("n1", "k")).containsExactly("0:1", "1:2");
  }

  @Test
  void a_leader_without_a_majority_commits_nothing_but_still_serves_polls() {
    Scenario log = Scenario.of(Scenario.step("leader"), 3);
    log.send("n0", "k", 1);
    log.run(100);
    log.cluster().isolate("n0");
    var stranded = log.send("n0", "k", 2);
    log.run(2_000);
    assertThat(stranded.isDone()).isFalse();
    assertThat(log.poll("n0", "k")).containsExactly("0:1");
    assertThat(log.poll("n2", "k")).containsExactly("0:1");
  }

  @Test
  void the_leader_step_stores_a_retried_append_once() {
    Scenario log = Scenario.of(Scenario.step("leader"), 3);
    log.sendAs("c7", 70, "n1", "k", 5);
    log.run(100);
    var again = log.sendAs("c7", 70, "n2", "k", 5);
    log.run(100);
    assertThat(again.reply().offset()).isZero();
    assertThat(log.poll("n0", "k")).containsExactly("0:5");
  }

  @Test
  void a_reused_message_id_with_a_new_value_does_not_replace_the_stored_message() {
    Scenario log =
        Scenario.of(ScriptedCluster.of(Scenario.step("raft"), 1, 1, "--data", "simulated"));
    List<Long> offsets = new ArrayList<>();
    for (int message : new int[] {7, 8, 8}) {
      var send = log.sendAs("c1", 2, "n0", "k", message);
      log.run(1_000);
      offsets.add(send.reply().offset());
      log.cluster().crash("n0");
      log.cluster().restart("n0");
      log.run(1_000);
    }
    assertThat(offsets.get(2)).as("asked again").isEqualTo(offsets.get(1));
    assertThat(log.poll("n0", "k")).containsExactly(offsets.get(0) + ":7", offsets.get(1) + ":8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "owner", "clocks", "leader", "raft"})
  void clients_may_have_any_name(String step) {
    Scenario log = Scenario.of(Scenario.step(step), 1);
    var sends =
        Stream.of("me@home", "@home", " @home", " home")
            .map(client -> log.sendAs(client, 1, "n0", "k", 7))
            .toList();
    log.run(100);
    assertThat(sends).allMatch(Call::isOk);
    assertThat(log.poll("n0", "k")).hasSize(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "lin-kv", "owner", "clocks", "leader", "raft"})
  void a_poll_may_start_at_any_offset(String step) {
    Scenario log = Scenario.of(Scenario.step(step), 1);
    var sent = log.send("n0", "k", 7);
    log.run(100);
    for (long from : new long[] {Long.MIN_VALUE, -1, sent.reply().offset(), Long.MAX_VALUE}) {
      var poll = log.cluster().ask("n0", new Poll(Map.of("k", from)), PollOk.class);
      log.run(100);
      assertThat(poll.reply().msgs().getOrDefault("k", List.of()))
          .hasSize(from == Long.MAX_VALUE ? 0 : 1);
    }
  }

  @Test
  void raft_fails_over_from_a_partitioned_leader_but_a_fixed_leader_does_not() {
    assertThat(goesOnWithoutLeader(Scenario.step("leader"))).isFalse();
    assertThat(goesOnWithoutLeader(Scenario.step("raft"))).isTrue();
  }

  private static boolean goesOnWithoutLeader(NodeProgram<?, ?> program) {
    Scenario log = Scenario.of(program, 3);
    String leader = log.leader();
    log.cluster().isolate(leader);
    String other = log.cluster().names().stream().filter(n -> !n.equals(leader)).toList().get(0);
    var append = log.send(other, "k", 7);
    log.run(3_000);
    return append.isDone();
  }

  @Test
  void a_node_that_receives_no_messages_does_not_depose_a_healthy_leader() {
    Scenario log = Scenario.of(3);
    log.cluster().isolateInbound("n2");
    log.run(3_000);
    var append = log.send("n0", "k", 7);
    log.runUntil(append::isDone, 3_000);
  }

  @Test
  void the_clocks_step_acknowledges_at_once_but_exposes_only_stable_messages() {
    Scenario log = Scenario.of(Scenario.step("clocks"), 3);
    log.cluster().isolate("n2");
    List<Long> offsets =
        Stream.of("n0", "n1", "n2").map(n -> log.send(n, "k", 7).reply().offset()).toList();
    assertThat(offsets).doesNotHaveDuplicates();
    log.run(1_000);
    assertThat(log.poll("n0", "k")).as("n2 may have sent something before that").isEmpty();
    log.cluster().heal();
    log.run(2_000);
    assertThat(log.poll("n0", "k")).hasSize(3).isEqualTo(log.poll("n2", "k"));
  }

  @Test
  void the_clocks_step_sends_nothing_while_nothing_changes() {
    Scenario log = Scenario.of(Scenario.step("clocks"), 3);
    log.send("n0", "k", 7);
    log.run(100);
    assertThat(log.conversation()).isNotEmpty();
    log.run(1_000);
    assertThat(log.conversation()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"linger, leader", "elections, raft", "pre-vote, raft", "recovery, raft"})
  void former_step_names_map_to_current_steps(String former, String step) {
    assertThat(Scenario.step(former).peerMessageType())
        .isEqualTo(Scenario.step(step).peerMessageType());
    String[] options = {
      "--linger-millis", "5000", "--heartbeat-millis", "50", "--election-timeout-millis", "500"
    };
    ScriptedCluster.of(Scenario.step(former), 1, 1, options);
  }
}
