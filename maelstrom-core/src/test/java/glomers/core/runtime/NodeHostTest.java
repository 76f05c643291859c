package glomers.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.core.message.ErrorCode;
import glomers.core.message.KeyValueVerbs.Read;
import glomers.core.message.KeyValueVerbs.ReadOk;
import glomers.core.message.KeyValueVerbs.Request;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.CallResult;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.RequestFailed;
import glomers.core.node.RetryPolicy;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.MessageCodec;
import glomers.core.runtime.wire.MessageEncoder;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

class NodeHostTest {

  private final World world = new World();

  /** The request handler of the node under test. */
  private BiConsumer<Context, Message<Request>> behaviour =
      (context, request) -> context.reply(request, new ReadOk(StringNode.valueOf("v")));

  private final NodeHost host =
      new NodeHost(new ScriptedProgram(), Options.parse(List.of("--size", "3")), world);

  @Test
  void the_first_init_creates_the_node_and_is_acknowledged() {
    receive(
        "c0", "{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n1\",\"node_ids\":[\"n0\",\"n1\"]}");

    assertThat(world.sent)
        .containsExactly(
            "{\"src\":\"n1\",\"dest\":\"c0\",\"body\":{\"type\":\"init_ok\",\"in_reply_to\":1}}");
  }

  @Test
  void messages_that_arrive_before_init_are_queued() {
    receive("c1", "{\"type\":\"read\",\"msg_id\":1,\"key\":1}");
    assertThat(world.sent).isEmpty();

    init();

    assertThat(world.sent.get(1)).contains("\"type\":\"read_ok\",\"in_reply_to\":1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"c1", "n0"})
  void input_before_init_is_dropped_beyond_its_limit(String sender) {
    String key = "[" + "[],".repeat(20_000) + "1]"; // counts as about 4.4 MiB of heap
    Inbound large = decode(sender, "{\"type\":\"read\",\"msg_id\":1,\"key\":" + key + "}");
    for (int i = 0; i < 20; i++) {
      host.receive(large);
    }
    init();
    receive("c1", "{\"type\":\"read\",\"msg_id\":2,\"key\":1}");

    assertThat(world.sent)
        .filteredOn(line -> line.contains("read_ok\",\"in_reply_to\":1"))
        .hasSize(15);
    assertThat(world.sent.getLast()).contains("read_ok\",\"in_reply_to\":2");
    assertThat(world.logged).filteredOn(line -> line.contains("limit of 64 MiB")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"c0", "someone"})
  void a_malformed_init_gets_its_error_at_once(String sender) {
    receive(sender, "{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n1\",\"node_ids\":null}");

    assertThat(world.sent)
        .singleElement()
        .asString()
        .contains("\"src\":\"n1\"", "\"code\":12", "'node_ids'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"n0", "seq-kv"})
  void a_call_that_throws_has_not_started(String dest) {
    Read tooLarge =
        new Read(StringNode.valueOf("x".repeat(MessageEncoder.MAX_MESSAGE_BYTES + (1 << 20))));
    RetryPolicy forever = RetryPolicy.forever(Duration.ofSeconds(1), Duration.ofSeconds(1));
    behaviour = (context, _) -> context.call(dest, tooLarge, ReadOk.class, forever, _ -> fail());
    init();
    receive("c1", "{\"type\":\"read\",\"msg_id\":1,\"key\":1}");
    world.pass(host, Duration.ofSeconds(5));

    assertThat(world.sent)
        .hasSize(2)
        .last()
        .asString()
        .contains("\"code\":13", "exceeds the limit");
    assertThat(host.context().backlogBytes()).isZero();
  }

  @Test
  void a_request_without_a_message_id_gets_no_reply() {
    init();
    receive("c1", "{\"type\":\"read\",\"key\":1}");
    assertThat(world.sent).hasSize(1);
  }

  private record Gossip() implements PeerMessage {}

  @Test
  void an_unknown_type_before_init_gets_its_error_reply_after_init() {
    receive("c1", "{\"type\":\"nonsense\",\"msg_id\":7}");
    init();
    assertThat(world.sent.get(1)).contains("\"in_reply_to\":7,\"code\":10");
  }

  @Test
  void the_refusal_of_a_one_way_peer_message_is_logged() {
    init();
    host.receive(new Inbound.Delivered(new Message<>("n0", "n1", new Gossip())));
    assertThat(world.logged)
        .singleElement()
        .asString()
        .contains("Gossip from n0", "does not accept peer messages");
  }

  @Test
  void a_call_whose_reply_type_names_no_record_is_logged_with_its_line() {
    RetryPolicy once = RetryPolicy.once(Duration.ofSeconds(1));
    behaviour =
        (context, request) ->
            context.call("n0", request.body(), glomers.core.message.Reply.class, once, _ -> {});
    init();
    receive("c1", "{\"type\":\"read\",\"msg_id\":1,\"key\":1}");
    assertThat(world.logged.getFirst()).contains("or a sealed interface", "NodeHostTest.java");
  }

  @Test
  void a_client_may_not_send_peer_messages() {
    init();
    host.receive(
        new Inbound.Delivered(
            new Message<>("c1", "n1", new Gossip(), OptionalLong.of(5), OptionalLong.empty())));
    assertThat(world.sent.get(1))
        .contains(
            "\"in_reply_to\":5,\"code\":10,\"text\":\"only nodes may send this message type\"");
  }

  @Test
  void invalid_retry_delays_are_rejected() {
    Duration second = Duration.ofSeconds(1);
    assertThatThrownBy(() -> RetryPolicy.once(Duration.ZERO))
        .hasMessageStartingWith("expected 0 < first <= max");
    assertThatThrownBy(() -> RetryPolicy.once(second.negated()))
        .hasMessageStartingWith("expected 0 < first <= max");
    assertThatThrownBy(() -> RetryPolicy.forever(second, second.minusNanos(1)))
        .hasMessageStartingWith("expected 0 < first <= max");
  }

  @Test
  void a_handler_that_throws_causes_error_13_and_the_node_keeps_running() {
    init();
    var good = behaviour;
    behaviour =
        (context, request) -> {
          throw new IllegalStateException("oops");
        };
    receive("c1", "{\"type\":\"read\",\"msg_id\":1,\"key\":1}");
    behaviour = good;
    receive("c1", "{\"type\":\"read\",\"msg_id\":2,\"key\":1}");

    assertThat(world.sent.get(1)).contains("\"code\":13").contains("oops");
    assertThat(world.sent.get(2)).contains("read_ok");
    assertThat(world.logged.getFirst()).contains("oops").contains("NodeHostTest");
  }

  private static void fail() {
    throw new IllegalStateException("oops");
  }

  @Test
  void a_timer_that_throws_stops_the_node_and_reports_the_location() {
    behaviour =
        (context, request) -> {
          context.after(Duration.ofMillis(10), NodeHostTest::fail);
          context.reply(request, new ReadOk(StringNode.valueOf("v")));
        };
    init();
    receive("c1", "{\"type\":\"read\",\"msg_id\":1,\"key\":1}");

    assertThatThrownBy(() -> world.pass(host, Duration.ofMillis(30)))
        .isInstanceOf(NodeFailure.class)
        .hasMessageContaining("failed on a timer: java.lang.IllegalStateException: oops")
        .hasMessageContaining("NodeHostTest");
    assertThat(world.logged.getFirst()).contains("oops").contains("NodeHostTest");
  }

  @Test
  void an_exception_in_the_timer_of_a_pending_request_is_sent_to_its_client() {
    behaviour =
        (context, request) ->
            context.after(
                Duration.ofMillis(10),
                () -> context.after(Duration.ofMillis(10), NodeHostTest::fail));
    init();
    receive("c1", "{\"type\":\"read\",\"msg_id\":7,\"key\":1}");
    world.pass(host, Duration.ofMillis(30));

    assertThat(world.sent.get(1)).contains("\"in_reply_to\":7,\"code\":13").contains("oops");
    assertThat(world.logged.getFirst()).contains("failed on a timer").contains("NodeHostTest");
  }

  @Test
  void an_exception_in_a_callback_goes_to_the_client_for_a_service_but_is_fatal_for_a_peer() {
    for (String dest : List.of("seq-kv", "n0")) {
      world.sent.clear();
      behaviour =
          (context, request) ->
              context.call(
                  dest,
                  new Read(StringNode.valueOf("k")),
                  ReadOk.class,
                  RetryPolicy.once(Duration.ofMillis(100)),
                  result -> {
                    throw new RequestFailed(ErrorCode.ABORT, "oops");
                  });
      init();
      receive("c1", "{\"type\":\"read\",\"msg_id\":7,\"key\":1}");

      String answer = "{\"type\":\"read_ok\",\"in_reply_to\":" + msgIdOfCall() + ",\"value\":7}";
      if (dest.equals("n0")) {
        assertThatThrownBy(() -> receive(dest, answer))
            .isInstanceOf(NodeFailure.class)
            .hasMessageContaining("failed on the reply from n0");
      } else {
        receive(dest, answer);
        assertThat(world.sent.getLast())
            .contains("\"in_reply_to\":7,\"code\":14,\"text\":\"oops\"");
      }
    }
  }

  @Test
  void long_retry_delays_double_up_to_the_maximum_without_overflow() {
    var policy = RetryPolicy.forever(Duration.ofHours(3), Duration.ofDays(365));
    var random = new SplittableRandom(1);
    assertThat(Duration.ofNanos(policy.waitNanos(1, random)))
        .isBetween(Duration.ofHours(3), Duration.ofHours(6));
    assertThat(Duration.ofNanos(policy.waitNanos(20, random)))
        .isBetween(Duration.ofDays(182), Duration.ofDays(365));
    assertThat(Duration.ofNanos(policy.waitNanos(Integer.MAX_VALUE, random)))
        .isBetween(Duration.ofDays(182), Duration.ofDays(365));
  }

  @Test
  void a_handler_may_fail_with_an_error_of_its_choice() {
    init();
    behaviour =
        (context, request) -> {
          throw new RequestFailed(ErrorCode.KEY_DOES_NOT_EXIST, "no such key");
        };
    receive("c1", "{\"type\":\"read\",\"msg_id\":1,\"key\":1}");

    assertThat(world.sent.get(1))
        .contains("\"in_reply_to\":1,\"code\":20,\"text\":\"no such key\"");
  }

  @Test
  void an_invalid_request_is_logged_and_gets_an_error_reply_if_it_has_a_message_id() {
    init();
    receive("c1", "{\"type\":\"sing\",\"msg_id\":1}");
    receive("c1", "{\"type\":\"read\",\"msg_id\":2}");
    receive("c1", "{\"type\":\"read\"}");

    assertThat(world.sent.subList(1, 3))
        .satisfiesExactly(
            first -> assertThat(first).contains("\"in_reply_to\":1,\"code\":10"),
            second -> assertThat(second).contains("\"in_reply_to\":2,\"code\":12"));
    assertThat(world.logged).hasSize(3);
  }

  @Test
  void an_unknown_option_is_an_error_at_init() {
    var odd = new NodeHost(new ScriptedProgram(), Options.parse(List.of("--colour", "red")), world);
    assertThatThrownBy(() ->
            odd.receive(
                decode("c0", "{\"type\":\"init\",\"node_id\":\"n1\",\"node_ids\":[\"n1\"]}")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("unknown option --colour; known: --size");
  }

  @Test
  void timers_run_in_order_of_their_due_time_unless_cancelled() {
    List<String> ran = new ArrayList<>();
    behaviour =
        (context, request) -> {
          context.after(Duration.ofMillis(20), () -> ran.add("b"));
          context.after(Duration.ofMillis(10), () -> ran.add("a"));
          context.after(Duration.ofMillis(20), () -> ran.add("c"));
          context.after(Duration.ofMillis(15), () -> ran.add("never")).cancel();
        };
    init();
    receive("c1", "{\"type\":\"read\",\"msg_id\":1,\"key\":1}");

    assertThat(host.nextTimerNanos()).isEqualTo(10_000_000);
    world.pass(host, Duration.ofMillis(30));
    assertThat(ran).containsExactly("a", "b", "c");
    assertThat(host.nextTimerNanos()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void a_call_is_retried_with_the_same_message_id_until_it_gets_a_reply() {
    List<CallResult<ReadOk>> results = new ArrayList<>();
    callOnRequest(RetryPolicy.forever(Duration.ofMillis(100), Duration.ofMillis(400)), results);
    world.pass(host, Duration.ofSeconds(1));
    int attempts = world.sent.size() - 1;
    assertThat(attempts).isBetween(4, 10);
    assertThat(world.sent.subList(1, attempts + 1)).containsOnly(world.sent.get(1));

    receive("seq-kv", "{\"type\":\"read_ok\",\"in_reply_to\":" + msgIdOfCall() + ",\"value\":7}");
    receive("seq-kv", "{\"type\":\"read_ok\",\"in_reply_to\":" + msgIdOfCall() + ",\"value\":8}");
    world.pass(host, Duration.ofSeconds(10));

    assertThat(world.sent).hasSize(attempts + 1);
    assertThat(results).hasSize(1);
    assertThat(results.getFirst())
        .isInstanceOfSatisfying(
            CallResult.Answered.class,
            answered -> assertThat(answered.reply().toString()).contains("7"));
  }

  @Test
  void a_call_without_a_reply_times_out() {
    List<CallResult<ReadOk>> results = new ArrayList<>();
    callOnRequest(RetryPolicy.once(Duration.ofMillis(100)), results);
    world.pass(host, Duration.ofMillis(99));
    assertThat(results).isEmpty();
    world.pass(host, Duration.ofMillis(2));

    assertThat(world.sent).hasSize(2);
    assertThat(((CallResult.Failed<ReadOk>) results.getFirst()).error().is(ErrorCode.TIMEOUT))
        .isTrue();
  }

  @Test
  void an_error_reply_ends_a_call_and_a_reply_from_another_sender_is_ignored() {
    List<CallResult<ReadOk>> results = new ArrayList<>();
    callOnRequest(RetryPolicy.once(Duration.ofMillis(100)), results);
    receive("lin-kv", "{\"type\":\"read_ok\",\"in_reply_to\":" + msgIdOfCall() + ",\"value\":7}");
    assertThat(results).isEmpty();
    receive("seq-kv", "{\"type\":\"error\",\"in_reply_to\":" + msgIdOfCall() + ",\"code\":20}");

    assertThat(((CallResult.Failed<ReadOk>) results.getFirst()).error().code()).isEqualTo(20);
  }

  @Test
  void each_incarnation_has_a_unique_name_and_message_ids_even_if_the_clock_is_frozen() {
    Set<String> names = new HashSet<>();
    TreeSet<Long> msgIds = new TreeSet<>();
    behaviour =
        (context, request) -> {
          names.add(context.incarnation());
          context.call(
              "seq-kv",
              new Read(StringNode.valueOf("k")),
              ReadOk.class,
              RetryPolicy.once(Duration.ofMillis(100)),
              result -> {});
        };
    for (int start = 0; start < 100; start++) {
      var incarnation =
          new NodeHost(new ScriptedProgram(), Options.parse(List.of("--size", "3")), world);
      world.sent.clear();
      for (String body :
          List.of(
              "{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n1\",\"node_ids\":[\"n1\"]}",
              "{\"type\":\"read\",\"msg_id\":2,\"key\":1}",
              "{\"type\":\"read\",\"msg_id\":3,\"key\":1}")) {
        incarnation.receive(decode("c1", body));
      }
      msgIds.add(Long.parseLong(msgIdOfCall()));
    }

    assertThat(names).hasSize(100).allMatch(name -> name.matches("n1@[0-9a-z]{1,13}"));
    assertThat(msgIds).hasSize(100).allMatch(number -> number >= 0 && number < 1L << 53);
    for (long number : msgIds) {
      Long next = msgIds.higher(number);
      assertThat(next == null || next - number > 1_000_000).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_request_that_another_handler_has_answered_gets_no_second_reply(boolean isRefusal) {
    List<Message<Request>> waiting = new ArrayList<>();
    behaviour =
        (context, request) -> {
          waiting.forEach(earlier -> context.reply(earlier, new ReadOk(StringNode.valueOf("v"))));
          waiting.add(request);
          context.after(
              Duration.ofMillis(10),
              () -> {
                throw isRefusal
                    ? new RequestFailed(ErrorCode.TIMEOUT, "late")
                    : new IllegalStateException("late");
              });
        };
    init();
    for (String client : List.of("c1", "c2", "c3")) {
      receive(client, "{\"type\":\"read\",\"msg_id\":1,\"key\":1}");
    }
    world.pass(host, Duration.ofMillis(30));

    assertThat(world.sent.stream().skip(1))
        .satisfiesExactly(
            first -> assertThat(first).contains("c1", "read_ok"),
            second -> assertThat(second).contains("c2", "read_ok"),
            third -> assertThat(third).contains("c3", "late"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"msg_id\":1,", ""})
  void an_error_that_no_caller_receives_is_logged_with_its_line(String msgId) {
    behaviour =
        (context, request) -> {
          if (request.msgId().isPresent()) {
            context.reply(request, new ReadOk(StringNode.valueOf("v")));
          }
          throw new RequestFailed(ErrorCode.NOT_SUPPORTED, "TODO");
        };
    init();

    receive("n0", "{\"type\":\"read\"," + msgId + "\"key\":1}");

    assertThat(world.sent).noneMatch(line -> line.contains("TODO"));
    assertThat(world.logged)
        .singleElement()
        .asString()
        .contains("RequestFailed: TODO", "NodeHostTest.java");
  }

  @Test
  void a_second_reply_is_dropped_even_after_thousands_of_other_requests() {
    List<Message<Request>> all = new ArrayList<>();
    behaviour =
        (context, request) -> {
          all.add(request);
          context.reply(request, new ReadOk(StringNode.valueOf("v")));
          if (all.size() % 5_000 == 0) {
            context.reply(all.get(all.size() - 5_000), new ReadOk(StringNode.valueOf("again")));
          }
        };
    init();

    for (int id = 0; id < 10_000; id++) {
      receive("c1", "{\"type\":\"read\",\"msg_id\":" + id + ",\"key\":1}");
    }

    assertThat(world.sent).hasSize(10_001);
    assertThat(host.hasUnansweredRequests()).isFalse();
  }

  @Test
  void a_reply_to_a_request_that_was_wrapped_in_a_peer_message_is_its_only_reply() {
    record Forward() implements PeerMessage {}
    behaviour =
        (context, request) -> {
          var wrapped =
              new Message<>(
                  request.src(),
                  request.dest(),
                  new Forward(),
                  request.msgId(),
                  request.inReplyTo());
          context.reply(wrapped, new ReadOk(StringNode.valueOf("v")));
          context.reply(request, new ReadOk(StringNode.valueOf("again")));
        };
    init();
    receive("c1", "{\"type\":\"read\",\"msg_id\":1,\"key\":1}");

    assertThat(world.sent).filteredOn(line -> line.contains("read_ok")).hasSize(1);
  }

  @Test
  void each_delivery_of_a_retried_request_gets_a_reply() {
    init();
    receive("c1", "{\"type\":\"read\",\"msg_id\":1,\"key\":1}");
    receive("c1", "{\"type\":\"read\",\"msg_id\":1,\"key\":1}");

    assertThat(world.sent).filteredOn(line -> line.contains("read_ok")).hasSize(2);
  }

  @Test
  void a_reply_of_another_type_is_logged_as_a_rejection() {
    callOnRequest(RetryPolicy.once(Duration.ofMillis(100)), new ArrayList<>());
    receive("seq-kv", "{\"type\":\"write_ok\",\"in_reply_to\":" + msgIdOfCall() + "}");

    Rejection rejection = Rejection.parse(world.logged.getFirst()).orElseThrow();
    assertThat(rejection.subject()).isEqualTo(Rejection.replyTo(msgIdOfCall()));
    assertThat(rejection.sender()).isEqualTo("seq-kv");
  }

  @Test
  void a_reply_that_is_too_large_becomes_an_indefinite_error() {
    JsonNode large = StringNode.valueOf("x".repeat(MessageEncoder.MAX_MESSAGE_BYTES + (1 << 16)));
    behaviour = (context, request) -> context.reply(request, new ReadOk(large));
    init();
    receive("c1", "{\"type\":\"read\",\"msg_id\":1,\"key\":1}");

    assertThat(world.sent).hasSize(2).last().asString().contains("\"code\":13", "cannot reply");
  }

  private void callOnRequest(RetryPolicy policy, List<CallResult<ReadOk>> results) {
    behaviour =
        (context, request) ->
            context.call(
                "seq-kv", new Read(StringNode.valueOf("k")), ReadOk.class, policy, results::add);
    init();
    receive("c1", "{\"type\":\"read\",\"msg_id\":1,\"key\":1}");
  }

  private String msgIdOfCall() {
    return world.sent.get(1).replaceAll(".*\"msg_id\":(\\d+).*", "$1");
  }

  private void init() {
    receive(
        "c0", "{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n1\",\"node_ids\":[\"n0\",\"n1\"]}");
  }

  private void receive(String src, String body) {
    host.receive(decode(src, body));
  }

  private Inbound decode(String src, String body) {
    byte[] line =
        ("{\"src\":\"" + src + "\",\"dest\":\"n1\",\"body\":" + body + "}")
            .getBytes(StandardCharsets.UTF_8);
    return world.codec.decode(line, 0, line.length);
  }

  private final class ScriptedProgram implements NodeProgram<Request, PeerMessage> {
    @Override
    public Class<Request> requestType() {
      return Request.class;
    }

    @Override
    public Class<PeerMessage> peerMessageType() {
      return PeerMessage.class;
    }

    @Override
    public Node<Request, PeerMessage> create(Context context, Options options) {
      options.number("--size", 1, 1);
      return request -> behaviour.accept(context, request);
    }
  }

  /** A platform whose clock advances only when the test calls {@code pass}. */
  private static final class World implements Platform {
    private final MessageCodec codec = MessageCodec.of(Request.class, PeerMessage.class);
    private final List<String> sent = new ArrayList<>();
    private final List<String> logged = new ArrayList<>();
    private final RandomGenerator random = new SplittableRandom(1);
    private long nowNanos;

    void pass(NodeHost host, Duration span) {
      long end = nowNanos + span.toNanos();
      while (host.nextTimerNanos() <= end) {
        nowNanos = host.nextTimerNanos();
        host.runTimers();
      }
      nowNanos = end;
    }

    @Override
    public long nanoTime() {
      return nowNanos;
    }

    @Override
    public long wallClockMillis() {
      return 1_800_000_000_000L;
    }

    @Override
    public RandomGenerator random() {
      return random;
    }

    @Override
    public void transmit(Message<?> message) {
      var out = new ByteArrayOutputStream();
      var encoder = codec.newEncoder(out::writeBytes);
      encoder.write(message);
      encoder.flush();
      sent.add(out.toString(StandardCharsets.UTF_8));
    }

    @Override
    public void log(String line) {
      logged.add(line);
    }
  }
}
