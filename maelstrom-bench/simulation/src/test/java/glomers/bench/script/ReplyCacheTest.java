package glomers.bench.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.core.message.CounterVerbs.Add;
import glomers.core.message.CounterVerbs.ReadOk;
import glomers.core.message.CounterVerbs.Request;
import glomers.core.message.EchoVerbs;
import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.EchoOk;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.ReplyCache;
import glomers.core.node.RequestFailed;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.StringNode;

class ReplyCacheTest {

  private static final Add ADD = new Add(1);
  private static final long REFUSED_AT_FIRST = 2;
  private static final long BREAKS = 3;

  private final ScriptedCluster cluster = ScriptedCluster.of(new CountingProgram(), 1, 1);

  private long ask(String client, long msgId) {
    return cluster.ask(client, msgId, "n0", ADD, ReadOk.class).reply().value();
  }

  @Test
  void a_retried_request_takes_effect_once_and_gets_the_same_reply() {
    assertThat(ask("c1", 7)).isEqualTo(1);
    assertThat(ask("c1", 7)).isEqualTo(1);
    assertThat(ask("c1", 8)).isEqualTo(2);
  }

  @Test
  void the_same_message_id_from_another_client_is_a_different_request() {
    assertThat(ask("c1", 7)).isEqualTo(1);
    assertThat(ask("c2", 7)).isEqualTo(2);
  }

  @Test
  void a_retry_that_arrives_after_500_other_requests_is_not_executed_again() {
    for (int msgId = 0; msgId < 500; msgId++) {
      ask("c1", msgId);
    }
    assertThat(ask("c1", 0)).isEqualTo(1);
    assertThat(ask("c1", 500)).isEqualTo(501);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 600})
  void a_client_that_restarts_its_message_ids_at_1_is_served(int before) {
    for (int msgId = 1; msgId <= before; msgId++) {
      ask("c1", msgId);
    }
    cluster.ask("c1", 1, "n0", new Add(5), ReadOk.class);
    for (int msgId = 2; msgId <= before; msgId++) {
      assertThat(ask("c1", msgId)).isEqualTo(before + msgId);
    }
  }

  @Test
  void requests_with_equal_hash_codes_are_different_requests() {
    Add other = new Add(1L << 32);
    assertThat(other).hasSameHashCodeAs(ADD);
    ask("c1", 7);
    assertThat(cluster.ask("c1", 7, "n0", other, ReadOk.class).reply().value()).isEqualTo(2);
  }

  @Test
  void the_cache_limit_applies_to_the_size_of_replies_in_memory_not_on_the_wire() {
    ScriptedCluster echo =
        ScriptedCluster.of(NodeProgram.of(EchoVerbs.Request.class, this::echo), 1, 1);
    ArrayNode objects = JsonNodeFactory.instance.arrayNode();
    IntStream.range(0, 50_000).forEach(i -> objects.addObject());
    for (int msgId = 1; msgId <= 2; msgId++) {
      assertThat(echo.ask("c1", msgId, "n0", new Echo(objects), EchoOk.class).isOk()).isTrue();
    }
    ErrorReply evicted = echo.ask("c1", 1, "n0", new Echo(objects), EchoOk.class).error();
    assertThat(evicted.is(ErrorCode.TIMEOUT)).isTrue();
  }

  @Tag("integration")
  @Test
  void a_reply_that_is_too_long_to_encode_becomes_an_error_and_the_node_survives() {
    var program =
        NodeProgram.of(
            EchoVerbs.Request.class,
            context ->
                request -> {
                  int length = ((Echo) request.body()).echo().asInt();
                  context.reply(request, new EchoOk(StringNode.valueOf("x".repeat(length))));
                });
    ScriptedCluster node = ScriptedCluster.of(program, 1, 1);
    assertThat(node.ask("n0", new Echo(IntNode.valueOf(32 << 20)), EchoOk.class).error().text())
        .startsWith("cannot reply: the message exceeds");
    assertThat(node.ask("n0", new Echo(IntNode.valueOf(1)), EchoOk.class).isOk()).isTrue();
  }

  @Test
  void a_retry_of_a_rejected_request_gets_the_cached_error() {
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(cluster.ask("c1", 1, "n0", new Add(REFUSED_AT_FIRST), ReadOk.class).error())
          .isEqualTo(new ErrorReply(ErrorCode.ABORT, "not now"));
    }
    assertThat(ask("c1", 2)).isEqualTo(1);
  }

  @Test
  void a_retry_of_a_request_whose_handler_threw_gets_a_crash_error_and_is_not_executed() {
    assertThatThrownBy(() -> cluster.ask("c1", 1, "n0", new Add(BREAKS), ReadOk.class))
        .as("the cluster takes it for a failed test")
        .hasMessageContaining("broken half-way");
    ErrorReply error = cluster.ask("c1", 1, "n0", new Add(BREAKS), ReadOk.class).error();
    assertThat(error.is(ErrorCode.CRASH)).isTrue();
    assertThat(error.text()).contains("broken half-way");
    assertThat(ask("c1", 2)).isEqualTo(2);
  }

  @Test
  void a_restarted_sender_with_lower_message_ids_is_served() {
    for (long first : List.of(9_000_000_000L, 5_000_000_000L, 7_000_000_000L)) {
      long before = ask("c1", first);
      for (int i = 1; i < 10; i++) {
        assertThat(ask("c1", first + i)).isEqualTo(before + i);
      }
      assertThat(ask("c1", first)).isEqualTo(before);
    }
  }

  @Test
  void a_reused_message_id_with_a_different_body_is_a_new_request() {
    assertThat(ask("c1", 7)).isEqualTo(1);
    assertThat(cluster.ask("c1", 7, "n0", new Add(5), ReadOk.class).reply().value()).isEqualTo(2);
    assertThat(ask("c1", 7)).isEqualTo(1);
  }

  @Tag("integration")
  @Test
  void large_replies_are_evicted_sooner_and_their_requests_are_not_executed_again() {
    int bytes = (int) ReplyCache.MAX_BYTES / 2;
    ScriptedCluster echo =
        ScriptedCluster.of(NodeProgram.of(EchoVerbs.Request.class, this::echo), 1, 1);
    Echo first = new Echo(StringNode.valueOf("a".repeat(bytes)));
    Echo second = new Echo(StringNode.valueOf("b".repeat(bytes)));
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(echo.ask("c1", 1, "n0", first, EchoOk.class).isOk()).isTrue();
    }
    assertThat(echo.ask("c2", 1, "n0", second, EchoOk.class).isOk()).isTrue();
    assertThat(echo.ask("c1", 1, "n0", first, EchoOk.class).error().is(ErrorCode.TIMEOUT)).isTrue();
    assertThat(echo.ask("c2", 1, "n0", second, EchoOk.class).isOk()).isTrue();
  }

  private Node<EchoVerbs.Request, PeerMessage> echo(Context context) {
    ReplyCache replies = new ReplyCache(context, 4);
    return request ->
        replies.once(
            request, () -> replies.reply(request, new EchoOk(((Echo) request.body()).echo())));
  }

  /** Counts the requests that take effect. */
  private static final class CountingProgram implements NodeProgram<Request, PeerMessage> {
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
      ReplyCache replies = new ReplyCache(context, 4);
      return new Node<>() {
        private long count;
        private boolean hasRefused;

        @Override
        public void onRequest(Message<Request> request) {
          replies.once(request, () -> count(request));
        }

        private void count(Message<Request> request) {
          if (request.body().equals(new Add(REFUSED_AT_FIRST)) && count == 0 && !hasRefused) {
            hasRefused = true;
            throw new RequestFailed(ErrorCode.ABORT, "not now");
          }
          count++;
          if (request.body().equals(new Add(BREAKS))) {
            throw new IllegalStateException("broken half-way");
          }
          replies.reply(request, new ReadOk(count));
        }
      };
    }
  }
}
