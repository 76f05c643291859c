package glomers.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Init;
import glomers.core.message.InitOk;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.message.Request;
import glomers.core.node.CallResult;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.RequestFailed;
import glomers.core.node.RequestId;
import glomers.core.node.RetryPolicy;
import glomers.core.runtime.wire.Inbound;
import glomers.core.testing.NodeDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the runtime runs each request once, and sends one reply for each delivery. */
final class RequestRulesTest {
  @JsonTypeName("ask")
  record Ask() implements Request {}

  @JsonTypeName("ping")
  record Ping() implements PeerMessage {}

  @JsonTypeName("done")
  record Done() implements Reply {}

  /** Jackson can write this message, but cannot choose a class for its field. */
  @JsonTypeName("unreadable")
  record Unreadable(Iterator<String> values) implements PeerMessage {}

  @JsonTypeName("forwardable")
  record Forwardable() implements Request, PeerMessage {}

  /** Jackson does not write a private field without a getter. */
  @JsonTypeName("lossy")
  static final class Lossy implements Reply {
    public int visible;
    private int hidden;
  }

  @JsonTypeName("divide")
  record Divide(long dividend, long divisor) implements Request {
    public long getQuotient() {
      return dividend / divisor;
    }
  }

  private static final Init INIT = new Init("n0", List.of("n0", "n1"));
  private static final Done DONE = new Done();
  private static final RequestFailed REFUSAL = new RequestFailed(ErrorCode.ABORT, "refused");

  private final List<Message<?>> handled = new ArrayList<>();
  private final List<Message<?>> sent = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private final NodeHost host =
      new NodeHost(
          NodeProgram.of(Ask.class, Ping.class, _ -> new RecordingNode()),
          Options.parse(List.of()),
          new RecordingPlatform());
  private Consumer<Message<?>> handler = _ -> {};
  private boolean isNodeThread = true;

  @Test
  void a_second_init_keeps_the_node_and_does_not_run_early_requests_again() {
    Message<?> first = deliver("c1", 1, new Ask());
    Message<?> second = deliver("n1", 2, new Ping());
    deliver("c0", 1, INIT);
    Object node = host.node().orElseThrow();

    deliver("c0", 2, INIT);

    assertThat(handled).containsExactly(first, second);
    assertThat(host.node()).containsSame(node);
    assertThat(repliesTo("c0")).containsExactly(new InitOk(), new InitOk());
  }

  @Test
  void a_second_init_with_other_members_keeps_the_node_and_its_members() {
    deliver("c0", 1, INIT);
    Object node = host.node().orElseThrow();

    deliver("c0", 2, new Init("n0", List.of("n0", "n1", "n2")));

    assertThat(host.node()).containsSame(node);
    assertThat(host.context().members()).isEqualTo(INIT.nodeIds());
  }

  @ParameterizedTest
  @CsvSource({"n1, 1", "c1, 0"})
  void a_peer_message_without_a_message_id_is_handled_only_if_a_node_sent_it(
      String src, int count) {
    deliver("c0", 1, INIT);

    host.receive(new Inbound.Delivered(new Message<>(src, "n0", new Ping())));

    assertThat(handled).hasSize(count);
  }

  @Test
  void requests_before_init_run_in_the_order_of_their_arrival() {
    List<Message<?>> early =
        List.of(
            deliver("c2", 2, new Ask()), deliver("c1", 3, new Ask()), deliver("c2", 1, new Ask()));

    deliver("c0", 1, INIT);

    assertThat(handled).isEqualTo(early);
  }

  @Test
  void a_request_before_init_is_handled_even_if_it_cannot_be_encoded_again() {
    var program = NodeProgram.of(Divide.class, Ping.class, _ -> handled::add);
    var divider = new NodeHost(program, Options.parse(List.of()), new RecordingPlatform());
    Message<?> request = message("c1", 1, new Divide(1, 0));

    divider.receive(new Inbound.Delivered(request));
    divider.receive(new Inbound.Delivered(message("c0", 1, INIT)));

    assertThat(handled).containsExactly(request);
  }

  @Test
  void an_init_that_does_not_list_its_node_is_refused() {
    deliver("c0", 1, new Init("n0", List.of("n1")));

    assertThat(host.node()).isEmpty();
    assertThat(((ErrorReply) sent.getFirst().body()).is(ErrorCode.MALFORMED_REQUEST)).isTrue();
  }

  @Test
  void two_deliveries_of_a_waiting_request_get_two_replies() {
    deliver("c0", 1, INIT);
    Message<?> request = deliver("c1", 1, new Ask());
    deliver("c1", 1, new Ask());

    reply(request);
    assertThat(host.hasUnansweredRequests()).isTrue();
    reply(request);
    reply(request);

    assertThat(repliesTo("c1")).containsExactly(DONE, DONE);
    assertThat(host.hasUnansweredRequests()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"c2, 1", "c1, 2"})
  void a_handler_may_answer_a_request_with_another_client_or_id(String client, long msgId) {
    deliver("c0", 1, INIT);
    Message<?> waiting = deliver("c1", 1, new Ask());
    handler = _ -> reply(waiting);

    deliver(client, msgId, new Ask());

    assertThat(sent.getLast())
        .isEqualTo(new Message<>("n0", "c1", DONE, OptionalLong.empty(), waiting.msgId()));
  }

  @Test
  void a_node_may_answer_a_request_that_another_node_received() {
    deliver("c0", 1, INIT);
    reply(deliver("c1", 1, new Ask()));

    reply(message("c1", 2, new Ask()));
    reply(message("c2", 1, new Ask()));

    assertThat(repliesTo("c1")).hasSize(2);
    assertThat(repliesTo("c2")).hasSize(1);
  }

  /** The name's hash code and the ID have the same sum in both requests. */
  @Test
  void a_reply_is_not_mistaken_for_an_earlier_reply_to_a_client_with_a_similar_name_and_id() {
    deliver("c0", 1, INIT);
    reply(deliver("c1", 2, new Ask()));

    reply(message("c2", 1, new Ask()));

    assertThat(repliesTo("c2")).containsExactly(DONE);
  }

  @Test
  void the_latest_request_gets_one_reply_even_if_too_many_wait_to_be_remembered() {
    deliver("c0", 1, INIT);
    IntStream.range(0, 8_192).forEach(msgId -> deliver("c1", msgId, new Ask()));
    Message<?> latest = deliver("c2", 1, new Ask());

    reply(latest);
    reply(latest);

    assertThat(repliesTo("c2")).containsExactly(DONE);
  }

  @Test
  void every_one_of_many_waiting_requests_gets_one_reply() {
    deliver("c0", 1, INIT);
    IntStream.range(0, 40).forEach(msgId -> deliver("c1", msgId, new Ask()));

    handled.forEach(this::reply);
    handled.forEach(this::reply);

    assertThat(repliesTo("c1")).hasSize(40);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_refusal_is_sent_only_if_the_handler_has_not_replied(boolean hasReplied) {
    deliver("c0", 1, INIT);
    handler =
        message -> {
          if (hasReplied) {
            reply(message);
          }
          throw REFUSAL;
        };

    deliver("c1", 1, new Ask());
    deliver("n1", 1, new Ping());

    assertThat(repliesTo("c1")).containsExactly(hasReplied ? DONE : REFUSAL.toReply());
    assertThat(repliesTo("n1")).map(REFUSAL.toReply()::equals).containsExactly(!hasReplied);
  }

  @Test
  void a_reply_to_an_earlier_call_does_not_suppress_the_refusal_of_a_later_one() {
    deliver("c0", 1, INIT);
    Message<?> earlier = deliver("n1", 1, new Ping());
    handler =
        _ -> {
          reply(earlier);
          throw REFUSAL;
        };

    deliver("n1", 2, new Ping());

    assertThat(repliesTo("n1")).hasSize(2).endsWith(REFUSAL.toReply());
  }

  @Test
  void a_failing_timer_does_not_end_the_node_if_another_handler_has_answered_its_request() {
    deliver("c0", 1, INIT);
    handler =
        _ ->
            host.context()
                .after(
                    Duration.ZERO,
                    () -> {
                      throw new IllegalStateException("timed out");
                    });
    reply(deliver("c1", 1, new Ask()));

    host.runTimers();

    assertThat(repliesTo("c1")).containsExactly(DONE);
  }

  @Test
  void a_call_ends_at_its_first_response_and_leaves_no_backlog() {
    var node =
        new NodeDriver(NodeProgram.of(Ask.class, Ping.class, _ -> new RecordingNode()), "n0", 3);
    List<CallResult<Done>> results = new ArrayList<>();
    RetryPolicy policy = RetryPolicy.forever(Duration.ofSeconds(1), Duration.ofSeconds(1));
    Ping ping = new Ping();
    node.context()
        .peers()
        .forEach(peer -> node.context().call(peer, ping, Done.class, policy, results::add));
    assertThat(node.takeSent()).map(NodeDriver.Sent::dest).containsExactly("n1", "n2");

    node.receiveReply("n1", DONE);
    node.receiveReply("n1", DONE);
    node.advance(Duration.ofSeconds(2));

    assertThat(results).map(CallResult::replyOrTimeout).containsExactly(DONE);
    assertThat(node.takeSent()).map(NodeDriver.Sent::dest).containsOnly("n2");
    assertThat(node.context().backlogBytes()).isPositive();
    node.receiveReply("n2", REFUSAL.toReply());
    assertThat(results.getLast().replyOrTimeout())
        .isEqualTo(new ErrorReply(ErrorCode.TIMEOUT, "refused"));
    assertThat(node.context().backlogBytes()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_call_that_was_retried_ends_once_and_its_callback_may_refuse_the_request(
      boolean isAnswered) {
    var node =
        new NodeDriver(NodeProgram.of(Ask.class, Ping.class, _ -> new RecordingNode()), "n0", 1);
    var policy =
        new RetryPolicy(Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofSeconds(3));
    List<CallResult<Done>> results = new ArrayList<>();
    Consumer<CallResult<Done>> refuse =
        result -> {
          results.add(result);
          throw REFUSAL;
        };
    handler = _ -> node.context().call("lin-kv", new Ping(), Done.class, policy, refuse);
    Message<?> request = node.submit(new Ask());
    node.advance(Duration.ofSeconds(1));

    if (isAnswered) {
      node.receiveReply("lin-kv", DONE);
    }
    node.advance(Duration.ofSeconds(3));
    node.receiveReply("lin-kv", DONE);

    assertThat(results).hasSize(1);
    assertThat(node.repliesTo(request)).containsExactly(REFUSAL.toReply());
  }

  @Test
  void a_retry_waits_for_a_random_time_between_half_and_all_of_its_backoff() {
    RetryPolicy policy = RetryPolicy.forever(Duration.ofNanos(4), Duration.ofNanos(4));
    RandomGenerator random = new SplittableRandom(1);

    assertThat(IntStream.range(0, 100).mapToLong(_ -> policy.waitNanos(0, random)))
        .containsOnly(2L, 3L, 4L);
  }

  @ParameterizedTest
  @CsvSource({"4, 1", "5, 3"})
  void a_wait_is_random_only_if_the_call_has_time_for_a_retry(long giveUpNanos, int distinctWaits) {
    var policy =
        new RetryPolicy(Duration.ofNanos(4), Duration.ofNanos(8), Duration.ofNanos(giveUpNanos));
    RandomGenerator random = new SplittableRandom(1);

    assertThat(IntStream.range(0, 100).mapToLong(_ -> policy.waitNanos(0, random)).distinct())
        .hasSize(distinctWaits);
  }

  @Test
  void a_call_with_a_single_attempt_is_never_resent() {
    var node =
        new NodeDriver(NodeProgram.of(Ask.class, Ping.class, _ -> new RecordingNode()), "n0", 2);
    List<CallResult<Done>> results = new ArrayList<>();
    node.context()
        .call("n1", new Ping(), Done.class, RetryPolicy.once(Duration.ofSeconds(1)), results::add);

    node.advance(Duration.ofMillis(999));
    assertThat(results).isEmpty();
    node.advance(Duration.ofMillis(1));
    node.receiveReply("n1", DONE);

    assertThat(results).singleElement().isInstanceOf(CallResult.Failed.class);
    assertThat(node.takeSent()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"n1, 1, 1", "n2, 1, 0", "n1, [], 0"})
  void only_a_readable_response_of_the_callee_ends_a_call_and_no_response_resends_it(
      String src, String value, int resultCount) {
    deliver("c0", 1, new Init("n0", List.of("n0", "n1", "n2")));
    sent.clear();
    List<CallResult<Lossy>> results = new ArrayList<>();
    host.context()
        .call("n1", new Ping(), Lossy.class, RetryPolicy.once(Duration.ofSeconds(1)), results::add);
    String body = "{'type':'lossy','in_reply_to':" + sent.getFirst().msgId().orElseThrow();
    String json = "{'src':'" + src + "','dest':'n0','body':" + body + ",'visible':" + value + "}}";
    byte[] line = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);

    host.receive(new RecordingPlatform().codec().decode(line, 0, line.length));

    assertThat(results).hasSize(resultCount);
    assertThat(sent).hasSize(1);
  }

  @Test
  void only_a_request_with_a_message_id_can_be_a_retry() {
    deliver("c0", 1, INIT);
    Context context = host.context();
    Message<?> numbered = message("c1", 1, new Ask());
    Message<?> unnumbered = new Message<>("c1", "n0", new Ask());

    assertThat(RequestId.orRandom(numbered, context))
        .isEqualTo(RequestId.orRandom(numbered, context));
    assertThat(RequestId.orRandom(unnumbered, context))
        .isNotEqualTo(RequestId.orRandom(unnumbered, context));
  }

  @Test
  void an_init_without_a_list_of_names_is_refused() {
    deliver("c0", 1, new Init("n0", null));
    deliver("c0", 2, new Init("n0", Arrays.asList("n0", null)));

    assertThat(host.node()).isEmpty();
    assertThat(repliesTo("c0")).hasSize(2).hasOnlyElementsOfType(ErrorReply.class);
  }

  @ParameterizedTest
  @CsvSource({
    "c1, n0, init, 1, 1",
    "c1, '', init, 0, 1",
    "c1, n0, ask, 0, 1",
    "'', n0, init, 0, 0"
  })
  void a_rejected_line_gets_one_error_as_soon_as_both_names_are_known(
      String src, String dest, String type, int beforeInit, int afterInit) {
    host.receive(new Inbound.Rejected(src, dest, type, OptionalLong.of(1), REFUSAL.toReply()));
    assertThat(repliesTo(src)).hasSize(beforeInit);

    deliver("c0", 1, INIT);
    deliver("c0", 2, INIT);
    assertThat(repliesTo(src)).hasSize(afterInit);
  }

  @Test
  void a_message_without_an_id_is_neither_awaited_nor_answered() {
    assertThat(host.hasUnansweredRequests()).isFalse();
    host.receive(new Inbound.Delivered(new Message<>("c0", "n0", INIT)));
    host.receive(new Inbound.Delivered(new Message<>("c1", "n0", new Ask())));
    assertThat(host.hasUnansweredRequests()).isFalse();

    deliver("c2", 1, new Ask());
    reply(handled.getFirst());
    reply(new Message<>("c3", "n0", new Ask()));

    assertThat(sent).isEmpty();
    assertThat(host.hasUnansweredRequests()).isTrue();
  }

  @Test
  void a_request_that_has_waited_too_long_to_be_remembered_still_gets_its_reply() {
    deliver("c0", 1, INIT);
    IntStream.range(0, 8_193).forEach(msgId -> deliver("c1", msgId, new Ask()));

    handled.forEach(this::reply);

    assertThat(repliesTo("c1")).hasSize(8_193);
    assertThat(host.hasUnansweredRequests()).isFalse();
  }

  @Test
  void clients_whose_names_have_the_same_hash_get_their_own_replies() {
    deliver("c0", 1, INIT);
    deliver("Aa", 1, new Ask());

    reply(deliver("BB", 1, new Ask()));

    assertThat(repliesTo("Aa")).isEmpty();
    assertThat(repliesTo("BB")).containsExactly(DONE);
  }

  @Test
  void the_timer_of_an_answered_request_may_answer_its_retry() {
    deliver("c0", 1, INIT);
    handler =
        request -> {
          reply(request);
          host.context().after(Duration.ZERO, () -> reply(request));
        };
    deliver("c1", 1, new Ask());
    handler = _ -> {};
    deliver("c1", 1, new Ask());

    host.runTimers();

    assertThat(repliesTo("c1")).containsExactly(DONE, DONE);
  }

  @Test
  void an_io_failure_ends_the_node_without_a_reply() {
    var failure = new UncheckedIOException(new IOException("the disk is full"));
    deliver("c0", 1, INIT);
    handler =
        _ -> {
          throw failure;
        };

    assertThatThrownBy(() -> deliver("c1", 1, new Ask())).isSameAs(failure);
    assertThat(repliesTo("c1")).isEmpty();
  }

  @Test
  void only_a_request_is_limited_to_one_reply() {
    deliver("c0", 1, INIT);
    Message<?> request = deliver("c1", 1, new Ask());
    Message<?> call = deliver("n1", 1, new Ping());

    List.of(request, call, request, call).forEach(this::reply);

    assertThat(repliesTo("c1")).containsExactly(DONE);
    assertThat(repliesTo("n1")).containsExactly(DONE, DONE);
  }

  @Test
  void a_bug_in_the_handler_of_a_peer_message_ends_the_node() {
    deliver("c0", 1, INIT);
    deliver("c1", 1, new Ask());
    handler =
        _ -> {
          throw new IllegalStateException("bug");
        };

    assertThatThrownBy(() -> deliver("n1", 1, new Ping())).isInstanceOf(NodeFailure.class);
  }

  @Test
  void the_host_reports_what_its_node_waits_for() {
    assertThat(host.waitsFor()).isEmpty();
    deliver("c0", 1, INIT);

    assertThat(host.waitsFor()).contains("a ping");
  }

  @Test
  void the_backlog_counts_a_shared_body_once_and_ignores_calls_to_services() {
    deliver("c0", 1, INIT);
    Context context = host.context();
    Ping ping = new Ping();
    RetryPolicy once = RetryPolicy.once(Duration.ofSeconds(1));

    context.call("lin-kv", ping, Done.class, once, _ -> {});
    assertThat(context.backlogBytes()).isZero();

    context.call("n1", ping, Done.class, once, _ -> {});
    long first = context.backlogBytes();
    context.call("n1", ping, Done.class, once, _ -> {});
    assertThat(context.backlogBytes())
        .isGreaterThan(first)
        .isEqualTo(2 * first - context.heapBytes(ping));
  }

  @Test
  void only_an_answered_call_runs_its_action() {
    List<Done> replies = new ArrayList<>();

    new CallResult.Failed<Done>(REFUSAL.toReply()).ifAnswered(replies::add);
    new CallResult.Answered<>(DONE).ifAnswered(replies::add);

    assertThat(replies).containsExactly(DONE);
  }

  @Test
  void another_thread_can_neither_send_nor_change_timers() {
    deliver("c0", 1, INIT);
    Context context = host.context();
    Context.Timer timer = context.after(Duration.ZERO, () -> {});
    Message<?> request = deliver("c1", 1, new Ask());
    RetryPolicy once = RetryPolicy.once(Duration.ofSeconds(1));
    isNodeThread = false;

    List<Runnable> uses =
        List.of(
            () -> reply(request),
            () -> context.send("n1", new Ping()),
            () -> context.call("n1", new Ping(), Done.class, once, _ -> {}),
            () -> context.after(Duration.ZERO, () -> {}),
            timer::cancel);

    assertThat(uses)
        .allSatisfy(use -> assertThatThrownBy(use::run).hasMessageContaining("another thread"));
    assertThat(sent).map(Message::dest).containsExactly("c0");
  }

  @Test
  void only_a_message_to_a_node_must_be_readable() {
    deliver("c0", 1, INIT);
    Body body = new Unreadable(Collections.emptyIterator());

    host.context().send("lin-kv", body);

    assertThat(sent.getLast().body()).isSameAs(body);
    assertThatThrownBy(() -> host.context().send("n1", body))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void a_failing_timer_of_an_answered_request_fails_the_waiting_retry() {
    deliver("c0", 1, INIT);
    handler =
        request -> {
          reply(request);
          host.context()
              .after(
                  Duration.ZERO,
                  () -> {
                    throw REFUSAL;
                  });
        };
    deliver("c1", 1, new Ask());
    handler = _ -> {};
    deliver("c1", 1, new Ask());

    host.runTimers();

    assertThat(repliesTo("c1")).containsExactly(DONE, REFUSAL.toReply());
  }

  @Test
  void a_bug_in_the_handler_of_a_retry_gets_an_error_although_an_earlier_delivery_was_answered() {
    deliver("c0", 1, INIT);
    deliver("c1", 1, new Ask());
    handler = this::reply;
    deliver("c1", 1, new Ask());
    handler =
        _ -> {
          throw new IllegalStateException("bug");
        };

    deliver("c1", 1, new Ask());

    assertThat(repliesTo("c1")).hasSize(2).last().isInstanceOf(ErrorReply.class);
  }

  @Test
  void requests_whose_ids_have_the_same_hash_get_their_own_replies() {
    deliver("c0", 1, INIT);
    // The empty name has the hash 0, and the hash of a long combines its two halves.
    deliver("", 1, new Ask());

    reply(deliver("", 1L << 32, new Ask()));

    assertThat(sent.getLast().inReplyTo()).hasValue(1L << 32);
  }

  @Test
  void a_request_that_another_node_received_can_be_answered_while_the_record_of_replies_grows() {
    deliver("c0", 1, INIT);

    for (int msgId = 0; msgId < 40; msgId++) {
      reply(deliver("c1", msgId, new Ask()));
      reply(message("c2", msgId, new Ask()));
    }

    assertThat(repliesTo("c2")).hasSize(40);
  }

  @Test
  void a_request_that_is_also_a_peer_message_gets_one_reply() {
    var node = new NodeDriver(NodeProgram.of(Forwardable.class, _ -> _ -> {}), "n0", 2);
    Message<?> request = node.submit(new Forwardable());

    node.context().reply(request, DONE);
    node.context().reply(request, DONE);

    assertThat(node.repliesTo(request)).containsExactly(DONE);
  }

  @Test
  void the_host_knows_which_request_a_handler_works_for() {
    deliver("c0", 1, INIT);
    List<Boolean> hasRequest = new ArrayList<>();
    handler = _ -> hasRequest.add(host.currentRequest().isPresent());

    deliver("c1", 1, new Ask());
    deliver("n1", 1, new Ping());

    assertThat(hasRequest).containsExactly(true, false);
  }

  /** The bench fails a run in which a request timed out at a node that logged a stack trace. */
  @ParameterizedTest
  @CsvSource({
    "c1, true, ABORT, false",
    "c1, false, ABORT, true",
    "c1, false, TIMEOUT, false",
    "c1, false, TEMPORARILY_UNAVAILABLE, false",
    "n1, true, ABORT, false",
    "n1, false, TIMEOUT, true",
    "n1, false, TEMPORARILY_UNAVAILABLE, false"
  })
  void only_an_unexpected_refusal_that_nobody_receives_logs_a_stack_trace(
      String src, boolean hasId, ErrorCode code, boolean expected) {
    deliver("c0", 1, INIT);
    handler =
        _ -> {
          throw new RequestFailed(code, "refused");
        };
    Body body = src.equals("c1") ? new Ask() : new Ping();

    host.receive(
        new Inbound.Delivered(hasId ? message(src, 1, body) : new Message<>(src, "n0", body)));

    assertThat(hasLoggedStackTrace()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"ABORT, true", "TIMEOUT, false"})
  void a_refusal_after_the_reply_to_a_peer_logs_a_stack_trace_unless_it_is_a_timeout(
      ErrorCode code, boolean expected) {
    deliver("c0", 1, INIT);
    handler =
        message -> {
          reply(message);
          throw new RequestFailed(code, "refused");
        };

    deliver("n1", 1, new Ping());

    assertThat(hasLoggedStackTrace()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"c1, false", "n1, true"})
  void a_reply_that_loses_data_logs_a_stack_trace_only_if_a_node_receives_it(
      String src, boolean expected) {
    deliver("c0", 1, INIT);
    var lossy = new Lossy();
    lossy.hidden = 1;

    host.context().reply(deliver(src, 1, new Ask()), lossy);

    assertThat(hasLoggedStackTrace()).isEqualTo(expected);
  }

  @Test
  void a_call_from_another_thread_logs_a_stack_trace() {
    deliver("c0", 1, INIT);
    isNodeThread = false;

    assertThatThrownBy(() -> host.context().send("n1", new Ping()))
        .isInstanceOf(IllegalStateException.class);

    assertThat(hasLoggedStackTrace()).isTrue();
  }

  private boolean hasLoggedStackTrace() {
    return log.stream().anyMatch(line -> line.contains("\n    at "));
  }

  private static Message<?> message(String src, long msgId, Body body) {
    return new Message<>(src, "n0", body, OptionalLong.of(msgId), OptionalLong.empty());
  }

  private Message<?> deliver(String src, long msgId, Body body) {
    Message<?> message = message(src, msgId, body);
    host.receive(new Inbound.Delivered(message));
    return message;
  }

  private void reply(Message<?> request) {
    host.context().reply(request, DONE);
  }

  private List<Body> repliesTo(String dest) {
    return sent.stream().filter(one -> one.dest().equals(dest)).<Body>map(Message::body).toList();
  }

  private final class RecordingNode implements Node<Ask, Ping> {
    @Override
    public void onRequest(Message<Ask> request) {
      handled.add(request);
      handler.accept(request);
    }

    @Override
    public void onPeerMessage(Message<Ping> message) {
      handled.add(message);
      handler.accept(message);
    }

    @Override
    public Optional<String> waitsFor() {
      return Optional.of("a ping");
    }
  }

  private final class RecordingPlatform implements Platform {
    private final RandomGenerator random = new SplittableRandom(1);

    @Override
    public long nanoTime() {
      return 0;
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
    public boolean isNodeThread() {
      return isNodeThread;
    }

    @Override
    public void log(String line) {
      log.add(line);
    }
  }
}
