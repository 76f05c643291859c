package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.core.message.Init;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.KafkaVerbs.SendOk;
import glomers.core.message.Message;
import glomers.core.node.Options;
import glomers.core.runtime.NodeHost;
import glomers.core.runtime.Platform;
import glomers.core.runtime.disk.Disk;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.MessageCodec;
import glomers.kafka.LeaderNode.Replicate;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.StringNode;

/** Plays the follower of a leader whose log has two entries, which need a batch each. */
final class LeaderNodeTest implements Platform {

  private final List<Message<?>> sent = new ArrayList<>();
  private final RandomGenerator random = new SplittableRandom(1);
  private final NodeHost leader =
      new NodeHost(Scenario.step("leader"), Options.parse(List.of()), this);
  private long nowNanos;

  LeaderNodeTest() {
    Init init = new Init("n0", List.of("n0", "n1"));
    leader.receive(new Inbound.Delivered(new Message<>("c0", "n0", init)));
    Send large = new Send("k", StringNode.valueOf("x".repeat(600_000)));
    for (long id = 1; id <= 2; id++) {
      var send = new Message<>("c1", "n0", large, OptionalLong.of(id), OptionalLong.empty());
      leader.receive(new Inbound.Delivered(send));
    }
  }

  @Test
  void a_follower_may_have_more_than_its_batch_because_an_old_duplicate_has_arrived() {
    acknowledgeNextBatch(1);
    acknowledgeNextBatch(0); // the follower has restarted
    Replicate refill = acknowledgeNextBatch(2);

    assertThat(refill.from() + refill.entries().size()).isEqualTo(1);
    assertThat(sent.stream().<Object>map(Message::body)).contains(new SendOk(0), new SendOk(1));
  }

  @Test
  void the_leader_exits_if_a_follower_has_more_than_the_whole_log() {
    assertThatThrownBy(() -> acknowledgeNextBatch(3))
        .hasMessageContaining("n1 has entries that the leader has lost");
  }

  private Replicate acknowledgeNextBatch(int logSize) {
    nowNanos = leader.nextTimerNanos();
    leader.runTimers();
    Message<?> batch = sent.getLast();
    String json =
        String.format(
            Locale.ROOT,
            """
            {"src":"n1","dest":"n0","body":{"type":"replicate_ok","in_reply_to":%d,"logSize":%d}}\
            """,
            batch.msgId().getAsLong(),
            logSize);
    byte[] line = json.getBytes(StandardCharsets.UTF_8);
    leader.receive(MessageCodec.of().decode(line, 0, line.length));
    return (Replicate) batch.body();
  }

  @Override
  public long nanoTime() {
    return nowNanos;
  }

  @Override
  public long wallClockMillis() {
    return 0;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public void transmit(Message<?> message) {
    sent.add(message);
  }

  @Override
  public Disk disk(String folder, String file) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void log(String line) {}
}
