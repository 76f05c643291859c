package glomers.core.runtime;

import glomers.core.message.Message;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The requests whose first handler has returned. Any later handler may reply to one of them, so the
 * runtime must know whether that reply would be the second. Most requests are answered at once, and
 * leave only a hash, which the garbage collector need not copy. Not thread-safe.
 */
final class RecentRequests {
  /** At the course's highest rate, a request is remembered for longer than its client waits. */
  private static final int CAPACITY = 8_192;

  /** Oldest first. */
  private final SequencedMap<OpenRequest, OpenRequest> unanswered = new LinkedHashMap<>();

  /** A ring buffer, which grows up to the capacity. */
  private long[] answeredHashes = new long[16];

  private int answeredCount;
  private int nextIndex;

  /** Returns the equal request that still waits for a reply, or else the given request. */
  OpenRequest unansweredOr(OpenRequest request) {
    return unanswered.isEmpty() ? request : unanswered.getOrDefault(request, request);
  }

  /**
   * Returns the record of a request that is unanswered or is the current one, or else null.
   *
   * @param current the request that the running code works for, or null
   */
  OpenRequest find(Message<?> request, OpenRequest current) {
    return current != null && current.matches(request)
        ? unansweredOr(current)
        : unanswered.get(new OpenRequest(request));
  }

  void addUnanswered(OpenRequest request) {
    unanswered.put(request, request);
    if (unanswered.size() > CAPACITY) {
      unanswered.pollFirstEntry();
    }
  }

  void addAnswered(OpenRequest request) {
    if (!unanswered.isEmpty()) {
      unanswered.remove(request);
    }
    if (nextIndex == answeredHashes.length) {
      answeredHashes = Arrays.copyOf(answeredHashes, 2 * nextIndex);
    }
    answeredHashes[nextIndex] = request.longHash();
    answeredCount = Math.max(answeredCount, nextIndex + 1);
    nextIndex = (nextIndex + 1) % CAPACITY;
  }

  boolean wasAnswered(Message<?> request) {
    long hash = new OpenRequest(request).longHash();
    for (int i = 0; i < answeredCount; i++) {
      if (answeredHashes[i] == hash) {
        return true;
      }
    }
    return false;
  }
}
