package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.junit.Seeds;
import glomers.bench.script.Call;
import glomers.core.message.ErrorCode;
import glomers.core.message.KafkaVerbs.CommitOffsets;
import glomers.core.message.KafkaVerbs.CommitOffsetsOk;
import glomers.core.message.KafkaVerbs.OffsetMessage;
import glomers.core.message.KafkaVerbs.Poll;
import glomers.core.message.KafkaVerbs.PollOk;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.KafkaVerbs.SendOk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.StringNode;

/** Tests a log that outgrows the journal and the memory limit. */
@Tag("integration")
class LongRunTest {

  /** About a hundred values of this size trigger a journal compaction. */
  private static final String PADDING = "x".repeat(10_000);

  @Test
  void with_a_disk_the_log_outgrows_the_memory_limit_and_survives_the_crash_of_all_nodes() {
    Scenario log =
        Scenario.of(Scenario.step("raft"), 3, 1, "--data", "simulated", "--max-memory-mib", "1");
    log.commit("n0", "only committed", 9);
    log.cluster().crash("n2");
    List<Long> offsets = new ArrayList<>();
    for (int i = 0; i < 250; i++) {
      offsets.add(send(log, i).reply().offset());
    }
    log.cluster().crash("n0");
    log.cluster().crash("n1");
    log.cluster().names().forEach(log.cluster()::restart);

    assertThat(read(log, "n0")).as("from the snapshot, before any election").hasSizeGreaterThan(99);
    log.run(4_000);
    for (String node : log.cluster().names()) {
      assertThat(read(log, node)).as(node).isEqualTo(offsets);
      assertThat(log.committed(node, "only committed")).containsValue(9L);
    }
    assertThat(send(log, 0).reply().offset()).as("a late retry").isEqualTo(offsets.getFirst());
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "owner", "clocks", "leader", "raft"})
  void without_a_disk_a_full_node_refuses_writes_and_keeps_serving_reads(String step) {
    Scenario log = Scenario.of(Scenario.step(step), 1, 1, "--max-memory-mib", "1");
    List<Long> offsets = new ArrayList<>();
    Call<SendOk> call = send(log, 0);
    while (call.isOk() && offsets.size() < 1_000) {
      offsets.add(call.reply().offset());
      call = send(log, offsets.size());
    }
    assertThat(offsets).hasSizeBetween(50, 160);
    assertThat(call.error().is(ErrorCode.TEMPORARILY_UNAVAILABLE)).isTrue();
    assertThat(read(log, "n0")).isEqualTo(offsets);
    if (!step.equals("list")) { // the list step does not deduplicate
      assertThat(send(log, 0).reply().offset()).as("a retry").isEqualTo(offsets.getFirst());
    }
  }

  @ParameterizedTest
  @CsvSource({"leader, n0", "leader, n1", "raft, n0", "raft, n1"})
  void a_full_node_does_not_refuse_the_retry_of_a_write_that_timed_out(String step, String node) {
    Scenario log = Scenario.of(Scenario.step(step), 2, 1, "--max-memory-mib", "1");
    log.cluster().isolateInbound("n1"); // the write reaches the leader's log, but no quorum
    Send send = new Send("k", StringNode.valueOf("x".repeat(300_000)));
    Call<SendOk> first = log.cluster().ask("c1", 1, node, send, SendOk.class);
    log.runUntil(first::isDone, 5_000);
    assertThat(first.error().is(ErrorCode.TIMEOUT)).isTrue();

    Send other = new Send("other", send.msg());
    log.cluster().ask(node, other, SendOk.class); // fills a follower, whose log is still empty
    Call<SendOk> refused = log.cluster().ask("c2", 1, node, other, SendOk.class);
    Call<SendOk> retry = log.cluster().ask("c1", 1, node, send, SendOk.class);
    log.cluster().heal();
    log.runUntil(retry::isDone, 5_000);

    assertThat(refused.error().is(ErrorCode.TEMPORARILY_UNAVAILABLE)).isTrue();
    // A full follower has no memory to track the retry, so it may time out.
    assertThat(retry.isOk() || retry.error().is(ErrorCode.TIMEOUT)).isTrue();
    log.run(3_000);
    assertThat(log.poll(node, "k")).hasSize(1);
  }

  @Test
  void retries_of_writes_that_timed_out_cannot_exceed_the_memory_limit() {
    Scenario log = Scenario.of(Scenario.step("raft"), 3, 1, "--max-memory-mib", "1");
    log.cluster().isolate("n2");
    Send send = new Send("k", StringNode.valueOf("x".repeat(300_000)));
    for (int msgId = 1; msgId <= 2; msgId++) {
      log.runUntil(log.cluster().ask("c1", msgId, "n2", send, SendOk.class)::isDone, 5_000);
    }
    assertThat(log.cluster().ask("c1", 1, "n2", send, SendOk.class).isDone()).isFalse();
    assertThat(log.cluster().ask("c1", 2, "n2", send, SendOk.class).error().is(ErrorCode.TIMEOUT))
        .isTrue();
  }

  @Test
  void clocks_nodes_that_fill_up_during_a_partition_deliver_all_messages_afterwards() {
    Scenario log = Scenario.of(Scenario.step("clocks"), 3, 1, "--max-memory-mib", "1");
    log.cluster().names().forEach(log.cluster()::isolate);
    Send send = new Send("k", StringNode.valueOf(PADDING));
    int acknowledged = 0;
    for (String node : log.cluster().names()) {
      while (log.cluster().ask(node, send, SendOk.class).isOk()) {
        acknowledged++;
      }
    }
    log.cluster().heal();
    log.run(3_000);
    assertThat(acknowledged).as("twice the limit").isBetween(95, 105);
    assertThat(log.poll("n0", "k")).hasSize(acknowledged);
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "owner", "clocks", "leader", "raft"})
  void nodes_that_all_fill_up_during_a_partition_recover(String step) {
    for (long seed = 1; seed <= Seeds.atMost(6); seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int nodes = 2 + (int) seed % 4;
      Scenario log = Scenario.of(Scenario.step(step), nodes, seed, "--max-memory-mib", "1");
      List<String> names = log.cluster().names();
      names.forEach(log.cluster()::isolate);
      Map<String, List<Call<SendOk>>> sends = new HashMap<>();
      names.forEach(node -> sends.put(node, fill(log, node, keyOf(node, nodes), random)));
      log.run(200);
      log.cluster().heal();
      log.run(4_000);

      for (String writer : names) {
        // A full leader refuses forwarded writes. Every other step completes all that it accepted.
        boolean mayRefuse = step.equals("leader") && !writer.equals("n0");
        assertThat(sends.get(writer))
            .as("seed %d", seed)
            .isNotEmpty()
            .allMatch(send ->
                send.isOk() || mayRefuse && send.error().text().contains("--max-memory-mib"));
        List<Long> offsets =
            sends.get(writer).stream()
                .filter(Call::isOk)
                .map(send -> send.reply().offset())
                .toList();
        for (String reader : step.equals("list") ? List.of(writer) : names) {
          var poll =
              log.cluster().ask(reader, new Poll(Map.of(keyOf(writer, nodes), 0L)), PollOk.class);
          log.runUntil(poll::isDone, 1_000);
          assertThat(
                  poll.reply().msgs().getOrDefault(keyOf(writer, nodes), List.of()).stream()
                      .map(OffsetMessage::offset))
              .as("%s's messages at %s, seed %d", writer, reader, seed)
              .containsExactlyInAnyOrderElementsOf(offsets);
        }
      }
    }
  }

  @Test
  void a_follower_that_receives_nothing_cannot_fill_the_leader_beyond_its_limit() {
    Scenario log = Scenario.of(Scenario.step("leader"), 3, 1, "--max-memory-mib", "1");
    log.cluster().isolateInbound("n1");
    Send send = new Send("k", StringNode.valueOf("x".repeat(100_000)));
    for (int i = 0; i < 8; i++) {
      log.runUntil(log.cluster().ask("n1", send, SendOk.class)::isDone, 5_000);
    }
    assertThat(log.poll("n0", "k").size()).as("a fifth of the limit is in flight").isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"owner", "clocks"})
  void the_duplicate_of_a_refused_commit_has_no_effect(String step) {
    Scenario log = Scenario.of(Scenario.step(step), 1, 1, "--max-memory-mib", "1");
    fill(log, "n0", "k", new SplittableRandom(1));
    CommitOffsets commit = new CommitOffsets(Map.of("k".repeat(45_000), 1L));
    for (int attempt = 0; attempt < 2; attempt++) {
      var call = log.cluster().ask("c1", 9, "n0", commit, CommitOffsetsOk.class);
      assertThat(call.error().is(ErrorCode.TEMPORARILY_UNAVAILABLE)).isTrue();
    }
  }

  /** Returns a key that the node owns in the step {@code owner}: its hash is its one character. */
  private static String keyOf(String node, int nodes) {
    return Character.toString(nodes * 24 + Integer.parseInt(node.substring(1)));
  }

  /** Sends messages to a node until it refuses one, and returns the others, answered or not. */
  private static List<Call<SendOk>> fill(
      Scenario log, String node, String key, SplittableRandom random) {
    List<Call<SendOk>> sends = new ArrayList<>();
    while (true) {
      Send send = new Send(key, StringNode.valueOf("x".repeat(random.nextInt(10_000, 40_000))));
      Call<SendOk> call = log.cluster().ask(node, send, SendOk.class);
      if (call.isDone() && !call.isOk()) {
        assertThat(call.error().is(ErrorCode.TEMPORARILY_UNAVAILABLE)).isTrue();
        return sends;
      }
      sends.add(call);
    }
  }

  @Test
  void a_poll_finds_a_rare_key_among_many_segments_from_any_offset() {
    Scenario log = Scenario.of(Scenario.step("raft"), 1, 1, "--segment-entries", "3");
    List<Long> rare = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      Call<SendOk> send = log.send("n0", i % 7 < 2 ? "rare" : "common", i);
      log.run(1);
      if (i % 7 < 2) {
        rare.add(send.reply().offset());
      }
    }
    for (long from = 0; from <= 53; from++) {
      long first = from;
      PollOk poll = log.cluster().askNow("n0", new Poll(Map.of("rare", from)), PollOk.class);
      assertThat(poll.msgs().getOrDefault("rare", List.of()).stream().map(OffsetMessage::offset))
          .containsExactlyElementsOf(rare.stream().filter(offset -> offset >= first).toList());
    }
  }

  @Test
  void a_key_with_an_unpaired_surrogate_is_rejected() {
    assertThatThrownBy(() -> new Send("cut \ud83d", StringNode.valueOf("")))
        .hasMessageContaining("half of a surrogate pair");
    assertThat(Scenario.of(1).send("n0", "whole \ud83d\ude00", 7).isOk()).isTrue();
  }

  private static Call<SendOk> send(Scenario log, int number) {
    Send send = new Send("k", StringNode.valueOf(number + PADDING));
    Call<SendOk> call = log.cluster().ask("c1", number, "n0", send, SendOk.class);
    log.runUntil(call::isDone, 4_000);
    log.cluster().takeTrace();
    return call;
  }

  /** Polls until nothing is left, and returns the offsets. */
  private static List<Long> read(Scenario log, String node) {
    List<Long> offsets = new ArrayList<>();
    while (true) {
      Poll poll = new Poll(Map.of("k", offsets.isEmpty() ? 0 : offsets.getLast() + 1));
      Call<PollOk> call = log.cluster().ask(node, poll, PollOk.class);
      log.runUntil(call::isDone, 2_000);
      List<OffsetMessage> found = call.reply().msgs().getOrDefault("k", List.of());
      if (found.isEmpty()) {
        return offsets;
      }
      for (OffsetMessage message : found) {
        assertThat(message.msg().stringValue()).startsWith(offsets.size() + "x");
        offsets.add(message.offset());
      }
    }
  }
}
