package glomers.core.runtime;

import glomers.core.message.Message;
import glomers.core.runtime.disk.Disk;
import glomers.core.runtime.wire.MessageCodec;
import java.util.random.RandomGenerator;

/**
 * The environment of a {@link NodeHost}: real under {@link StdioRuntime}, and simulated under the
 * bench. Only the host's thread calls these methods, except for {@link #isNodeThread} and {@link
 * #log}.
 */
public interface Platform {

  /** Returns the time on a monotonic clock, in nanoseconds. */
  long nanoTime();

  /** Returns the wall-clock time, in milliseconds since 1970. */
  long wallClockMillis();

  /**
   * Returns the random number generator, which must differ in every incarnation of a node.
   * Incarnation IDs depend on it alone, so all 64 bits of its state must be unpredictable or, in a
   * simulation, derived from the seed and the incarnation.
   */
  RandomGenerator random();

  /**
   * Sends a message.
   *
   * @throws java.io.UncheckedIOException if the output is closed, which ends the node
   */
  void transmit(Message<?> message);

  /**
   * Opens the node's disk, with its journal in the given folder. Messages transmitted after a
   * change to the journal must be held back until that change is durable.
   */
  default Disk disk(String folder, String file) {
    throw new UnsupportedOperationException("this platform has no disk");
  }

  /**
   * Returns the action of a timer that the running handler sets. A simulation wraps it to record
   * which handler the timer continues.
   */
  default Runnable timerAction(Runnable action) {
    return action;
  }

  /**
   * Returns a codec. Sharing the one that encodes the messages saves inspecting each record twice.
   */
  default MessageCodec codec() {
    return MessageCodec.of();
  }

  /** Returns whether the caller runs on the thread that runs the node's handlers. */
  default boolean isNodeThread() {
    return true;
  }

  /** Writes a line to the node's log. */
  void log(String line);
}
