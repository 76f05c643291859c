package glomers.kafka.topics;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * A cache with a limit in bytes that evicts the least recently used values. It always keeps the
 * latest value, however large.
 */
public final class LruCache<K, V> {

  private record Sized<V>(V value, long bytes) {}

  private final long maxBytes;
  private final BiFunction<K, V, Long> bytesOf;

  /** Least recently used first. */
  private final LinkedHashMap<K, Sized<V>> values = new LinkedHashMap<>();

  private long bytes;

  /** Creates an empty cache. The function estimates the heap that a key and its value occupy. */
  public LruCache(long maxBytes, BiFunction<K, V, Long> bytesOf) {
    this.bytesOf = bytesOf;
    this.maxBytes = maxBytes;
  }

  /** Returns a key's value if it is cached. */
  public Optional<V> get(K key) {
    Sized<V> found = values.remove(key);
    if (found == null) {
      return Optional.empty();
    }
    values.put(key, found);
    return Optional.of(found.value());
  }

  /** Adds or replaces a key's value. */
  public void put(K key, V value) {
    long valueBytes = bytesOf.apply(key, value);
    Sized<V> replaced = values.remove(key);
    values.put(key, new Sized<>(value, valueBytes));
    bytes += valueBytes - (replaced == null ? 0 : replaced.bytes());
    while (bytes > maxBytes && values.size() > 1) {
      bytes -= values.pollFirstEntry().getValue().bytes();
    }
  }
}
