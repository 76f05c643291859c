package glomers.bench.explain;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Scenes;
import glomers.bench.fixture.SmallNode;
import glomers.bench.network.MessageJournal;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.options.TestOptions;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DigestTest {

  private final Scenes scenes = new Scenes();

  private void sent(int millis, String src, String dest, String body) {
    scenes.sent(millis, millis, src, dest, Fate.DELIVERED, body.replace('\'', '"'));
  }

  @Test
  void every_request_is_counted_once_by_its_outcome() {
    for (int id = 1; id <= 4; id++) {
      sent(id, "c0", "n0", "{'type':'write','msg_id':" + id + "}");
    }
    sent(5, "n0", "c0", "{'type':'write_ok','in_reply_to':1}");
    sent(6, "n0", "c0", "{'type':'error','code':11,'text':'no leader','in_reply_to':2}");
    sent(7, "n0", "c0", "{'type':'error','code':11,'text':'no leader','in_reply_to':3}");
    sent(9_000, "c0", "n0", "{'type':'write','msg_id':5}");
    assertThat(scenes.report())
        .contains(
            "write 5 sent: 2 error 11 (no leader), 1 write_ok, 1 without a reply, 1 still pending at the end");
  }

  @Test
  void a_client_may_get_its_reply_from_another_node() {
    sent(1, "c0", "n0", "{'type':'read','msg_id':1}");
    sent(2, "n1", "c0", "{'type':'read_ok','value':3,'in_reply_to':1}");
    assertThat(scenes.report()).contains("read 1 sent: 1 read_ok");
  }

  @Test
  void unset_ids_that_are_serialized_as_zero_or_null_do_not_make_a_reply() {
    sent(1, "n0", "n1", "{'type':'gossip','msg_id':0,'in_reply_to':0}");
    sent(2, "n1", "n0", "{'type':'gossip','msg_id':0,'in_reply_to':0}");
    sent(3, "n1", "n0", "{'type':'gossip_ok','msg_id':null,'in_reply_to':0}");
    sent(9_000, "n1", "n0", "{'type':'gossip','msg_id':null,'in_reply_to':null}");
    assertThat(scenes.report())
        .contains("gossip 3 sent: 1 gossip_ok, 1 without a reply at n0, 1 delivered (no msg_id)");
  }

  @Test
  void a_reply_that_keeps_the_msg_id_of_its_request_is_not_mistaken_for_a_request() {
    sent(1, "n0", "n1", "{'type':'sync','msg_id':5}");
    sent(2, "n1", "n0", "{'type':'sync_ok','msg_id':5,'in_reply_to':5}");
    sent(3, "n1", "n0", "{'type':'sync','msg_id':5}");
    sent(4, "n0", "n1", "{'type':'sync_ok','msg_id':5,'in_reply_to':5}");

    assertThat(scenes.report()).contains("sync 2 sent: 2 sync_ok").doesNotContain("(a reply)");
  }

  /** Sends a message that has the same number in {@code msg_id} and {@code in_reply_to}. */
  private void sentWithOneNumber(int millis, String src, String dest, String type, int number) {
    sent(millis, src, dest, "{'type':'%s','msg_id':%s,'in_reply_to':%2$s}".formatted(type, number));
  }

  @ParameterizedTest
  @ValueSource(strings = {"tell_ok", "ack"})
  void a_request_that_repeats_its_msg_id_in_in_reply_to_is_not_a_reply(String acknowledgement) {
    sentWithOneNumber(1, "n0", "n1", "tell", 1);
    sentWithOneNumber(2, "n1", "n0", acknowledgement, 1);
    sentWithOneNumber(3, "n1", "n0", "tell", 1);
    sentWithOneNumber(4, "n0", "n1", acknowledgement, 1);
    sentWithOneNumber(5, "n0", "n1", "tell", 1);
    sentWithOneNumber(6, "n1", "n0", acknowledgement, 1);

    assertThat(scenes.report())
        .contains("tell 3 sent: 3 " + acknowledgement)
        .doesNotContain("(a reply)");
  }

  @Test
  void crossing_requests_with_one_number_do_not_answer_each_other() {
    sentWithOneNumber(1, "n0", "n1", "tell", 1);
    sentWithOneNumber(2, "n1", "n0", "sync", 1);
    sentWithOneNumber(3, "n1", "n0", "tell_ok", 1);
    sentWithOneNumber(4, "n0", "n1", "sync_ok", 1);
    sentWithOneNumber(5, "n1", "n0", "sync", 2);
    sentWithOneNumber(6, "n0", "n1", "sync_ok", 2);

    assertThat(scenes.report())
        .contains("tell 1 sent: 1 tell_ok", "sync 2 sent: 2 sync_ok")
        .doesNotContain("(a reply)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "1", "''"})
  void a_request_with_a_default_value_in_in_reply_to_is_not_a_reply(String value) {
    String request = "{'type':'tell','msg_id':1,'in_reply_to':" + value + "}";
    sent(1, "n0", "n1", request);
    sentWithOneNumber(2, "n1", "n0", "tell_ok", 1);
    sent(3, "n1", "n0", request);
    sentWithOneNumber(4, "n0", "n1", "tell_ok", 1);

    assertThat(scenes.report()).contains("tell 2 sent: 2 tell_ok").doesNotContain("(a reply)");
  }

  @Test
  void a_second_reply_does_not_answer_an_older_reply_with_the_same_id() {
    sent(1, "n0", "n1", "{'type':'tell','msg_id':1}");
    sentWithOneNumber(2, "n1", "n0", "tell_ok", 1);
    sent(3, "n1", "n0", "{'type':'tell','msg_id':1}");
    sentWithOneNumber(4, "n0", "n1", "tell_ok", 1);
    sentWithOneNumber(5, "n0", "n1", "tell_ok", 1);

    assertThat(scenes.report())
        .contains("2 sent: 2 tell_ok", "tell_ok (a reply) 1 sent: 1 matching no pending request");
  }

  @Test
  void a_reply_does_not_answer_a_reply_that_is_still_in_flight() {
    sent(1, "n0", "n1", "{'type':'tell','msg_id':1}");
    sent(1, "n1", "n0", "{'type':'tell','msg_id':1}");
    String reply = "{\"type\":\"tell_ok\",\"msg_id\":1,\"in_reply_to\":1}";
    scenes.sent(2, 100, "n1", "n0", Fate.DELIVERED, reply);
    scenes.sent(3, 100, "n0", "n1", Fate.DELIVERED, reply);
    scenes.sent(4, 100, "n0", "n1", Fate.DELIVERED, reply);

    assertThat(scenes.report()).contains("tell_ok (a reply) 1 sent: 1 matching no pending request");
  }

  @ParameterizedTest
  @ValueSource(strings = {"tell_ok", "ack"})
  void acknowledgements_with_one_number_that_answer_each_other_are_counted(String acknowledgement) {
    sentWithOneNumber(0, "n0", "n1", "tell", 1);
    for (int hop = 1; hop <= 10; hop++) {
      sentWithOneNumber(hop, "n" + hop % 2, "n" + (hop + 1) % 2, acknowledgement, 1);
    }

    assertThat(scenes.report())
        .contains(acknowledgement + " (a reply) 9 sent: 9 " + acknowledgement);
  }

  @Test
  void a_reply_of_the_same_type_as_its_request_may_keep_the_msg_id() {
    sent(1, "n0", "n1", "{'type':'sync','msg_id':5}");
    sentWithOneNumber(2, "n1", "n0", "sync", 5);

    assertThat(scenes.report()).contains("sync 1 sent: 1 sync");
  }

  private static String digest(Consumer<SmallNode> node, MessageJournal journal) {
    TestOptions options = TestOptions.defaults("echo", 1).withSeed(1).with("--time-limit 20");
    RunRecord result =
        new RunSpec(options, SmallNode.program(node), List.of()).run(RunObserver.NONE, journal);
    return String.join("\n", CheckedRun.check(result, _ -> {}).verdict().evidence().lines());
  }

  @Test
  void the_log_excerpt_of_a_running_node_omits_lines_that_only_log_a_message() {
    String digest =
        digest(
            node ->
                node.on(
                    "echo",
                    echo -> {
                      node.log("2026/01/01 12:00:00 Received {c1 n0 " + echo.body + "}");
                      node.log("callback error: request " + echo.get("msg_id") + " was dropped");
                    }),
            new MessageJournal());
    assertThat(digest)
        .contains("From STDERR", "n0  callback error: request 1 was dropped  (4 similar lines)")
        .doesNotContain("Received");
  }

  @Test
  void the_report_does_not_say_never_if_some_messages_were_not_recorded() {
    assertThat(digest(node -> node.on("echo", _ -> {}), new MessageJournal(3)))
        .startsWith("The first 3 messages by type")
        .doesNotContain("never", "without a reply");
  }
}
