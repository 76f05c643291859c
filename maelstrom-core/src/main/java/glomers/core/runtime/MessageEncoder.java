package glomers.core.runtime;

import glomers.core.message.Message;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/**
 * Gathers messages as JSON, and hands on many at a time. One generator writes them all, because a
 * new one costs as much as a short message. Not thread-safe.
 */
public final class MessageEncoder {

  private final MessageCodec codec;
  private final Consumer<byte[]> out;
  private final Buffer buffer = new Buffer();
  private JsonGenerator json;

  private static final class Buffer extends ByteArrayOutputStream {
    /** As {@code size}, without the cost of its lock. */
    int count() {
      return count;
    }

    void cutOffAt(int size) {
      count = size;
    }
  }

  /** An encoder that writes to a stream as the codec does. */
  public MessageEncoder(MessageCodec codec, OutputStream out) {
    this(codec, bytes -> write(bytes, out));
  }

  MessageEncoder(MessageCodec codec, Consumer<byte[]> out) {
    this.codec = codec;
    this.out = out;
    this.json = codec.generator(buffer);
  }

  /** Adds a message, without a line's end. One that cannot be encoded leaves nothing behind. */
  public void write(Message<?> message) {
    int before = size();
    try {
      codec.write(message, json);
    } catch (RuntimeException e) {
      json.close();
      buffer.cutOffAt(before);
      json = codec.generator(buffer);
      throw e;
    }
  }

  private static void write(byte[] bytes, OutputStream out) {
    try {
      out.write(bytes);
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void endLine() {
    json.writeRaw('\n');
  }

  /** How many bytes have gathered. */
  int size() {
    return buffer.count() + json.streamWriteOutputBuffered();
  }

  /** Hands on what has gathered. */
  public void flush() {
    json.flush();
    if (buffer.count() > 0) {
      out.accept(buffer.toByteArray());
      buffer.reset();
    }
  }
}
