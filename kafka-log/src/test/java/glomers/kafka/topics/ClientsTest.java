package glomers.kafka.topics;

import static glomers.kafka.testing.Peer.peer;
import static glomers.kafka.testing.RaftRoles.leaderIn;
import static glomers.kafka.testing.Requests.commitOf;
import static glomers.kafka.testing.Requests.errorCodes;
import static glomers.kafka.testing.Requests.publish;
import static glomers.kafka.testing.Requests.sendOf;
import static glomers.kafka.testing.Setup.raft;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.log.MemoryLog;
import glomers.core.message.ErrorCode;
import glomers.core.message.KafkaVerbs.CommitOffsetsOk;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.KafkaVerbs.SendOk;
import glomers.core.message.Message;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.ExpectDelay;
import glomers.kafka.testing.ScriptedNode;
import glomers.kafka.testing.Setup;
import glomers.kafka.topics.Command.NoOp;
import glomers.kafka.topics.Command.Publish;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks when the leader n0 replies to the client of a write. */
class ClientsTest {

  private final ScriptedNode n0 = leaderIn(raft().nodes(3));

  @Test
  void a_commit_of_offsets_is_acknowledged_and_visible_only_once_it_is_applied() {
    var replies = n0.request(commitOf("k", 5));
    assertThat(replies).isEmpty();
    assertThat(n0.committed("k")).isEmpty();

    n0.receive("n1", peer("n1").storedUpTo(2));
    assertThat(replies).containsExactly(new CommitOffsetsOk());
    assertThat(n0.committed("k")).isEqualTo(Map.of("k", 5L));
  }

  @Test
  void a_retry_waits_for_the_commit_of_the_original() {
    n0.request(sendOf("k", 7));
    var replies = n0.requestAgain(sendOf("k", 7));
    assertThat(replies).isEmpty();

    n0.receive("n1", peer("n1").storedUpTo(2));
    assertThat(replies).containsExactly(new SendOk(1));
  }

  @Test
  void a_write_that_has_timed_out_may_still_be_committed_and_its_retry_then_succeeds() {
    var replies = n0.request(sendOf("k", 7));
    Command command =
        n0.takeSentTo("n1", AppendEntries.class).getFirst().entries().getFirst().command();
    n0.runMillis(4_999); // Maelstrom's clients wait for 5 s

    n0.receive(
        "n1", peer("n1").appending(new NoOp(), command).inTerm(3).committedUpTo(2).heartbeat());

    assertThat(errorCodes(replies)).containsExactly(ErrorCode.TIMEOUT);
    assertThat(n0.requestAgain(sendOf("k", 7))).containsExactly(new SendOk(1));
  }

  @ParameterizedTest
  @CsvSource({"100, 4500", "400, 4500", "401, 3900", "3000, 3900"})
  void a_write_times_out_earlier_if_it_may_have_queued_during_a_silence_of_the_peers(
      int gapMillis, int timeoutMillis) {
    for (int i = 0; i < 12; i++) {
      n0.runMillis(gapMillis);
      n0.receive("n1", peer("n1").storedUpTo(1));
    }
    var replies = n0.request(sendOf("k", 7));
    n0.runMillis(timeoutMillis - 1);
    assertThat(replies).isEmpty();

    n0.runMillis(2);
    assertThat(errorCodes(replies)).containsExactly(ErrorCode.TIMEOUT);
  }

  @ParameterizedTest
  @CsvSource({"2400, 4500", "2401, 3900"})
  void a_silence_starts_only_after_the_announced_transfer_time(int gapMillis, int timeoutMillis) {
    for (int i = 0; i < 12; i++) {
      n0.runMillis(100);
      n0.receive("n1", peer("n1").storedUpTo(1));
    }
    n0.receive("n1", new ExpectDelay(/* term= */ 1, /* delayMillis= */ 2_000));
    n0.runMillis(gapMillis);
    n0.receive("n1", peer("n1").storedUpTo(1));
    var replies = n0.request(sendOf("k", 7));
    n0.runMillis(timeoutMillis - 1);
    assertThat(replies).isEmpty();

    n0.runMillis(2);
    assertThat(errorCodes(replies)).containsExactly(ErrorCode.TIMEOUT);
  }

  @Test
  void an_applied_write_neither_times_out_nor_counts_as_new() {
    Topics topics = new Topics(new MemoryLog<>(Entry::message, Integer.MAX_VALUE));
    ScriptedNode node = Setup.idle().startOnly("n0");
    Clients clients = new Clients(node.context(), topics, () -> Duration.ofSeconds(4));
    Message<Request> request = new Message<>("c1", "n0", sendOf("k", 7));
    Publish command = publish(sendOf("k", 7));
    clients.startWaiting(request, command);

    topics.log().append(new Entry(/* term= */ 2, command));
    topics.log().applyNext();
    node.runMillis(5_000);

    assertThat(clients.hasTimedOut(command.id())).isFalse();
    assertThat(clients.startWaiting(request, command)).isFalse();
  }
}
