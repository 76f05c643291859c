package glomers.core.node;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import glomers.core.message.PeerMessage;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Append-only storage for data that is too large to keep in memory or to replay at every start.
 * {@link Context#archive} opens it.
 *
 * <p>The archive holds immutable blocks, and the node keeps their addresses in its {@link Journal}.
 * A block becomes durable before any later change to the journal does, so an address that survives
 * a crash is always valid. A node without a disk keeps the encoded blocks in memory.
 *
 * @param <B> the block type, which is encoded like a message
 */
public interface Archive<B extends PeerMessage> {

  /** The position and length of a block, in bytes. */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  @JsonPropertyOrder({"position", "length"})
  record Address(long position, int length) {

    /** Returns the position that follows the block. */
    public long end() {
      return position + length;
    }
  }

  /**
   * Appends a block and returns its address.
   *
   * @throws IllegalArgumentException if the block could not be read back, as in {@link
   *     Journal#append}
   */
  Address append(B block);

  /**
   * Reads a block.
   *
   * @throws java.io.UncheckedIOException if the block is missing or corrupt, which ends the node
   */
  B read(Address address);

  /**
   * Searches the end of an archive on disk for the newest intact block that matches. A node can
   * compare that block with its journal, to notice that the journal is an older copy.
   *
   * @param maxBlocks how many blocks to examine
   * @param matches must reject a block of another type, whose fields are null
   */
  default Optional<B> findLast(int maxBlocks, Predicate<B> matches) {
    return Optional.empty();
  }

  /**
   * Discards everything from a position on. Calling this after replaying the journal reclaims the
   * blocks whose addresses were lost in a crash. It also destroys the newer blocks if the journal
   * was restored from an old backup.
   */
  void truncate(long position);

  /** Returns how much of the heap the blocks occupy: 0 if they are on disk. */
  long heapBytes();

  /** Returns whether the disk has so little free space that the node should refuse new data. */
  boolean isDiskNearlyFull();
}
