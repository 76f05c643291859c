package glomers.txn;

import glomers.core.message.ErrorCode;
import glomers.core.message.HeapSize;
import glomers.core.message.TxnVerbs;
import glomers.core.message.TxnVerbs.Operation;
import glomers.core.message.WireSize;
import glomers.core.node.RequestFailed;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * A node's registers: a map that knows its size, so that the node can refuse a transaction instead
 * of running out of memory.
 *
 * @param <V> a register's value together with its metadata, such as a timestamp
 */
public final class RegisterMap<V> {

  /** Leaves most of the default heap of 256 MiB for messages and for writes from other nodes. */
  public static final int DEFAULT_MAX_MEMORY_MIB = 96;

  /** What a register takes beyond the {@link HeapSize} of its key and value. */
  private static final int ENTRY_BYTES = 64;

  /** Leaves room in the line for the other fields of the reply. */
  private static final long MAX_REPLY_BYTES = WireSize.MAX_LINE_BYTES - 1_000;

  private final Map<JsonNode, V> registers = new HashMap<>();
  private final Function<V, JsonNode> valueOf;
  private final long maxHeapBytes;
  private long heapBytes;

  /** Creates an empty map whose entries hold the value that {@code valueOf} extracts. */
  public RegisterMap(Function<V, JsonNode> valueOf) {
    this(valueOf, DEFAULT_MAX_MEMORY_MIB);
  }

  /** Creates an empty map with the given memory limit. */
  public RegisterMap(Function<V, JsonNode> valueOf, int maxMemoryMib) {
    this.valueOf = valueOf;
    this.maxHeapBytes = (long) maxMemoryMib << 20;
  }

  /** Returns the entry of a key, if the key has been written. */
  public Optional<V> get(JsonNode key) {
    return Optional.ofNullable(registers.get(key));
  }

  /** Returns the value of a key, or JSON null if the key has never been written. */
  public JsonNode read(JsonNode key) {
    return get(key).map(valueOf).orElse(NullNode.getInstance());
  }

  /** Returns a view of all entries. */
  public Collection<V> values() {
    return registers.values();
  }

  /** Replaces the entry of a key. */
  public void put(JsonNode key, V entry) {
    heapBytes += growth(key, valueOf.apply(entry));
    registers.put(key, entry);
  }

  /** Stores an entry, or whichever of the present and the new entry {@code winner} chooses. */
  public void merge(JsonNode key, V entry, BinaryOperator<V> winner) {
    put(key, get(key).map(present -> winner.apply(present, entry)).orElse(entry));
  }

  /** Returns an upper estimate of the memory that all registers take. */
  public long heapBytes() {
    return heapBytes;
  }

  /**
   * Returns whether the map is so far above its limit that more writes from peers could exhaust the
   * heap. This can happen when both sides of a partition have filled their maps.
   */
  public boolean isOverfull() {
    return heapBytes > maxHeapBytes * 3 / 2;
  }

  /** Returns the size at which this map refuses transactions that would make it grow. */
  public long maxHeapBytes() {
    return maxHeapBytes;
  }

  /** Returns an upper estimate of the memory that one register takes. */
  public static long heapBytes(JsonNode key, JsonNode value) {
    return ENTRY_BYTES + HeapSize.of(key) + HeapSize.of(value);
  }

  /**
   * Checks, before a transaction runs, that its reply fits into a line and its writes into memory.
   *
   * @throws RequestFailed if the transaction must be aborted
   */
  public void requireRoomFor(List<Operation> operations) {
    Map<JsonNode, JsonNode> writes = new HashMap<>();
    long replyBytes = 0;
    for (Operation operation : operations) {
      JsonNode key = operation.key();
      if (operation.f() == TxnVerbs.Function.WRITE) {
        writes.put(key, operation.value());
      }
      replyBytes += WireSize.of(key) + WireSize.of(writes.getOrDefault(key, read(key)));
      if (replyBytes > MAX_REPLY_BYTES) {
        throw new RequestFailed(
            ErrorCode.ABORT, "the reply would exceed 16 MiB; read fewer or smaller values");
      }
    }
    long growth = 0;
    for (Map.Entry<JsonNode, JsonNode> write : writes.entrySet()) {
      growth += growth(write.getKey(), write.getValue());
    }
    if (growth > 0 && heapBytes + growth > maxHeapBytes) {
      throw new RequestFailed(
          ErrorCode.TEMPORARILY_UNAVAILABLE,
          "the registers have reached this node's memory limit of "
              + (maxHeapBytes >> 20)
              + " MiB");
    }
  }

  private long growth(JsonNode key, JsonNode value) {
    return registers.containsKey(key)
        ? HeapSize.of(value) - HeapSize.of(read(key))
        : heapBytes(key, value);
  }
}
