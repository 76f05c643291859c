package glomers.core.gossip;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * {@link LogPrefixes} with an order of arrival. Each log has a single writer, its <em>origin</em>.
 *
 * <p>The replica numbers the entries of all logs in the order in which it received them. With the
 * first {@code v} entries it is at <em>version</em> {@code v}. A sender that tracks one version per
 * peer can use {@link #newsSince}, whose cost does not depend on the number of logs.
 *
 * <p>Logs are never truncated. This class is not thread-safe.
 *
 * @param <E> the type of the entries, which must be immutable
 */
public final class OriginLogs<E> {

  /**
   * The position of an entry.
   *
   * @param log the log's name
   * @param index the entry's index in the log, counted from 0
   */
  public record Place(String log, long index) {}

  /**
   * The result of {@link #newsSince}.
   *
   * @param segments the entries to send
   * @param version the version of this replica up to which the segments bring the receiver
   */
  public record News<E>(List<Segment<E>> segments, int version) {}

  /** Consecutive versions whose entries are also consecutive in one log. */
  private record Run(int firstVersion, String log, int firstIndex) {}

  private final ToLongFunction<E> sizeOf;
  private final LogPrefixes<E> logs;

  /** The order in which the entries were received, run-length encoded to save memory. */
  private final List<Run> runs = new ArrayList<>();

  private int entryCount;

  /**
   * Creates a replica without entries.
   *
   * @param sizeOf returns how much an entry adds to the size of a message: at least 1, in the same
   *     unit as the {@code maxSize} arguments
   */
  public OriginLogs(ToLongFunction<E> sizeOf) {
    this.sizeOf = sizeOf;
    this.logs = new LogPrefixes<>(sizeOf);
  }

  /** Appends an entry to a log whose origin is this replica, and returns the entry's index. */
  public long append(String log, E entry) {
    long index = logs.append(log, entry);
    recordArrival(log, 1);
    return index;
  }

  /** Numbers the last {@code count} entries of a log, which have just been appended. */
  private void recordArrival(String log, int count) {
    if (count > 0 && (runs.isEmpty() || !runs.getLast().log().equals(log))) {
      runs.add(new Run(entryCount, log, logs.entriesOf(log).size() - count));
    }
    entryCount += count;
  }

  /** Returns a new version vector that summarizes this replica. */
  public VersionVector known() {
    return logs.known();
  }

  /** Returns the number of entries in all logs together. */
  public int version() {
    return entryCount;
  }

  /** Returns the position of the entry that advanced this replica from the given version. */
  public Place placeAfter(int version) {
    Objects.checkIndex(version, entryCount);
    int found =
        Collections.binarySearch(
            runs, new Run(version, "", 0), Comparator.comparingInt(Run::firstVersion));
    Run run = runs.get(found >= 0 ? found : -found - 2);
    return new Place(run.log(), run.firstIndex() + version - run.firstVersion());
  }

  /** Returns whether this replica has entries that a replica with the given vector is missing. */
  public boolean hasUpdatesFor(VersionVector other) {
    return logs.hasUpdatesFor(other);
  }

  /**
   * Returns whether this replica has entries that a replica with the given vector is missing.
   *
   * @deprecated Renamed to {@link #hasUpdatesFor}.
   */
  @Deprecated
  public boolean hasNewsFor(VersionVector other) {
    return hasUpdatesFor(other);
  }

  /** Returns whether this replica has every entry that a replica with the given vector has. */
  public boolean covers(VersionVector other) {
    return known().covers(other);
  }

  /**
   * Returns the entries that a replica with the given vector is missing, up to the size of one
   * message.
   *
   * @param maxSize the size at which to stop adding entries. The last entry may exceed it, so that
   *     even an entry larger than {@code maxSize} can be sent
   */
  public List<Segment<E>> missingFrom(VersionVector other, long maxSize) {
    return logs.missingFrom(other, maxSize);
  }

  /**
   * Returns the entries that this replica received after the given version, up to the size of one
   * message.
   *
   * @param isThere tests whether the receiver is known to have an entry already, which implies that
   *     it has all earlier entries of that log
   * @param maxSize the size at which to stop adding entries, as for {@link #missingFrom}
   */
  public News<E> newsSince(int version, Predicate<Place> isThere, long maxSize) {
    Map<String, Segment<E>> segments = new LinkedHashMap<>();
    long left = maxSize;
    int next = version;
    while (next < entryCount && left > 0) {
      Place place = placeAfter(next++);
      if (!isThere.test(place)) {
        E entry = logs.entriesOf(place.log()).get((int) place.index());
        segments
            .computeIfAbsent(
                place.log(), log -> new Segment<>(log, place.index(), new ArrayList<>()))
            .entries()
            .add(entry);
        left -= sizeOf.applyAsLong(entry);
      }
    }
    return new News<>(List.copyOf(segments.values()), next);
  }

  /**
   * Appends the part of a segment that extends this replica's prefix of the log.
   *
   * @return the appended entries in order; empty if all were already present, or if there is a gap
   *     before the segment
   */
  public List<E> accept(Segment<E> segment) {
    List<E> appended = logs.accept(segment);
    recordArrival(segment.log(), appended.size());
    return appended;
  }
}
