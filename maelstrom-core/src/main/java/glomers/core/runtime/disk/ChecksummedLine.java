package glomers.core.runtime.disk;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32;

/**
 * The line format of journals and archives: content, a space, a CRC-32 in eight hexadecimal digits,
 * and a line feed. Passing the same {@link CRC32} for successive lines chains their checksums.
 */
final class ChecksummedLine {

  /** The digits and the line feed. */
  private static final int TAIL_BYTES = 9;

  private ChecksummedLine() {}

  /** Completes a line, and adds all of it to the checksum. */
  static byte[] of(ByteArrayOutputStream content, CRC32 checksum) {
    content.write(' ');
    content.writeBytes(new byte[TAIL_BYTES]);
    byte[] line = content.toByteArray();
    checksum.update(line, 0, contentLength(line));
    System.arraycopy(addTail(checksum), 0, line, contentLength(line), TAIL_BYTES);
    return line;
  }

  /** Adds a line to the checksum, and returns whether the line ends with the expected digits. */
  static boolean isIntact(byte[] line, CRC32 checksum) {
    int length = contentLength(line);
    if (length <= 0) {
      return false;
    }
    checksum.update(line, 0, length);
    return Arrays.equals(line, length, line.length, addTail(checksum), 0, TAIL_BYTES);
  }

  /** Returns whether exactly one extra byte separates a line's checksum from its line feed. */
  static boolean hasByteAfterChecksum(byte[] line) {
    int start = Math.max(0, line.length - TAIL_BYTES - 2);
    return new String(line, start, line.length - start, StandardCharsets.ISO_8859_1)
        .matches(" [0-9a-f]{8}[^\n]\n");
  }

  /** Returns the length of the content, including the space that follows it. */
  static int contentLength(byte[] line) {
    return line.length - TAIL_BYTES;
  }

  private static byte[] addTail(CRC32 checksum) {
    String digits = HexFormat.of().toHexDigits((int) checksum.getValue());
    byte[] tail = (digits + "\n").getBytes(StandardCharsets.US_ASCII);
    checksum.update(tail);
    return tail;
  }
}
