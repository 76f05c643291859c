package glomers.core.runtime.wire;

import glomers.core.json.BodyCodec;
import glomers.core.json.OtherKeys;
import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Message;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** The fields that every message has: sender, receiver, type and IDs. Not thread-safe. */
final class Envelope implements OtherKeys {
  String src = "";
  String dest = "";
  String type = "";
  OptionalLong msgId = OptionalLong.empty();
  OptionalLong inReplyTo = OptionalLong.empty();

  // Either the body that a codec has read, or its position in the input.
  Body body;
  int bodyOffset = -1;
  int bodyLength;

  /**
   * Parses a line. If parsing throws, the fields read so far remain set.
   *
   * @param offset the position in the input array at which the parser started
   * @param codec reads the body in the same pass; if null, only the body's position is recorded
   */
  void read(JsonParser in, int offset, BodyCodec<? extends Body> codec) {
    if (in.nextToken() != JsonToken.START_OBJECT) {
      return;
    }
    for (String key = in.nextName(); key != null; key = in.nextName()) {
      in.nextToken();
      switch (key) {
        case "src" -> src = text(in);
        case "dest" -> dest = text(in);
        case "body" -> readBody(in, offset, codec);
        default -> in.skipChildren();
      }
    }
  }

  private void readBody(JsonParser in, int offset, BodyCodec<? extends Body> codec) {
    if (!in.hasToken(JsonToken.START_OBJECT)) {
      in.skipChildren();
    } else if (codec != null) {
      body = codec.readKeys(in, this);
    } else {
      bodyOffset = offset + (int) in.currentTokenLocation().getByteOffset();
      for (String key = in.nextName(); key != null; key = in.nextName()) {
        in.nextToken();
        read(key, in);
      }
      bodyLength = offset + (int) in.currentLocation().getByteOffset() - bodyOffset;
    }
  }

  @Override
  public void read(String key, JsonParser in) {
    switch (key) {
      case Body.TYPE -> type = text(in);
      case Body.MSG_ID -> msgId = number(in);
      case Body.IN_REPLY_TO -> inReplyTo = number(in);
      default -> in.skipChildren();
    }
  }

  private static String text(JsonParser in) {
    if (in.hasToken(JsonToken.VALUE_STRING)) {
      return in.getString();
    }
    in.skipChildren();
    return "";
  }

  private static OptionalLong number(JsonParser in) {
    if (in.hasToken(JsonToken.VALUE_NUMBER_INT)) {
      return OptionalLong.of(in.getLongValue());
    }
    in.skipChildren();
    return OptionalLong.empty();
  }

  /** Returns the reason why the line is not a valid message, if there is one. */
  Optional<String> flaw() {
    if (src.isEmpty()) {
      return Optional.of("not a message: the string 'src' is missing");
    }
    if (dest.isEmpty()) {
      return Optional.of("not a message: the string 'dest' is missing");
    }
    if (body == null && bodyOffset < 0) {
      return Optional.of("not a message: the object 'body' is missing");
    }
    return type.isEmpty()
        ? Optional.of("the string 'type' is missing from the body")
        : Optional.empty();
  }

  Inbound delivered(Body content, byte[] bytes, int offset, int length) {
    return new Inbound.Delivered(
        new Message<>(src, dest, content, msgId, OptionalLong.empty()),
        Inbound.isClientName(src)
            ? Optional.empty()
            : Optional.of(ByteBuffer.wrap(bytes, offset, length)));
  }

  Inbound malformed(String text) {
    return rejected(ErrorCode.MALFORMED_REQUEST, text);
  }

  Inbound rejected(ErrorCode code, String text) {
    return new Inbound.Rejected(src, dest, type, msgId, new ErrorReply(code, text));
  }
}
