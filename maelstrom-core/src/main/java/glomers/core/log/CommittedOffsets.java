package glomers.core.log;

import glomers.core.message.HeapSize;
import glomers.core.message.WireSize;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The highest offset that consumers have committed for each key. Merging takes the maximum per key,
 * which is commutative, associative and idempotent. That makes the map a state-based CRDT (Shapiro
 * et al., "Conflict-free Replicated Data Types", 2011): replicas that have merged the same commits
 * agree, regardless of order or duplicates.
 *
 * <p>Every change gets a version that is local to this replica, so a peer needs only the changes
 * since the last version it acknowledged (Almeida, Shoker, Baquero, "Delta State Replicated Data
 * Types", 2018). Not thread-safe.
 */
public final class CommittedOffsets {

  /** Covers a number, a comma and a colon. */
  private static final int OFFSET_BYTES = 24;

  private record Committed(long offset, long version) {}

  /**
   * The delta between two versions.
   *
   * @param version the later version, which a replica at the earlier one reaches by merging the
   *     delta
   * @param offsets the current offsets of the keys that changed
   */
  public record Changes(long version, Map<String, Long> offsets) {

    /** Returns an upper estimate of the delta's size in a message ({@link WireSize}). */
    public long wireBytes() {
      return offsets.keySet().stream().mapToLong(CommittedOffsets::wireBytes).sum();
    }
  }

  private final Map<String, Committed> byKey = new LinkedHashMap<>();
  private final TreeMap<Long, String> keyByVersion = new TreeMap<>();
  private long version;
  private long heapBytes;

  /** Raises each key's offset to the one given, where that is higher. */
  public void merge(Map<String, Long> offsets) {
    offsets.forEach(this::raise);
  }

  private void raise(String key, long offset) {
    Committed former = byKey.get(key);
    if (former != null) {
      if (former.offset >= offset) {
        return;
      }
      keyByVersion.remove(former.version);
    } else {
      heapBytes += HeapSize.CONTAINER_BYTES + HeapSize.of(key);
    }
    version++;
    byKey.put(key, new Committed(offset, version));
    keyByVersion.put(version, key);
  }

  /** Returns the version of the latest change, or 0 if there is none. */
  public long version() {
    return version;
  }

  /**
   * Returns the oldest changes after a version, as many as fit into a message. The result is
   * complete if its version is the current {@link #version}.
   *
   * @param maxBytes the size after which no further change is added
   */
  public Changes changesSince(long sinceVersion, long maxBytes) {
    Map<String, Long> offsets = new LinkedHashMap<>();
    long reached = sinceVersion;
    long bytes = 0;
    for (Map.Entry<Long, String> change : keyByVersion.tailMap(sinceVersion, false).entrySet()) {
      if (bytes >= maxBytes) {
        return new Changes(reached, offsets);
      }
      reached = change.getKey();
      String key = change.getValue();
      offsets.put(key, byKey.get(key).offset);
      bytes += wireBytes(key);
    }
    return new Changes(version, offsets);
  }

  private static long wireBytes(String key) {
    return WireSize.of(key) + OFFSET_BYTES;
  }

  /** Returns an estimate of how much of the heap the offsets occupy. */
  public long heapBytes() {
    return heapBytes;
  }

  /** Returns a key's committed offset, if it has one. */
  public OptionalLong of(String key) {
    Committed committed = byKey.get(key);
    return committed == null ? OptionalLong.empty() : OptionalLong.of(committed.offset);
  }

  /** Returns the committed offsets of those keys that have one. */
  public Map<String, Long> of(List<String> keys) {
    Map<String, Long> offsets = new LinkedHashMap<>();
    for (String key : keys) {
      of(key).ifPresent(offset -> offsets.put(key, offset));
    }
    return offsets;
  }
}
