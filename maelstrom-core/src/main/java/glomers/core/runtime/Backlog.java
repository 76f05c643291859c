package glomers.core.runtime;

import glomers.core.message.Body;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Tracks the memory of the calls that wait for a peer's reply. Not thread-safe. */
final class Backlog {

  /** The memory of a pending call and its timer, without the request's body. */
  private static final int CALL_BYTES = 400;

  /** A body is counted once, however many peers it has been sent to. */
  private static final class SharedBody {
    private long heapBytes;
    private int calls;
  }

  private final Map<Body, SharedBody> bodies = new IdentityHashMap<>();
  private final ToLongFunction<Body> heapBytesOf;
  private long heapBytes;

  Backlog(ToLongFunction<Body> heapBytesOf) {
    this.heapBytesOf = heapBytesOf;
  }

  /** Adds a call, and measures its request in the form that is transmitted. */
  void add(Body request, Body transmitted) {
    SharedBody body = bodies.computeIfAbsent(request, _ -> new SharedBody());
    if (body.calls++ == 0) {
      body.heapBytes = heapBytesOf.applyAsLong(transmitted);
      heapBytes += body.heapBytes;
    }
    heapBytes += CALL_BYTES;
  }

  void remove(Body request) {
    if (--bodies.get(request).calls == 0) {
      heapBytes -= bodies.remove(request).heapBytes;
    }
    heapBytes -= CALL_BYTES;
  }

  long heapBytes() {
    return heapBytes;
  }
}
