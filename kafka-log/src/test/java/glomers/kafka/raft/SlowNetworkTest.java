package glomers.kafka.raft;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.message.Body;
import glomers.core.message.Init;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.KafkaVerbs.SendOk;
import glomers.core.message.Message;
import glomers.core.message.WireSize;
import glomers.core.node.Options;
import glomers.core.runtime.NodeHost;
import glomers.core.runtime.Platform;
import glomers.core.runtime.TimerQueue;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.MessageCodec;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.testing.Setup;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.StringNode;

/**
 * Runs Raft with default options on a network with high latency or limited bandwidth. Each link
 * delivers in order, so heartbeats queue up behind large messages.
 */
class SlowNetworkTest {

  private static final long MILLISECOND = 1_000_000;

  private final MessageCodec codec = MessageCodec.forProgram(Setup.raftProgram());
  private final TimerQueue inTransit = new TimerQueue();
  private final Map<String, NodeHost> hosts = new TreeMap<>();
  private final Map<String, Long> linkFreeAtNanos = new TreeMap<>();
  private final List<Body> replies = new ArrayList<>();
  private final Set<Long> termsWithLeader = new HashSet<>();
  private long nowNanos;
  private long msgId;

  @ParameterizedTest
  @CsvSource({"3, 320", "3, 1000", "2, 1000", "5, 1000"})
  void one_leader_commits_at_a_latency_far_above_the_election_timeout(
      int nodes, int latencyMillis) {
    start(nodes, latencyMillis);
    for (String node : hosts.keySet()) {
      sendBytes(node, 1);
    }
    runMillis(5_000);
    assertThat(replies).hasSize(nodes).hasOnlyElementsOfType(SendOk.class);
    assertThat(termsWithLeader).hasSize(1);
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(ints = {2, 8})
  void a_large_value_does_not_depose_the_leader(int mebibytes) {
    start(/* nodes= */ 3, /* latencyMillis= */ 1);
    for (String node : List.of("n0", "n1")) {
      sendBytes(node, mebibytes << 20);
      runMillis(8_000);
    }
    assertThat(replies).hasSize(2).hasOnlyElementsOfType(SendOk.class);
    assertThat(termsWithLeader).hasSize(1);
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"3, n0", "3, n1", "5, n1"})
  void consecutive_sends_of_8_mib_succeed(int nodes, String node) {
    start(nodes, /* latencyMillis= */ 1);
    for (int sent = 1; sent <= 4; sent++) {
      sendBytes(node, 8 << 20);
      for (int millis = 0; millis < 5_000 && replies.size() < sent; millis++) {
        runMillis(1);
      }
      assertThat(replies).hasSize(sent).hasOnlyElementsOfType(SendOk.class);
    }
  }

  private void start(int nodes, int latencyMillis) {
    List<String> names = IntStream.range(0, nodes).mapToObj(i -> "n" + i).toList();
    for (String name : names) {
      Platform platform = new SlowPlatform(name, latencyMillis);
      hosts.put(name, new NodeHost(Setup.raftProgram(), Options.parse(List.of()), platform));
      hosts
          .get(name)
          .receive(new Inbound.Delivered(new Message<>("c0", name, new Init(name, names))));
    }
    runMillis(6_000);
  }

  private void sendBytes(String node, int bytes) {
    Send send = new Send(node, StringNode.valueOf("x".repeat(bytes)));
    var request = new Message<>("c1", node, send, OptionalLong.of(++msgId), OptionalLong.empty());
    hosts.get(node).receive(new Inbound.Delivered(request));
  }

  private void runMillis(long millis) {
    for (long i = 0; i < millis; i++, nowNanos += MILLISECOND) {
      inTransit.runDue(nowNanos);
      hosts.values().forEach(NodeHost::runTimers);
    }
  }

  private final class SlowPlatform implements Platform {
    private final RandomGenerator random;
    private final long latencyNanos;

    SlowPlatform(String node, int latencyMillis) {
      random = new SplittableRandom(node.hashCode());
      latencyNanos = latencyMillis * MILLISECOND;
    }

    @Override
    public void transmit(Message<?> message) {
      if (message.dest().startsWith("c")) {
        replies.add(message.body());
        return;
      }
      if (message.body() instanceof AppendEntries request) {
        termsWithLeader.add(request.term());
      }
      var out = new ByteArrayOutputStream();
      codec.encode(message, out);
      byte[] line = out.toByteArray();
      String link = message.src() + message.dest();
      Duration transfer = WireSize.travelTime(line.length);
      long sentNanos =
          Math.max(nowNanos, linkFreeAtNanos.getOrDefault(link, 0L)) + transfer.toNanos();
      linkFreeAtNanos.put(link, sentNanos);
      inTransit.add(
          sentNanos + latencyNanos,
          () -> hosts.get(message.dest()).receive(codec.decode(line, 0, line.length)));
    }

    @Override
    public long nanoTime() {
      return nowNanos;
    }

    @Override
    public long wallClockMillis() {
      return nowNanos / MILLISECOND;
    }

    @Override
    public RandomGenerator random() {
      return random;
    }

    @Override
    public void log(String line) {}
  }
}
