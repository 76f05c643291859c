package glomers.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.KeyValueVerbs.CompareAndSet;
import glomers.core.message.KeyValueVerbs.CompareAndSetOk;
import glomers.core.message.KeyValueVerbs.Read;
import glomers.core.message.KeyValueVerbs.ReadOk;
import glomers.core.message.KeyValueVerbs.Write;
import glomers.core.message.KeyValueVerbs.WriteOk;
import glomers.core.node.KeyValueStore.Outcome;
import glomers.core.node.KeyValueStore.Outcome.Known;
import glomers.core.node.KeyValueStore.Outcome.Unknown;
import glomers.core.testing.ForwardingContext;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;

final class KeyValueStoreTest {

  private static final JsonNode KEY = StringNode.valueOf("sum");

  /** A fake network that records one call, and lets the test supply the reply. */
  private static final class OneCall extends ForwardingContext {
    private Body request;
    private RetryPolicy policy;
    private Consumer<CallResult<Body>> onResult;

    OneCall() {
      super(null);
    }

    @Override
    @SuppressWarnings("unchecked") // tests reply with the requested type
    public <T extends Body> void call(
        String dest,
        Body body,
        Class<T> replyType,
        RetryPolicy retryPolicy,
        Consumer<CallResult<T>> whenDone) {
      assertThat(dest).isEqualTo(KeyValueStore.SEQUENTIAL);
      request = body;
      policy = retryPolicy;
      onResult = result -> whenDone.accept((CallResult<T>) result);
    }

    void answer(Body reply) {
      onResult.accept(
          reply instanceof ErrorReply error
              ? new CallResult.Failed<>(error)
              : new CallResult.Answered<>(reply));
    }

    boolean isAskedAgain() {
      return policy.giveUpAfter().toNanos() > policy.waitNanos(0, RandomGenerator.getDefault());
    }
  }

  private final OneCall network = new OneCall();
  private final KeyValueStore<Long> store =
      new KeyValueStore<>(network, KeyValueStore.SEQUENTIAL, Long.class, Duration.ofSeconds(1));
  private Outcome<?> outcome;

  @Test
  void a_read_is_retried_and_returns_the_value() {
    store.read("sum", result -> outcome = result);
    assertThat(network.request).isEqualTo(new Read(KEY));
    assertThat(network.isAskedAgain()).isTrue();
    network.answer(new ReadOk(LongNode.valueOf(7)));
    assertThat(outcome).isEqualTo(new Known<>(Optional.of(7L)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"text\"", "[1]", "{\"sum\":1}", "null"})
  void a_value_of_another_type_fails_with_its_key_its_service_and_the_expected_type(String json) {
    store.read("sum", result -> outcome = result);

    assertThatThrownBy(() -> network.answer(new ReadOk(JsonMapper.shared().readTree(json))))
        .hasMessageStartingWith("cannot read the key 'sum' of seq-kv as Long.")
        .hasMessageNotContaining("\n");
    assertThat(outcome).isNull();
  }

  @Test
  void the_write_that_creates_a_key_has_the_value_that_the_compare_and_set_was_given() {
    ArrayNode value = JsonMapper.shared().createArrayNode().add(1);
    new KeyValueStore<>(network, KeyValueStore.SEQUENTIAL, JsonNode.class)
        .compareAndSet("sum", Optional.empty(), value, _ -> {});

    value.removeAll();
    network.answer(new ErrorReply(ErrorCode.KEY_DOES_NOT_EXIST, "not found"));

    assertThat(network.request).isEqualTo(new Write(KEY, JsonMapper.shared().readTree("[1]")));
  }

  record Sets(
      Set<String> names,
      HashSet<Long> numbers,
      Set<DayOfWeek> days,
      Map<String, List<Set<Integer>>> nested) {}

  @Test
  void a_compare_and_set_expects_the_sets_that_were_read_in_their_stored_order() {
    JsonNode stored =
        JsonMapper.shared()
            .readTree(
                """
                {"names": ["c", "a", "b"], "numbers": [3, 1, 2], "days": ["FRIDAY", "MONDAY"],
                 "nested": {"k": [[2, 1]]}}
                """);
    var sets = new KeyValueStore<>(network, KeyValueStore.SEQUENTIAL, Sets.class);

    sets.read(
        "sum",
        read -> {
          Optional<Sets> old = ((Known<Optional<Sets>>) read).value();
          sets.compareAndSet("sum", old, old.orElseThrow(), _ -> {});
        });
    network.answer(new ReadOk(stored));

    assertThat(((CompareAndSet) network.request).from()).hasToString(stored.toString());
  }

  @Test
  void a_missing_key_gives_an_empty_value() {
    store.read("sum", result -> outcome = result);
    network.answer(new ErrorReply(ErrorCode.KEY_DOES_NOT_EXIST, "not found"));
    assertThat(outcome).isEqualTo(new Known<>(Optional.empty()));
  }

  @Test
  void a_write_is_not_retried_because_a_retry_could_overwrite_a_later_write() {
    store.write("sum", 7L, result -> outcome = result);
    assertThat(network.request).isEqualTo(new Write(KEY, LongNode.valueOf(7)));
    assertThat(network.isAskedAgain()).isFalse();
    network.answer(new WriteOk());
    assertThat(outcome).isEqualTo(new Known<>(true));
  }

  @Test
  void a_compare_and_set_is_not_retried_and_reports_whether_it_succeeded() {
    store.compareAndSet("sum", Optional.of(7L), 8L, result -> outcome = result);
    assertThat(network.request)
        .isEqualTo(new CompareAndSet(KEY, LongNode.valueOf(7), LongNode.valueOf(8), false));
    assertThat(network.isAskedAgain()).isFalse();
    network.answer(new CompareAndSetOk());
    assertThat(outcome).isEqualTo(new Known<>(true));

    store.compareAndSet("sum", Optional.of(7L), 8L, result -> outcome = result);
    network.answer(new ErrorReply(ErrorCode.PRECONDITION_FAILED, "it is 9"));
    assertThat(outcome).isEqualTo(new Known<>(false));

    store.compareAndSet("sum", Optional.of(7L), 8L, result -> outcome = result);
    network.answer(new ErrorReply(ErrorCode.KEY_DOES_NOT_EXIST, "not found"));
    assertThat(outcome).isEqualTo(new Known<>(false));
  }

  @Test
  void a_compare_and_set_that_expects_no_value_creates_the_key() {
    store.compareAndSet("sum", Optional.empty(), 1L, result -> outcome = result);
    assertThat(network.request)
        .isEqualTo(new CompareAndSet(KEY, NullNode.getInstance(), LongNode.valueOf(1), true));
    network.answer(new ErrorReply(ErrorCode.PRECONDITION_FAILED, "it is 9"));
    assertThat(outcome).isEqualTo(new Known<>(false));
  }

  @Test
  void a_write_creates_the_key_if_the_service_cannot_create_it_by_compare_and_set() {
    store.compareAndSet("sum", Optional.empty(), 1L, result -> outcome = result);
    network.answer(new ErrorReply(ErrorCode.KEY_DOES_NOT_EXIST, "not found"));
    assertThat(outcome).isNull();
    assertThat(network.request).isEqualTo(new Write(KEY, LongNode.valueOf(1)));
    network.answer(new WriteOk());
    assertThat(outcome).isEqualTo(new Known<>(true));
  }

  @ParameterizedTest
  @EnumSource(names = {"TIMEOUT", "CRASH", "TEMPORARILY_UNAVAILABLE"})
  void a_timeout_or_an_unexpected_error_gives_an_unknown_outcome(ErrorCode code) {
    ErrorReply error = new ErrorReply(code, "no");
    store.read("sum", result -> outcome = result);
    network.answer(error);
    assertThat(outcome).isEqualTo(new Unknown<>(error));
    store.write("sum", 1L, result -> outcome = result);
    network.answer(error);
    assertThat(outcome).isEqualTo(new Unknown<>(error));
    store.compareAndSet("sum", Optional.of(0L), 1L, result -> outcome = result);
    network.answer(error);
    assertThat(outcome).isEqualTo(new Unknown<>(error));
  }

  @ParameterizedTest
  @EnumSource(names = {"TIMEOUT", "CRASH"})
  void a_compare_and_set_that_may_have_created_the_key_does_not_write_it_again(ErrorCode code) {
    ErrorReply error = new ErrorReply(code, "no");
    store.compareAndSet("sum", Optional.empty(), 1L, result -> outcome = result);
    network.answer(error);

    assertThat(outcome).isEqualTo(new Unknown<>(error));
    assertThat(network.request).isInstanceOf(CompareAndSet.class);
  }

  @Test
  void a_compare_and_set_that_expects_a_value_never_creates_the_key() {
    store.compareAndSet("sum", Optional.of(7L), 8L, result -> outcome = result);
    network.answer(new ErrorReply(ErrorCode.KEY_DOES_NOT_EXIST, "not found"));

    assertThat(outcome).isEqualTo(new Known<>(false));
    assertThat(network.request).isInstanceOf(CompareAndSet.class);
  }

  @Test
  void a_compare_and_set_that_has_created_the_key_does_not_write_it_again() {
    store.compareAndSet("sum", Optional.empty(), 1L, result -> outcome = result);
    network.answer(new CompareAndSetOk());

    assertThat(outcome).isEqualTo(new Known<>(true));
  }

  @Test
  void a_json_value_is_sent_unchanged() {
    JsonNode value = DecimalNode.valueOf(new BigDecimal("1.10"));

    new KeyValueStore<>(network, KeyValueStore.SEQUENTIAL, JsonNode.class, Duration.ofSeconds(1))
        .write("sum", value, _ -> {});

    assertThat(((Write) network.request).value()).isSameAs(value);
  }
}
