package glomers.broadcast;

import glomers.core.message.BroadcastVerbs.ReadOk;
import glomers.core.message.ErrorCode;
import glomers.core.message.HeapSize;
import glomers.core.message.WireSize;
import glomers.core.node.RequestFailed;
import java.util.LinkedHashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The values that a node has received: a grow-only set that knows its size. The set must fit into
 * the node's heap, and into the single line that replies to a {@code read}.
 */
public final class ValueSet {

  /** Leaves most of the default heap of 256 MiB for messages and for values from other nodes. */
  private static final long MAX_HEAP_BYTES = 96 << 20;

  /** Leaves room in the line for the other fields of the reply. */
  private static final long MAX_WIRE_BYTES = WireSize.MAX_LINE_BYTES - 1_000;

  /** What a value's entries in this set and in a log take beyond its {@link HeapSize}. */
  private static final int ENTRY_BYTES = 32;

  /** The length of the longest {@code int}, with a comma. */
  private static final int INT_WIRE_BYTES = 12;

  private final Set<JsonNode> values = new LinkedHashSet<>();
  private long heapBytes;
  private long wireBytes;

  /** Creates an empty set. */
  public ValueSet() {}

  /**
   * Refuses a client's value if it is new and the set is full.
   *
   * @throws RequestFailed if there is no room for the value
   */
  public void requireRoomFor(JsonNode value) {
    boolean fits =
        heapBytes + heapBytesOf(value) <= MAX_HEAP_BYTES
            && wireBytes + wireBytesOf(value) <= MAX_WIRE_BYTES;
    if (!fits && !values.contains(value)) {
      throw new RequestFailed(
          ErrorCode.TEMPORARILY_UNAVAILABLE,
          "the value was not stored: this node is full, with " + values.size() + " values");
    }
  }

  /** Adds a value, and returns whether it is new. */
  public boolean add(JsonNode value) {
    boolean isNew = values.add(value);
    if (isNew) {
      heapBytes += heapBytesOf(value);
      wireBytes += wireBytesOf(value);
    }
    return isNew;
  }

  /** Counts other memory, such as pending calls, against the limit. A negative size releases it. */
  void reserve(long bytes) {
    heapBytes += bytes;
  }

  /**
   * Returns whether the set is so far above its limit that more values would exhaust the heap. This
   * can happen when both sides of a partition have filled their sets.
   */
  public boolean isOverfull() {
    return heapBytes > MAX_HEAP_BYTES * 3 / 2;
  }

  /**
   * Returns the reply to a {@code read}.
   *
   * @throws RequestFailed if values from other nodes have made the set too large for one line
   */
  public ReadOk read() {
    if (wireBytes > MAX_WIRE_BYTES) {
      throw new RequestFailed(
          ErrorCode.ABORT, "the " + values.size() + " values do not fit into a reply of 16 MiB");
    }
    return new ReadOk(values);
  }

  private static long heapBytesOf(JsonNode value) {
    return ENTRY_BYTES + HeapSize.of(value);
  }

  private static long wireBytesOf(JsonNode value) {
    return value.isInt() ? INT_WIRE_BYTES : WireSize.of(value);
  }
}
