package glomers.core.runtime.wire;

import glomers.core.message.Message;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/**
 * Encodes messages into a buffer and writes them out in batches. It reuses one generator, because
 * creating a generator costs as much as encoding a short message. Not thread-safe.
 */
public final class MessageEncoder {

  /** A longer message could exhaust the default heap while it is being encoded. */
  public static final int MAX_MESSAGE_BYTES = 31 << 20;

  private static final int MAX_RETAINED_BYTES = 1 << 21;

  /** Thrown for a message that exceeds {@link #MAX_MESSAGE_BYTES}. */
  public static final class TooLarge extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TooLarge() {
      super("the message exceeds the limit of " + MAX_MESSAGE_BYTES + " bytes");
    }
  }

  private final JsonMessageCodec codec;
  private final Consumer<byte[]> out;
  private final Buffer buffer = new Buffer();
  private JsonGenerator json;

  private static final class Buffer extends ByteArrayOutputStream {
    private long limit = Long.MAX_VALUE;

    @Override
    public void write(byte[] bytes, int offset, int length) {
      if (count + (long) length > limit) {
        throw new TooLarge();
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

  MessageEncoder(JsonMessageCodec codec, Consumer<byte[]> out) {
    this.codec = codec;
    this.out = out;
    this.json = codec.bodies.generator(buffer);
  }

  /** Buffers a message without a line feed. If encoding fails, the buffer is left unchanged. */
  public void write(Message<?> message) {
    int before = size();
    buffer.limit = (long) before + MAX_MESSAGE_BYTES;
    try {
      codec.write(message, json);
    } catch (RuntimeException e) {
      buffer.limit = Long.MAX_VALUE;
      json.close();
      buffer.truncate(before);
      json = codec.bodies.generator(buffer);
      throw e;
    }
    buffer.limit = Long.MAX_VALUE;
  }

  /** Appends a line feed. */
  public void endLine() {
    json.writeRaw('\n');
  }

  /** Returns the number of buffered bytes. */
  public int size() {
    return buffer.count() + json.streamWriteOutputBuffered();
  }

  /** Writes out the buffered messages. */
  public void flush() {
    json.flush();
    if (buffer.count() > 0) {
      out.accept(buffer.drain());
    }
  }
}
