package glomers.core.runtime.wire;

import glomers.core.message.Body;
import glomers.core.message.Fingerprint;
import glomers.core.message.HeapSize;
import java.io.OutputStream;

/** Measures a body by streaming its JSON encoding, without keeping the bytes. */
public final class BodyMeter extends OutputStream {

  private final Fingerprint fingerprint = new Fingerprint();
  private long wireBytes;
  private long structureBytes;
  private boolean isInString;
  private boolean isEscaped;

  private BodyMeter() {}

  public static BodyMeter measure(Body body, BodyFormat bodies) {
    if (body instanceof EncodedBody encoded) {
      return measure(encoded.json);
    }
    BodyMeter meter = new BodyMeter();
    bodies.encode(body, meter);
    return meter;
  }

  public static BodyMeter measure(byte[] json) {
    BodyMeter meter = new BodyMeter();
    for (byte next : json) {
      meter.write(next);
    }
    return meter;
  }

  @Override
  public void write(int next) {
    fingerprint.add(next);
    wireBytes++;
    if (isEscaped) {
      isEscaped = false;
    } else if (isInString) {
      isEscaped = next == '\\';
      isInString = next != '"';
    } else if (next == '{' || next == '[') {
      structureBytes += HeapSize.CONTAINER_BYTES;
    } else if (next == '"' || next == ',') {
      isInString = next == '"';
      structureBytes += HeapSize.VALUE_BYTES;
    }
  }

  public long fingerprint() {
    return fingerprint.value();
  }

  public long wireBytes() {
    return wireBytes;
  }

  public long heapBytes() {
    return structureBytes + HeapSize.CHARACTER_BYTES * wireBytes;
  }
}
