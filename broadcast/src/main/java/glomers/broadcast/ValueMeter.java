package glomers.broadcast;

import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.message.ErrorCode;
import glomers.core.message.HeapSize;
import glomers.core.message.Message;
import glomers.core.message.WireSize;
import glomers.core.node.MemoryLimit;
import glomers.core.node.RequestFailed;
import java.util.OptionalLong;
import java.util.SequencedSet;
import tools.jackson.databind.JsonNode;

/**
 * Measures a node's values for its {@link MemoryLimit}. The values must fit into the node's heap,
 * and into the single line that replies to a {@code read}.
 */
final class ValueMeter implements MemoryLimit.Meter<Request> {

  /** Leaves room in the line for the other fields of the reply. */
  private static final long MAX_WIRE_BYTES = WireSize.MAX_LINE_BYTES - 1_000;

  /** What a value's entries in the set and in a log take beyond its {@link HeapSize}. */
  private static final int ENTRY_BYTES = 32;

  /** The length of the longest {@code int}, with a comma. */
  private static final int INT_WIRE_BYTES = 12;

  private final SequencedSet<JsonNode> values;
  private int measuredCount;
  private long heapBytes;
  private long wireBytes;

  /** Observes a set that only ever grows at its end. */
  ValueMeter(SequencedSet<JsonNode> values) {
    this.values = values;
  }

  private void measureNewValues() {
    for (var newestFirst = values.reversed().iterator();
        measuredCount < values.size();
        measuredCount++) {
      JsonNode value = newestFirst.next();
      heapBytes += heapBytesOf(value);
      wireBytes += wireBytesOf(value);
    }
  }

  @Override
  public long heapBytes() {
    measureNewValues();
    return heapBytes;
  }

  @Override
  public OptionalLong growthBytes(Request request) {
    return request instanceof Broadcast(JsonNode value)
        ? OptionalLong.of(heapBytesOf(value))
        : OptionalLong.empty();
  }

  @Override
  public void checkOtherLimits(Request request) {
    measureNewValues();
    if (request instanceof Broadcast(JsonNode value)
        && wireBytes + wireBytesOf(value) > MAX_WIRE_BYTES) {
      throw new RequestFailed(
          ErrorCode.TEMPORARILY_UNAVAILABLE,
          "the value was not stored: this node is full, with " + values.size() + " values");
    }
    if (request instanceof Read && wireBytes > MAX_WIRE_BYTES) { // other nodes added the excess
      throw new RequestFailed(
          ErrorCode.ABORT, "the " + values.size() + " values do not fit into a reply of 16 MiB");
    }
  }

  @Override
  public boolean isRetry(Message<Request> request) {
    return request.body() instanceof Broadcast(JsonNode value) && values.contains(value);
  }

  private static long heapBytesOf(JsonNode value) {
    return ENTRY_BYTES + HeapSize.of(value);
  }

  private static long wireBytesOf(JsonNode value) {
    return value.isInt() ? INT_WIRE_BYTES : WireSize.of(value);
  }
}
