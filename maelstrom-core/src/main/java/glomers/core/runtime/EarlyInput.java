package glomers.core.runtime;

import glomers.core.message.Body;
import glomers.core.message.HeapSize;
import glomers.core.message.Message;
import glomers.core.message.WireSize;
import glomers.core.runtime.wire.BodyFormat;
import glomers.core.runtime.wire.BodyMeter;
import glomers.core.runtime.wire.Inbound;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * The work for the lines that arrive before {@code init}, in order. Once the queue is full, it
 * drops further lines, as a network may. Not thread-safe.
 */
final class EarlyInput {

  /** A quarter of the default heap. */
  private static final int MAX_MIB = 64;

  /** The memory of a queued line, without its strings and its body. */
  private static final int LINE_BYTES = 200;

  private final Queue<Runnable> work = new ArrayDeque<>();
  private final NodeLog log;
  private long heapBytes;

  EarlyInput(NodeLog log) {
    this.log = log;
  }

  /** Queues a message for its handler, and returns false if there is no room. */
  boolean offer(
      Inbound.Delivered delivered, BodyFormat bodies, Consumer<Inbound.Delivered> handler) {
    Message<?> message = delivered.message();
    // A line shares its array with other input, which the queue must not keep alive.
    Optional<byte[]> line =
        delivered
            .line()
            .map(slice -> Arrays.copyOfRange(slice.array(), slice.position(), slice.limit()));
    long bodyBytes =
        line.map(json -> json.length + BodyMeter.measure(json).heapBytes())
            .orElseGet(() -> heapBytesOf(message.body(), bodies));
    var copy = new Inbound.Delivered(message, line.map(ByteBuffer::wrap));
    return offer(
        bodyBytes + HeapSize.of(message.src()) + HeapSize.of(message.dest()),
        () -> handler.accept(copy));
  }

  /** Measures a body by encoding it, which runs the program's accessors outside of any handler. */
  private static long heapBytesOf(Body body, BodyFormat bodies) {
    try {
      return BodyMeter.measure(body, bodies).heapBytes();
    } catch (RuntimeException _) {
      return WireSize.MAX_REQUEST_BYTES; // the handler may never call the accessor that failed
    }
  }

  /** Queues the error reply to a line, if there is room. */
  void offer(Inbound.Rejected line, Runnable reply) {
    offer(HeapSize.of(line.src() + line.dest() + line.type() + line.error().text()), reply);
  }

  private boolean offer(long contentBytes, Runnable action) {
    if (isFull()) {
      return false;
    }
    work.add(action);
    heapBytes += LINE_BYTES + contentBytes;
    if (isFull()) {
      log.tooMuchInputBeforeInit(MAX_MIB);
    }
    return true;
  }

  private boolean isFull() {
    return heapBytes >= (long) MAX_MIB << 20;
  }

  /** Runs and removes the queued work. */
  void runAll() {
    while (!work.isEmpty()) {
      work.remove().run();
    }
  }
}
