package glomers.kafka;

import static glomers.kafka.testing.Requests.commitOf;
import static glomers.kafka.testing.Requests.errorCodes;
import static glomers.kafka.testing.Requests.publish;
import static glomers.kafka.testing.Requests.sendOf;
import static glomers.kafka.testing.Requests.sendOfBytes;
import static glomers.kafka.testing.Setup.step;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.script.Call;
import glomers.core.log.LogView;
import glomers.core.log.LogView.StoredMessage;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.KafkaVerbs.CommitOffsetsOk;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.KafkaVerbs.SendOk;
import glomers.core.message.WireSize;
import glomers.kafka.LeaderNode.Entry;
import glomers.kafka.LeaderNode.Forward;
import glomers.kafka.LeaderNode.ForwardOk;
import glomers.kafka.LeaderNode.Published;
import glomers.kafka.LeaderNode.Replicate;
import glomers.kafka.LeaderNode.ReplicateOk;
import glomers.kafka.testing.Scenario;
import glomers.kafka.testing.ScriptedNode;
import glomers.kafka.testing.Setup;
import glomers.kafka.topics.Command.Publish;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.IntNode;

/** The rules of the step {@code leader}, whose leader is n0. */
class LeaderRulesTest {

  private static final long LINGER_MILLIS = 6;
  private static final long HEARTBEAT_MILLIS = 1_000;

  @Test
  void a_leader_commits_with_a_majority_despite_loss_and_duplication() {
    Scenario log = step("leader").nodes(5).start();
    log.cluster().linkFaults(/* loss= */ 0.3, /* duplication= */ 0.3);
    log.cluster().isolate("n3");
    log.cluster().isolate("n4");
    var sends = IntStream.range(0, 60).mapToObj(i -> log.send("n" + i % 3, "k", i)).toList();
    log.runMillis(4_000);
    assertThat(sends).allMatch(Call::isOk);
    assertThat(sends.stream().map(send -> send.reply().offset())).doesNotHaveDuplicates();
    log.cluster().heal();
    log.runMillis(4_000);
    assertThat(log.poll("n4", "k")).hasSize(60).isEqualTo(log.poll("n0", "k"));
  }

  @Test
  void a_follower_acknowledges_a_send_only_when_its_own_polls_return_it() {
    Scenario log = step("leader").nodes(3).start();
    log.cluster().isolate("n1");
    log.send("n0", "k", 1);
    log.runMillis(20); // n1 has lost this batch, and gets no other until the leader resends it
    log.cluster().heal();
    var send = log.send("n1", "k", 2);
    log.runUntil(send::isDone, ofSeconds(1));
    assertThat(log.messages("n1", "k")).containsExactly(1, 2);
  }

  @Test
  void a_leader_without_a_majority_commits_nothing_but_still_serves_polls() {
    Scenario log = step("leader").nodes(3).start();
    log.send("n0", "k", 1);
    log.runMillis(100);
    log.cluster().isolate("n0");
    var stranded = log.send("n0", "k", 2);
    log.runMillis(2_000);
    assertThat(stranded.isDone()).isFalse();
    assertThat(log.messages("n0", "k")).containsExactly(1);
    assertThat(log.messages("n2", "k")).containsExactly(1);
  }

  @Test
  void the_leader_step_stores_a_retried_append_once() {
    Scenario log = step("leader").nodes(3).start();
    log.sendOrRetry("n1", "k", 5);
    log.runMillis(100);
    var again = log.sendOrRetry("n2", "k", 5);
    log.runMillis(100);
    assertThat(again.reply().offset()).isZero();
    assertThat(log.messages("n0", "k")).containsExactly(5);
  }

  @Test
  void a_follower_may_have_more_than_its_batch_because_an_old_duplicate_has_arrived() {
    ScriptedNode leader = step("leader").nodes(2).startOnly("n0");
    Send fillsABatch = sendOfBytes("k", 600_000);
    leader.request(fillsABatch);
    var second = leader.request(fillsABatch);
    replyWithLogSize(leader, "n1", 1);
    replyWithLogSize(leader, "n1", 0); // the follower has restarted

    Replicate refill = replyWithLogSize(leader, "n1", 2);

    assertThat(refill.from()).isZero();
    assertThat(refill.entries()).hasSize(1);
    assertThat(second).containsExactly(new SendOk(1));
  }

  @Test
  void the_leader_exits_if_a_follower_has_more_than_the_whole_log() {
    ScriptedNode leader = step("leader").nodes(2).startOnly("n0");
    leader.request(sendOf("k", 7));

    assertThatThrownBy(() -> replyWithLogSize(leader, "n1", 2))
        .hasMessageContaining("n1 has entries that the leader has lost");
  }

  @ParameterizedTest(name = "{1} of {0} nodes")
  @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 3"})
  void writes_are_acknowledged_and_visible_once_more_than_half_of_the_nodes_have_them(
      int nodes, int quorum) {
    ScriptedNode leader = step("leader").nodes(nodes).startOnly("n0");
    var send = leader.request(sendOf("k", 7));
    var commit = leader.request(commitOf("k", 5));

    for (int copies = 1; copies < quorum; copies++) {
      assertThat(List.of(send, commit, leader.poll("k"))).allMatch(List::isEmpty);
      assertThat(leader.committed("k")).isEmpty();
      replyWithLogSize(leader, "n" + copies, 2);
    }

    assertThat(send).containsExactly(new SendOk(0));
    assertThat(commit).containsExactly(new CommitOffsetsOk());
  }

  @Test
  void a_forwarded_write_and_its_duplicate_wait_for_the_commit_of_their_own_entry() {
    ScriptedNode leader = step("leader").nodes(3).startOnly("n0");
    leader.request(sendOf("k", 7));
    var original = leader.callFrom("n2", new Forward(entryOf(8)));
    var duplicate = leader.callFrom("n2", new Forward(entryOf(8)));

    replyWithLogSize(leader, "n1", 1);
    assertThat(original).isEmpty();
    assertThat(duplicate).isEmpty();

    replyWithLogSize(leader, "n1", 2);
    leader.runMillis(5_000); // no timeout may follow
    assertThat(original).containsExactly(new ForwardOk(1)).isEqualTo(duplicate);
  }

  @Test
  void a_write_without_a_quorum_gets_an_indefinite_error_and_may_be_committed_later() {
    ScriptedNode leader = step("leader").nodes(3).startOnly("n0");
    var replies = leader.request(sendOf("k", 7));
    leader.runMillis(4_999); // Maelstrom's clients wait for 5 s

    replyWithLogSize(leader, "n1", 1);

    assertThat(errorCodes(replies)).containsExactly(ErrorCode.TIMEOUT);
    assertThat(leader.messages("k")).containsExactly(7);
  }

  @Test
  void the_copy_of_a_follower_that_has_restarted_no_longer_counts() {
    ScriptedNode leader = step("leader").nodes(5).startOnly("n0");
    var replies = leader.request(sendOf("k", 7));
    replyWithLogSize(leader, "n1", 1);
    leader.runMillis(HEARTBEAT_MILLIS);
    replyWithLogSize(leader, "n1", 0);

    assertThat(replyWithLogSize(leader, "n2", 1).highWaterMark()).isZero();
    assertThat(replies).isEmpty();
  }

  @Test
  void a_new_high_water_mark_is_sent_at_once_and_then_only_as_a_heartbeat() {
    ScriptedNode leader = step("leader").nodes(2).startOnly("n0");
    leader.request(sendOf("k", 7));
    replyWithLogSize(leader, "n1", 1);
    assertThat(replyWithLogSize(leader, "n1", 1).highWaterMark()).isEqualTo(1);

    leader.runMillis(HEARTBEAT_MILLIS - LINGER_MILLIS);
    assertThat(leader.takeSentTo("n1", Replicate.class)).isEmpty();

    leader.runMillis(2 * LINGER_MILLIS);
    assertThat(leader.takeSentTo("n1", Replicate.class)).hasSize(1);
  }

  @Test
  void a_rejected_batch_is_sent_again() {
    ScriptedNode leader = step("leader").nodes(2).startOnly("n0");
    leader.request(sendOf("k", 7));
    leader.runMillis(LINGER_MILLIS);
    List<Replicate> rejected = leader.takeSentTo("n1", Replicate.class);

    leader.receiveReply("n1", new ErrorReply(ErrorCode.CRASH, "failed"));
    leader.runMillis(HEARTBEAT_MILLIS);

    assertThat(leader.takeSentTo("n1", Replicate.class)).hasSize(1).isEqualTo(rejected);
  }

  @Test
  void a_follower_skips_the_entries_that_it_has_and_stores_none_after_a_gap() {
    ScriptedNode follower = step("leader").nodes(3).startOnly("n1");
    int highWaterMark = 9;

    follower.callFrom("n0", new Replicate(/* from= */ 0, entriesOf(5, 6), highWaterMark));
    follower.callFrom("n0", new Replicate(/* from= */ 1, entriesOf(6, 7), highWaterMark));
    var delayed =
        follower.callFrom("n0", new Replicate(/* from= */ 0, entriesOf(5), highWaterMark));
    var afterGap =
        follower.callFrom("n0", new Replicate(/* from= */ 4, entriesOf(9), highWaterMark));

    assertThat(follower.messages("k")).containsExactly(5, 6, 7);
    assertThat(afterGap).containsExactly(new ReplicateOk(3)).isEqualTo(delayed);
  }

  @Test
  void a_follower_applies_only_what_the_high_water_mark_or_a_reply_shows_to_be_committed() {
    ScriptedNode follower = step("leader").nodes(5).startOnly("n1");
    var replies = follower.request(sendOf("k", 6));
    follower.callFrom(
        "n0", new Replicate(/* from= */ 0, entriesOf(5, 6, 7), /* highWaterMark= */ 1));
    assertThat(follower.messages("k")).containsExactly(5);

    follower.receiveReply("n0", new ForwardOk(1));

    assertThat(follower.messages("k")).containsExactly(5, 6);
    assertThat(replies).containsExactly(new SendOk(1));
  }

  @Test
  void forwarding_a_write_and_waiting_for_its_entry_share_one_timeout() {
    ScriptedNode follower = step("leader").nodes(3).startOnly("n1");
    var replies = follower.request(sendOf("k", 6));
    follower.runMillis(3_000);
    follower.receiveReply("n0", new ForwardOk(0));
    follower.runMillis(1_499);
    assertThat(replies).isEmpty();

    follower.runMillis(2);
    assertThat(errorCodes(replies)).containsExactly(ErrorCode.TIMEOUT);
  }

  @Test
  void the_playground_sees_the_roles_the_high_water_mark_and_the_uncommitted_messages() {
    Setup cluster = step("leader").nodes(3);
    ScriptedNode leader = cluster.startOnly("n0");
    List.of(sendOf("k", 6), commitOf("k", 0), sendOf("k", 7)).forEach(leader::request);
    replyWithLogSize(leader, "n1", 1);

    assertThat(leader.as(LogView.class).uncommittedMessages())
        .containsExactly(new StoredMessage(/* offset= */ 2, "k", IntNode.valueOf(7)));
    assertThat(leader.as(LogView.class).status())
        .isEqualTo(Map.of("leader", "n0", "role", "leader", "highWaterMark", "1"));
    assertThat(cluster.startOnly("n1").as(LogView.class).status())
        .isEqualTo(Map.of("leader", "n0", "role", "follower"));
  }

  @Test
  void a_large_write_is_not_forwarded_again_while_it_may_be_in_transit() {
    ScriptedNode follower = step("leader").nodes(2).startOnly("n1");
    int bytes = 2_000_000;
    follower.request(sendOfBytes("k", bytes));

    follower.runMillis(WireSize.travelTime(bytes).toMillis());

    assertThat(follower.takeSentTo("n0", Forward.class)).hasSize(1);
  }

  private static Entry entryOf(int message) {
    Publish send = publish(sendOf("k", message));
    return new Entry(send.id(), Optional.of(new Published(send.key(), send.message())), Map.of());
  }

  private static List<Entry> entriesOf(int... messages) {
    return IntStream.of(messages).mapToObj(LeaderRulesTest::entryOf).toList();
  }

  /** Waits for the next batch to a follower, replies to it, and returns it. */
  private static Replicate replyWithLogSize(ScriptedNode leader, String follower, int size) {
    leader.runMillis(LINGER_MILLIS);
    Replicate batch = leader.takeSentTo(follower, Replicate.class).getLast();
    leader.receiveReply(follower, new ReplicateOk(size));
    return batch;
  }
}
