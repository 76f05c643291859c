package glomers.core.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * A replica of several append-only logs, each of which has a single writer.
 *
 * <p>A replica always holds a prefix of each log, so a {@link VersionVector} summarizes its state,
 * and comparing two vectors shows which entries a replica is missing. A received segment is applied
 * only if it extends a prefix, which makes lost, duplicated and reordered messages harmless. See
 * Bayou (Petersen et al., SOSP 1997, section 3) and Scuttlebutt (van Renesse et al., LADIS 2008).
 *
 * @param <E> the type of the entries, which must be immutable
 */
public final class LogPrefixes<E> {

  private final ToLongFunction<E> sizeOf;
  private final Map<String, List<E>> logs = new TreeMap<>();

  /** Creates an empty replica. The function returns how much an entry adds to a message's size. */
  public LogPrefixes(ToLongFunction<E> sizeOf) {
    this.sizeOf = sizeOf;
  }

  /** Appends an entry to a log that this replica writes, and returns the entry's index. */
  public long append(String log, E entry) {
    entriesOf(log).add(entry);
    return entriesOf(log).size() - 1;
  }

  List<E> entriesOf(String log) {
    return logs.computeIfAbsent(log, _ -> new ArrayList<>());
  }

  /** Returns a new version vector that summarizes this replica. */
  public VersionVector known() {
    VersionVector known = new VersionVector();
    logs.forEach((log, entries) -> known.raise(log, entries.size()));
    return known;
  }

  /** Returns whether this replica has entries that a replica with the given vector is missing. */
  public boolean hasUpdatesFor(VersionVector other) {
    return !other.covers(known());
  }

  /**
   * Returns the entries that a replica with the given vector is missing, up to and including the
   * entry that reaches {@code maxSize}.
   */
  public List<Segment<E>> missingFrom(VersionVector other, long maxSize) {
    List<Segment<E>> missing = new ArrayList<>();
    long size = 0;
    for (Map.Entry<String, List<E>> log : logs.entrySet()) {
      List<E> entries = log.getValue();
      int start = (int) Math.min(other.get(log.getKey()), entries.size());
      int end = start;
      while (end < entries.size() && size < maxSize) {
        size += sizeOf.applyAsLong(entries.get(end++));
      }
      if (end > start) {
        missing.add(new Segment<>(log.getKey(), start, List.copyOf(entries.subList(start, end))));
      }
    }
    return missing;
  }

  /** Appends the part of a segment that extends its log without a gap, and returns that part. */
  public List<E> accept(Segment<E> segment) {
    List<E> entries = entriesOf(segment.log());
    if (segment.start() > entries.size() || segment.end() <= entries.size()) {
      return List.of();
    }
    int firstNew = (int) (entries.size() - segment.start());
    List<E> appended = segment.entries().subList(firstNew, segment.entries().size());
    entries.addAll(appended);
    return appended;
  }
}
