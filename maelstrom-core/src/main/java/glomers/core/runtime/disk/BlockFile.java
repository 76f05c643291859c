package glomers.core.runtime.disk;

import glomers.core.node.Archive.Address;
import java.util.Optional;

/**
 * The storage behind an {@link glomers.core.node.Archive}: an append-only sequence of blocks of
 * bytes. Every method throws {@link java.io.UncheckedIOException} if the storage fails.
 */
public interface BlockFile {

  /** Appends a block and returns its position. */
  long append(byte[] block);

  /** Returns the block at a position, or fewer bytes than requested if it is missing. */
  byte[] read(long position, int length);

  /**
   * Returns the address of the block that ends at a position, or of the last block if the position
   * is beyond the end. Storage that is never restored from a backup may always return nothing.
   */
  default Optional<Address> blockBefore(long position) {
    return Optional.empty();
  }

  /** Discards everything from a position on. */
  void truncate(long position);

  /** Returns how much of the node's heap the blocks occupy. */
  long heapBytes();

  /** Returns whether the underlying disk is about to run out of space. */
  default boolean isNearlyFull() {
    return false;
  }
}
