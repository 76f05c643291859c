package glomers.kafka;

import static glomers.kafka.testing.Requests.sendOf;
import static glomers.kafka.testing.Setup.raft;
import static glomers.kafka.testing.Setup.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.script.Call;
import glomers.core.message.ErrorCode;
import glomers.core.message.KafkaVerbs.CommitOffsets;
import glomers.core.message.KafkaVerbs.CommitOffsetsOk;
import glomers.core.message.KafkaVerbs.OffsetMessage;
import glomers.core.message.KafkaVerbs.Poll;
import glomers.core.message.KafkaVerbs.PollOk;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.KafkaVerbs.SendOk;
import glomers.core.node.NodeProgram;
import glomers.kafka.testing.Scenario;
import glomers.kafka.testing.ScriptedNode;
import glomers.kafka.testing.Setup;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.StringNode;

/** Checks what all steps have in common, and what each can do that the previous step cannot. */
class StepsTest {

  private static final NodeProgram<?, ?> LIST = step("list").program();

  @Test
  void per_node_lists_assign_duplicate_offsets_and_a_leader_does_not() {
    assertThat(offsetsOfTwo(LIST)).containsExactly(0L, 0L);
    assertThat(offsetsOfTwo(step("leader").program())).doesNotHaveDuplicates();
  }

  private static List<Long> offsetsOfTwo(NodeProgram<?, ?> program) {
    Scenario log = Setup.of(program).nodes(2).start();
    var sends = Stream.of("n0", "n1").map(node -> log.send(node, "k", 7)).toList();
    log.runMillis(100);
    return sends.stream().map(send -> send.reply().offset()).toList();
  }

  @Test
  void the_list_step_implements_a_log_on_one_node() {
    Scenario log = step("list").nodes(1).start();
    assertThat(log.send("n0", "k", 7).reply().offset()).isEqualTo(0);
    assertThat(log.send("n0", "k", 8).reply().offset()).isEqualTo(1);
    log.commit("n0", "k", 1);
    log.commit("n0", "k", 0);
    assertThat(log.messages("n0", "k")).containsExactly(7, 8);
    assertThat(log.committed("n0", "k", "other")).containsOnly(Map.entry("k", 1L));
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "owner", "clocks", "leader", "raft"})
  void clients_may_have_any_name(String step) {
    Scenario log = step(step).nodes(1).start();
    var sends =
        Stream.of("me@home", "@home", " @home", " home")
            .map(client ->
                log.cluster().ask(client, /* msgId= */ 1, "n0", sendOf("k", 7), SendOk.class))
            .toList();
    log.runMillis(100);
    assertThat(sends).allMatch(Call::isOk);
    assertThat(log.poll("n0", "k")).hasSize(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "lin-kv", "owner", "clocks", "leader", "raft"})
  void a_poll_may_start_at_any_offset(String step) {
    Scenario log = step(step).nodes(1).start();
    var sent = log.send("n0", "k", 7);
    log.runMillis(100);
    for (long from : new long[] {Long.MIN_VALUE, -1, sent.reply().offset(), Long.MAX_VALUE}) {
      var poll = log.cluster().ask("n0", new Poll(Map.of("k", from)), PollOk.class);
      log.runMillis(100);
      assertThat(poll.reply().msgs().getOrDefault("k", List.of()))
          .hasSize(from == Long.MAX_VALUE ? 0 : 1);
    }
  }

  @Test
  void raft_fails_over_from_a_partitioned_leader_but_a_fixed_leader_does_not() {
    assertThat(goesOnWithoutLeader(step("leader").program())).isFalse();
    assertThat(goesOnWithoutLeader(raft().program())).isTrue();
  }

  private static boolean goesOnWithoutLeader(NodeProgram<?, ?> program) {
    Scenario log = Setup.of(program).nodes(3).start();
    log.cluster().isolate("n0");
    var append = log.send("n1", "k", 7);
    log.runMillis(3_000);
    return append.isDone();
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "lin-kv", "owner", "clocks", "leader", "raft"})
  void a_committed_offset_only_grows_and_an_unknown_key_has_none(String step) {
    Scenario log = step(step).nodes(1).start();
    log.commit("n0", "a", 2);
    log.commit("n0", "a", 5);
    log.commit("n0", "a", 3);
    log.commit("n0", "b", 1);

    assertThat(log.committed("n0", "a", "b", "c")).isEqualTo(Map.of("a", 5L, "b", 1L));
  }

  @ParameterizedTest
  @ValueSource(strings = {"leader", "raft"})
  void a_restarted_follower_catches_up_in_an_idle_cluster_and_acknowledges_a_retry(String step) {
    Scenario log = step(step).nodes(3).start();

    Call<SendOk> first = log.sendOrRetry("n1", "k", 7);
    log.runMillis(2_000);
    log.cluster().crash("n1");
    log.cluster().restart("n1");

    Call<SendOk> retry = log.sendOrRetry("n1", "k", 7);
    log.runMillis(3_000);

    assertThat(retry.reply()).isEqualTo(first.reply());
    assertThat(log.poll("n1", "k")).isEqualTo(log.acknowledged(first));
  }

  @ParameterizedTest
  @CsvSource({
    "owner, n1, false",
    "owner, n1, true",
    "owner, n0, true",
    "leader, n1, false",
    "leader, n1, true"
  })
  void a_send_that_timed_out_is_stored_once_when_it_is_retried_after_the_partition(
      String step, String retriedAt, boolean isOnlyTheReplyLost) {
    Scenario log = step(step).nodes(3).start(); // in owner, the key belongs to n2
    if (isOnlyTheReplyLost) {
      log.cluster().isolateInbound("n1");
    } else {
      log.cluster().isolate("n1");
    }
    Call<SendOk> first = log.sendOrRetry("n1", "k", 7);
    log.runMillis(5_000);
    assertThat(first.error().is(ErrorCode.TIMEOUT)).isTrue();
    log.cluster().heal();

    Call<SendOk> retry = log.sendOrRetry(retriedAt, "k", 7);
    log.runMillis(2_000);

    assertThat(retry.reply().offset()).isZero();
    assertThat(log.messages("n2", "k")).containsExactly(7);
  }

  @Test
  void a_key_with_an_unpaired_surrogate_is_rejected() {
    assertThatThrownBy(() -> new Send("cut \ud83d", StringNode.valueOf("")))
        .hasMessageContaining("half of a surrogate pair");
    assertThat(raft().nodes(1).start().send("n0", "whole \ud83d\ude00", 7).isOk()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"lin-kv", "owner", "clocks", "leader", "raft"})
  void every_node_returns_the_messages_and_offsets_that_any_node_has_acknowledged(String step) {
    Scenario log = step(step).nodes(3).start();
    List<String> nodes = log.cluster().names();
    var sends = IntStream.range(0, 6).mapToObj(i -> log.send("n" + i % 3, "k", i)).toList();
    var other = log.send("n1", "other", 7);
    log.commit("n1", "k", 2);
    log.commit("n2", "k", 1);
    log.runMillis(500);

    for (String node : nodes) {
      List<OffsetMessage> all = log.poll(node, "k");
      assertThat(all).containsExactlyInAnyOrderElementsOf(log.acknowledged(sends));
      assertThat(all).map(OffsetMessage::offset).isSorted().doesNotHaveDuplicates();
      assertThat(log.pollFrom(node, "k", all.getLast().offset())).containsExactly(all.getLast());
      assertThat(log.poll(node, "other")).isEqualTo(log.acknowledged(other));
      assertThat(log.committed(node, "k", "other")).isEqualTo(Map.of("k", 2L));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"owner", "clocks", "leader", "raft"})
  void a_retry_is_stored_once_but_an_equal_send_with_a_new_msg_id_is_stored_again(String step) {
    ScriptedNode node = step(step).startOnly("n0");
    var original = node.request(sendOf("k", 7));
    node.request(sendOf("k", 8));

    assertThat(node.requestAgain(sendOf("k", 7))).hasSize(1).isEqualTo(original);
    node.request(sendOf("k", 7));

    assertThat(node.messages("k")).containsExactly(7, 8, 7);
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "owner", "clocks", "leader", "raft"})
  void a_send_without_a_msg_id_is_never_a_retry(String step) {
    ScriptedNode node = step(step).startOnly("n0");

    node.receive("c1", sendOf("k", 7));
    node.receive("c1", sendOf("k", 7));

    assertThat(node.messages("k")).containsExactly(7, 7);
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "owner", "clocks", "leader", "raft"})
  void a_poll_returns_at_most_the_configured_number_of_messages(String step) {
    ScriptedNode node = step(step).options("--max-poll-records", "2").startOnly("n0");
    IntStream.of(7, 8, 9).forEach(message -> node.request(sendOf("k", message)));

    assertThat(node.messages("k")).containsExactly(7, 8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "lin-kv", "owner", "clocks", "leader", "raft"})
  void a_request_may_name_several_keys_or_none(String step) {
    Scenario log = step(step).nodes(3).start();
    var a = log.await(log.send("n0", "a", 7));
    log.await(log.send("n0", "b", 8));
    var b = log.await(log.send("n0", "b", 9));
    Map<String, Long> offsets = Map.of("a", a.reply().offset(), "b", b.reply().offset());
    log.runMillis(100);

    var poll = log.await(log.cluster().ask("n0", new Poll(offsets), PollOk.class));
    log.await(log.cluster().ask("n0", new CommitOffsets(offsets), CommitOffsetsOk.class));

    assertThat(poll.reply().msgs())
        .isEqualTo(Map.of("a", log.acknowledged(a), "b", log.acknowledged(b)));
    assertThat(log.committed("n0", "a", "b")).isEqualTo(offsets);
    assertThat(log.committed("n0")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"owner", "clocks", "leader", "raft"})
  void a_reused_msg_id_with_another_message_is_not_a_retry(String step) {
    Scenario log = step(step).start();

    log.cluster().ask("c2", /* msgId= */ 1, "n0", sendOf("k", 7), SendOk.class);
    log.cluster().ask("c2", /* msgId= */ 1, "n0", sendOf("k", 8), SendOk.class);

    assertThat(log.messages("n0", "k")).containsExactly(7, 8);
  }
}
