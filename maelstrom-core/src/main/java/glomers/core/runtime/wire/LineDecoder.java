package glomers.core.runtime.wire;

import glomers.core.json.BodyCodec;
import glomers.core.message.Body;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JsonParser;
import tools.jackson.core.TokenStreamLocation;

/**
 * Decodes a batch of lines. The result equals that of {@link MessageCodec#decode} for each line,
 * but a fast path saves about 40 % of the time: a single parser reads all lines, and binds each
 * body in the same pass as its envelope. A line that the fast path cannot handle is decoded
 * separately.
 */
final class LineDecoder {

  private static final int MAX_TYPE_SEARCH_BYTES = 1 << 10;

  private final JsonMessageCodec codec;
  private final byte[] bytes;
  private final List<Inbound> decoded = new ArrayList<>();

  /** The position of the next line. */
  private int start;

  LineDecoder(JsonMessageCodec codec, byte[] bytes) {
    this.codec = codec;
    this.bytes = bytes;
  }

  /** Implements {@link MessageCodec#decodeLines}. */
  List<Inbound> decodeAll() {
    while (start < bytes.length) {
      if (!decodeRestAtOnce()) {
        decodeOneLine();
      }
    }
    return decoded;
  }

  private void decodeOneLine() {
    int end = find('\n', start);
    if (!new String(bytes, start, end - start, StandardCharsets.ISO_8859_1).isBlank()) {
      decoded.add(codec.decode(bytes, start, end - start));
    }
    start = end + 1;
  }

  /** Runs the fast path. Returns false if it stopped at a line that it cannot handle. */
  boolean decodeRestAtOnce() {
    int offset = start;
    if (bytes[offset] != '{' || bytes.length - offset > JsonMessageCodec.SHORT_LINE_BYTES) {
      return false;
    }
    try (JsonParser in = codec.bodies.requestParser(bytes, offset, bytes.length - offset)) {
      for (int lineNumber = 1; start < bytes.length; lineNumber++) {
        BodyCodec<? extends Body> guess = guessCodec();
        Envelope envelope = new Envelope();
        envelope.read(in, offset, guess);
        TokenStreamLocation location = in.currentLocation();
        int end = offset + (int) location.getByteOffset();
        // The parser skips line feeds as whitespace, so check that the message was on one line.
        boolean isOneLine =
            location.getLineNr() == lineNumber && end > start && find('\n', end) == end;
        if (!isOneLine || envelope.flaw().isPresent()) {
          return false;
        } else if (guess == null) {
          decoded.add(codec.open(envelope, bytes, start, end - start));
        } else if (guess.verb().equals(envelope.type) && envelope.inReplyTo.isEmpty()) {
          decoded.add(envelope.delivered(envelope.body, bytes, start, end - start));
        } else {
          return false;
        }
        start = end + 1;
      }
      return true;
    } catch (RuntimeException e) {
      return false; // the slow path reports what is wrong
    }
  }

  /**
   * Guesses the codec for the next line's body, or returns null. The method searches ahead, because
   * {@code type} often follows the other fields. The guess can be wrong, because a client's value
   * may also contain a {@code type}.
   */
  BodyCodec<? extends Body> guessCodec() {
    int name = find('"', endOfTypeKey());
    for (BodyCodec<? extends Body> each : codec.bodyCodecs) {
      if (isQuoted(each.verb(), name)) {
        return each;
      }
    }
    return null;
  }

  /**
   * Returns the position after the next {@code "type"}. The word has four letters, so checking
   * every fourth byte is enough. {@code String.indexOf} would make an echo 10 % slower, because
   * nodes run without the optimizing compiler.
   */
  private int endOfTypeKey() {
    int limit = Math.min(bytes.length, start + MAX_TYPE_SEARCH_BYTES);
    for (int i = start + 4; i < limit; i += 4) {
      int opening =
          switch (bytes[i]) {
            case 't' -> i - 1;
            case 'y' -> i - 2;
            case 'p' -> i - 3;
            default -> i - 4;
          };
      if (bytes[opening] == '"' && isQuoted(Body.TYPE, opening)) {
        return opening + "\"type\"".length();
      }
    }
    return bytes.length;
  }

  /** Returns whether the word and a closing quote follow the quote at {@code opening}. */
  private boolean isQuoted(String word, int opening) {
    int closing = opening + 1 + word.length();
    boolean isEqual = closing < bytes.length && bytes[closing] == '"';
    for (int i = 0; isEqual && i < word.length(); i++) {
      isEqual = bytes[opening + 1 + i] == word.charAt(i);
    }
    return isEqual;
  }

  /** Returns the next position of a character, or the input's length if there is none. */
  private int find(char character, int from) {
    int i = from;
    while (i < bytes.length && bytes[i] != character) {
      i++;
    }
    return i;
  }
}
