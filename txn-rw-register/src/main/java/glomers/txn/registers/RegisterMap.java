package glomers.txn.registers;

import glomers.core.message.HeapSize;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * A node's registers: a map from keys to values that knows its size.
 *
 * @param <V> a register's value together with its metadata, such as a timestamp
 */
public final class RegisterMap<V> {

  /** What a register takes beyond the {@link HeapSize} of its key and value. */
  private static final int ENTRY_BYTES = 64;

  private final Map<JsonNode, V> registers = new HashMap<>();
  private final Function<V, JsonNode> valueOf;
  private long heapBytes;

  /** Creates an empty map whose entries hold the value that {@code valueOf} extracts. */
  public RegisterMap(Function<V, JsonNode> valueOf) {
    this.valueOf = valueOf;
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
    heapBytes += growthBytes(key, valueOf.apply(entry));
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

  /** Returns an upper estimate of the memory that one register takes. */
  public static long heapBytes(JsonNode key, JsonNode value) {
    return ENTRY_BYTES + HeapSize.of(key) + HeapSize.of(value);
  }

  /** Returns how much memory a write would add, or release if the result is negative. */
  long growthBytes(JsonNode key, JsonNode value) {
    return registers.containsKey(key)
        ? HeapSize.of(value) - HeapSize.of(read(key))
        : heapBytes(key, value);
  }
}
