package glomers.core.runtime.wire;

import glomers.core.message.Message;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/**
 * Encodes messages into a buffer and writes them out in batches. It reuses one generator, because
 * creating a generator costs as much as encoding a short message. Not thread-safe.
 */
public final class MessageEncoder {

  /** A longer message could exhaust the default heap while it is being encoded. */
  public static final int MAX_MESSAGE_BYTES = 31 << 20;

  /** Thrown for a message that exceeds {@link #MAX_MESSAGE_BYTES}. */
  public static final class TooLarge extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TooLarge() {
      super("the message exceeds the limit of " + MAX_MESSAGE_BYTES + " bytes");
    }
  }

  private final JsonMessageCodec codec;
  private final Consumer<byte[]> out;
  private final MessageBuffer buffer = new MessageBuffer();
  private JsonGenerator json;

  MessageEncoder(JsonMessageCodec codec, Consumer<byte[]> out) {
    this.codec = codec;
    this.out = out;
    this.json = codec.bodies.generator(buffer);
  }

  /** Buffers a message without a line feed. If encoding fails, the buffer is left unchanged. */
  public void write(Message<?> message) {
    int before = size();
    buffer.limitTo((long) before + MAX_MESSAGE_BYTES);
    try {
      codec.write(message, json);
    } catch (RuntimeException e) {
      buffer.limitTo(Long.MAX_VALUE);
      json.close();
      buffer.truncate(before);
      json = codec.bodies.generator(buffer);
      throw e;
    }
    buffer.limitTo(Long.MAX_VALUE);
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
