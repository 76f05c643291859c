package glomers.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.message.Request;
import glomers.core.testing.ForwardingContext;
import glomers.core.testing.NodeDriver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which writes a node with a limit of 1 MiB accepts, and that a refusal is final. */
final class MemoryLimitRulesTest {
  @JsonTypeName("grow")
  record Grow(long bytes) implements Request {}

  @JsonTypeName("copy")
  record Copy(long bytes) implements PeerMessage {}

  @JsonTypeName("grow_ok")
  record GrowOk() implements Reply {}

  private static final long LIMIT_BYTES = 1 << 20;
  private static final GrowOk OK = new GrowOk();
  private static final RetryPolicy ONCE = RetryPolicy.once(Duration.ofSeconds(1));

  /** A node whose state is only its size. */
  private static final class Sized implements Node<Grow, Copy>, MemoryLimit.Meter<Grow> {
    private final ReplyCache replies;
    private long bytes;
    private boolean hasIndependentWriters = true;
    private boolean isClosed;
    private boolean areCopiesForwarded;

    Sized(Context context) {
      replies = new ReplyCache(context);
    }

    @Override
    public void onRequest(Message<Grow> request) {
      replies.once(
          request,
          () -> {
            bytes += request.body().bytes();
            replies.reply(request, OK);
          });
    }

    @Override
    public void onPeerMessage(Message<Copy> message) {
      bytes += message.body().bytes();
    }

    @Override
    public long heapBytes() {
      return bytes;
    }

    @Override
    public OptionalLong growthBytes(Grow request) {
      return OptionalLong.of(request.bytes());
    }

    @Override
    public boolean hasIndependentWriters() {
      return hasIndependentWriters;
    }

    @Override
    public void checkOtherLimits(Grow request) {
      if (isClosed) {
        throw new RequestFailed(ErrorCode.ABORT, "closed");
      }
    }

    @Override
    public OptionalLong forwardedBytes(PeerMessage message) {
      return areCopiesForwarded ? OptionalLong.of(((Copy) message).bytes()) : OptionalLong.empty();
    }

    @Override
    public Optional<String> waitsFor() {
      return Optional.of("a copy");
    }

    @Override
    public Optional<ReplyCache> replies() {
      return Optional.of(replies);
    }
  }

  private static NodeDriver oneOf(int nodes) {
    return oneOf(nodes, context -> context);
  }

  private static NodeDriver oneOf(int nodes, UnaryOperator<Context> decorator) {
    var limited =
        MemoryLimit.<Grow, Copy, Sized>around((context, _) -> new Sized(context), node -> node);
    return new NodeDriver(
        NodeProgram.of(
            Grow.class,
            Copy.class,
            (context, options) -> limited.apply(decorator.apply(context), options)),
        "n0",
        nodes,
        "--max-memory-mib",
        "1");
  }

  @Test
  void a_full_node_refuses_only_the_requests_that_add_data() {
    NodeDriver node = oneOf(1);

    assertThat(node.ask(new Grow(LIMIT_BYTES))).isEqualTo(OK);
    assertThat(((ErrorReply) node.ask(new Grow(1))).is(ErrorCode.TEMPORARILY_UNAVAILABLE)).isTrue();
    assertThat(node.ask(new Grow(0))).isEqualTo(OK);
    assertThat(node.as(Sized.class).bytes).isEqualTo(LIMIT_BYTES);
  }

  @Test
  void a_retry_gets_its_first_reply_whether_the_node_has_filled_or_emptied() {
    NodeDriver node = oneOf(2);
    Message<?> accepted = node.submit(new Grow(LIMIT_BYTES));
    Message<?> refused = node.submit(new Grow(1));

    assertThat(node.retry(accepted)).isEqualTo(OK);
    node.receive("n1", new Copy(-LIMIT_BYTES));
    assertThat(node.retry(refused)).isInstanceOf(ErrorReply.class);
    assertThat(node.as(Sized.class).bytes).isZero();
  }

  @Test
  void only_its_own_writes_use_the_share_of_a_node() {
    NodeDriver node = oneOf(4);
    node.ask(new Grow(1));
    node.receive("n1", new Copy(100));

    assertThat(node.ask(new Grow(LIMIT_BYTES / 2 - 1))).isEqualTo(OK);
    assertThat(node.ask(new Grow(1))).isInstanceOf(ErrorReply.class);
    node.receive("n1", new Copy(-1));
    assertThat(node.ask(new Grow(1))).isEqualTo(OK);
  }

  @Test
  void a_node_above_its_limit_accepts_a_request_that_adds_nothing() {
    NodeDriver node = oneOf(2);
    node.receive("n1", new Copy(LIMIT_BYTES + 1));

    assertThat(node.ask(new Grow(0))).isEqualTo(OK);
  }

  @Test
  void the_share_limits_neither_a_first_write_nor_a_single_writer() {
    NodeDriver node = oneOf(4);
    assertThat(node.ask(new Grow(LIMIT_BYTES - 1))).isEqualTo(OK);

    node.as(Sized.class).hasIndependentWriters = false;
    assertThat(node.ask(new Grow(1))).isEqualTo(OK);
  }

  @ParameterizedTest
  @CsvSource({"n1, true", "lin-kv, false"})
  void data_in_a_reply_uses_the_share_unless_a_peer_sent_it(String sender, boolean hasRoom) {
    NodeDriver node = oneOf(4);
    Sized state = node.as(Sized.class);
    node.context()
        .call(sender, new Copy(0), GrowOk.class, ONCE, _ -> state.bytes = LIMIT_BYTES / 2);
    node.receiveReply(sender, OK);

    assertThat(state.bytes).isEqualTo(LIMIT_BYTES / 2);
    assertThat(node.ask(new Grow(1)).equals(OK)).isEqualTo(hasRoom);
  }

  @Test
  void a_forwarded_write_must_fit_too() {
    NodeDriver node = oneOf(2);
    node.as(Sized.class).areCopiesForwarded = true;
    node.receive("n1", new Copy(LIMIT_BYTES));

    assertThat(node.replyTo(node.submit("n1", new Copy(1)))).isInstanceOf(ErrorReply.class);
    assertThat(node.as(Sized.class).bytes).isEqualTo(LIMIT_BYTES);
  }

  @Test
  void a_meter_may_refuse_a_request_for_its_own_reason() {
    NodeDriver node = oneOf(1);
    node.as(Sized.class).isClosed = true;

    assertThat(node.ask(new Grow(1))).isEqualTo(new ErrorReply(ErrorCode.ABORT, "closed"));
  }

  @ParameterizedTest
  @CsvSource({"0, true", "1, false"})
  void unacknowledged_calls_may_use_two_thirds_of_the_limit(long excess, boolean hasRoom) {
    NodeDriver node =
        oneOf(
            1,
            context ->
                new ForwardingContext(context) {
                  @Override
                  public long backlogBytes() {
                    return LIMIT_BYTES * 2 / 3 + excess;
                  }
                });

    assertThat(node.ask(new Grow(1)).equals(OK)).isEqualTo(hasRoom);
  }

  @Test
  void a_meter_without_a_reply_cache_lets_only_the_retries_that_it_recognizes_through() {
    List<Grow> handled = new ArrayList<>();
    Node<Grow, Copy> inner = request -> handled.add(request.body());
    var full =
        new MemoryLimit.Meter<Grow>() {
          @Override
          public long heapBytes() {
            return 1L << 40;
          }

          @Override
          public OptionalLong growthBytes(Grow request) {
            return OptionalLong.of(request.bytes());
          }

          @Override
          public boolean isRetry(Message<Grow> request) {
            return request.body().bytes() == 7;
          }
        };
    var limited = MemoryLimit.<Grow, Copy, Node<Grow, Copy>>around((_, _) -> inner, _ -> full);
    var node = new NodeDriver(NodeProgram.of(Grow.class, Copy.class, limited), "n0", 1);

    node.submit(new Grow(7));

    assertThat(((ErrorReply) node.ask(new Grow(1))).is(ErrorCode.TEMPORARILY_UNAVAILABLE)).isTrue();
    assertThat(handled).containsExactly(new Grow(7));
  }

  @Test
  void the_limit_reports_what_its_node_waits_for() {
    assertThat(oneOf(1).isWaiting()).isTrue();
  }

  @Test
  void by_default_a_node_has_no_share_and_accepts_every_peer_message() {
    NodeDriver node =
        new NodeDriver(
            NodeProgram.of(
                Grow.class,
                Copy.class,
                MemoryLimit.<Grow, Copy, Sized>around(
                    (context, _) -> new Sized(context), PlainMeter::new)),
            "n0",
            4,
            "--max-memory-mib",
            "1");
    node.ask(new Grow(LIMIT_BYTES - 1));

    assertThat(node.ask(new Grow(1))).isEqualTo(OK);
    node.receive("n1", new Copy(1));
    assertThat(node.as(Sized.class).bytes).isEqualTo(LIMIT_BYTES + 1);
  }

  private record PlainMeter(Sized node) implements MemoryLimit.Meter<Grow> {
    @Override
    public long heapBytes() {
      return node.heapBytes();
    }

    @Override
    public OptionalLong growthBytes(Grow request) {
      return node.growthBytes(request);
    }
  }
}
