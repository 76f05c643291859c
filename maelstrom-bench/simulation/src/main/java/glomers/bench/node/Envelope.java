package glomers.bench.node;

import glomers.bench.node.log.OutputLines;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/**
 * A message that a node has printed.
 *
 * @param json the message as Maelstrom would deliver it; see {@link RoundTrip}
 * @param rest the text after the message on its line, which Maelstrom ignores
 */
@SuppressWarnings("ArrayRecordComponent") // envelopes are never compared with equals
record Envelope(String src, String dest, byte[] json, String rest) {

  /**
   * Jackson allows 500 levels of nesting. The limit is lower because the files of a run nest each
   * message a few levels deeper.
   */
  private static final int MAX_DEPTH = 480;

  /** Like Maelstrom's parser, this one accepts control characters in strings. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
          .build();

  /** A line that is beyond one of the bench's own limits. Maelstrom may accept it. */
  static final class LimitExceeded extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    LimitExceeded(String limit) {
      super("printed a line that the bench cannot read: " + limit);
    }
  }

  /** Matches keys that are typical of messages and rare in logs. */
  private static final Pattern PIECE = Pattern.compile("\"(src|dest|body|msg_id|in_reply_to)\"|}}");

  /**
   * Parses a line, and accepts the same lines as Maelstrom.
   *
   * @throws IllegalArgumentException if the line is not a message; the text says why, and how to
   *     fix the node
   */
  static Envelope read(byte[] printed) {
    if (printed.length > OutputLines.MAX_LINE_BYTES) {
      throw new LimitExceeded(
          "it is longer than "
              + OutputLines.MAX_LINE_BYTES
              + " bytes. End each message with a newline, and split large ones");
    }
    boolean hasPlainText = RoundTrip.hasPlainText(printed);
    byte[] line = hasPlainText ? printed : RoundTrip.withValidCharacters(printed);
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), line)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw noObject(new String(line, StandardCharsets.UTF_8), "it is not a JSON object");
      }
      String src = null;
      String dest = null;
      int bodyStart = 0;
      int bodyEnd = 0;
      boolean keepsBody = false;
      for (String key = parser.nextName(); key != null; key = parser.nextName()) {
        JsonToken value = parser.nextToken();
        String text = value == JsonToken.VALUE_STRING ? parser.getString() : null;
        switch (key) {
          case "src" -> src = text;
          case "dest" -> dest = text;
          case "body" -> {
            if (value != JsonToken.START_OBJECT && value != JsonToken.VALUE_NULL) {
              throw noMessage("its 'body' is not an object");
            }
            bodyStart = (int) parser.currentTokenLocation().getByteOffset();
            keepsBody = value == JsonToken.START_OBJECT && RoundTrip.keepsValue(parser);
            bodyEnd = (int) parser.currentLocation().getByteOffset();
          }
          case "id" -> {
            if (value != JsonToken.VALUE_NUMBER_INT) {
              throw noMessage("its 'id' is not an integer; leave it out");
            }
          }
          default ->
              throw noMessage(
                  "unknown key '"
                      + key
                      + "'. A message has the keys src, dest and body; logs belong on STDERR");
        }
        parser.skipChildren();
      }
      if (src == null || dest == null) {
        throw noMessage("it has no string " + (src == null ? "'src'" : "'dest'"));
      }
      int end = (int) parser.currentLocation().getByteOffset();
      String rest = new String(line, end, line.length - end, StandardCharsets.UTF_8).strip();
      byte[] json =
          hasPlainText && keepsBody
              ? RoundTrip.copied(src, dest, line, bodyStart, bodyEnd)
              : rewritten(line);
      return new Envelope(src, dest, json, rest);
    } catch (StreamConstraintsException e) {
      throw new LimitExceeded(exceededLimit(e));
    } catch (JacksonException e) {
      String text = new String(line, StandardCharsets.UTF_8);
      throw text.startsWith("{") && e.getLocation().getByteOffset() >= line.length
          ? new IllegalArgumentException(
              "printed a message over several lines. Print its JSON on a single line")
          : noObject(text, "it is not JSON: " + e.getOriginalMessage());
    }
  }

  /**
   * Describes which parser limit was exceeded. Jackson uses one exception type for all limits, so
   * the limit has to be identified from the exception's message.
   */
  private static String exceededLimit(StreamConstraintsException e) {
    StreamReadConstraints limits = JSON.streamReadConstraints();
    String message = e.getOriginalMessage();
    if (message.contains("NestingDepth")) {
      return "its JSON is nested more than " + MAX_DEPTH + " levels deep";
    }
    return message.contains("NumberLength")
        ? "it has a number with more than " + limits.getMaxNumberLength() + " digits"
        : "it has a key with more than " + limits.getMaxNameLength() + " characters";
  }

  /** Returns the error for a line that is not a JSON object. */
  private static IllegalArgumentException noObject(String line, String reason) {
    if (line.startsWith("{'")) {
      return new IllegalArgumentException(
          "printed a Python dictionary instead of JSON. Convert it with json.dumps(…)");
    }
    if (line.isBlank()) {
      return new IllegalArgumentException(
          "printed an empty line to STDOUT. Every line must be one message: print logs to STDERR,"
              + " and write each message with exactly one newline");
    }
    return PIECE.matcher(line).find() && !isLog(line)
        ? new IllegalArgumentException(
            "printed a line that is only part of a message, or is not valid JSON ("
                + reason
                + "). If several threads print, write each message and its newline under one lock")
        : noMessage(reason + ". Print logs to STDERR");
  }

  /**
   * Recognizes log output such as {@code got {'type': 'echo'}} by the words before the first brace.
   */
  private static boolean isLog(String line) {
    int brace = line.indexOf('{');
    return brace > 0 && line.substring(0, brace).indexOf('"') < 0;
  }

  private static IllegalArgumentException noMessage(String reason) {
    return new IllegalArgumentException(
        "printed a line to STDOUT that is not a message: " + reason);
  }

  private static byte[] rewritten(byte[] line) {
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), line)) {
      parser.nextToken();
      return RoundTrip.rewritten(parser);
    }
  }
}
