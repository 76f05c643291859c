package glomers.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.message.Request;
import glomers.core.testing.NodeDriver;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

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

  /** A node whose state is only its size. */
  private static final class Sized implements Node<Grow, Copy>, MemoryLimit.Meter<Grow> {
    private final ReplyCache replies;
    private long bytes;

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
      return true;
    }

    @Override
    public Optional<ReplyCache> replies() {
      return Optional.of(replies);
    }
  }

  private static NodeDriver oneOf(int nodes) {
    return new NodeDriver(
        NodeProgram.of(
            Grow.class,
            Copy.class,
            MemoryLimit.<Grow, Copy, Sized>around(
                (context, _) -> new Sized(context), node -> node)),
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
}
