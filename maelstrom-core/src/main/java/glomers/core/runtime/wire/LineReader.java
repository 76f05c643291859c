package glomers.core.runtime.wire;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** Splits a byte stream into lines. Not thread-safe. */
public final class LineReader {

  private static final int CHUNK_BYTES = 1 << 16;

  private final InputStream in;
  private final int maxLineBytes;
  private final byte[] chunk = new byte[CHUNK_BYTES];
  private ByteArrayOutputStream lines = new ByteArrayOutputStream();

  // The part of the chunk that has not been returned yet.
  private int from;
  private int to;

  /**
   * Creates a reader.
   *
   * @param maxLineBytes the length at which a line is truncated, to bound memory; at least two
   *     chunks
   */
  public LineReader(InputStream in, int maxLineBytes) {
    this.in = in;
    this.maxLineBytes = maxLineBytes;
  }

  /**
   * Returns the next line including its line feed, or null at the end of the stream. The line feed
   * is missing from a truncated line, and may be missing from the last line.
   */
  public byte[] nextLine() throws IOException {
    return next(false);
  }

  /**
   * Returns the next line together with the complete lines that are already buffered. A long line
   * is returned alone.
   */
  public byte[] nextLines() throws IOException {
    return next(true);
  }

  private byte[] next(boolean wantsMany) throws IOException {
    while (from < to || fill()) {
      int lineFeed = wantsMany && lines.size() <= CHUNK_BYTES ? lastLineFeed() : firstLineFeed();
      int end = lineFeed < 0 ? to : lineFeed + 1;
      lines.write(chunk, from, Math.min(end - from, maxLineBytes - lines.size()));
      from = end;
      if (lineFeed >= 0) {
        break;
      }
    }
    byte[] taken = lines.toByteArray();
    if (taken.length > 2 * CHUNK_BYTES) {
      lines = new ByteArrayOutputStream(); // frees the buffer that a long line needed
    }
    lines.reset();
    return taken.length == 0 ? null : taken;
  }

  private boolean fill() throws IOException {
    from = 0;
    to = in.read(chunk);
    return to >= 0;
  }

  private int firstLineFeed() {
    for (int i = from; i < to; i++) {
      if (chunk[i] == '\n') {
        return i;
      }
    }
    return -1;
  }

  private int lastLineFeed() {
    for (int i = to - 1; i >= from; i--) {
      if (chunk[i] == '\n') {
        return i;
      }
    }
    return -1;
  }
}
