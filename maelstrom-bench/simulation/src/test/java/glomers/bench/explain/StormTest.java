package glomers.bench.explain;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Scenes;
import glomers.bench.network.TracedMessage.Fate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which messages and source lines explain a run that a message storm has aborted. */
final class StormTest {

  private static final int FORWARDING_LINE = 24;
  private static final int RESENDING_LINE = 49;

  private final Scenes scenes = new Scenes().abortedByStorm();

  /** The number of messages so far, which is also the next message's index and time. */
  private int count;

  private Scenes sent(String src, String dest, Fate fate, String fields) {
    scenes.sent(count, count, src, dest, fate, "{" + fields.replace('\'', '"') + "}");
    count++;
    return scenes;
  }

  /** Sends a request on receipt of the previous message. */
  private void request(String src, String dest, String type, int line) {
    sent(src, dest, Fate.DELIVERED, "'type':'" + type + "','value':" + count + ",'msg_id':" + count)
        .after(count - 2, line);
  }

  private void reply(String src, String dest, String type) {
    sent(src, dest, Fate.DELIVERED, "'type':'" + type + "','in_reply_to':" + (count - 1));
  }

  private void call(String src, String dest, String type, int line) {
    request(src, dest, type, line);
    reply(dest, src, type + "_ok");
  }

  /** The run may be aborted after any number of the calls, which repeat from one line. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void a_loop_is_named_by_its_message_between_nodes(int lastCalls) {
    int hops = 40;
    for (int hop = 0; hop <= hops; hop++) {
      for (int call = 0; call < (hop < hops ? 3 : lastCalls); call++) {
        call("n" + hop % 2, "seq-kv", "read", 28);
      }
      if (hop < hops) {
        request("n" + hop % 2, "n" + (hop + 1) % 2, "add", FORWARDING_LINE);
      }
    }

    assertThat(scenes.screen())
        .containsSubsequence(
            "Message storm of 40 add messages: n0 sent “add 6” to n1",
            "After a lap of 14 messages, the loop began again",
            "n0 → n1 add 6",
            "n1 → seq-kv read 7 → read_ok",
            "n1 → seq-kv read 9 → read_ok",
            "n1 → seq-kv read 11 → read_ok",
            "n1 → n0 add 13",
            "n0 → seq-kv read 18 → read_ok",
            "n0 → n1 add 20 the loop begins again",
            "forward what they have already seen");
    assertThat(scenes.screen().lines().filter(line -> line.contains("-->")).findFirst())
        .hasValueSatisfying(quote ->
            assertThat(quote).contains("node.py:" + FORWARDING_LINE + ": n0 sent add to n1"));
  }

  @Test
  void a_forwarded_message_explains_a_loop_better_than_a_call_of_a_peer() {
    for (int hop = 0; hop < 40; hop++) {
      call("n" + hop % 2, "n2", "lookup", 28);
      request("n" + hop % 2, "n" + (hop + 1) % 2, "add", FORWARDING_LINE);
    }

    assertThat(scenes.screen()).contains("Message storm of 40 add messages: n0 sent “add 2” to n1");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 8})
  void a_loop_is_named_by_a_message_between_nodes_even_if_no_link_is_used_twice(int calls) {
    List<String> route = List.of("n0", "n1", "n2", "n0", "n3", "n4", "n0", "n5", "n6", "n0");
    for (int hop = 0; hop < route.size(); hop++) {
      for (int call = 0; call < calls; call++) {
        call(route.get(hop), "seq-kv", "read", 28);
      }
      if (hop + 1 < route.size()) {
        request(route.get(hop), route.get(hop + 1), "add", FORWARDING_LINE);
      }
    }

    assertThat(scenes.screen())
        .containsSubsequence(
            "Message storm of 9 add messages", "--> node.py:24", "--> node.py:28", "hint");
  }

  @Test
  void a_retry_that_also_calls_a_peer_gets_no_hint_about_forwarding() {
    for (int attempt = 0; attempt < 40; attempt++) {
      call("n0", "n1", "lookup", 20);
      call("n0", "seq-kv", "cas", 28);
    }

    assertThat(scenes.screen()).contains("After a lap of 4 messages").doesNotContain("hint");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 100})
  void a_loop_of_service_calls_is_not_attributed_to_the_messages_before_it(int hops) {
    for (int hop = 0; hop < hops; hop++) {
      request("n" + hop % 2, "n" + (hop + 1) % 2, "add", FORWARDING_LINE);
    }
    for (int call = 0; call < 15; call++) {
      call("n0", "seq-kv", "cas", 28);
    }

    assertThat(scenes.screen())
        .contains(
            "Message storm of 15 cas messages",
            "and seq-kv replied “cas_ok”",
            "After a lap of 2 messages")
        .doesNotContain("forward what they have already seen");
  }

  /** The storm may be aborted so early that no lap is more frequent than the first. */
  @ParameterizedTest
  @CsvSource({"1, 1", "1, 20", "3, 20"})
  void a_lap_leaves_out_the_messages_that_only_begin_the_loop(int firstLaps, int laterLaps) {
    for (int lap = 0; lap < firstLaps; lap++) {
      request("n0", "seq-kv", "read", 20);
      reply("seq-kv", "n0", "error");
      call("n0", "seq-kv", "write", 23);
      call("n0", "seq-kv", "cas", 28);
    }
    for (int lap = 0; lap < laterLaps; lap++) {
      call("n0", "seq-kv", "read", 20);
      call("n0", "seq-kv", "cas", 28);
    }
    request("n0", "seq-kv", "read", 20);

    assertThat(scenes.screen())
        .containsSubsequence(
            "seq-kv replied “read_ok”",
            "After a lap of 4 messages",
            "--> node.py:20",
            "--> node.py:28")
        .doesNotContain("--> node.py:23");
  }

  @Test
  void the_trace_shows_what_started_a_loop_whose_first_lap_is_not_typical() {
    List<String> start = List.of("gossip", "gossip_ok", "rejected", "error", "retry");
    for (int hop = 0; hop < 40; hop++) {
      String type = hop < start.size() ? start.get(hop) : "error";
      String ids = "'msg_id':" + hop + (hop == 0 ? "" : ",'in_reply_to':" + (hop - 1));
      sent("n" + hop % 2, "n" + (hop + 1) % 2, Fate.DELIVERED, "'type':'" + type + "'," + ids);
    }

    assertThat(scenes.screen())
        .containsSubsequence("After a lap of 2 messages", "gossip_ok", "rejected", "begins again");
  }

  @Test
  void a_loop_of_replies_says_that_a_reply_is_answered() {
    for (int hop = 0; hop < 40; hop++) {
      String ids = "'msg_id':" + hop + (hop == 0 ? "" : ",'in_reply_to':" + (hop - 1));
      sent(
          "n" + hop % 2,
          "n" + (hop + 1) % 2,
          Fate.DELIVERED,
          "'type':'" + (hop == 0 ? "ping" : "pong") + "'," + ids);
    }

    assertThat(scenes.screen()).contains("n1 sent “pong” to n0 at 0.001 s, and n0 replied “pong”.");
  }

  @Test
  void a_forwarded_message_comes_before_its_service_calls_even_without_recorded_lines() {
    for (int hop = 0; hop < 40; hop++) {
      sent("n0", "n1", Fate.DELIVERED, "'type':'add','delta':1");
      for (int call = 0; call < 2; call++) {
        sent("n1", "seq-kv", Fate.DELIVERED, "'type':'read'");
      }
    }

    assertThat(scenes.screen()).contains("Message storm of 40 add messages: n0 sent “add 1” to n1");
  }

  @Test
  void a_heartbeat_is_not_blamed_for_more_frequent_service_calls() {
    for (int beat = 0; beat < 40; beat++) {
      sent("n0", "n1", Fate.DELIVERED, "'type':'status'").afterTimer(30);
      for (int call = 0; call < 2; call++) {
        sent("n1", "seq-kv", Fate.DELIVERED, "'type':'read'");
      }
    }

    assertThat(scenes.screen()).contains("Message storm of 80 read messages");
  }

  private Scenes copy(Fate fate) {
    return sent("n0", "n1", fate, "'type':'share','value':7,'msg_id':" + count);
  }

  @Test
  void a_repeated_request_is_shown_by_an_early_copy_with_the_usual_outcome() {
    copy(Fate.DELIVERED).after(-1, 40).handledAt(68);
    reply("n1", "n0", "share_ok");
    copy(Fate.DELIVERED).after(-1, RESENDING_LINE).handledAt(55);
    for (int recorded = 0; recorded < 5; recorded++) {
      copy(Fate.DELIVERED).after(-1, RESENDING_LINE).handledAt(60);
    }
    for (int unrecorded = 0; unrecorded < 30; unrecorded++) {
      copy(Fate.DELIVERED);
    }

    assertThat(scenes.screen())
        .containsSubsequence(
            "and 36 more times. In 36 of 37 cases, n1 received it but did not reply.",
            "0.000 s n0 → n1 share 7 → share_ok",
            "0.003 s n0 → n1 share 7 no reply [node.py:49 → node.py:60]",
            "--> node.py:49: n0 sent share to n1",
            "--> node.py:60: n1 reached this line while handling share from n0")
        .doesNotContain("--> node.py:68");
  }

  @Test
  void a_request_that_is_repeated_despite_its_replies_is_shown_at_the_line_that_repeats_it() {
    for (int copy = 0; copy < 30; copy++) {
      copy(Fate.DELIVERED).after(-1, copy == 0 ? 40 : RESENDING_LINE);
      reply("n1", "n0", "share_ok");
    }

    assertThat(scenes.screen())
        .containsSubsequence(
            "In 30 of 30 cases, n1 replied share_ok.", "--> node.py:49", "--> node.py:40");
  }

  @Test
  void an_acknowledgement_without_an_id_is_not_called_a_missing_reply() {
    for (int copy = 0; copy < 30; copy++) {
      copy(Fate.DELIVERED);
      sent("n1", "n0", Fate.DELIVERED, "'type':'seen','count':" + count);
    }

    assertThat(scenes.screen())
        .contains("and 29 more times.\n")
        .doesNotContain("not reply", "no reply");
  }

  @Test
  void the_copies_that_were_still_in_flight_are_not_typical() {
    for (int copy = 0; copy < 50; copy++) {
      copy(copy < 20 ? Fate.CUT : Fate.PENDING);
    }

    assertThat(scenes.screen())
        .contains("In 20 of 50 cases, the message was dropped by a partition.");
  }
}
