package glomers.core.runtime.wire;

import glomers.core.json.LossLog;
import glomers.core.message.Body;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;

/**
 * Prepares the bodies that a node sends to other nodes, so that a value that cannot arrive is
 * reported at the line that sends it. Databind writes some values that it cannot read, such as a
 * map with records as keys. A generated codec exists only for types that always arrive. Not
 * thread-safe.
 */
public final class PeerBodies {
  private final JsonMessageCodec codec;
  private final LossLog losses;

  PeerBodies(JsonMessageCodec codec, Consumer<String> onLoss) {
    this.codec = codec;
    this.losses = new LossLog(onLoss);
  }

  /**
   * Returns the body to transmit for a reply. Only the caller knows as which type it is read.
   *
   * @throws IllegalArgumentException if the body cannot be written
   */
  public Body ofReply(Body body) {
    return body instanceof EncodedBody || hasCodec(body) ? body : encode(body, true);
  }

  /**
   * Returns the body to transmit for a request or a one-way message.
   *
   * @throws IllegalArgumentException if no node could read the body
   */
  public Body ofMessage(Body body) {
    Class<? extends Body> type = body.getClass();
    Class<? extends Body> readAs = codec.typeNamed(MessageTypes.nameOf(body)).orElse(type);
    if (readAs != type) {
      EncodedBody encoded = encode(body, true);
      return codec.ofPeers == Validation.STRICT ? convert(encoded, readAs) : encoded;
    }
    if (hasCodec(body)) {
      return body;
    }
    EncodedBody encoded = encode(body, false);
    requireOwnTypeName(body, encoded.json());
    try {
      codec.bodies.bind(encoded.json(), 0, encoded.json().length, type);
    } catch (JacksonException e) {
      throw unreadable(body, e.getOriginalMessage());
    }
    return encoded;
  }

  /** Adds the keys that a strict receiver requires for its type of the same name. */
  private Body convert(EncodedBody body, Class<? extends Body> readAs) {
    try {
      return ofReply(codec.bodies.bind(body.json(), 0, body.json().length, readAs));
    } catch (JacksonException | IllegalArgumentException e) {
      return body; // the receiver reports what is wrong
    }
  }

  private static boolean hasCodec(Body body) {
    return BodyCodecs.of(body.getClass()).isPresent();
  }

  private EncodedBody encode(Body body, boolean mayBeReadAsOtherType) {
    try {
      EncodedBody encoded = codec.bodies.encodeForNode(body, mayBeReadAsOtherType);
      losses.report(encoded.losses());
      return encoded;
    } catch (JacksonException e) {
      throw unreadable(body, e.getOriginalMessage());
    }
  }

  private void requireOwnTypeName(Body body, byte[] json) {
    try (JsonParser in = codec.bodies.parser(json, 0, json.length)) {
      in.nextToken();
      for (String key = in.nextName(); key != null; key = in.nextName()) {
        in.nextToken();
        if (key.equals(Body.TYPE)
            && !MessageTypes.namesOf(body.getClass()).contains(in.getString())) {
          throw unreadable(
              body, "its component 'type' replaces the message type. Rename the component");
        }
        in.skipChildren();
      }
    }
  }

  private static IllegalArgumentException unreadable(Body body, String reason) {
    return new IllegalArgumentException(
        "no node could read this " + body.getClass().getSimpleName() + ": " + reason);
  }
}
