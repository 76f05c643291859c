package glomers.core.message;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.databind.JsonNode;

/** The message types of the {@code kafka} workload (challenge 5). */
public interface KafkaVerbs {

  /** A request from a client. */
  sealed interface Request extends glomers.core.message.Request
      permits Send, Poll, CommitOffsets, ListCommittedOffsets {}

  /** A node's reply to a client. */
  sealed interface Reply extends glomers.core.message.Reply
      permits SendOk, PollOk, CommitOffsetsOk, ListCommittedOffsetsOk {}

  /** Appends {@code msg}, any JSON value, to the log named {@code key}. */
  @JsonTypeName("send")
  record Send(
      @JsonProperty(required = true) String key, @JsonProperty(required = true) JsonNode msg)
      implements Request {

    /**
     * Keys are JSON property names in {@link Poll} and {@link PollOk}, and the parser rejects
     * longer names.
     */
    private static final int MAX_KEY_BYTES = StreamReadConstraints.DEFAULT_MAX_NAME_LEN;

    /**
     * Rejects a key that could never be polled.
     *
     * @throws IllegalArgumentException if the key is too long
     */
    public Send {
      if (key.length() > MAX_KEY_BYTES / 3 && utf8Bytes(key) > MAX_KEY_BYTES) {
        throw new IllegalArgumentException("the key is longer than " + MAX_KEY_BYTES + " bytes");
      }
      if (key.codePoints().anyMatch(c -> c >= 0xD800 && c <= 0xDFFF)) {
        throw new IllegalArgumentException("a key must not contain half of a surrogate pair");
      }
    }

    private static long utf8Bytes(String text) {
      return text.codePoints().map(c -> c < 0x80 ? 1 : c < 0x800 ? 2 : c < 0x10000 ? 3 : 4).sum();
    }
  }

  /** The offset assigned to the message in its key's log. */
  @JsonTypeName("send_ok")
  record SendOk(long offset) implements Reply {}

  /** Reads each key's log, starting at the given offset. */
  @JsonTypeName("poll")
  record Poll(
      @JsonProperty(required = true) @JsonSetter(contentNulls = Nulls.FAIL)
          Map<String, Long> offsets)
      implements Request {}

  /** The messages of each key, in ascending order of offset. */
  @JsonTypeName("poll_ok")
  record PollOk(Map<String, List<OffsetMessage>> msgs) implements Reply {}

  /** A message and its offset, encoded as {@code [offset, msg]}. */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  @JsonPropertyOrder({"offset", "msg"})
  record OffsetMessage(long offset, JsonNode msg) {}

  /** Marks each key's messages as processed, up to and including the given offset. */
  @JsonTypeName("commit_offsets")
  record CommitOffsets(
      @JsonProperty(required = true) @JsonSetter(contentNulls = Nulls.FAIL)
          Map<String, Long> offsets)
      implements Request {}

  /** The reply to {@link CommitOffsets}. */
  @JsonTypeName("commit_offsets_ok")
  record CommitOffsetsOk() implements Reply {}

  /** Reads the committed offsets of the given keys. */
  @JsonTypeName("list_committed_offsets")
  record ListCommittedOffsets(
      @JsonProperty(required = true) @JsonSetter(contentNulls = Nulls.FAIL) List<String> keys)
      implements Request {}

  /** The committed offset of each requested key. Keys without one are omitted. */
  @JsonTypeName("list_committed_offsets_ok")
  record ListCommittedOffsetsOk(Map<String, Long> offsets) implements Reply {}
}
