package glomers.bench.exchange;

import glomers.bench.text.PlainText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The sizes beyond which an input cannot fit into the bench's memory. They grow with that memory.
 */
public final class InputLimits {

  private static final long MAX_FILE_BYTES = Runtime.getRuntime().maxMemory();

  /** A history is copied into one string, which must also be shorter than 2 GiB. */
  static final long MAX_HISTORY_CHARS = Math.min(MAX_FILE_BYTES / 3, Integer.MAX_VALUE);

  private InputLimits() {}

  /**
   * Returns a file that is about to be loaded whole.
   *
   * @throws IOException if it is too large, or cannot be read
   */
  public static Path loadable(Path file) throws IOException {
    if (Files.size(file) > MAX_FILE_BYTES) {
      throw new IOException(file + " " + exceeds(MAX_FILE_BYTES));
    }
    return file;
  }

  static String exceeds(long limit) {
    return PlainText.format(
        "exceeds the limit of %,d MB, which depends on the bench's memory. Use a smaller input, or raise that memory with GLOMERS_JVM_OPTIONS=-Xmx%dg",
        limit / 1_000_000, 2 * Math.ceilDiv(MAX_FILE_BYTES, 1L << 30));
  }
}
