package glomers.core.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.Body;
import glomers.core.message.EchoVerbs;
import glomers.core.message.Init;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.node.Context;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.RetryPolicy;
import glomers.core.runtime.wire.BodyCodecs;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.MessageCodec;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the attempts of a call carry, and what the runtime keeps in order to retry it. */
final class PendingCallsTest {
  @JsonTypeName("generated")
  record Generated(List<String> values) implements PeerMessage {}

  @JsonTypeName("reflective")
  private record Reflective(List<String> values) implements PeerMessage {}

  @JsonTypeName("streamed")
  private record Streamed(Stream<String> values) implements PeerMessage {}

  @JsonTypeName("done")
  record Done() implements Reply {}

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final RetryPolicy RETRIES = RetryPolicy.forever(SECOND, SECOND);

  private final MessageCodec codec = MessageCodec.of();
  private final List<Message<?>> sent = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();
  private final List<String> queue = new ArrayList<>(List.of("ä"));
  private final NodeHost host =
      new NodeHost(
          NodeProgram.of(EchoVerbs.Request.class, _ -> _ -> {}),
          Options.parse(List.of()),
          new RecordingPlatform());
  private Context context;
  private long nowNanos;

  @BeforeEach
  void start() {
    List<String> members = IntStream.range(0, 25).mapToObj(index -> "n" + index).toList();
    host.receive(new Inbound.Delivered(new Message<>("c0", "n0", new Init("n0", members))));
    context = host.context();
  }

  private Body batch(boolean hasCodec) {
    Body batch = hasCodec ? new Generated(queue) : new Reflective(queue);
    assertThat(BodyCodecs.ofClassOf(batch).isPresent()).isEqualTo(hasCodec);
    return batch;
  }

  private void call(String dest, Body request) {
    context.call(dest, request, Done.class, RETRIES, _ -> {});
  }

  private void retryAll() {
    nowNanos += SECOND.toNanos();
    host.runTimers();
  }

  private void acknowledge(Message<?> call) {
    String reply =
        """
        {"src":"%s","dest":"n0","body":{"type":"done","in_reply_to":%s}}
        """
            .formatted(call.dest(), call.msgId().getAsLong());
    codec.decodeLines(reply.getBytes(UTF_8)).forEach(host::receive);
  }

  @ParameterizedTest
  @CsvSource({"n1, true", "n1, false", "lin-kv, true", "lin-kv, false"})
  void a_retry_carries_what_the_request_held_when_the_call_began(String dest, boolean hasCodec) {
    Body refilled = batch(hasCodec);
    call(dest, refilled);
    queue.set(0, "b");
    call(dest, refilled);
    queue.clear();

    retryAll();

    assertThat(lines.get(0)).contains("\"values\":[\"ä\"]");
    assertThat(lines.get(1)).contains("\"values\":[\"b\"]");
    assertThat(lines.subList(2, lines.size()))
        .containsExactlyInAnyOrder(lines.get(0), lines.get(1));
  }

  @Test
  void a_request_with_a_stream_can_be_retried() {
    call("lin-kv", new Streamed(Stream.of("a")));

    retryAll();

    assertThat(lines).hasSize(2).allMatch(line -> line.contains("\"values\":[\"a\"]"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void equal_requests_are_kept_and_counted_once_in_any_order(boolean hasCodec) {
    int valueBytes = 100_000;
    for (String peer : context.peers()) {
      for (String letter : List.of("a", "b")) {
        queue.set(0, letter.repeat(valueBytes));
        call(peer, batch(hasCodec));
      }
    }

    for (int i = 2; i < sent.size(); i++) {
      assertThat(sent.get(i).body()).isSameAs(sent.get(i % 2).body());
    }
    assertThat(context.backlogBytes()).isBetween(4L * valueBytes, 5L * valueBytes);
  }

  @Test
  void a_copy_is_released_when_the_last_call_that_shares_it_ends() {
    call("n1", batch(true));
    call("n2", batch(true));
    acknowledge(sent.get(0));
    call("n3", batch(true));
    assertThat(sent.get(2).body()).isSameAs(sent.get(0).body());

    acknowledge(sent.get(1));
    acknowledge(sent.get(2));
    assertThat(context.backlogBytes()).isZero();

    call("n1", batch(true));
    assertThat(sent.get(3).body()).isNotSameAs(sent.get(0).body());
  }

  @Test
  void a_call_that_is_never_retried_makes_no_copy() {
    Body request = batch(true);

    context.call("n1", request, Done.class, RetryPolicy.once(SECOND), _ -> {});
    retryAll();

    assertThat(sent).singleElement().extracting(Message::body).isSameAs(request);
  }

  private final class RecordingPlatform implements Platform {
    private final RandomGenerator random = new SplittableRandom(1);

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
      var line = new ByteArrayOutputStream();
      codec.encode(message, line);
      sent.add(message);
      lines.add(line.toString(UTF_8));
    }

    @Override
    public void log(String line) {}
  }
}
