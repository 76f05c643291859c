package glomers.core.log;

import glomers.core.message.KafkaVerbs.PollOk;
import java.util.Map;

/**
 * An append-only log whose messages consumers poll by key. All keys share one sequence of offsets,
 * so the offsets of a single key ascend with gaps.
 *
 * @param <E> the type of the entries, each of which holds at most one message
 */
public interface MessageLog<E> {

  /** Adds an entry. An implementation may require the offsets to be consecutive. */
  void append(long offset, E entry);

  /** Returns the entry at an offset that has one. */
  E get(long offset);

  /**
   * Returns the messages of each key from the given offset on and below {@code end}, as many as fit
   * into one reply. The oldest messages of all keys are chosen first, so that a busy key cannot
   * starve the others.
   */
  PollOk poll(Map<String, Long> from, long end);
}
