package glomers.kafka.topics;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import glomers.core.message.HeapSize;
import glomers.core.message.WireSize;
import glomers.core.node.RequestId;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The content of a log entry. */
public sealed interface Command {

  /** Covers what surrounds a command's strings and values in a message: numbers and punctuation. */
  int FRAME_BYTES = 80;

  /** A command that a client has requested and waits for. */
  sealed interface FromClient extends Command {

    /** Returns the request's ID, which is the same in every retry. */
    RequestId id();

    @JsonValue
    @Override
    default JsonNode toJson() {
      return CommandFormat.write(this);
    }

    /** Parses the result of {@link #toJson}. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static FromClient fromJson(JsonNode json) {
      return (FromClient) CommandFormat.read(json);
    }
  }

  /** Appends a message to a key's log. */
  record Publish(RequestId id, String key, JsonNode message) implements FromClient {}

  /** Records how far a consumer has read each key. */
  record CommitOffsets(RequestId id, Map<String, Long> offsets) implements FromClient {}

  /** Lets an incarnation of a Raft node without a disk count towards a quorum. */
  record AdmitVoter(String voter, boolean isFounding) implements Command {

    /** Returns an admission that takes effect when it is committed. */
    public static AdmitVoter joining(String voter) {
      return new AdmitVoter(voter, false);
    }

    /** Returns an admission that takes effect as soon as it is in the log. */
    public static AdmitVoter founding(String voter) {
      return new AdmitVoter(voter, true);
    }
  }

  /** Does nothing. A Raft leader appends one at the start of its term. */
  record NoOp() implements Command {}

  /** Returns the form in which the command is sent and stored. */
  @JsonValue
  default JsonNode toJson() {
    return CommandFormat.write(this);
  }

  /** Parses the result of {@link #toJson}. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static Command fromJson(JsonNode json) {
    return CommandFormat.read(json);
  }

  /** Returns an upper estimate of the command's size in a message. */
  default long wireBytes() {
    return this instanceof Publish(RequestId id, String key, JsonNode message)
        ? FRAME_BYTES + WireSize.of(id.client()) + WireSize.of(key) + WireSize.of(message)
        : FRAME_BYTES + WireSize.of(toJson());
  }

  /** Returns an upper estimate of the command's size in memory. */
  default long heapBytes() {
    return this instanceof Publish(RequestId id, String key, JsonNode message)
        ? HeapSize.CONTAINER_BYTES
            + HeapSize.of(id.client())
            + HeapSize.of(key)
            + HeapSize.of(message)
        : HeapSize.of(toJson());
  }
}
