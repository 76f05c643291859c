package glomers.core.node;

import static glomers.core.testing.Errors.assertError;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.core.message.Body;
import glomers.core.message.CounterVerbs.Add;
import glomers.core.message.CounterVerbs.AddOk;
import glomers.core.message.CounterVerbs.ReadOk;
import glomers.core.message.ErrorCode;
import glomers.core.message.Message;
import glomers.core.testing.ForwardingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReplyCacheTest {

  // The documented limits.
  private static final int REQUESTS_PER_SENDER = 512;
  private static final int REQUESTS_IN_TOTAL = 65_536;

  private static final Message<Add> FIRST = request("c1", /* msgId= */ 1);
  private static final Message<Add> SECOND = request("c1", /* msgId= */ 2);
  private static final Message<Add> THIRD = request("c1", /* msgId= */ 3);

  private final List<Body> sent = new ArrayList<>();
  private long bytesPerReply = 1;
  private long executions;
  private int fingerprints;

  private final Context context =
      new ForwardingContext(null) {
        @Override
        public void reply(Message<?> request, Body body) {
          sent.add(body);
        }

        @Override
        public long fingerprint(Body body) {
          fingerprints++;
          return ((Add) body).delta();
        }

        @Override
        public long heapBytes(Body body) {
          return bytesPerReply;
        }
      };

  private ReplyCache cache = new ReplyCache(context);

  @Test
  void a_duplicate_is_not_executed_and_gets_the_original_reply() {
    Body original = replyTo(FIRST);
    replyTo(SECOND);

    assertThat(executes(FIRST)).isFalse();
    assertThat(replyTo(FIRST)).isEqualTo(original);
  }

  @Test
  void a_duplicate_has_the_same_sender_msg_id_and_content() {
    replyTo(FIRST);

    assertThat(cache.isDuplicate(FIRST)).isTrue();
    for (Message<Add> other :
        List.of(request("c2", /* msgId= */ 1), withOtherContent(FIRST), SECOND)) {
      assertThat(cache.isDuplicate(other)).isFalse();
      assertThat(executes(other)).isTrue();
    }
  }

  @Test
  void a_request_without_a_msg_id_is_never_a_duplicate() {
    var request = new Message<>("c1", "n0", new Add(1));
    replyTo(request);

    assertThat(executes(request)).isTrue();
  }

  @Test
  void a_duplicate_of_a_request_in_progress_is_ignored_until_the_reply_exists() {
    cache.once(FIRST, () -> {});
    assertThat(cache.isDuplicate(FIRST)).isTrue();
    assertThat(executes(FIRST)).isFalse();
    assertThat(sent).isEmpty();

    cache.once(SECOND, () -> cache.reply(FIRST, new AddOk()));
    assertThat(replyTo(FIRST)).isEqualTo(new AddOk());
  }

  @Test
  void a_definite_error_is_final() {
    var refusal = new RequestFailed(ErrorCode.TEMPORARILY_UNAVAILABLE, "full");
    failWith(refusal);

    assertThat(replyTo(FIRST)).isEqualTo(refusal.toReply());
  }

  @Test
  void a_request_whose_handler_crashed_is_not_executed_again() {
    failWith(new IllegalStateException("half done"));

    assertError(replyTo(FIRST), ErrorCode.CRASH);
  }

  @Test
  void the_content_of_a_request_is_hashed_only_once() {
    replyTo(FIRST);

    assertThat(fingerprints).isOne();
  }

  @Test
  void a_sender_that_reuses_an_earlier_msg_id_for_other_content_starts_a_new_session() {
    replyTo(FIRST);
    replyTo(SECOND);
    replyTo(withOtherContent(FIRST));

    assertThat(executes(SECOND)).isTrue();
    assertThat(executes(withOtherContent(FIRST))).isFalse();
  }

  @Test
  void a_new_session_does_not_inherit_the_last_msg_id_of_the_old_session() {
    replyTo(withOtherContent(FIRST));
    replyTo(THIRD);
    replyTo(FIRST); // starts the new session
    replyTo(SECOND);
    replyTo(withOtherContent(SECOND)); // reuses the last msg_id, not an earlier one

    assertThat(executes(FIRST)).isFalse();
  }

  @Test
  void a_msg_id_reveals_a_restart_as_long_as_one_of_its_requests_is_remembered() {
    replyTo(withOtherContent(FIRST));
    sendRequests("c1", REQUESTS_PER_SENDER); // evicts the older of the two requests with msg_id 1
    replyTo(withOtherContent(FIRST));

    assertThat(executes(SECOND)).isTrue();
  }

  @Test
  void reordered_requests_do_not_start_a_new_session() {
    replyTo(SECOND);
    replyTo(FIRST);

    assertThat(executes(SECOND)).isFalse();
  }

  @Test
  void a_sender_that_always_uses_the_same_msg_id_keeps_its_session() {
    replyTo(FIRST);
    replyTo(withOtherContent(FIRST));

    assertThat(executes(FIRST)).isFalse();
  }

  @ParameterizedTest(name = "capacity {0}")
  @ValueSource(ints = {1, 600})
  void only_the_oldest_request_is_forgotten_when_a_session_is_full(int capacity) {
    cache = new ReplyCache(context, capacity);
    int remembered = Math.max(capacity, REQUESTS_PER_SENDER);
    sendRequests("c1", remembered + 1);

    assertThat(executes(SECOND)).isFalse();
    assertThat(executes(FIRST)).isTrue();
    assertThat(executes(THIRD)).as("the session continues").isFalse();
  }

  @Test
  void the_capacity_must_be_positive() {
    assertThatIllegalArgumentException().isThrownBy(() -> new ReplyCache(context, 0));
  }

  @Test
  void a_full_cache_forgets_the_least_recently_active_sender_but_never_the_only_one() {
    cache = new ReplyCache(context, 2 * REQUESTS_IN_TOTAL);
    Message<Add> ofIdleSender = request("c2", /* msgId= */ 1);
    replyTo(FIRST);
    cache.once(ofIdleSender, () -> {});
    replyTo(FIRST); // a retry counts as activity
    sendRequests("c3", REQUESTS_IN_TOTAL - 2);
    assertThat(cache.isDuplicate(ofIdleSender)).isTrue();

    replyTo(request("c3", REQUESTS_IN_TOTAL - 1));
    assertThat(cache.isDuplicate(ofIdleSender)).isFalse();
    assertThat(cache.isDuplicate(FIRST)).isTrue();

    cache.reply(ofIdleSender, new AddOk());
    assertThat(sent.getLast()).as("a forgotten sender still gets its reply").isEqualTo(new AddOk());

    replyTo(request("c3", REQUESTS_IN_TOTAL));
    replyTo(request("c3", REQUESTS_IN_TOTAL + 1));
    assertThat(cache.isDuplicate(request("c3", /* msgId= */ 1))).isTrue();
  }

  @Test
  void a_duplicate_whose_reply_was_evicted_gets_an_indefinite_error() {
    bytesPerReply = ReplyCache.MAX_BYTES / 2;
    replyTo(FIRST);
    Body second = replyTo(SECOND);
    replyTo(THIRD);

    assertError(replyTo(FIRST), ErrorCode.TIMEOUT);
    assertThat(replyTo(SECOND)).isEqualTo(second);
  }

  @Test
  void the_latest_reply_is_cached_however_large_it_is() {
    bytesPerReply = 2 * ReplyCache.MAX_BYTES;
    Body original = replyTo(FIRST);

    assertThat(replyTo(FIRST)).isEqualTo(original);
  }

  @Test
  void replaced_replies_and_those_of_forgotten_requests_take_no_room() {
    bytesPerReply = ReplyCache.MAX_BYTES / 2;
    Body oldest = replyTo(request("c2", /* msgId= */ 1));
    replyTo(FIRST);
    cache.reply(FIRST, new AddOk());
    cache.once(SECOND, () -> {});
    replyTo(withOtherContent(FIRST)); // forgets FIRST and SECOND
    cache.reply(SECOND, new AddOk());

    assertThat(replyTo(request("c2", /* msgId= */ 1))).isEqualTo(oldest);
  }

  @Test
  void a_restored_request_gets_its_stored_reply_or_else_an_indefinite_error() {
    cache.restore(idOf(FIRST), new AddOk());
    cache.restore(idOf(SECOND));

    assertThat(replyTo(FIRST)).isEqualTo(new AddOk());
    assertError(replyTo(SECOND), ErrorCode.TIMEOUT);
  }

  @Test
  void restoring_a_request_in_progress_completes_it() {
    cache.once(FIRST, () -> {});

    cache.restore(idOf(FIRST), new AddOk());

    assertThat(replyTo(FIRST)).isEqualTo(new AddOk());
  }

  @Test
  void a_snapshot_lists_the_completed_requests_in_order_with_or_without_a_reply() {
    replyTo(request("c2", /* msgId= */ 1));
    cache.restore(idOf(FIRST));
    replyTo(SECOND);
    cache.once(THIRD, () -> {});

    assertThat(cache.snapshot())
        .containsExactly(idOf(request("c2", /* msgId= */ 1)), idOf(FIRST), idOf(SECOND));
  }

  private static Message<Add> request(String client, long msgId) {
    return new Message<>(client, "n0", new Add(1), OptionalLong.of(msgId), OptionalLong.empty());
  }

  private static Message<Add> withOtherContent(Message<Add> request) {
    return new Message<>(request.src(), "n0", new Add(2), request.msgId(), OptionalLong.empty());
  }

  private RequestId idOf(Message<Add> request) {
    return cache.idOf(request).orElseThrow();
  }

  /** Delivers a request, and returns whether its handler ran. Every execution has another reply. */
  private boolean executes(Message<Add> request) {
    long before = executions;
    cache.once(request, () -> cache.reply(request, new ReadOk(++executions)));
    return executions > before;
  }

  private Body replyTo(Message<Add> request) {
    sent.clear();
    executes(request);
    assertThat(sent).hasSize(1);
    return sent.getFirst();
  }

  private void sendRequests(String client, int count) {
    for (int msgId = 1; msgId <= count; msgId++) {
      executes(request(client, msgId));
    }
  }

  private void failWith(RuntimeException failure) {
    Runnable handler =
        () -> {
          throw failure;
        };
    assertThatThrownBy(() -> cache.once(FIRST, handler)).isSameAs(failure);
  }
}
