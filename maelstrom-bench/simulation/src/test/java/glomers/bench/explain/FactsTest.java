package glomers.bench.explain;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Subject;
import glomers.bench.fixture.Scenes;
import glomers.bench.json.Json;
import glomers.bench.network.TracedMessage.Fate;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Tests each recorded fact and each warning on a minimal synthetic run. */
final class FactsTest {

  private final Scenes scenes = new Scenes();
  private int lastId;

  private void sent(int millis, String src, String dest, Fate fate, String body) {
    scenes.sent(millis, millis, src, dest, fate, body.replace('\'', '"'));
  }

  private void sent(int millis, String src, String dest, String body) {
    sent(millis, src, dest, Fate.DELIVERED, body);
  }

  private void exchange(int millis, String node, String service, String request, String reply) {
    sent(
        millis,
        node,
        service,
        String.format(Locale.ROOT, "{%s,'key':'sum','msg_id':%d}", request, ++lastId));
    sent(millis, service, node, String.format(Locale.ROOT, "{%s,'in_reply_to':%d}", reply, lastId));
  }

  private void read(int millis, String node, int value) {
    exchange(millis, node, "seq-kv", "'type':'read'", "'type':'read_ok','value':" + value);
  }

  private void write(int millis, String node, int value) {
    exchange(millis, node, "seq-kv", "'type':'write','value':" + value, "'type':'write_ok'");
  }

  private void cas(int millis, String node, String replyType) {
    exchange(millis, node, "lin-kv", "'type':'cas','from':0,'to':1", "'type':'" + replyType + "'");
  }

  private Anomaly wrongSum() {
    return scenes.anomaly("wrong-sum", "The sum is wrong.", scenes.history().size() - 1);
  }

  private Anomaly lost() {
    return scenes.anomaly("lost", "7 is lost.", 0, 1).about(Subject.ofValue(Json.number(7)));
  }

  @Test
  void a_silence_after_an_update_does_not_hide_an_overwrite() {
    scenes.succeeded(0, 2, "n2", "add", "4", "null");

    assertThat(factsAfterTwoWrites(5, 7)).singleElement().asString().startsWith("n1 wrote 7");
  }

  @Test
  void an_update_after_the_first_final_read_is_not_followed_by_a_silence() {
    scenes.finalOk(100, 1, "n1", "read", "null", "0").succeeded(200, 1, "n1", "add", "1", "null");
    sent(201, "n1", "n0", "{'type':'share'}");
    scenes.finalOk(300, 0, "n0", "read", "null", "0");

    assertThat(scenes.facts(wrongSum())).isEmpty();
  }

  // -------------------------------------------------------------------------------------- protocol

  @Test
  void a_message_without_a_type_is_reported() {
    sent(1, "n0", "n1", "{'message':7}");
    assertThat(scenes.facts())
        .containsExactly(
            "n0 sent {\"message\":7} to n1 at 0.001 s, a body without a \"type\" string.");
  }

  @Test
  void an_empty_type_is_not_called_missing() {
    sent(1, "n0", "n1", "{'type':''}");
    assertThat(scenes.facts()).isEmpty();
  }

  /** Lets n1 reply to init under the name n0, as a program with a hard-coded name does. */
  private void initUnderAnotherName() {
    sent(0, "c9", "n1", "{'type':'init','msg_id':1}");
    sent(0, "n0", "c9", "{'type':'init_ok','in_reply_to':1}");
  }

  @Test
  void a_node_that_sends_under_another_name_is_not_called_silent() {
    initUnderAnotherName();
    scenes.unanswered(1, 0, "n1", "add", "1");
    sent(1, "c0", "n1", "{'type':'add','delta':1,'msg_id':1}");
    assertThat(scenes.report()).contains("sent no matching reply").doesNotContain("silent");
  }

  @Test
  void a_node_that_blocks_its_reader_thread_on_an_rpc_is_reported_as_silent() {
    scenes.unanswered(1, 0, "n0", "add", "1").unanswered(10, 1, "n0", "add", "1");
    sent(1, "c0", "n0", "{'type':'add','delta':1,'msg_id':1}");
    read(2, "n0", 4);
    sent(9, "n1", "n0", "{'type':'ping'}");
    sent(10, "c1", "n0", "{'type':'add','delta':1,'msg_id':1}");
    assertThat(scenes.report())
        .contains(
            "n0 fell silent: it sent its last message at 0.002 s, although it received 2 more messages.",
            "0.002 s n0 → seq-kv read sum → read_ok 4 its last message");
  }

  @Test
  void an_unanswered_request_is_described_by_its_message_type_not_its_operation() {
    scenes.succeeded(0, 2, "n0", "assign", "{}", "{}").unanswered(1, 0, "n0", "assign", "{}");
    sent(1, "c0", "n0", "{'type':'list_committed_offsets','msg_id':1}");
    assertThat(scenes.report())
        .contains(
            "n0 received “list_committed_offsets” from c0 at 0.001 s, and sent no matching reply",
            "list_committed_offsets 1 sent: 1 without a reply");
  }

  @Test
  void the_trace_of_an_unanswered_request_shows_the_rpc_of_its_handler_only_if_that_was_recorded() {
    scenes.unanswered(1, 0, "n0", "add", "1").amongOthers();
    sent(1, "c0", "n0", "{'type':'add','delta':1,'msg_id':1}");
    sent(2, "n0", "n1", "{'type':'tell','delta':1,'msg_id':1}");
    assertThat(scenes.report()).doesNotContain("tell 1 no reply");
    assertThat(scenes.after(0, 12).report())
        .contains("0.002 s n0 → n1 tell 1 no reply [node.py:12]");
  }

  @Test
  void a_message_type_that_its_receiver_rejects_is_reported() {
    sent(1, "n0", "n1", "{'type':'gossip','message':7,'msg_id':1}");
    sent(2, "n1", "n0", "{'type':'error','code':10,'in_reply_to':1}");
    assertThat(scenes.report())
        .contains(
            "n0 sent “gossip 7” to n1 at 0.001 s, which replied “error 10”.",
            "n0 → n1 gossip 1 sent: 1 error 10");
  }

  @Test
  void a_rejection_is_not_attributed_to_one_of_two_requests_with_the_same_msg_id() {
    sent(1, "n0", "n1", "{'type':'note','msg_id':7}");
    sent(2, "n0", "n1", "{'type':'sync','msg_id':7}");
    sent(3, "n1", "n0", "{'type':'error','code':10,'in_reply_to':7}");
    assertThat(scenes.facts()).singleElement().asString().contains("two requests with msg_id 7");
  }

  @Test
  void two_pending_requests_with_the_same_msg_id_are_reported() {
    sent(1, "n0", "seq-kv", "{'type':'read','key':'a','msg_id':1}");
    sent(2, "n0", "seq-kv", "{'type':'read','key':'b','msg_id':1}");
    sent(3, "seq-kv", "n0", "{'type':'read_ok','value':1,'in_reply_to':1}");
    assertThat(scenes.facts())
        .containsExactly(
            "n0 sent seq-kv two requests with msg_id 1 before either reply had arrived: “read a” and “read b”.");
  }

  // ---------------------------------------------------------------------------------------- storms

  private void repeat(int gapMillis) {
    scenes.succeeded(0, 0, "n0", "add", "7", "null");
    for (int i = 0; i < 120; i++) {
      sent(i * gapMillis, "n0", "n1", "{'type':'gossip','message':7}");
    }
  }

  @Test
  void resending_a_message_without_a_pause_is_a_storm() {
    repeat(1);
    assertThat(scenes.warnings())
        .containsExactly(
            "Message storm of 120 gossip messages: n0 sent “gossip 7” to n1 at 0 s, and 119 more times.");
  }

  @Test
  void a_storm_of_messages_without_a_type_calls_them_untyped() {
    for (int i = 0; i < 120; i++) {
      sent(i, "n0", "n1", "{'message':7}");
    }

    assertThat(scenes.warnings().getFirst()).startsWith("Message storm of 120 untyped messages:");
  }

  @Test
  void gossip_four_times_a_second_is_not_a_storm() {
    repeat(250);
    assertThat(scenes.warnings()).isEmpty();
  }

  @Test
  void a_storm_is_not_reported_for_a_wrong_reply() {
    repeat(1);
    scenes.finalOk(200, 0, "n0", "read", "null", "9");
    assertThat(scenes.facts(wrongSum())).isEmpty();
  }

  @Test
  void a_storm_shows_the_loop_in_which_a_body_circulates() {
    for (int hop = 0; hop < 120; hop++) {
      sent(hop, "n" + hop % 3, "n" + (hop + 1) % 3, "{'type':'gossip','message':7}");
      scenes.after(hop - 1, 5);
    }
    assertThat(scenes.warnings().getFirst())
        .contains(
            "n0 sent “gossip 7” to n1 at 0 s, and n1 then sent “gossip 7” to n2. After a lap of 3 messages, the loop began again",
            "chain of 120 messages");
  }

  @Test
  void a_loop_is_not_inferred_from_timing() {
    for (int hop = 0; hop < 120; hop++) {
      sent(hop, "n" + hop % 3, "n" + (hop + 1) % 3, "{'type':'gossip','message':7}");
    }
    assertThat(scenes.warnings().getFirst())
        .startsWith("Message storm")
        .doesNotContain("lap", "loop");
  }

  @Test
  void a_loop_leaves_out_the_messages_that_trigger_nothing() {
    for (int hop = 0; hop < 120; hop++) {
      for (String type : List.of("gossip", "ignored")) {
        sent(hop, "n" + hop % 2, "n" + (hop + 1) % 2, "{'type':'%s'}".formatted(type));
        scenes.after(2 * hop - 2, type.length());
      }
    }
    assertThat(scenes.warnings().getFirst())
        .contains("sent “gossip”", "After a lap of 2 messages")
        .doesNotContain("ignored");
  }

  @Test
  void a_success_after_a_refused_cas_is_attributed_to_the_handler_that_sent_that_cas() {
    scenes.succeeded(1, 0, "n0", "add", "1", "null").succeeded(1, 1, "n0", "add", "2", "null");
    sent(1, "c0", "n0", "{'type':'add','delta':1,'msg_id':1}");
    sent(1, "c1", "n0", "{'type':'add','delta':2,'msg_id':1}");
    for (int client = 0; client < 2; client++) {
      sent(
          1,
          "n0",
          "seq-kv",
          String.format(
              Locale.ROOT, "{'type':'cas','key':'sum','from':0,'to':%d,'msg_id':%<d}", client + 1));
      scenes.after(client, 20);
    }
    sent(2, "seq-kv", "n0", "{'type':'cas_ok','in_reply_to':1}");
    sent(2, "seq-kv", "n0", "{'type':'error','code':22,'in_reply_to':2}");
    for (int client = 0; client < 2; client++) {
      sent(2, "n0", "c" + client, "{'type':'add_ok','in_reply_to':1}");
      scenes.after(4 + client, 21);
    }
    scenes.finalOk(200, 2, "n0", "read", "null", "1");

    assertThat(scenes.report(wrongSum()))
        .contains(
            "n0 replied “add_ok” to c1, although the handler's last request",
            "to=2 → error 22 [node.py:20]");
  }

  @Test
  void a_later_message_to_a_peer_does_not_hide_a_refused_cas() {
    scenes.succeeded(1, 0, "n0", "add", "1", "null");
    sent(1, "c0", "n0", "{'type':'add','delta':1,'msg_id':1}");
    sent(1, "n0", "seq-kv", "{'type':'cas','key':'sum','from':0,'to':1,'msg_id':1}");
    scenes.after(0, 20);
    sent(2, "seq-kv", "n0", "{'type':'error','code':22,'in_reply_to':1}");
    sent(2, "n0", "n1", "{'type':'notify','msg_id':2}");
    scenes.after(2, 21);
    sent(2, "n0", "c0", "{'type':'add_ok','in_reply_to':1}");
    scenes.after(2, 22).finalOk(200, 2, "n0", "read", "null", "0");

    assertThat(scenes.report(wrongSum()))
        .contains("although the handler's last request to a service, “cas");
  }

  @Test
  void a_cas_that_was_refused_after_the_acknowledgement_is_quoted() {
    scenes.succeeded(1, 0, "n0", "add", "1", "null");
    sent(1, "c0", "n0", "{'type':'add','delta':1,'msg_id':1}");
    sent(1, "n0", "c0", "{'type':'add_ok','in_reply_to':1}");
    sent(2, "n0", "seq-kv", "{'type':'cas','key':'sum','from':0,'to':1,'msg_id':1}");
    scenes.after(0, 20);
    sent(3, "seq-kv", "n0", "{'type':'error','code':22,'in_reply_to':1}");
    scenes.finalOk(200, 2, "n0", "read", "null", "0");

    assertThat(scenes.trace(wrongSum()).snippets())
        .map(Snippet::place)
        .containsExactly("node.py:20");
  }

  private Trace traceOfExit(String node) {
    return scenes.exited(node).trace(scenes.anomaly("none", ""));
  }

  @Test
  void the_shortest_trace_of_a_crash_has_the_write_that_the_node_had_just_read() {
    read(0, "n1", 0);
    write(1, "n1", 4);
    write(2, "n1", 5);
    read(3, "n0", 5);

    assertThat(traceOfExit("n0").mostRelevant(2).toString())
        .contains("value=5", "read_ok 5")
        .doesNotContain("value=4");
  }

  @Test
  void a_crash_after_an_unexpected_reply_quotes_the_message_that_prompted_it() {
    sent(1, "n0", "n1", "{'type':'gossip'}");
    scenes.after(-1, 30);
    sent(2, "n1", "n0", "{'type':'gossip_ok','in_reply_to':0}");
    scenes.after(0, 40);

    assertThat(traceOfExit("n0").snippets())
        .map(Snippet::place)
        .containsExactly("node.py:30", "node.py:40");
  }

  @Test
  void a_storm_names_the_other_nodes_that_send_the_same_body() {
    for (int i = 0; i < 120; i++) {
      sent(i, "n" + i % 3, "n3", "{'type':'gossip','message':7}");
    }
    assertThat(scenes.warnings().getFirst()).endsWith("n1 and n2 sent the same gossip message.");
  }

  @Test
  void a_storm_is_not_attributed_to_a_heartbeat_that_repeats_more_often() {
    for (int i = 0; i < 30; i++) {
      sent(1000 * i, "n0", "n1", "{'type':'heartbeat'}");
    }
    for (int i = 0; i < 50; i++) {
      sent(30_000 + i, "n0", "n1", String.format(Locale.ROOT, "{'type':'ball','color':%d}", i % 2));
    }
    assertThat(scenes.warnings().getFirst()).startsWith("Message storm of 50 ball messages");
  }

  @Test
  void replying_to_replies_after_a_pause_is_not_a_storm() {
    sent(0, "n0", "n1", "{'type':'ping','msg_id':1}");
    for (int hop = 1; hop < 40; hop++) {
      String body = "{'type':'ping','msg_id':%d,'in_reply_to':%d}";
      sent(
          100 * hop,
          "n" + hop % 2,
          "n" + (hop + 1) % 2,
          String.format(Locale.ROOT, body, hop + 1, hop));
    }
    assertThat(scenes.warnings()).isEmpty();
  }

  @Test
  void replying_to_errors_with_errors_is_a_storm() {
    sent(0, "n0", "n1", "{'type':'hello','msg_id':1}");
    for (int hop = 1; hop < 40; hop++) {
      String body = "{'type':'error','code':10,'msg_id':%d,'in_reply_to':%d}";
      sent(hop, "n" + hop % 2, "n" + (hop + 1) % 2, String.format(Locale.ROOT, body, hop + 1, hop));
    }
    assertThat(scenes.warnings().getFirst()).contains("“error 10”", "chain of 40 messages");
    assertThat(scenes.report()).contains("error (a reply) 38 sent: 38 error 10");
  }

  // -------------------------------------------------------------------------------------- warnings

  @Test
  void a_value_that_no_message_could_have_carried_causes_a_warning() {
    scenes
        .fault(0, "partition", true, "one n0 | n1")
        .succeeded(100, 0, "n0", "broadcast", "2", "null")
        .succeeded(300, 1, "n1", "read", "null", "[2]");
    sent(0, "n0", "n1", "{'type':'batch'}");
    assertThat(scenes.warnings().getFirst())
        .startsWith(
            "n1 returned value 2 at 0.301 s, although no chain of messages had reached it from n0");

    // Any chain of messages could have carried the value, whatever their content.
    sent(150, "n0", "n2", "{'type':'bits','set':'BA=='}");
    sent(160, "n2", "n1", "{'type':'bits','set':'BA=='}");
    assertThat(scenes.warnings()).isEmpty();
  }

  @Test
  void no_path_is_called_missing_if_a_node_sends_under_another_name() {
    initUnderAnotherName();
    scenes
        .fault(0, "partition", true, "one n2 | n0 n1")
        .succeeded(100, 1, "n1", "broadcast", "2", "null")
        .succeeded(300, 0, "n0", "read", "null", "[2]");
    sent(150, "n0", "n0", "{'type':'gossip','message':2}");
    assertThat(scenes.warnings()).isEmpty();
  }

  @Test
  void resending_an_acknowledged_request_causes_a_warning() {
    for (int i = 0; i < 15; i++) {
      sent(500 * i, "n0", "n1", "{'type':'gossip','message':7,'msg_id':5}");
      sent(500 * i + 1, "n1", "n0", "{'type':'gossip_ok','in_reply_to':5}");
    }
    assertThat(scenes.warnings())
        .containsExactly(
            "n0 kept resending “gossip 7” to n1 with msg_id 5, although the reply was delivered at 0.001 s.");

    // Each incarnation may start with the same request and the same msg_id.
    scenes.fault(200, "kill", true, "killed", "n0").fault(300, "kill", false, "restarted", "n0");
    assertThat(scenes.warnings()).isEmpty();
  }

  // -------------------------------------------------------------------------------------- services

  private List<String> factsAfterTwoWrites(int first, int second) {
    read(1, "n0", 0);
    read(2, "n1", 0);
    write(3, "n0", first);
    write(4, "n1", second);
    scenes.succeeded(4, 1, "n1", "add", "7", "null").finalOk(100, 0, "n0", "read", "null", "7");
    return scenes.facts(wrongSum());
  }

  @Test
  void overwriting_a_value_that_the_writer_had_not_read_is_reported() {
    assertThat(factsAfterTwoWrites(5, 7))
        .containsExactly(
            "n1 wrote 7 to key \"sum\" in seq-kv at 0.004 s, after n0 had written 5 at 0.003 s. n1's last read of that key, at 0.002 s, had returned 0.");
  }

  @Test
  void two_equal_updates_of_the_same_value_are_reported() {
    assertThat(factsAfterTwoWrites(5, 5))
        .singleElement()
        .asString()
        .startsWith("n1 wrote 5 to key \"sum\" in seq-kv at 0.004 s, after n0 had written 5");
  }

  @Test
  void creating_a_key_twice_with_the_same_value_is_not_reported() {
    sent(2, "n1", "seq-kv", "{'type':'read','key':'sum','msg_id':99}");
    sent(2, "seq-kv", "n1", "{'type':'error','code':20,'in_reply_to':99}");
    write(3, "n0", 0);
    write(4, "n1", 0);
    scenes.succeeded(4, 1, "n1", "add", "7", "null").finalOk(100, 0, "n0", "read", "null", "0");
    assertThat(scenes.facts(wrongSum())).isEmpty();
  }

  @Test
  void a_stale_read_during_the_wrong_operation_is_reported() {
    write(1, "n1", 5);
    write(2, "n1", 7);
    read(100, "n0", 5);
    scenes.finalOk(100, 0, "n0", "read", "null", "5");
    assertThat(scenes.facts(wrongSum()))
        .containsExactly(
            "n0 read key \"sum\" in seq-kv at 0.1 s and got 5, although n1 had written 7 at 0.002 s.");
  }

  @Test
  void a_read_that_follows_a_cas_without_a_msg_id_is_not_called_stale() {
    write(1, "n0", 0);
    sent(2, "n0", "seq-kv", "{'type':'cas','key':'sum','from':0,'to':5}");
    sent(2, "seq-kv", "n0", "{'type':'cas_ok'}");
    read(100, "n0", 5);
    scenes.finalOk(100, 0, "n0", "read", "null", "6");
    assertThat(scenes.facts(wrongSum())).isEmpty();
  }

  @Test
  void a_write_that_overtook_another_is_said_to_have_arrived_first() {
    read(1, "n1", 0);
    scenes.sent(
        2, 9, "n1", "seq-kv", Fate.DELIVERED, "{\"type\":\"write\",\"key\":\"sum\",\"value\":7}");
    write(3, "n0", 5);
    scenes.succeeded(2, 1, "n1", "add", "7", "null").finalOk(100, 0, "n0", "read", "null", "7");
    assertThat(scenes.facts(wrongSum()).getFirst())
        .contains(
            "at 0.002 s, after n0 had written 5 at 0.003 s, in a request that arrived first.");
  }

  private void contendForALock() {
    cas(1, "n1", "cas_ok");
    for (int i = 1; i <= 5; i++) {
      cas(300 * i, "n0", "error");
    }
  }

  @Test
  void a_cas_that_keeps_failing_while_a_client_waits_is_reported() {
    contendForALock();
    scenes.unanswered(0, 0, "n0", "txn", "[[\"w\",1,7]]");
    assertThat(scenes.facts(scenes.anomaly("unavailable", "Too few.", 0)))
        .containsExactly(
            "n1 sent “cas from=0 to=1 key=sum” to lin-kv at 0.001 s. Then 5 cas requests of n0 on that key failed over 1.2 s, the first at 0.3 s, with no write in between.");
  }

  @Test
  void a_cas_that_keeps_failing_is_not_reported_for_a_wrong_sum() {
    contendForALock();
    scenes.unanswered(0, 0, "n0", "add", "1").finalOk(9_000, 0, "n0", "read", "null", "7");
    assertThat(scenes.facts(wrongSum())).isEmpty();
  }

  // ----------------------------------------------------------------------------------- replication

  @Test
  void a_cluster_without_any_messages_is_reported() {
    scenes.succeeded(1, 1, "n1", "add", "7", "null").finalOk(100, 0, "n0", "read", "null", "0");
    sent(1, "c1", "n1", "{'type':'add','delta':7,'msg_id':1}");
    assertThat(scenes.facts(wrongSum()))
        .containsExactly("The nodes sent no messages to each other or to a service.");
  }

  @Test
  void a_dropped_message_is_reported_only_if_nothing_followed_it_in_any_encoding() {
    scenes
        .succeeded(1, 0, "n0", "broadcast", "7", "null")
        .finalOk(100, 1, "n1", "read", "null", "[]");
    sent(2, "n0", "n1", Fate.CUT, "{'type':'gossip','message':7}");
    assertThat(scenes.facts(lost()))
        .containsExactly(
            "n0 sent “gossip 7” to n1 at 0.002 s, and it was dropped by a partition. n0 sent nothing more to n1.");

    sent(50, "n0", "n1", "{'type':'gossip','bits':'gA=='}");
    assertThat(scenes.facts(lost())).isEmpty();
  }

  @Test
  void a_message_that_follows_the_final_read_bounds_the_silence() {
    scenes
        .succeeded(1, 0, "n0", "broadcast", "7", "null")
        .finalOk(100, 1, "n1", "read", "null", "[]");
    sent(2, "n0", "n1", Fate.LOST, "{'type':'gossip','message':7}");
    sent(502, "n0", "n1", "{'type':'gossip','message':1000000}");
    assertThat(scenes.facts(lost()).getFirst()).endsWith("n0 sent nothing more to n1 for 0.5 s.");
  }

  @Test
  void no_fact_guesses_what_a_large_integer_means() {
    scenes
        .succeeded(1, 0, "n0", "generate", "null", "1767225600002000000")
        .succeeded(1, 1, "n1", "generate", "null", "1767225600002000000");
    assertThat(scenes.facts(scenes.anomaly("duplicate-id", "Twice.", 0, 1))).isEmpty();
  }
}
