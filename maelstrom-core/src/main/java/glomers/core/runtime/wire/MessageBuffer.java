package glomers.core.runtime.wire;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/** Collects JSON, and stops an oversized message before it exhausts the heap. Not thread-safe. */
final class MessageBuffer extends ByteArrayOutputStream {

  private static final int MAX_RETAINED_BYTES = 1 << 21;

  private long limit = Long.MAX_VALUE;

  /** Makes a write beyond the given size throw {@link MessageEncoder.TooLarge}. */
  void limitTo(long size) {
    limit = size;
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    if (count + (long) length > limit) {
      throw new MessageEncoder.TooLarge();
    }
    if (count + length > buf.length) {
      // Powers of two keep the capacity from overshooting the limit.
      buf = Arrays.copyOf(buf, Integer.highestOneBit(count + length) << 1);
    }
    System.arraycopy(bytes, offset, buf, count, length);
    count += length;
  }

  /** Empties the buffer, and frees the memory that a long message needed. */
  byte[] drain() {
    byte[] bytes = Arrays.copyOf(buf, count);
    buf = buf.length > MAX_RETAINED_BYTES ? new byte[0] : buf;
    count = 0;
    return bytes;
  }

  /** Returns the same as {@code size}, without taking its lock. */
  int count() {
    return count;
  }

  void truncate(int size) {
    count = size;
  }
}
