package glomers.kafka;

import static glomers.kafka.testing.Requests.commitOf;
import static glomers.kafka.testing.Requests.errorCodes;
import static glomers.kafka.testing.Setup.step;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.KafkaVerbs.CommitOffsets;
import glomers.core.message.KafkaVerbs.CommitOffsetsOk;
import glomers.core.message.KafkaVerbs.ListCommittedOffsets;
import glomers.core.message.KafkaVerbs.ListCommittedOffsetsOk;
import glomers.core.message.KafkaVerbs.Poll;
import glomers.core.message.KafkaVerbs.PollOk;
import glomers.core.message.KafkaVerbs.Request;
import glomers.kafka.testing.Scenario;
import glomers.kafka.testing.ScriptedNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The rules of the step {@code owner}. Of three nodes, n0 owns the key c, n1 owns a, and n2 owns b.
 */
class OwnerRulesTest {

  @Test
  void the_owner_step_merges_the_replies_of_all_owners() {
    Scenario log = step("owner").nodes(3).start();
    List<String> keys = List.of("a", "b", "c"); // one for each node
    keys.forEach(key -> log.send("n0", key, 7));
    keys.forEach(key -> log.commit("n1", key, 0));
    var poll = log.cluster().ask("n2", new Poll(Map.of("a", 0L, "b", 0L, "c", 0L)), PollOk.class);
    var list =
        log.cluster().ask("n2", new ListCommittedOffsets(keys), ListCommittedOffsetsOk.class);
    log.runMillis(100);
    assertThat(poll.reply().msgs()).containsOnlyKeys(keys);
    assertThat(list.reply().offsets()).containsOnlyKeys(keys);
  }

  @Test
  void a_key_is_unavailable_while_its_owner_is_unreachable_and_lost_if_it_crashes() {
    Scenario log = step("owner").nodes(3).start();
    log.send("n0", "a", 1); // n1 owns a, and n2 owns b
    log.runMillis(100);
    log.cluster().isolate("n1");
    var stranded = log.send("n0", "a", 2);
    var other = log.send("n0", "b", 3);
    log.runMillis(4_600);
    assertThat(stranded.error().is(ErrorCode.TIMEOUT)).isTrue();
    assertThat(other.isOk()).isTrue();

    log.cluster().crash("n1");
    log.cluster().restart("n1");
    assertThat(log.poll("n1", "a")).isEmpty();
  }

  @Test
  void a_request_for_the_keys_of_an_unreachable_owner_gets_an_indefinite_error() {
    Scenario log = step("owner").nodes(3).start();
    log.cluster().isolate("n0");
    Map<String, Long> offsets = Map.of("a", 0L, "b", 0L, "c", 0L); // one for each node
    var poll = log.cluster().ask("n0", new Poll(offsets), PollOk.class);
    var commit = log.cluster().ask("n0", new CommitOffsets(offsets), CommitOffsetsOk.class);
    var list =
        log.cluster()
            .ask("n0", new ListCommittedOffsets(List.of("a", "c")), ListCommittedOffsetsOk.class);
    log.runMillis(5_000);

    assertThat(List.of(poll.error(), commit.error(), list.error()))
        .allMatch(it -> it.is(ErrorCode.TIMEOUT));
  }

  @Test
  void each_owner_gets_only_its_own_keys() {
    ScriptedNode n0 = step("owner").nodes(3).startOnly("n0");
    Map<String, Long> offsets = Map.of("a", 1L, "b", 2L, "c", 3L);

    n0.request(new Poll(offsets));
    n0.request(new CommitOffsets(offsets));
    n0.request(new ListCommittedOffsets(List.of("a", "b", "c")));

    assertThat(n0.takeSentTo("n1", Request.class))
        .containsExactly(
            new Poll(Map.of("a", 1L)), commitOf("a", 1), new ListCommittedOffsets(List.of("a")));
    assertThat(n0.as(OwnerNode.class).committed.of(List.of("a", "b", "c")))
        .isEqualTo(Map.of("c", 3L));
  }

  @Test
  void a_commit_is_acknowledged_only_after_every_owner_has_replied() {
    ScriptedNode n0 = step("owner").nodes(3).startOnly("n0");
    var replies = n0.request(new CommitOffsets(Map.of("a", 1L, "b", 2L)));

    n0.receiveReply("n1", new CommitOffsetsOk());
    assertThat(replies).isEmpty();

    n0.receiveReply("n2", new CommitOffsetsOk());
    assertThat(replies).containsExactly(new CommitOffsetsOk());
  }

  @Test
  void the_refusal_of_one_owner_becomes_an_indefinite_error() {
    ScriptedNode n0 = step("owner").nodes(3).startOnly("n0");
    var replies = n0.request(new CommitOffsets(Map.of("a", 1L, "b", 2L)));

    n0.receiveReply("n1", new ErrorReply(ErrorCode.TEMPORARILY_UNAVAILABLE, "full"));
    n0.receiveReply("n2", new CommitOffsetsOk());

    assertThat(errorCodes(replies)).containsExactly(ErrorCode.TIMEOUT);
  }

  @Test
  void a_forwarded_send_is_retried_and_stored_once_if_its_reply_is_lost() {
    Scenario log = step("owner").nodes(3).start();
    log.cluster().isolateInbound("n0");
    var send = log.send("n0", "a", 7);
    log.runMillis(1_000);

    log.cluster().heal();
    log.await(send);

    assertThat(log.poll("n1", "a")).isEqualTo(log.acknowledged(send));
  }

  @Test
  void a_key_with_a_negative_hash_has_an_owner() {
    String key = "polygenelubricants";
    assertThat(key.hashCode()).isEqualTo(Integer.MIN_VALUE);
    Scenario log = step("owner").nodes(3).start();

    assertThat(log.await(log.send("n0", key, 7)).isOk()).isTrue();
  }
}
