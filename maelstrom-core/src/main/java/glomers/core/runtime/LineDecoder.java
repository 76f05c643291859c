package glomers.core.runtime;

import glomers.core.json.BodyCodec;
import glomers.core.message.Body;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JsonParser;
import tools.jackson.core.TokenStreamLocation;

/**
 * Decodes lines that have arrived together. The result is that of {@link MessageCodec#decode} for
 * each line, but a shortcut saves two fifths of the time: one parser reads on from line to line,
 * and binds each body in the same pass as its envelope. A line at which the shortcut fails is
 * decoded by itself.
 */
public final class LineDecoder {

  private static final int MAX_VERB_SEARCH_BYTES = 1 << 10;

  private final MessageCodec codec;
  private final byte[] bytes;
  private final List<Inbound> decoded = new ArrayList<>();

  /** Where the next line begins. */
  private int start;

  LineDecoder(MessageCodec codec, byte[] bytes) {
    this.codec = codec;
    this.bytes = bytes;
  }

  /** What the lines are, in their order. The last one may lack its end. Blank ones are skipped. */
  public static List<Inbound> decode(MessageCodec codec, byte[] lines) {
    var decoder = new LineDecoder(codec, lines);
    while (decoder.start < lines.length) {
      if (!decoder.decodeRestAtOnce()) {
        decoder.decodeOneLine();
      }
    }
    return decoder.decoded;
  }

  private void decodeOneLine() {
    int end = find('\n', start);
    if (!new String(bytes, start, end - start, StandardCharsets.ISO_8859_1).isBlank()) {
      decoded.add(codec.decode(bytes, start, end - start));
    }
    start = end + 1;
  }

  /** The shortcut. Returns false if it has stopped before a line that it cannot take. */
  boolean decodeRestAtOnce() {
    int offset = start;
    if (bytes[offset] != '{' || bytes.length - offset > MessageCodec.SHORT_LINE_BYTES) {
      return false;
    }
    try (JsonParser in = codec.requestParser(bytes, offset, bytes.length - offset)) {
      for (int lineNumber = 1; start < bytes.length; lineNumber++) {
        BodyCodec<? extends Body> guess = guessCodec();
        Envelope envelope = new Envelope();
        envelope.read(in, offset, guess);
        TokenStreamLocation location = in.currentLocation();
        int end = offset + (int) location.getByteOffset();
        // The parser takes a line feed within a message for a blank, but it counts them.
        boolean isOneLine =
            location.getLineNr() == lineNumber && end > start && find('\n', end) == end;
        if (!isOneLine || envelope.flaw().isPresent()) {
          return false;
        } else if (guess == null) {
          decoded.add(codec.open(envelope, bytes, start, end - start));
        } else if (guess.verb().equals(envelope.verb) && envelope.inReplyTo.isEmpty()) {
          decoded.add(envelope.delivered(envelope.body));
        } else {
          return false;
        }
        start = end + 1;
      }
      return true;
    } catch (RuntimeException e) {
      return false; // the parser's, a codec's, or that of a record that checks its values
    }
  }

  /**
   * The codec for the next line's body, or null. A search finds the verb, since {@code type} often
   * follows the other keys. It is a guess: a client's value may have a {@code type}, too.
   */
  BodyCodec<? extends Body> guessCodec() {
    int verb = find('"', endOfTypeKey());
    for (BodyCodec<? extends Body> each : codec.bodyCodecs) {
      if (isQuoted(each.verb(), verb)) {
        return each;
      }
    }
    return null;
  }

  /**
   * Where the next {@code "type"} ends. One of its letters is among every fourth byte. {@code
   * String.indexOf} would cost a tenth more for each echo: nodes run without the optimizing
   * compiler.
   */
  private int endOfTypeKey() {
    int limit = Math.min(bytes.length, start + MAX_VERB_SEARCH_BYTES);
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

  /** Whether the word and a closing quotation mark follow an opening one. */
  private boolean isQuoted(String word, int opening) {
    int closing = opening + 1 + word.length();
    boolean isEqual = closing < bytes.length && bytes[closing] == '"';
    for (int i = 0; isEqual && i < word.length(); i++) {
      isEqual = bytes[opening + 1 + i] == word.charAt(i);
    }
    return isEqual;
  }

  /** Where the character stands next; the end of the bytes if nowhere. */
  private int find(char character, int from) {
    int i = from;
    while (i < bytes.length && bytes[i] != character) {
      i++;
    }
    return i;
  }
}
