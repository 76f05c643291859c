package glomers.bench.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Reads text files that users supply. The encoding is UTF-8, unless a byte-order mark specifies
 * UTF-16.
 */
public final class UserText {

  /** The error message for input that cannot be decoded. */
  public static final String NO_TEXT =
      "not UTF-8. Convert it, for example with iconv -f WINDOWS-1252 -t UTF-8, or decompress it";

  /** The first bytes of Jepsen's binary {@code test.jepsen} file. */
  private static final String JEPSEN = "JEPSEN";

  private static final long MAX_BYTES = 100_000_000;

  private UserText() {}

  /**
   * Returns the content of a JSON file, which Jackson decodes itself.
   *
   * @throws IOException if the file is unreadable or too large
   */
  public static byte[] bytes(Path file) throws IOException {
    if (Files.size(file) > MAX_BYTES) {
      throw new IOException("it is larger than " + MAX_BYTES / 1_000_000 + " MB");
    }
    return Files.readAllBytes(file);
  }

  /**
   * Returns the lines of a file.
   *
   * @throws IOException if the file is unreadable or is not text
   */
  public static List<String> lines(Path file) throws IOException {
    try (Reader reader = reader(new ByteArrayInputStream(bytes(file)))) {
      return reader.readAllLines();
    } catch (CharacterCodingException e) {
      throw new IOException(NO_TEXT, e);
    }
  }

  /** Decodes source code. Invalid bytes are replaced, because a compiler may accept them. */
  public static String source(byte[] bytes) {
    try (BOMInputStream in = withoutMark(new ByteArrayInputStream(bytes))) {
      return new String(in.readAllBytes(), charsetOf(in));
    } catch (IOException e) {
      throw new UncheckedIOException(e); // reading an array cannot fail
    }
  }

  /**
   * Opens a stream as text. The reader throws {@link CharacterCodingException} on invalid input.
   *
   * @throws IOException if the stream is unreadable, or does not begin like text
   */
  public static BufferedReader reader(InputStream stream) throws IOException {
    BOMInputStream in = withoutMark(requireText(stream));
    return new BufferedReader(new InputStreamReader(in, charsetOf(in).newDecoder()));
  }

  // A JUnit test runs with its project's version of Commons IO, which may lack the builder.
  @SuppressWarnings("deprecation")
  private static BOMInputStream withoutMark(InputStream stream) throws IOException {
    return new BOMInputStream(
        stream, ByteOrderMark.UTF_8, ByteOrderMark.UTF_16BE, ByteOrderMark.UTF_16LE);
  }

  private static Charset charsetOf(BOMInputStream in) throws IOException {
    return in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : UTF_8;
  }

  /** Names the cause for two kinds of file that would otherwise give a confusing syntax error. */
  private static InputStream requireText(InputStream stream) throws IOException {
    InputStream in = new BufferedInputStream(stream);
    in.mark(JEPSEN.length());
    String start = new String(in.readNBytes(JEPSEN.length()), ISO_8859_1);
    in.reset();
    if (start.equals(JEPSEN)) {
      throw new IOException(
          "This is a binary Jepsen file. Use history.edn in the same folder instead.");
    }
    if (start.startsWith("\0") || start.startsWith("\0", 1)) {
      throw new IOException(
          "The file is binary, or UTF-16 without a byte-order mark. Save it as UTF-8");
    }
    return in;
  }
}
