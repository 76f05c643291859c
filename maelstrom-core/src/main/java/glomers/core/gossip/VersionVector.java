package glomers.core.gossip;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Summarizes a replica's state with one counter per log: the replica has the first {@code n}
 * entries of that log. A log that is not listed counts as 0. See Parker et al., "Detection of
 * Mutual Inconsistency in Distributed Systems", 1983, and, for its use in anti-entropy, Petersen et
 * al., "Flexible Update Propagation for Weakly Consistent Replication", SOSP 1997, section 3.
 *
 * <p>A version vector is mutable, and its counters only increase. It is not thread-safe. Its JSON
 * form is an object that maps log names to counters.
 */
public final class VersionVector {

  private final TreeMap<String, Long> counts = new TreeMap<>();

  /** Creates an empty vector. */
  public VersionVector() {}

  /** Creates a vector with the given counters. */
  @JsonCreator
  public VersionVector(Map<String, Long> counts) {
    counts.forEach(this::raise);
  }

  /** Returns the counter of a log, or 0 if the log is not listed. */
  public long get(String log) {
    return counts.getOrDefault(log, 0L);
  }

  /** Raises the counter of a log to {@code count}, unless it is already at least that high. */
  public void raise(String log, long count) {
    if (count < 0) {
      throw new IllegalArgumentException("the counter of log " + log + " is negative: " + count);
    }
    if (count > get(log)) {
      counts.put(log, count);
    }
  }

  /** Sets each counter to the maximum of both vectors (their join). */
  public void merge(VersionVector other) {
    other.counts.forEach(this::raise);
  }

  /** Returns whether every counter is at least as high as in {@code other}. */
  public boolean covers(VersionVector other) {
    for (Map.Entry<String, Long> entry : other.counts.entrySet()) {
      if (get(entry.getKey()) < entry.getValue()) {
        return false;
      }
    }
    return true;
  }

  /** Returns an independent copy. */
  public VersionVector copy() {
    VersionVector copy = new VersionVector();
    copy.counts.putAll(counts);
    return copy;
  }

  /** Returns an unmodifiable view of the positive counters, sorted by log name. */
  @JsonValue
  public Map<String, Long> counts() {
    return Collections.unmodifiableMap(counts);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof VersionVector that && counts.equals(that.counts);
  }

  @Override
  public int hashCode() {
    return counts.hashCode();
  }

  @Override
  public String toString() {
    return counts.toString();
  }
}
