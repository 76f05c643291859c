package glomers.core.log;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import glomers.core.message.WireSize;
import tools.jackson.databind.JsonNode;

/**
 * A producer's request to append one message to one key's log.
 *
 * @param source the producer's name
 * @param sequence the producer's number for the request, which is the same in every retry. A
 *     producer that restarts may reuse a number for a different message
 * @param key the log to append to
 * @param message any JSON value
 * @deprecated This is the message type of {@link Log}. A {@link MessageLog} uses {@code Send}.
 */
@Deprecated
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@JsonPropertyOrder({"source", "sequence", "key", "message"})
public record Append(String source, long sequence, String key, JsonNode message) {

  /** Covers the sequence number, brackets and commas. */
  private static final int FRAME_BYTES = 32;

  /** Identifies an append across its retries. */
  public record Id(String source, long sequence) {}

  /** Returns this append's ID. */
  public Id id() {
    return new Id(source, sequence);
  }

  /** Returns an upper estimate of this append's size in a message ({@link WireSize}). */
  public long wireBytes() {
    return FRAME_BYTES + WireSize.of(source) + WireSize.of(key) + WireSize.of(message);
  }
}
