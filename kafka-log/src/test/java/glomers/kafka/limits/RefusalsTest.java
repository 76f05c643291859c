package glomers.kafka.limits;

import static glomers.kafka.testing.Peer.peer;
import static glomers.kafka.testing.RaftRoles.followerIn;
import static glomers.kafka.testing.Requests.commitOf;
import static glomers.kafka.testing.Requests.errorCodes;
import static glomers.kafka.testing.Requests.sendOf;
import static glomers.kafka.testing.Requests.sendOfBytes;
import static glomers.kafka.testing.Setup.raft;
import static glomers.kafka.testing.Setup.step;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.KafkaVerbs.CommitOffsets;
import glomers.core.message.KafkaVerbs.CommitOffsetsOk;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.KafkaVerbs.SendOk;
import glomers.core.message.Message;
import glomers.core.node.RequestId;
import glomers.kafka.testing.Scenario;
import glomers.kafka.testing.ScriptedNode;
import glomers.kafka.testing.Setup;
import glomers.kafka.topics.Command.NoOp;
import glomers.kafka.topics.Command.Publish;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Error 11 is final in every step that deduplicates requests. */
class RefusalsTest {

  /** Takes more than two thirds of the memory limit, so one such write is a full backlog. */
  private static final Send LARGE = sendOfBytes("b", 360_000);

  private static final Send REFUSED = sendOfBytes("a", 170_000);

  private static Setup limited(String step) {
    return step(step).nodes(3).options("--max-memory-mib", "1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"clocks", "leader", "raft"})
  void a_send_that_was_refused_during_a_partition_is_refused_again_when_there_is_room(String step) {
    // A node of clocks keeps the large write, so only a small one fits after the partition.
    Send send = step.equals("clocks") ? sendOf("a", 7) : REFUSED;
    Scenario log = limited(step).nodes(2).start();

    assertRefusalIsFinal(log, send, SendOk.class);

    assertThat(log.poll("n1", "a")).isEmpty();
    assertThat(log.await(log.send("n1", send)).isOk()).as("with a new msg_id").isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"clocks", "leader", "raft"})
  void a_commit_that_was_refused_during_a_partition_is_refused_again_when_there_is_room(
      String step) {
    Map<String, Long> offsets = new HashMap<>(Map.of("a", 1L));
    if (!step.equals("clocks")) { // as large as REFUSED
      IntStream.range(0, 4).forEach(i -> offsets.put(i + "k".repeat(45_000), 1L));
    }
    Scenario log = limited(step).nodes(2).start();

    assertRefusalIsFinal(log, new CommitOffsets(offsets), CommitOffsetsOk.class);

    assertThat(log.committed("n1", "a")).isEmpty();
  }

  private static void assertRefusalIsFinal(
      Scenario log, Request write, Class<? extends Body> replyType) {
    log.cluster().isolate("n1");
    log.send("n1", LARGE);
    log.runMillis(20);
    ErrorReply refusal = log.askOrRetry("n1", write, replyType).error();
    log.runMillis(5_000); // the large write times out, or it stays in the backlog
    log.cluster().heal();
    log.runMillis(3_000);

    assertThat(refusal.is(ErrorCode.TEMPORARILY_UNAVAILABLE)).isTrue();
    ErrorReply repeated = log.await(log.askOrRetry("n1", write, replyType)).error();
    assertThat(repeated.code()).isEqualTo(refusal.code());
    assertThat(repeated.text()).contains("with a new msg_id");
  }

  @Test
  void clocks_does_not_refuse_the_retry_of_a_commit_that_has_taken_effect() {
    ScriptedNode n1 = limited("clocks").nodes(2).startOnly("n1");
    Message<?> commit = n1.submit(commitOf("a", 1));
    assertThat(n1.replyTo(commit)).isEqualTo(new CommitOffsetsOk());
    n1.request(LARGE);
    n1.runMillis(20);

    assertThat(errorCodes(n1.request(commitOf("a", 2))))
        .containsExactly(ErrorCode.TEMPORARILY_UNAVAILABLE);
    assertThat(n1.retry(commit)).isEqualTo(new CommitOffsetsOk());
  }

  @Test
  void an_owner_with_a_backlog_gives_no_definite_error_because_it_remembers_no_refusals() {
    ScriptedNode n1 = limited("owner").startOnly("n1");
    n1.request(LARGE); // for n2

    ErrorReply error = (ErrorReply) n1.replyTo(n1.submit(sendOf("a", 7)));

    assertThat(error.is(ErrorCode.TIMEOUT)).isTrue();
    assertThat(error.text()).as("a new msg_id could store a write twice").doesNotContain("msg_id");
  }

  @ParameterizedTest
  @ValueSource(strings = {"owner", "clocks", "leader"})
  void a_node_that_stays_full_refuses_every_duplicate(String step) {
    ScriptedNode node = limited(step).nodes(1).startOnly("n0");
    node.request(sendOfBytes("k", 500_000));

    for (Request write : List.of(REFUSED, commitOf("k".repeat(45_000), 1))) {
      assertThat(errorCodes(node.request(write)))
          .containsExactly(ErrorCode.TEMPORARILY_UNAVAILABLE);
      assertThat(errorCodes(node.requestAgain(write)))
          .containsExactly(ErrorCode.TEMPORARILY_UNAVAILABLE);
    }
  }

  @Test
  void a_send_that_was_refused_for_lack_of_disk_space_stays_refused() {
    ScriptedNode node = raft().withDisks().startOnly("n0");
    node.disk().fillUp();
    assertThat(errorCodes(node.request(sendOf("k", 7))))
        .containsExactly(ErrorCode.TEMPORARILY_UNAVAILABLE);
    assertThat(node.poll("k")).as("a poll needs no space").isEmpty();

    node.disk().freeSpace();

    assertThat(errorCodes(node.requestAgain(sendOf("k", 7))))
        .containsExactly(ErrorCode.TEMPORARILY_UNAVAILABLE);
    node.request(sendOf("k", 8));
    assertThat(node.messages("k")).containsExactly(8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"leader", "raft"})
  void a_node_acknowledges_a_send_that_it_has_refused_once_another_node_has_stored_it(String step) {
    Scenario log = limited(step).start();
    assertRefusalIsFinal(log, REFUSED, SendOk.class);

    var elsewhere = log.askOrRetry("n0", REFUSED, SendOk.class);
    log.runMillis(100);

    assertThat(log.await(log.askOrRetry("n1", REFUSED, SendOk.class)).reply())
        .isEqualTo(elsewhere.reply());
  }

  @Test
  void the_reply_to_the_duplicate_of_a_refused_write_asks_for_a_new_msg_id() {
    ScriptedNode node = raft().withDisks().startOnly("n0");
    node.disk().fillUp();
    Message<?> send = node.submit(sendOf("k", 7));
    assertThat(((ErrorReply) node.replyTo(send)).text()).contains("nearly full");

    node.disk().freeSpace();

    assertThat(((ErrorReply) node.retry(send)).text())
        .contains("refused earlier", "new msg_id")
        .doesNotContain("nearly full");
  }

  @Test
  void a_refusal_is_not_repeated_after_a_later_attempt_has_timed_out() {
    ScriptedNode n0 = followerIn(raft().nodes(5).withDisks());
    n0.disk().fillUp();
    Send send = sendOf("k", 7);
    Message<?> request = n0.submit(send);
    assertThat(errorCodes(n0.repliesTo(request)))
        .containsExactly(ErrorCode.TEMPORARILY_UNAVAILABLE);
    n0.disk().freeSpace();

    // n1 accepts the same request. n2 overwrites the copy at n0, but n1's copy may still commit.
    RequestId id = RequestId.of(request, n0.context()).orElseThrow();
    n0.receive("n1", peer("n1").appending(new Publish(id, send.key(), send.msg())).entriesFrom(1));
    n0.resubmit(request);
    n0.runMillis(5_000);
    n0.receive("n2", peer("n2").inTerm(3).appending(new NoOp()).entriesFrom(1));

    n0.resubmit(request);
    n0.runMillis(5_000);
    assertThat(errorCodes(n0.repliesTo(request))).containsExactly(ErrorCode.TIMEOUT);
  }
}
