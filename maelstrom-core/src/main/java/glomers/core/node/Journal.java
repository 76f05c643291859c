package glomers.core.node;

import glomers.core.message.PeerMessage;
import java.util.Collection;
import java.util.function.Supplier;

/**
 * A write-ahead log: the records that a node replays after a crash. {@link Context#journal} opens
 * it.
 *
 * <p>A node never has to wait for the disk. The runtime holds back every message until the records
 * appended before it are durable, so the rule is: append first, then send. A crash may lose the
 * last few records, but no other node or client has seen their effects.
 *
 * <p>The node blocks only if more than 1 MiB of records and messages is waiting to be written to
 * the disk or to STDOUT. Without {@code --data}, the journal stores nothing and adds no overhead,
 * so a test that kills nodes loses all their data unless it passes {@code -- --data FOLDER}.
 *
 * @param <R> the record type, which is encoded like a message
 */
public interface Journal<R extends PeerMessage> {

  /** The node option that names the journal's folder. */
  String OPTION = "--data";

  /**
   * Appends a record. If Jackson can access only some fields of a class in the record, the node
   * logs the loss once.
   *
   * @throws IllegalArgumentException if the record could not be read back, such as one that holds a
   *     map with records as keys. The journal is then unchanged. The records of a snapshot are
   *     checked in the same way. A record above 2 MiB is not read back, and a journal without
   *     {@code --data} checks nothing
   */
  void append(R record);

  /**
   * Atomically replaces all records with a snapshot. After a crash the journal holds either the old
   * records or the new ones.
   */
  void replace(Collection<R> snapshot);

  /**
   * Replaces all records with a snapshot if the journal has grown by at least 1 MiB and by twice
   * the size of the last snapshot. After a restart, any journal of 1 MiB or more is replaced. The
   * replacement is atomic, as in {@link #replace}. Calling this after every append bounds the
   * journal's size at a constant amortized cost per record.
   *
   * <p>A simulated disk has no minimum of 1 MiB, so that even a short run tests the snapshots.
   *
   * @param snapshot supplies records that rebuild the node's current state. They are written one at
   *     a time, so a large state can be produced lazily
   */
  default void compactIfNeeded(Supplier<? extends Iterable<? extends R>> snapshot) {}

  /** Returns the journal of a node without a disk, which discards every record. */
  static <R extends PeerMessage> Journal<R> none() {
    return new Journal<>() {
      @Override
      public void append(R record) {}

      @Override
      public void replace(Collection<R> snapshot) {}
    };
  }
}
