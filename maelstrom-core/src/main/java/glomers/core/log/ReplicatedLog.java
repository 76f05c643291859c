package glomers.core.log;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * One node's copy of a log that a leader replicates.
 *
 * <pre>
 *   index     1   2   3   4   5   6
 *           +---+---+---+---+---+---+
 *           |    applied    |unapplied
 *           +---+---+---+---+---+---+
 *                         ^       ^
 *               lastApplied       lastIndex
 * </pre>
 *
 * <p>Unapplied entries are held here and may still be truncated. Applying an entry moves it to a
 * {@link MessageLog}, where it never changes and consumers can poll it. Indexes start at 1, as in
 * the Raft paper. Offsets start at 0, so an entry's offset is its index minus 1.
 *
 * <p>This class is not thread-safe.
 *
 * @param <E> the type of the entries
 */
public final class ReplicatedLog<E> {

  /** Observes the changes to a log. A state machine is such a listener. */
  public interface Listener<E> {

    /** Reacts to an entry that has been applied. */
    void onApplied(long offset, E entry);

    /** Reacts to a new entry, which will later be either applied or truncated. */
    default void onAppended(E entry) {}

    /** Reacts to the deletion of an unapplied entry. */
    default void onTruncated(E entry) {}
  }

  private final MessageLog<E> applied;
  private final ToLongFunction<E> termOf;
  private final List<Listener<E>> listeners = new ArrayList<>();

  /** The unapplied entries start at {@link #head}; the slots before it are cleared. */
  private final List<E> unapplied = new ArrayList<>();

  private int head;
  private long lastApplied;
  private long lastAppliedTerm;

  /**
   * Creates an empty log.
   *
   * @param applied stores the applied entries
   * @param termOf returns the term of the leader that created an entry
   */
  public ReplicatedLog(MessageLog<E> applied, ToLongFunction<E> termOf) {
    this.applied = applied;
    this.termOf = termOf;
  }

  /** Adds a listener. Listeners are called in the order in which they were added. */
  public void addListener(Listener<E> listener) {
    listeners.add(listener);
  }

  /** Makes an empty log continue after applied entries that have been restored from a disk. */
  public void startAfter(long lastIncludedIndex, long lastIncludedTerm) {
    lastApplied = lastIncludedIndex;
    lastAppliedTerm = lastIncludedTerm;
  }

  /** Returns the index of the last entry, or 0 if the log is empty. */
  public long lastIndex() {
    return lastApplied + unapplied.size() - head;
  }

  /** Returns the term of the last entry, or 0 if the log is empty. */
  public long lastTerm() {
    return termAt(lastIndex());
  }

  /** Returns the position after the last entry, by which elections compare logs. */
  public Position end() {
    return new Position(lastTerm(), lastIndex());
  }

  /** Returns the index of the last entry that has been applied, or 0. */
  public long lastApplied() {
    return lastApplied;
  }

  /** Returns the entry at an index from 1 to {@link #lastIndex}. */
  public E get(long index) {
    return index <= lastApplied
        ? applied.get(index - 1)
        : unapplied.get(head + Math.toIntExact(index - lastApplied - 1));
  }

  /** Returns the term of the entry at an index, or 0 for index 0. */
  public long termAt(long index) {
    if (index == 0) {
      return 0;
    }
    return index == lastApplied ? lastAppliedTerm : termOf.applyAsLong(get(index));
  }

  /** Returns whether the log has an entry with this index and term. */
  public boolean hasEntry(long index, long term) {
    return index <= lastIndex() && termAt(index) == term;
  }

  /** Returns the entries from an index on, up to and including the one that reaches a size. */
  public List<E> entriesFrom(long index, long maxBytes, ToLongFunction<E> bytesOf) {
    List<E> slice = new ArrayList<>();
    long bytes = 0;
    for (long i = index; i <= lastIndex() && bytes < maxBytes; i++) {
      slice.add(get(i));
      bytes += bytesOf.applyAsLong(slice.getLast());
    }
    return slice;
  }

  /** Appends an entry. */
  public void append(E entry) {
    unapplied.add(entry);
    listeners.forEach(listener -> listener.onAppended(entry));
  }

  /**
   * Deletes the entry at an index and all that follow it.
   *
   * @throws IllegalStateException if that entry has been applied
   */
  public void truncateFrom(long index) {
    if (index <= lastApplied) {
      throw new IllegalStateException(
          "truncating at index " + index + " would delete committed entries up to " + lastApplied);
    }
    while (lastIndex() >= index) {
      E entry = unapplied.removeLast();
      listeners.forEach(listener -> listener.onTruncated(entry));
    }
  }

  /**
   * Applies the first unapplied entry.
   *
   * @throws IllegalStateException if all entries have been applied
   */
  public void applyNext() {
    if (lastApplied == lastIndex()) {
      throw new IllegalStateException("cannot apply an entry beyond the last index " + lastApplied);
    }
    E entry = unapplied.set(head++, null);
    if (2 * head > unapplied.size()) {
      unapplied.subList(0, head).clear();
      head = 0;
    }
    long offset = lastApplied++;
    lastAppliedTerm = termOf.applyAsLong(entry);
    applied.append(offset, entry);
    listeners.forEach(listener -> listener.onApplied(offset, entry));
  }
}
