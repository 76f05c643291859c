package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.Call;
import glomers.core.message.ErrorCode;
import glomers.core.message.KafkaVerbs.CommitOffsets;
import glomers.core.message.KafkaVerbs.CommitOffsetsOk;
import glomers.core.message.KafkaVerbs.Poll;
import glomers.core.message.KafkaVerbs.PollOk;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.KafkaVerbs.SendOk;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.StringNode;

/** The steps recover from a fault without the help of new writes, and retries then succeed. */
final class AfterFaultsTest {

  @ParameterizedTest
  @ValueSource(strings = {"leader", "raft"})
  void a_restarted_follower_catches_up_in_an_idle_cluster_and_acknowledges_a_retry(String step) {
    Scenario log = Scenario.of(Scenario.step(step), 3);
    String follower = log.leader().equals("n1") ? "n2" : "n1";
    Call<SendOk> first = log.sendAs("c7", 1, follower, "k", 7);
    log.run(2_000);
    log.cluster().crash(follower);
    log.cluster().restart(follower);

    Call<SendOk> retry = log.sendAs("c7", 1, follower, "k", 7);
    log.run(3_000);

    assertThat(retry.reply()).isEqualTo(first.reply());
    assertThat(log.poll(follower, "k")).containsExactly(first.reply().offset() + ":7");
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
    Scenario log = Scenario.of(Scenario.step(step), 3); // in owner, the key belongs to n2
    if (isOnlyTheReplyLost) {
      log.cluster().isolateInbound("n1");
    } else {
      log.cluster().isolate("n1");
    }
    Call<SendOk> first = log.sendAs("c7", 1, "n1", "k", 7);
    log.run(5_000);
    assertThat(first.error().is(ErrorCode.TIMEOUT)).isTrue();
    log.cluster().heal();

    Call<SendOk> retry = log.sendAs("c7", 1, retriedAt, "k", 7);
    log.run(2_000);

    assertThat(retry.reply().offset()).isZero();
    assertThat(log.poll("n2", "k")).containsExactly("0:7");
  }

  @Test
  void a_request_for_the_keys_of_an_unreachable_owner_gets_an_indefinite_error() {
    Scenario log = Scenario.of(Scenario.step("owner"), 3);
    log.cluster().isolate("n0");
    Map<String, Long> offsets = Map.of("a", 0L, "b", 0L, "c", 0L); // one for each node
    var poll = log.cluster().ask("n0", new Poll(offsets), PollOk.class);
    var commit = log.cluster().ask("n0", new CommitOffsets(offsets), CommitOffsetsOk.class);
    log.run(5_000);

    assertThat(List.of(poll.error(), commit.error())).allMatch(it -> it.is(ErrorCode.TIMEOUT));
  }

  @Test
  void a_full_owner_refuses_forwarded_sends_but_acknowledges_their_retries() {
    Scenario log = Scenario.of(Scenario.step("owner"), 3, 1, "--max-memory-mib", "1");
    Send large = new Send("k", StringNode.valueOf("x".repeat(300_000)));
    var stored = log.cluster().ask("c7", 1, "n0", large, SendOk.class);
    log.run(100);
    var refused = log.cluster().ask("c7", 2, "n0", large, SendOk.class);
    log.run(100);
    var retry = log.cluster().ask("c7", 1, "n1", large, SendOk.class);
    log.run(100);

    assertThat(refused.error().text()).contains("--max-memory-mib");
    assertThat(retry.reply()).isEqualTo(stored.reply());
    assertThat(log.poll("n2", "k")).hasSize(1);
  }
}
