package glomers.core.runtime.wire;

import glomers.core.message.PeerMessage;
import java.util.List;

/**
 * A body that Databind has serialized for another node. The runtime checks, measures and sends
 * these bytes, because some values, such as streams, can be serialized only once.
 */
public final class EncodedBody implements PeerMessage {
  final String type;
  final byte[] json;
  private final List<String> losses;

  EncodedBody(String type, byte[] json, List<String> losses) {
    this.type = type;
    this.json = json;
    this.losses = losses;
  }

  /** Returns the body's fields as a JSON object. The caller must not change the array. */
  public byte[] json() {
    return json;
  }

  /** Describes each class whose data would not arrive, and the remedy. */
  public List<String> losses() {
    return losses;
  }
}
