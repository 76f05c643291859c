package glomers.web.instead.glomers.core.runtime.wire;

import glomers.core.message.Body;
import glomers.core.runtime.wire.EncodedBody;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.Validation;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamReadException;

/** A stub for the Jackson fallback. In the browser, all bodies are regular and have a codec. */
public final class Databind {

  void encode(Body body, OutputStream out) {
    throw noCodec(body);
  }

  byte[] keysOf(Body body) {
    throw noCodec(body);
  }

  EncodedBody encodeForNode(Body body, boolean mayBeReadAsOtherType) {
    throw noCodec(body);
  }

  List<String> encodeForDisk(Body body, ByteArrayOutputStream out) {
    throw noCodec(body);
  }

  Optional<String> explain(
      JacksonException e, Inbound.RawBody request, Class<? extends Body> type) {
    return Optional.empty();
  }

  /** Finds no key, because all nodes in the browser run the same program. */
  Optional<String> missingKey(ByteBuffer line, Class<? extends Body> type) {
    return Optional.empty();
  }

  private static IllegalStateException noCodec(Body body) {
    return new IllegalStateException("no codec of " + body.getClass());
  }

  <T extends Body> T bind(
      byte[] bytes, int offset, int length, Class<T> type, Validation validation) {
    throw new StreamReadException(null, "irregular");
  }
}
