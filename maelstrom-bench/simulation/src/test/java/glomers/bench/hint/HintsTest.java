package glomers.bench.hint;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Subject;
import glomers.bench.fixture.Scenes;
import glomers.bench.json.Json;
import glomers.bench.network.TracedMessage.Fate;
import org.junit.jupiter.api.Test;

/** Each slip with a tiny run that shows it, and what is said of it. */
final class HintsTest {

  private static Scenes sent(Scenes scenes, int atMillis, String src, String dest, String body) {
    return scenes.sent(atMillis, atMillis, src, dest, Fate.DELIVERED, body);
  }

  private static void assertSaid(String sentence, Scenes scenes, Anomaly... anomalies) {
    FailedRun run = scenes.failed(anomalies);
    assertThat(Hints.shownBy(run).flatMap(hint -> hint.in(run))).contains(sentence);
  }

  private static void assertNothingSaid(Scenes scenes, Anomaly... anomalies) {
    FailedRun run = scenes.failed(anomalies);
    assertThat(Hints.shownBy(run).flatMap(hint -> hint.in(run))).isEmpty();
  }

  // ----------------------------------------------------------------------------------------
  // talking

  @Test
  void a_message_without_a_type() {
    assertSaid(
        "n0 sent n1 a message without a type: {\"message\":7}. Give each body a \"type\"",
        sent(new Scenes(), 1, "n0", "n1", "{\"message\":7}"));
  }

  @Test
  void a_message_that_goes_round_for_ever() {
    Scenes scenes = new Scenes().asked(0, 0, "n0", "broadcast", "7", "null");
    for (int i = 0; i < 120; i++) {
      sent(scenes, i, "n0", "n1", "{\"type\":\"gossip\",\"message\":7}");
    }
    assertSaid(
        "120 messages among the nodes for 1 operations. n0 sent n1 the same one 120 times, every"
            + " 1.0 ms: {\"type\":\"gossip\",\"message\":7}. n1 already had it. Pass on only what is new to you",
        scenes);
  }

  @Test
  void messages_that_go_round_slowly_on_a_busy_machine() {
    Scenes scenes = new Scenes().asked(0, 0, "n0", "broadcast", "7", "null");
    for (int i = 0; i < 60; i++) {
      sent(scenes, 100 * i, "n0", "n1", "{\"type\":\"gossip\",\"message\":7}");
      sent(scenes, 100 * i + 50, "n0", "n1", "{\"type\":\"gossip\",\"message\":8}");
    }
    assertSaid(
        "120 messages among the nodes for 1 operations. n0 sent n1 the same one 60 times, every"
            + " 100.0 ms: {\"type\":\"gossip\",\"message\":7}. n1 already had it. Pass on only what is"
            + " new to you",
        scenes);
  }

  @Test
  void what_is_told_four_times_a_second_is_no_storm() {
    Scenes scenes = new Scenes().asked(0, 0, "n0", "broadcast", "7", "null");
    for (int i = 0; i < 120; i++) {
      sent(scenes, 250 * i, "n0", "n1", "{\"type\":\"gossip\",\"message\":7}");
    }
    assertNothingSaid(scenes);
  }

  @Test
  void a_request_that_is_repeated_though_it_was_answered() {
    Scenes scenes = new Scenes();
    for (int i = 0; i < 10; i++) {
      sent(scenes, 500 * i, "n0", "n1", "{\"type\":\"gossip\",\"message\":7,\"msg_id\":5}");
      sent(scenes, 500 * i + 1, "n1", "n0", "{\"type\":\"gossip_ok\",\"in_reply_to\":5}");
    }
    assertSaid(
        "n0 goes on to send n1 {\"type\":\"gossip\",\"message\":7}, though n1 answered that at 0.001 s:"
            + " it does not match the answer's in_reply_to to the msg_id of its request",
        scenes);
  }

  @Test
  void a_node_that_waits_for_an_answer_on_the_thread_that_would_read_it() {
    Scenes scenes =
        new Scenes().unanswered(1, 0, "n0", "add", "1").unanswered(10, 1, "n0", "add", "1");
    sent(scenes, 1, "c0", "n0", "{\"type\":\"add\",\"delta\":1,\"msg_id\":1}");
    sent(scenes, 2, "n0", "seq-kv", "{\"type\":\"read\",\"key\":\"sum\",\"msg_id\":1}");
    sent(scenes, 3, "seq-kv", "n0", "{\"type\":\"read_ok\",\"value\":4,\"in_reply_to\":1}");
    sent(scenes, 10, "c1", "n0", "{\"type\":\"add\",\"delta\":1,\"msg_id\":1}");
    assertSaid(
        "n0 never answered {\"type\":\"add\",\"delta\":1} at 0.001 s, the first of 2 such requests. seq-kv"
            + " answered its {\"type\":\"read\",\"key\":\"sum\"}, and it has said nothing since. Perhaps the"
            + " thread that reads STDIN waits for that answer, and so can't read it",
        scenes);
  }

  @Test
  void a_silence_is_counted_where_a_request_has_another_name_than_its_operation() {
    Scenes scenes =
        new Scenes()
            .asked(0, 2, "n0", "assign", "{}", "{}")
            .unanswered(1, 0, "n0", "assign", "{}")
            .unanswered(10, 1, "n0", "assign", "{}");
    sent(scenes, 1, "c0", "n0", "{\"type\":\"list_committed_offsets\",\"msg_id\":1}");
    assertSaid(
        "n0 never answered {\"type\":\"list_committed_offsets\"} at 0.001 s, the first of 2 such requests. Perhaps it"
            + " is still at an earlier message: it loops or sleeps there, or waits for a lock that is never released",
        scenes);
  }

  @Test
  void a_node_that_waits_for_another_one_that_waits_for_it() {
    Scenes scenes = new Scenes().unanswered(1, 0, "n0", "add", "1");
    sent(scenes, 1, "c0", "n0", "{\"type\":\"add\",\"delta\":1,\"msg_id\":1}");
    sent(scenes, 2, "n0", "n1", "{\"type\":\"tell\",\"delta\":1,\"msg_id\":1}");
    assertSaid(
        "n0 never answered {\"type\":\"add\",\"delta\":1} at 0.001 s. Perhaps it waits for n1's answer to"
            + " {\"type\":\"tell\",\"delta\":1}, which never came. They may wait for each other: hold no"
            + " lock while you wait",
        scenes);
  }

  @Test
  void a_message_that_another_node_does_not_know() {
    Scenes scenes = new Scenes();
    sent(scenes, 1, "n0", "n1", "{\"type\":\"gossip\",\"message\":7,\"msg_id\":1}");
    sent(scenes, 2, "n1", "n0", "{\"type\":\"error\",\"code\":10,\"in_reply_to\":1}");
    assertSaid(
        "n1 could not handle what n0 sent it, {\"type\":\"gossip\",\"message\":7}, and answered"
            + " {\"type\":\"error\",\"code\":10,\"in_reply_to\":1}",
        scenes);
  }

  @Test
  void one_number_for_two_requests() {
    Scenes scenes = new Scenes();
    sent(scenes, 1, "n0", "seq-kv", "{\"type\":\"read\",\"key\":\"a\",\"msg_id\":1}");
    sent(scenes, 2, "n0", "seq-kv", "{\"type\":\"read\",\"key\":\"b\",\"msg_id\":1}");
    assertSaid(
        "n0 sent seq-kv two requests with the msg_id 1, {\"type\":\"read\",\"key\":\"a\"} and"
            + " {\"type\":\"read\",\"key\":\"b\"}: their answers can't be told apart",
        scenes);
  }

  // ---------------------------------------------------------------------------------------
  // counters

  private static Anomaly wrongSum(Scenes scenes) {
    return scenes.anomaly("wrong-sum", "n0 ended with it.", scenes.history().size() - 1);
  }

  private static int ids;

  private static void access(Scenes scenes, int atMillis, String node, String body, String answer) {
    ids++;
    String request = "{%s,\"key\":\"sum\",\"msg_id\":%d}".formatted(body, ids);
    sent(scenes, atMillis, node, "seq-kv", request);
    sent(scenes, atMillis, "seq-kv", node, "{%s,\"in_reply_to\":%d}".formatted(answer, ids));
  }

  private static final String READ = "\"type\":\"read\"";

  private static String write(int value) {
    return "\"type\":\"write\",\"value\":" + value;
  }

  private static String readOk(int value) {
    return "\"type\":\"read_ok\",\"value\":" + value;
  }

  @Test
  void a_write_over_what_another_node_had_written() {
    Scenes scenes = new Scenes();
    access(scenes, 1, "n0", READ, "\"type\":\"error\",\"code\":20");
    access(scenes, 2, "n1", READ, "\"type\":\"error\",\"code\":20");
    access(scenes, 3, "n0", write(5), "\"type\":\"write_ok\"");
    access(scenes, 4, "n1", write(7), "\"type\":\"write_ok\"");
    scenes.askedInTheEnd(100, 0, "n0", "read", "null", "7");
    assertSaid(
        "n1 wrote 7 to sum in seq-kv at 0.004 s, over 5, which n0 had written at 0.003 s and n1 had"
            + " not read. Use cas, and start again with a read if it is refused",
        scenes,
        wrongSum(scenes));
  }

  @Test
  void an_old_value_that_the_store_answered() {
    Scenes scenes = new Scenes();
    access(scenes, 1, "n1", write(5), "\"type\":\"write_ok\"");
    access(scenes, 2, "n1", write(7), "\"type\":\"write_ok\"");
    access(scenes, 100, "n0", READ, readOk(5));
    scenes.askedInTheEnd(100, 0, "n0", "read", "null", "5");
    assertSaid(
        "seq-kv answered n0 with an old value of sum, 5: n1 had written 7 at 0.002 s. seq-kv may do"
            + " that. Only a request that changes something sees the newest value",
        scenes,
        wrongSum(scenes));
  }

  @Test
  void a_refused_cas_that_is_not_repeated() {
    Scenes scenes = new Scenes().asked(1, 0, "n0", "add", "5", "null");
    access(
        scenes, 1, "n0", "\"type\":\"cas\",\"from\":1,\"to\":6", "\"type\":\"error\",\"code\":22");
    scenes.askedInTheEnd(100, 0, "n0", "read", "null", "2");
    assertSaid(
        "n0's clients added 5, but it raised sum in seq-kv by 0 in all. seq-kv refused its cas"
            + " at 0.001 s, since the value had changed: read again then, and repeat the cas",
        scenes,
        wrongSum(scenes));
  }

  @Test
  void nodes_that_never_talk() {
    Scenes scenes =
        new Scenes()
            .asked(1, 0, "n0", "add", "5", "null")
            .asked(1, 1, "n1", "add", "7", "null")
            .askedInTheEnd(100, 0, "n0", "read", "null", "5");
    sent(scenes, 1, "c0", "n0", "{\"type\":\"add\",\"delta\":5}");
    assertSaid(
        "The nodes sent each other nothing, so none knows what others were told. Who the others are"
            + " stands in init's node_ids: a topology comes with broadcast alone",
        scenes,
        wrongSum(scenes));
  }

  @Test
  void an_addition_that_a_killed_node_had_told_nobody() {
    Scenes scenes =
        new Scenes()
            .sent(1, 1, "n1", "n0", Fate.DELIVERED, "{\"type\":\"sum\",\"sum\":0}")
            .asked(2, 1, "n1", "add", "7", "null")
            .fault(10, "kill", true, "kill n1", "n1")
            .askedInTheEnd(100, 0, "n0", "read", "null", "0");
    assertSaid(
        "n1 acknowledged add 7 at 0.003 s, and forgot it when it was killed at 0.01 s: nobody else"
            + " had heard of it. Acknowledge only what another node, or a disk, has",
        scenes,
        wrongSum(scenes));
  }

  @Test
  void a_repeated_request_that_counts_twice() {
    Scenes scenes = new Scenes().asked(1, 0, "n0", "add", "5", "null");
    sent(scenes, 1, "c0", "n0", "{\"type\":\"add\",\"delta\":5,\"msg_id\":1}");
    sent(scenes, 2, "c0", "n0", "{\"type\":\"add\",\"delta\":5,\"msg_id\":1}");
    scenes.asked(100, 0, "n0", "read", "null", "10");
    assertSaid(
        "c0 sent its request {\"type\":\"add\",\"delta\":5} again, as clients do that get no answer in"
            + " time, and it was carried out twice. A node knows a repeated request by its src and msg_id",
        scenes,
        scenes.anomaly("overcount", "Too much.", 1));
  }

  @Test
  void an_addition_that_was_told_once_and_lost() {
    Scenes scenes =
        new Scenes()
            .asked(1, 1, "n1", "add", "7", "null")
            .sent(2, 3, "n1", "n0", Fate.DELIVERED, "{\"type\":\"sum\",\"sum\":7}")
            .asked(50, 1, "n1", "add", "1", "null")
            .sent(51, 52, "n1", "n0", Fate.CUT, "{\"type\":\"sum\",\"sum\":8}")
            .askedInTheEnd(100, 0, "n0", "read", "null", "7");
    assertSaid(
        "n0 heard nothing from n1 after 0.002 s, when n1 was still to be told of additions of 1."
            + " Repeat what may have been lost",
        scenes,
        wrongSum(scenes));
  }

  private static Scenes stored(Scenes scenes, int atMillis, String node, String key, long value) {
    String body = "{\"type\":\"write\",\"key\":\"%s\",\"value\":%d}".formatted(key, value);
    return sent(scenes, atMillis, node, "seq-kv", body);
  }

  @Test
  void an_addition_that_is_stored_twice() {
    Scenes scenes = new Scenes().asked(1, 0, "n0", "add", "5", "null");
    stored(scenes, 2, "n0", "clock", 1_700_000_000);
    stored(scenes, 3, "n0", "sum", 5);
    stored(scenes, 4, "n0", "sum", 10);
    scenes.asked(100, 0, "n0", "read", "null", "10");
    assertSaid(
        "n0's clients added 5, but it raised sum in seq-kv by 10 in all. Store each addition"
            + " once, before you acknowledge it",
        scenes,
        scenes.anomaly("overcount", "Too much.", 1));
  }

  @Test
  void a_first_addition_that_is_not_stored() {
    Scenes scenes =
        new Scenes()
            .asked(1, 0, "n0", "add", "5", "null")
            .asked(10, 0, "n0", "add", "7", "null")
            .askedInTheEnd(100, 0, "n0", "read", "null", "7");
    stored(scenes, 2, "n0", "n0", 0);
    stored(scenes, 11, "n0", "n0", 7);
    assertSaid(
        "n0's clients added 12, but it raised n0 in seq-kv by 7 in all. Store each addition"
            + " once, before you acknowledge it",
        scenes,
        wrongSum(scenes));
  }

  // -----------------------------------------------------------------------------------------
  // transactions

  private static void locked(Scenes scenes, int atMillis, String node, String key, String answer) {
    sent(
        scenes,
        atMillis,
        node,
        "lin-kv",
        "{\"type\":\"cas\",\"key\":\"%s\",\"from\":0,\"to\":1,\"msg_id\":%d}"
            .formatted(key, atMillis));
    sent(
        scenes,
        atMillis,
        "lin-kv",
        node,
        "{\"type\":\"%s\",\"in_reply_to\":%d}".formatted(answer, atMillis));
  }

  @Test
  void locks_that_wait_for_each_other() {
    Scenes scenes = new Scenes().asked(0, 0, "n0", "txn", "[[\"w\",1,7]]", "[[\"w\",1,7]]");
    locked(scenes, 1, "n0", "a", "cas_ok");
    locked(scenes, 2, "n1", "b", "cas_ok");
    for (int i = 1; i <= 5; i++) {
      locked(scenes, 300 * i, "n0", "b", "error");
      locked(scenes, 300 * i + 1, "n1", "a", "error");
    }
    assertSaid(
        "n0 waits for b in lin-kv, which n1 locked at 0.002 s, and n1 waits for a in lin-kv, which n0"
            + " locked at 0.001 s. Give each lock back, and lock keys in the same order everywhere, each once",
        scenes);
  }

  @Test
  void a_lock_that_is_taken_twice() {
    Scenes scenes = new Scenes().asked(0, 0, "n0", "txn", "[[\"w\",1,7]]", "[[\"w\",1,7]]");
    locked(scenes, 1, "n0", "a", "cas_ok");
    for (int i = 1; i <= 5; i++) {
      locked(scenes, 300 * i, "n0", "a", "error");
    }
    assertSaid(
        "n0 waits for a in lin-kv, which it locked itself at 0.001 s. Give each lock back, and lock"
            + " keys in the same order everywhere, each once",
        scenes);
  }

  @Test
  void a_lock_that_is_free_again_is_no_cause() {
    Scenes scenes = new Scenes().asked(0, 0, "n0", "txn", "[[\"w\",1,7]]", "[[\"w\",1,7]]");
    locked(scenes, 1, "n0", "a", "cas_ok");
    for (int i = 1; i <= 5; i++) {
      locked(scenes, 300 * i, "n0", "a", "error");
    }
    locked(scenes, 2000, "n0", "a", "cas_ok");
    assertNothingSaid(scenes);
  }

  // -----------------------------------------------------------------------------------------
  // values

  private static Anomaly lost(Scenes scenes, int... operations) {
    return scenes.anomaly("lost", "7 is lost.", operations).about(Subject.ofValue(Json.number(7)));
  }

  @Test
  void a_message_that_was_dropped_and_never_sent_again() {
    Scenes scenes =
        new Scenes()
            .asked(1, 0, "n0", "broadcast", "7", "null")
            .sent(2, 3, "n0", "n1", Fate.CUT, "{\"type\":\"gossip\",\"message\":7}")
            .askedInTheEnd(100, 1, "n1", "read", "null", "[]");
    assertSaid(
        "n0 told n1 of 7 at 0.002 s, but a partition dropped the message, and nobody told n1 again."
            + " Repeat a message until it is answered",
        scenes,
        lost(scenes, 0, 1));
  }

  @Test
  void a_lost_message_whose_sender_was_killed_before_it_could_repeat_it() {
    Scenes scenes =
        new Scenes()
            .asked(1, 0, "n0", "broadcast", "7", "null")
            .sent(2, 3, "n0", "n1", Fate.LOST, "{\"type\":\"gossip\",\"message\":7}")
            .sent(2, 3, "n0", "n2", Fate.DELIVERED, "{\"type\":\"gossip\",\"message\":7}")
            .fault(10, "kill", true, "kill n0", "n0")
            .askedInTheEnd(100, 1, "n1", "read", "null", "[]");
    assertSaid(
        "n0 told n1 of 7 at 0.002 s, but the message was lost, and nobody told n1 again. n0 was"
            + " killed, and forgot it. Let nodes compare what they know, or write it down",
        scenes,
        lost(scenes, 0, 1));
  }

  @Test
  void a_value_that_a_killed_node_forgot() {
    Scenes scenes =
        new Scenes()
            .asked(1, 0, "n0", "broadcast", "7", "null")
            .sent(2, 3, "n0", "n1", Fate.DELIVERED, "{\"type\":\"gossip\",\"message\":7}")
            .fault(10, "kill", true, "kill n1", "n1")
            .fault(20, "kill", false, "restarted n1", "n1")
            .askedInTheEnd(100, 1, "n1", "read", "null", "[]");
    assertSaid(
        "n1 had 7 at 0.003 s, forgot it when it was killed at 0.01 s, and nobody told it again",
        scenes,
        lost(scenes, 0, 1));
  }

  @Test
  void a_value_that_a_killed_node_had_told_nobody() {
    Scenes scenes =
        new Scenes()
            .asked(1, 0, "n0", "broadcast", "7", "null")
            .fault(10, "kill", true, "kill n0", "n0")
            .fault(20, "kill", false, "restarted n0", "n0")
            .askedInTheEnd(100, 1, "n1", "read", "null", "[]");
    sent(scenes, 50, "n0", "n1", "{\"type\":\"gossip\",\"messages\":[],\"round\":7}");
    assertSaid(
        "n0 acknowledged broadcast 7 at 0.002 s, and forgot it when it was killed at 0.01 s: nobody"
            + " else had heard of it. Acknowledge only what another node, or a disk, has",
        scenes,
        lost(scenes, 0, 1));
  }

  @Test
  void a_value_that_nobody_passed_on() {
    Scenes scenes =
        new Scenes()
            .asked(1, 0, "n0", "broadcast", "7", "null")
            .sent(2, 3, "n0", "n1", Fate.DELIVERED, "{\"type\":\"gossip\",\"message\":7}")
            .askedInTheEnd(100, 2, "n2", "read", "null", "[]");
    sent(scenes, 50, "n1", "n2", "{\"type\":\"gossip\",\"message\":8}");
    assertSaid(
        "Nobody ever told n2 of 7; the last who was told is n1, at 0.003 s",
        scenes,
        lost(scenes, 0, 1));
  }

  @Test
  void a_value_that_a_node_was_told_and_did_not_keep() {
    Scenes scenes =
        new Scenes()
            .asked(1, 0, "n0", "broadcast", "7", "null")
            .sent(2, 3, "n0", "n1", Fate.DELIVERED, "{\"type\":\"gossip\",\"message\":7}")
            .askedInTheEnd(100, 1, "n1", "read", "null", "[]");
    assertSaid(
        "n1 got {\"type\":\"gossip\",\"message\":7} at 0.003 s, but did not keep 7. Does it handle that"
            + " type, and does it know an answer by in_reply_to alone?",
        scenes,
        lost(scenes, 0, 1));
  }

  // ------------------------------------------------------------------------------------
  // identifiers

  private static Scenes made(String first, String second, String id) {
    return new Scenes()
        .asked(1, 0, first, "generate", "null", id)
        .asked(50, 1, second, "generate", "null", id);
  }

  private static Anomaly twice(Scenes scenes) {
    return scenes.anomaly("duplicate-id", "Twice.", 0, 1);
  }

  @Test
  void an_identifier_that_does_not_name_its_node() {
    Scenes scenes = made("n0", "n1", "5");
    assertSaid(
        "n0 and n1 both made 5: no part of it tells one node from every other. Put the node's whole"
            + " name into each identifier, once init has told it",
        scenes,
        twice(scenes));
  }

  @Test
  void an_identifier_that_comes_again_after_a_restart() {
    Scenes scenes =
        made("n0", "n0", "5")
            .fault(10, "kill", true, "kill n0", "n0")
            .fault(20, "kill", false, "restarted n0", "n0");
    assertSaid(
        "n0 made 5 again after its restart: it counts from the beginning. Put something new into"
            + " the identifiers after each start",
        scenes,
        twice(scenes));
  }

  @Test
  void a_number_that_javascript_rounds() {
    Scenes scenes = made("n0", "n0", "9007199254740992");
    assertSaid(
        "9007199254740992 is above 2^53. JavaScript and others round such numbers: perhaps different"
            + " ones became the same. Send it as a text",
        scenes,
        twice(scenes));
  }

  // -------------------------------------------------------------------------------------------
  // logs

  private static Scenes send(Scenes scenes, int atMillis, String node, int message, int offset) {
    return scenes.asked(
        atMillis,
        0,
        node,
        "send",
        "{\"key\":\"k\",\"msg\":%d}".formatted(message),
        "{\"offset\":%d}".formatted(offset));
  }

  private static Scenes poll(Scenes scenes, int atMillis, int from, String entries) {
    return scenes.asked(
        atMillis,
        1,
        "n0",
        "poll",
        "{\"offsets\":{\"k\":%d}}".formatted(from),
        "{\"msgs\":{\"k\":%s}}".formatted(entries));
  }

  @Test
  void pairs_with_the_message_first() {
    Scenes scenes = new Scenes();
    for (int i = 0; i < 3; i++) {
      send(scenes, i, "n0", 10 + i, i);
    }
    poll(scenes, 50, 0, "[[10,0],[11,1],[12,2]]");
    assertSaid(
        "n0 answered a poll with pairs of [message, offset], such as [10,0] in key k. The offset"
            + " comes first: [offset, message]",
        scenes);
  }

  @Test
  void a_poll_that_begins_behind_the_offset_that_was_asked_for() {
    Scenes scenes = new Scenes();
    send(scenes, 1, "n0", 10, 5);
    send(scenes, 2, "n0", 11, 6);
    poll(scenes, 50, 5, "[[6,11]]");
    assertSaid(
        "n0 was asked for key k from offset 5 on, and answered from 6 on, though it had a message at"
            + " 5. A poll begins with the offset that it names, and a message keeps the offset"
            + " that it got",
        scenes);
  }

  @Test
  void an_offset_that_was_forgotten_by_a_killed_node() {
    Scenes scenes = new Scenes();
    send(scenes, 1, "n0", 10, 5);
    scenes.fault(10, "kill", true, "kill n1", "n1");
    send(scenes, 20, "n0", 11, 5);
    assertSaid(
        "n0 gave offset 5 of key k to two messages, 10 and 11, at 0.002 s and 0.021 s. In between n1"
            + " had been killed: what was not stored is forgotten",
        scenes,
        scenes.anomaly("inconsistent-offsets", "Two at one offset.", 0, 1));
  }

  @Test
  void the_anomaly_that_a_hint_speaks_of_need_not_be_the_first() {
    Scenes scenes = new Scenes();
    send(scenes, 1, "n0", 10, 5);
    send(scenes, 2, "n0", 11, 6);
    scenes.fault(10, "kill", true, "kill n0", "n0");
    send(scenes, 20, "n0", 12, 6);
    Anomaly other = scenes.anomaly("lost-write", "Nobody has 10.", 0);
    Anomaly meant = scenes.anomaly("lost-write", "Nobody has 11.", 1);
    FailedRun run = scenes.failed(other, meant);
    assertThat(Hints.shownBy(run).flatMap(hint -> Hints.anomalyOf(hint, run))).contains(meant);
  }

  @Test
  void offsets_that_are_milliseconds() {
    Scenes scenes = new Scenes();
    for (int i = 1; i < 20; i++) {
      send(scenes, 100 * i, "n0", i, 100 * i);
    }
    send(scenes, 1900, "n0", 20, 1900);
    assertSaid(
        "n0 gave offset 1900 of key k to two messages, 19 and 20, at 1.901 s and 1.901 s."
            + " Perhaps two requests at once read one counter, or one clock",
        scenes,
        scenes.anomaly("inconsistent-offsets", "Two at one offset.", 18, 19));
  }

  @Test
  void nodes_that_each_count_for_themselves() {
    Scenes scenes = new Scenes();
    send(scenes, 1, "n0", 10, 5);
    send(scenes, 2, "n1", 11, 5);
    assertSaid(
        "n0 and n1 gave offset 5 of key k to two messages, 10 and 11, at 0.002 s and 0.003 s: each"
            + " counts for itself. One of them, or a store, has to give out the offsets",
        scenes,
        scenes.anomaly("inconsistent-offsets", "Two.", 0, 1));
  }
}
