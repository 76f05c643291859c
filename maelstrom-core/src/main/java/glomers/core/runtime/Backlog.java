package glomers.core.runtime;

import glomers.core.message.Body;
import glomers.core.runtime.wire.EncodedBody;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Tracks the memory of the calls that wait for a peer's reply. A request counts with the size of
 * its values as objects, because a call's callback often holds those values. That estimate is at
 * least twice the size of the request's snapshot. Not thread-safe.
 */
final class Backlog {

  /** The memory of a pending call and its timer, without the request's body. */
  private static final int CALL_BYTES = 400;

  /** A body is counted once, however many peers it has been sent to. */
  private static final class SharedBody {
    private long heapBytes;
    private int calls;
  }

  private final Map<Body, SharedBody> bodies = new IdentityHashMap<>();
  private final Map<EncodedBody, EncodedBody> snapshots = new HashMap<>();
  private final ToLongFunction<Body> heapBytesOf;
  private long heapBytes;

  Backlog(ToLongFunction<Body> heapBytesOf) {
    this.heapBytesOf = heapBytesOf;
  }

  /** Returns an equal snapshot that a waiting call already holds, or else the given snapshot. */
  EncodedBody share(EncodedBody snapshot) {
    return snapshots.getOrDefault(snapshot, snapshot);
  }

  /** Adds a call, and measures its request in the form that is transmitted. */
  void add(Body request, Body transmitted) {
    SharedBody body = bodies.computeIfAbsent(request, _ -> new SharedBody());
    if (body.calls++ == 0) {
      body.heapBytes = heapBytesOf.applyAsLong(transmitted);
      heapBytes += body.heapBytes;
      if (request instanceof EncodedBody snapshot) {
        snapshots.put(snapshot, snapshot);
      }
    }
    heapBytes += CALL_BYTES;
  }

  void remove(Body request) {
    if (--bodies.get(request).calls == 0) {
      heapBytes -= bodies.remove(request).heapBytes;
      if (request instanceof EncodedBody snapshot) {
        snapshots.remove(snapshot);
      }
    }
    heapBytes -= CALL_BYTES;
  }

  long heapBytes() {
    return heapBytes;
  }
}
