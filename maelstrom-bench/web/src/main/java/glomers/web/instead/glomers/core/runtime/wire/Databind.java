package glomers.web.instead.glomers.core.runtime.wire;

import glomers.core.message.Body;
import java.io.OutputStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.exc.StreamReadException;

/** A stub for the Jackson fallback. In the browser, all bodies are regular and have a codec. */
public final class Databind {

  void encode(Body body, OutputStream out) {
    writeKeys(body, null);
  }

  void writeKeys(Body body, JsonGenerator out) {
    throw new IllegalStateException("no codec of " + body.getClass());
  }

  <T extends Body> T bindStrictly(byte[] bytes, int offset, int length, Class<T> type) {
    return bind(bytes, offset, length, type);
  }

  <T extends Body> T bind(byte[] bytes, int offset, int length, Class<T> type) {
    throw new StreamReadException(null, "irregular");
  }
}
