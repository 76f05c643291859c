package glomers.core.log;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * An append-only log of keyed messages, with a high-water mark.
 *
 * <pre>
 *   offset    0   1   2   3   4   5
 *           +---+---+---+---+---+---+
 *           |   |   |   |   |   |   |
 *           +---+---+---+---+---+---+
 *                         ^           ^
 *              highWaterMark = 4      end = 6
 * </pre>
 *
 * <p>All keys share one sequence of offsets, so a key's offsets are unique and ascending, with
 * gaps. Entries below the high-water mark are committed: they never change, and readers may see
 * them. Entries above it may still be truncated. The class enforces both rules.
 *
 * <p>The log lives entirely in memory and knows nothing about other nodes. It indexes every append
 * by its ID, so that a replication protocol can recognize retries. An <em>epoch</em> is what Raft
 * calls a term. Not thread-safe.
 *
 * @deprecated Use a {@link ReplicatedLog} with a {@link MemoryLog}.
 */
@Deprecated
public final class Log {

  private final List<LogEntry> entries = new ArrayList<>();
  private final KeyIndex keys = new KeyIndex();

  /** The offset of the latest append with each ID. */
  private final Map<Append.Id, Long> offsetsById = new HashMap<>();

  private long highWaterMark;

  /** Returns the offset that the next entry will get. */
  public long end() {
    return entries.size();
  }

  /** Returns the offset below which all entries are committed. */
  public long highWaterMark() {
    return highWaterMark;
  }

  /** Returns the entry at an offset below {@link #end}. */
  public LogEntry entry(long offset) {
    return entries.get(Math.toIntExact(offset));
  }

  /** Returns the position just before an offset, which may be at most {@link #end}. */
  public Position positionAt(long offset) {
    return offset == 0 ? Position.START : new Position(entry(offset - 1).epoch(), offset);
  }

  /** Returns the position after the last entry. */
  public Position endPosition() {
    return positionAt(end());
  }

  /** Returns whether this log contains a position. Two logs that do are identical up to it. */
  public boolean has(Position position) {
    return position.offset() <= end() && positionAt(position.offset()).equals(position);
  }

  /**
   * Returns the suffix of {@code following} that starts at the first missing or conflicting entry.
   *
   * @param previous the position before {@code following}, which this log must contain
   */
  public List<LogEntry> missing(Position previous, List<LogEntry> following) {
    int known = 0;
    while (known < following.size()
        && has(new Position(following.get(known).epoch(), previous.offset() + known + 1))) {
      known++;
    }
    return following.subList(known, following.size());
  }

  /** Returns the highest offset that a majority has reached, given one offset per node. */
  public static long reachedByMajority(LongStream offsets) {
    return ReplicatedLog.reachedByMajority(offsets);
  }

  /**
   * Returns the entries from an offset on, as many as fit into a message.
   *
   * @param maxEntries the maximum number of entries
   * @param maxBytes the size after which no further entry is added; the first entry always fits
   */
  public List<LogEntry> slice(long from, int maxEntries, long maxBytes) {
    int first = Math.toIntExact(from);
    int max = Math.toIntExact(Math.min(maxEntries, end() - from));
    int count = 0;
    long bytes = 0;
    while (count < max && bytes < maxBytes) {
      bytes += entries.get(first + count++).wireBytes();
    }
    return List.copyOf(entries.subList(first, first + count));
  }

  /** Appends an entry and returns its offset. Epochs must not decrease along the log. */
  public long append(LogEntry entry) {
    long offset = end();
    if (entry.epoch() < positionAt(offset).epoch()) {
      throw new IllegalStateException(
          "an entry of epoch " + entry.epoch() + " cannot follow " + positionAt(offset));
    }
    entries.add(entry);
    entry
        .append()
        .ifPresent(append -> {
          keys.add(append.key(), offset);
          offsetsById.put(append.id(), offset);
        });
    return offset;
  }

  /** Deletes the entries from an offset on, which must not be below the high-water mark. */
  public void truncate(long newEnd) {
    if (newEnd < highWaterMark) {
      throw new IllegalStateException(
          "truncating at "
              + newEnd
              + " would lose records below the high-water mark "
              + highWaterMark);
    }
    while (end() > newEnd) {
      LogEntry last = entries.removeLast();
      last.append()
          .ifPresent(append -> {
            keys.removeLast(append.key());
            offsetsById.remove(append.id(), end());
          });
    }
  }

  /** Raises the high-water mark, to at most {@link #end}. */
  public void advanceHighWaterMark(long mark) {
    if (mark < highWaterMark || mark > end()) {
      throw new IllegalStateException(
          "the high-water mark cannot move from "
              + highWaterMark
              + " to "
              + mark
              + " in a log that ends at "
              + end());
    }
    highWaterMark = mark;
  }

  /** Returns the offset of an append with the same ID and content, whether committed or not. */
  public OptionalLong find(Append append) {
    OptionalLong offset = find(append.id());
    return offset.isPresent() && entry(offset.getAsLong()).append().equals(Optional.of(append))
        ? offset
        : OptionalLong.empty();
  }

  /** Returns the offset of the latest append with an ID, whether committed or not. */
  public OptionalLong find(Append.Id id) {
    Long offset = offsetsById.get(id);
    return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
  }

  /** Returns the lowest offsets of several keys' messages: see {@link KeyIndex#first}. */
  public long[] offsets(Map<String, Long> from, long below, int max) {
    return keys.first(from, below, max);
  }

  /**
   * Returns the lowest offsets of a key's messages in {@code [from, below)}, at most {@code max}.
   */
  public List<Long> offsets(String key, long from, long below, int max) {
    return List.copyOf(keys.range(key, from, below, max));
  }
}
