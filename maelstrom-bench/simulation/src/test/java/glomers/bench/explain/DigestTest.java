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
