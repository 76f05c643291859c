package glomers.core.runtime.wire;

import glomers.core.message.Body;
import glomers.core.message.PeerMessage;
import java.util.Arrays;
import java.util.List;

/**
 * A body that has been serialized, so that later changes to its values do not affect it. The
 * runtime checks, measures and sends these bytes, because some values, such as streams, can be
 * serialized only once. Two instances are equal if they give the same JSON.
 */
public final class EncodedBody implements PeerMessage {
  final String type;
  final byte[] json;
  private final Class<? extends Body> originalClass;
  private final List<String> losses;

  EncodedBody(Body original, byte[] json, List<String> losses) {
    this.type = MessageTypes.nameOf(original);
    this.originalClass = original.getClass();
    this.json = json;
    this.losses = losses;
  }

  /** Returns the body's fields as a JSON object. The caller must not change the array. */
  public byte[] json() {
    return json;
  }

  /** Returns the class of the body that was serialized. */
  public Class<? extends Body> originalClass() {
    return originalClass;
  }

  /** Describes each class whose data would not arrive, and the remedy. */
  public List<String> losses() {
    return losses;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof EncodedBody body
        && type.equals(body.type)
        && Arrays.equals(json, body.json);
  }

  @Override
  public int hashCode() {
    return 31 * type.hashCode() + Arrays.hashCode(json);
  }
}
