package glomers.core.log;

import glomers.core.message.HeapSize;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Maps each key to a sorted set of offsets. Not thread-safe.
 *
 * @deprecated This is the index of {@link Log}. A {@link MessageLog} indexes its keys itself.
 */
@Deprecated
public final class KeyIndex {

  /** A sorted array that grows by half when it is full. */
  private static final class Offsets {
    private long[] values = new long[2];
    private int size;

    /** Returns the index of the first value that is at least {@code bound}. */
    int ceilingIndex(long bound) {
      if (size == 0 || values[size - 1] < bound) {
        return size; // the common case, both for appends and for consumers that have caught up
      }
      int found = Arrays.binarySearch(values, 0, size, bound);
      return found >= 0 ? found : -(found + 1);
    }
  }

  private static final long[] NONE = {};

  private final Map<String, Offsets> offsetsByKey = new HashMap<>();
  private long heapBytes;

  /** Creates an empty index. */
  public KeyIndex() {}

  /** Adds an offset to a key, unless it is already present. */
  public void add(String key, long offset) {
    Offsets offsets = offsetsByKey.get(key);
    if (offsets == null) {
      offsets = new Offsets();
      offsetsByKey.put(key, offsets);
      heapBytes += 2 * HeapSize.VALUE_BYTES + HeapSize.of(key);
    }
    int index = offsets.ceilingIndex(offset);
    if (index < offsets.size && offsets.values[index] == offset) {
      return;
    }
    if (offsets.size == offsets.values.length) {
      offsets.values = Arrays.copyOf(offsets.values, offsets.size + offsets.size / 2);
      heapBytes += (long) Long.BYTES * (offsets.size / 2);
    }
    System.arraycopy(offsets.values, index, offsets.values, index + 1, offsets.size - index);
    offsets.values[index] = offset;
    offsets.size++;
  }

  /** Removes the key's highest offset. */
  void removeLast(String key) {
    offsetsByKey.get(key).size--;
  }

  /** Returns a view of the keys. */
  public Set<String> keys() {
    return Collections.unmodifiableSet(offsetsByKey.keySet());
  }

  /** Returns all offsets of a key in ascending order. */
  public List<Long> offsets(String key) {
    return range(key, Long.MIN_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE);
  }

  /** Returns an estimate of how much of the heap the index occupies. */
  public long heapBytes() {
    return heapBytes;
  }

  /** Returns the key's lowest offsets in {@code [from, below)}, at most {@code max}. */
  List<Long> range(String key, long from, long below, int max) {
    return Arrays.stream(slice(key, from, below, max)).boxed().toList();
  }

  private long[] slice(String key, long from, long below, int max) {
    Offsets offsets = offsetsByKey.get(key);
    if (offsets == null) {
      return NONE;
    }
    int first = offsets.ceilingIndex(from);
    int count = Math.min(max, offsets.ceilingIndex(below) - first);
    return count <= 0 ? NONE : Arrays.copyOfRange(offsets.values, first, first + count);
  }

  /**
   * Returns the lowest offsets of several keys, merged in ascending order. Taking the oldest first
   * means that a busy key cannot starve the others.
   *
   * @param from the inclusive lower bound for each key
   * @param below the exclusive upper bound for all keys
   * @param max the maximum number of offsets to return
   */
  public long[] first(Map<String, Long> from, long below, int max) {
    long[] merged = NONE;
    int count = 0;
    long end = below;
    for (Map.Entry<String, Long> each : from.entrySet()) {
      long[] more = slice(each.getKey(), each.getValue(), end, max);
      if (count + more.length > merged.length) {
        merged = Arrays.copyOf(merged, 2 * (count + more.length));
      }
      System.arraycopy(more, 0, merged, count, more.length);
      count += more.length;
      if (count / 2 > max) {
        Arrays.sort(merged, 0, count);
        count = max;
        end = merged[max - 1];
      }
    }
    Arrays.sort(merged, 0, count);
    return Arrays.copyOf(merged, Math.min(count, max));
  }
}
