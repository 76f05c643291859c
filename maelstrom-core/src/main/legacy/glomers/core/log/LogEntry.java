package glomers.core.log;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import glomers.core.message.WireSize;
import java.util.Optional;

/**
 * An entry of a {@link Log}.
 *
 * @param epoch the term of the leader that created the entry
 * @param append the appended message; empty in the no-op entry with which a leader starts its term
 * @deprecated This is the entry type of {@link Log}. A {@link ReplicatedLog} accepts any type.
 */
@Deprecated
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@JsonPropertyOrder({"epoch", "append"})
public record LogEntry(long epoch, Optional<Append> append) {

  /** Covers the epoch, brackets and commas. */
  private static final int FRAME_BYTES = 32;

  /** Creates an entry that holds a message. */
  public static LogEntry of(long epoch, Append append) {
    return new LogEntry(epoch, Optional.of(append));
  }

  /** Creates the no-op entry with which a leader starts its term. */
  public static LogEntry epochStart(long epoch) {
    return new LogEntry(epoch, Optional.empty());
  }

  /** Returns an upper estimate of this entry's size in a message ({@link WireSize}). */
  public long wireBytes() {
    return FRAME_BYTES + append.map(Append::wireBytes).orElse(0L);
  }
}
