package glomers.core.message;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import tools.jackson.databind.JsonNode;

/**
 * Message size limits, and estimates of the serialized size of values.
 *
 * <p>A node reads lines of at most {@link #MAX_LINE_BYTES}, and the runtime rejects requests larger
 * than {@link #MAX_REQUEST_BYTES}. Any accepted request therefore fits in a message to a peer,
 * together with up to {@link #MAX_MESSAGE_BYTES} of other data. Nodes do not need to check this.
 *
 * <p>A node that batches values should keep each message below about {@link #MAX_MESSAGE_BYTES},
 * with the help of {@link #fitting}. {@link glomers.core.node.Options#maxMessageBytes} makes that
 * size an option.
 */
public final class WireSize {

  /** The maximum length of an input line. */
  public static final int MAX_LINE_BYTES = 16 << 20;

  /**
   * The maximum size of a client request. The size is the length of the line as a node would
   * serialize it, plus {@link #TOKEN_BYTES} for each JSON token.
   */
  public static final int MAX_REQUEST_BYTES = 9 << 20;

  /**
   * The average allowance per request token for metadata that nodes add. For example, a node adds a
   * timestamp and the writer's name to the five tokens of {@code ["w",1,2]}.
   */
  public static final int TOKEN_BYTES = 20;

  /** The size at which a node should stop adding entries to a batched peer message. */
  public static final long MAX_MESSAGE_BYTES = 1 << 20;

  /** The assumed throughput of a busy machine, including serialization, transfer and parsing. */
  private static final int BYTES_PER_MILLISECOND = 4 << 10;

  /** The allowance for quotation marks and a comma or colon. */
  private static final int PUNCTUATION_BYTES = 4;

  /** An upper bound on the length of a typical number, boolean or null. */
  private static final int SHORT_VALUE_BYTES = 24;

  /** The maximum UTF-8 length of a non-ASCII {@code char}. */
  private static final int BYTES_PER_WIDE_CHARACTER = 3;

  private static final int BYTES_PER_QUOTED_CHARACTER = 2;

  /**
   * The length of a Unicode escape: a backslash, the letter u and four digits. Control characters
   * and unpaired surrogates are written this way.
   */
  private static final int BYTES_PER_ESCAPED_CHARACTER = 6;

  private WireSize() {}

  /**
   * Estimates the extra delivery time of a message of the given size. Add it to retry timeouts,
   * because retrying a large message too early overloads the receiver with duplicates.
   */
  public static Duration travelTime(long bytes) {
    return Duration.ofMillis(bytes / BYTES_PER_MILLISECOND);
  }

  /**
   * Returns the longest prefix of {@code all} that fits in a message. The first element is always
   * included, even if it exceeds the limit.
   *
   * @param maxBytes the maximum total size of the elements
   * @param bytesOf computes the serialized size of an element
   */
  public static <T> List<T> fitting(
      Iterable<? extends T> all, long maxBytes, ToLongFunction<? super T> bytesOf) {
    List<T> fitting = new ArrayList<>();
    long bytes = 0;
    for (T each : all) {
      bytes += bytesOf.applyAsLong(each);
      if (bytes > maxBytes && !fitting.isEmpty()) {
        break;
      }
      fitting.add(each);
    }
    return fitting;
  }

  /**
   * Returns an upper bound on the size of a value as JSON, including a trailing comma. The bound is
   * tight for ASCII strings. Each non-ASCII character counts as three bytes, and each surrogate as
   * six.
   */
  public static long of(JsonNode value) {
    long bytes = PUNCTUATION_BYTES;
    if (value.isString()) {
      bytes += of(value.stringValue());
    } else if (value.isObject()) {
      for (Map.Entry<String, JsonNode> property : value.properties()) {
        bytes += of(property.getKey()) + of(property.getValue());
      }
    } else if (value.isArray()) {
      for (JsonNode element : value) {
        bytes += of(element);
      }
    } else if (value.isBigInteger() || value.isBigDecimal()) {
      bytes += value.asString().length();
    } else {
      bytes += SHORT_VALUE_BYTES;
    }
    return bytes;
  }

  /** Returns an upper bound on the size of a string as JSON, including a trailing comma. */
  public static long of(String text) {
    long bytes = PUNCTUATION_BYTES;
    for (int i = 0; i < text.length(); i++) {
      bytes += of(text.charAt(i));
    }
    return bytes;
  }

  private static int of(char character) {
    if (character < ' ') {
      return BYTES_PER_ESCAPED_CHARACTER;
    }
    if (character < 0x80) {
      return character == '"' || character == '\\' ? BYTES_PER_QUOTED_CHARACTER : 1;
    }
    return Character.isSurrogate(character)
        ? BYTES_PER_ESCAPED_CHARACTER
        : BYTES_PER_WIDE_CHARACTER;
  }
}
