package glomers.bench.text;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/**
 * Reads text files that users supply. The encoding is UTF-8, unless a byte-order mark specifies
 * another.
 */
public final class UserText {

  /** The error message for input that cannot be decoded. */
  public static final String NO_TEXT =
      "not UTF-8. Convert it, for example with iconv -f WINDOWS-1252 -t UTF-8, or decompress it";

  /** The first bytes of Jepsen's binary {@code test.jepsen} file. */
  private static final String JEPSEN = "JEPSEN";

  private static final int LONGEST_MARK = 3;
  private static final long MAX_BYTES = 100_000_000;

  private UserText() {}

  /**
   * Returns the lines of a file.
   *
   * @throws IOException if the file is unreadable or is not text
   */
  public static List<String> lines(Path file) throws IOException {
    if (Files.size(file) > MAX_BYTES) {
      throw new IOException("it is larger than " + MAX_BYTES / 1_000_000 + " MB");
    }
    try (Reader reader = reader(Files.newInputStream(file))) {
      return reader.readAllAsString().lines().toList();
    } catch (CharacterCodingException e) {
      throw new IOException(NO_TEXT, e);
    }
  }

  /** Truncates a string that is too long, and marks the truncation. */
  public static String cut(String text, int maxChars) {
    if (text.length() <= maxChars) {
      return text;
    }
    boolean isHalf = Character.isHighSurrogate(text.charAt(maxChars - 1));
    return text.substring(0, isHalf ? maxChars - 1 : maxChars) + "…";
  }

  /**
   * Opens a stream as text. The reader throws {@link java.nio.charset.CharacterCodingException} on
   * invalid input.
   *
   * @throws IOException if the stream is unreadable or is a binary Jepsen file
   */
  public static BufferedReader reader(InputStream stream) throws IOException {
    InputStream bytes = new BufferedInputStream(stream);
    bytes.mark(JEPSEN.length());
    if (new String(bytes.readNBytes(JEPSEN.length()), StandardCharsets.ISO_8859_1).equals(JEPSEN)) {
      throw new IOException(
          "This is a binary Jepsen file. Use history.edn in the same folder instead.");
    }
    bytes.reset();
    String start = HexFormat.of().formatHex(bytes.readNBytes(LONGEST_MARK));
    bytes.reset();
    Charset charset = StandardCharsets.UTF_8;
    if (start.equals("efbbbf")) {
      bytes.skipNBytes(LONGEST_MARK);
    } else if (start.startsWith("feff") || start.startsWith("fffe")) {
      charset = StandardCharsets.UTF_16; // its decoder removes the byte-order mark
    } else if (start.startsWith("00")) {
      charset = StandardCharsets.UTF_16BE;
    } else if (start.startsWith("00", 2)) {
      charset = StandardCharsets.UTF_16LE;
    }
    return new BufferedReader(new InputStreamReader(bytes, charset.newDecoder()));
  }
}
