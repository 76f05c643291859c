package glomers.core.runtime;

import glomers.core.message.WireSize;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.LineReader;
import glomers.core.runtime.wire.MessageCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Reads and decodes STDIN on a virtual thread, which takes about half of the work off the event
 * loop. The loop takes the messages from a bounded queue.
 */
final class StdinReader {

  /**
   * The capacity of the queue, which is enough to keep both threads busy. A longer queue would slow
   * down garbage collection, because each collection copies the queued messages.
   */
  private static final int MAX_QUEUED_BYTES = 1 << 17;

  /** Lines that were read together, and the bytes that they count against the queue's capacity. */
  private record Batch(List<Inbound> lines, int bytes) {}

  /** Marks the end of the input. */
  private static final Batch END = new Batch(List.of(), 0);

  private final InputStream in;
  private final MessageCodec codec;
  private final Consumer<Throwable> onFailure;
  private final BlockingQueue<Batch> queue = new LinkedBlockingQueue<>();
  private final Semaphore freeBytes = new Semaphore(MAX_QUEUED_BYTES);
  private boolean hasEnded;

  StdinReader(InputStream in, MessageCodec codec, Consumer<Throwable> onFailure) {
    this.in = in;
    this.codec = codec;
    this.onFailure = onFailure;
  }

  void start() {
    Thread.ofVirtual().name("stdin").start(this::read);
  }

  private void read() {
    try {
      var reader = new LineReader(in, WireSize.MAX_LINE_BYTES + 1); // detects an over-long line
      for (byte[] lines = reader.nextLines(); lines != null; lines = reader.nextLines()) {
        var batch = new Batch(codec.decodeLines(lines), Math.min(lines.length, MAX_QUEUED_BYTES));
        freeBytes.acquireUninterruptibly(batch.bytes);
        queue.add(batch);
      }
      end();
    } catch (IOException e) {
      onFailure.accept(new UncheckedIOException("cannot read STDIN: " + e.getMessage(), e));
    } catch (RuntimeException | Error e) {
      onFailure.accept(e);
    }
  }

  /** Ends the input after the lines that are already queued. Any thread may call this method. */
  void end() {
    queue.add(END);
  }

  /** Waits up to the given time for input, and passes all queued lines to the receiver. */
  void drain(long waitNanos, Consumer<Inbound> receiver) throws InterruptedException {
    Batch first = queue.poll(waitNanos, TimeUnit.NANOSECONDS);
    if (first == null) {
      return;
    }
    List<Batch> batches = new ArrayList<>(List.of(first));
    queue.drainTo(batches);
    for (Batch batch : batches) {
      if (batch == END) {
        hasEnded = true;
        return;
      }
      freeBytes.release(batch.bytes);
      batch.lines.forEach(receiver);
    }
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  /** Returns whether {@link #drain} has reached the end of the input. */
  boolean hasEnded() {
    return hasEnded;
  }
}
