package glomers.core.node;

import glomers.core.json.LossLog;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.KeyValueVerbs.CompareAndSet;
import glomers.core.message.KeyValueVerbs.CompareAndSetOk;
import glomers.core.message.KeyValueVerbs.Read;
import glomers.core.message.KeyValueVerbs.ReadOk;
import glomers.core.message.KeyValueVerbs.Write;
import glomers.core.message.KeyValueVerbs.WriteOk;
import glomers.core.message.Reply;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;

/**
 * A client for one of Maelstrom's key-value services.
 *
 * <p>Reads are retried until they succeed or time out. Updates are sent only <em>once</em>: the
 * services do not deduplicate requests, so a retry could apply an update again and overwrite
 * another client's change. If no reply arrives, the outcome is {@link Outcome.Unknown}: the update
 * may have taken effect, or may take effect later.
 *
 * <p>To find out whether an update was applied, make every written value unique, and read the key
 * afterwards. Finding your value proves that the update was applied. Finding another value proves
 * nothing, because the update may have been overwritten, or may still be on its way.
 *
 * <p>An update throws {@link IllegalArgumentException} if Jackson can access none of the fields of
 * a class in the value. If it can access only some, the client logs the loss once.
 *
 * <p>This class is not thread-safe; use it only from the node's thread.
 *
 * @param <V> the value type, which Jackson must be able to read and write
 */
public final class KeyValueStore<V> {

  /** The linearizable store: each operation takes effect between its request and its reply. */
  public static final String LINEARIZABLE = "lin-kv";

  /**
   * The sequentially consistent store: all operations form one total order that preserves each
   * client's own order, but reads may be stale.
   */
  public static final String SEQUENTIAL = "seq-kv";

  /** The last-write-wins store: its clocks disagree, so acknowledged writes may be lost. */
  public static final String LAST_WRITE_WINS = "lww-kv";

  private final Context context;
  private final String service;
  private final Class<V> valueType;
  private final Duration timeout;
  private final RetryPolicy readPolicy;
  private final LossLog losses;

  /**
   * Creates a client with a timeout of one second. Reads are retried with exponential backoff,
   * starting at up to 100 ms.
   *
   * @param service {@link #LINEARIZABLE}, {@link #SEQUENTIAL} or {@link #LAST_WRITE_WINS}
   */
  public KeyValueStore(Context context, String service, Class<V> valueType) {
    this(context, service, valueType, Duration.ofSeconds(1));
  }

  /** Creates a client that reports an operation's outcome as unknown after the given timeout. */
  public KeyValueStore(Context context, String service, Class<V> valueType, Duration timeout) {
    this.context = context;
    this.service = service;
    this.valueType = valueType;
    this.timeout = timeout;
    this.readPolicy =
        new RetryPolicy(
            timeout.dividedBy(10).plusNanos(1), timeout.dividedBy(2).plusNanos(1), timeout);
    this.losses = LossLog.ofValuesIn(service, context::log);
  }

  /** The outcome of an operation. */
  public sealed interface Outcome<T> {

    /** The service replied with a definite result. */
    record Known<T>(T value) implements Outcome<T> {}

    /**
     * The operation timed out or failed with an unexpected error, so it may have taken effect.
     *
     * @param error the timeout or the service's error
     */
    record Unknown<T>(ErrorReply error) implements Outcome<T> {}
  }

  /**
   * Reads a key's value. The result is empty if the key does not exist. If the value is not of this
   * store's type, the node fails as if {@code onOutcome} had thrown an exception.
   */
  public void read(String key, Consumer<Outcome<Optional<V>>> onOutcome) {
    context.call(
        service,
        new Read(StringNode.valueOf(key)),
        ReadOk.class,
        readPolicy,
        result ->
            onOutcome.accept(
                outcome(
                    result, Optional.empty(), reply -> Optional.of(fromJson(key, reply.value())))));
  }

  /** Sets a key unconditionally. */
  public void write(String key, V value, Consumer<Outcome<Boolean>> onOutcome) {
    writeJson(key, toJson(value), onOutcome);
  }

  private void writeJson(String key, JsonNode value, Consumer<Outcome<Boolean>> onOutcome) {
    context.call(
        service,
        new Write(StringNode.valueOf(key), value),
        WriteOk.class,
        RetryPolicy.once(timeout),
        result -> onOutcome.accept(outcome(result, false, _ -> true)));
  }

  /**
   * Sets a key if its current value is the expected one. The outcome {@code Known(false)} means
   * that the value differed and the key is unchanged.
   *
   * <p>The service compares JSON, in which a set is an array. A {@code Set} from {@link #read}
   * keeps its stored order, so it matches. A value whose constructor reorders the set, as {@code
   * Set.copyOf} does, may never match: copy the set into a {@code LinkedHashSet} instead.
   *
   * <p>The {@link #LAST_WRITE_WINS} store cannot create a key by compare-and-set. If it reports
   * that a key to be created is missing, this method falls back to a plain write. If two nodes do
   * that concurrently, the last write wins, as with any update to that store.
   *
   * @param expected the expected value, or empty to create a key that must not exist yet
   */
  public void compareAndSet(
      String key, Optional<V> expected, V value, Consumer<Outcome<Boolean>> onOutcome) {
    JsonNode from = expected.map(this::toJson).orElse(NullNode.getInstance());
    // The caller may change its own tree before the fallback writes it.
    JsonNode to =
        value instanceof JsonNode json && expected.isEmpty() ? json.deepCopy() : toJson(value);
    context.call(
        service,
        new CompareAndSet(StringNode.valueOf(key), from, to, expected.isEmpty()),
        CompareAndSetOk.class,
        RetryPolicy.once(timeout),
        result -> {
          if (expected.isEmpty()
              && result instanceof CallResult.Failed<?>(ErrorReply error)
              && error.is(ErrorCode.KEY_DOES_NOT_EXIST)) {
            writeJson(key, to, onOutcome);
          } else {
            onOutcome.accept(outcome(result, false, _ -> true));
          }
        });
  }

  private V fromJson(String key, JsonNode json) {
    try {
      V value = StoredValues.fromJson(json, valueType);
      if (value == null) {
        throw new IllegalStateException(unreadable(key, "the value is " + json));
      }
      return value;
    } catch (JacksonException e) {
      throw new IllegalStateException(unreadable(key, e.getOriginalMessage()), e);
    }
  }

  private String unreadable(String key, String reason) {
    return "cannot read the key '"
        + key
        + "' of "
        + service
        + " as "
        + valueType.getSimpleName()
        + ". Write and read a key with the same type. Cause: "
        + reason;
  }

  private JsonNode toJson(V value) {
    // Converting a tree could normalize its numbers, and it would no longer equal the stored value.
    if (value instanceof JsonNode json) {
      return json;
    }
    try {
      return StoredValues.toJson(value, losses);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "cannot store this value in " + service + ": " + e.getOriginalMessage(), e);
    }
  }

  private static <T extends Reply, U> Outcome<U> outcome(
      CallResult<T> result, U valueIfRejected, Function<T, U> valueOf) {
    return switch (result) {
      case CallResult.Answered<T>(T reply) -> new Outcome.Known<>(valueOf.apply(reply));
      case CallResult.Failed<T>(ErrorReply error) ->
          error.is(ErrorCode.KEY_DOES_NOT_EXIST) || error.is(ErrorCode.PRECONDITION_FAILED)
              ? new Outcome.Known<>(valueIfRejected)
              : new Outcome.Unknown<>(error);
    };
  }
}
