package glomers.core.testing;

import glomers.core.runtime.disk.BlockFile;
import glomers.core.runtime.disk.Disk;
import glomers.core.runtime.disk.MemoryBlockFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * A node's files in memory. A crash loses everything that was appended to the journal since the
 * last sync. The archive's blocks are durable at once.
 */
public final class MemoryDisk implements Disk {

  private final ByteArrayOutputStream content = new ByteArrayOutputStream();
  private int syncedBytes;
  private int compactions;
  private boolean isNearlyFull;

  private final BlockFile archive =
      new MemoryBlockFile() {
        @Override
        public long heapBytes() {
          return 0;
        }

        @Override
        public boolean isNearlyFull() {
          return isNearlyFull;
        }
      };

  /** Makes the archive report that the disk is nearly full. */
  public void fillUp() {
    isNearlyFull = true;
  }

  /** Undoes {@link #fillUp}. */
  public void freeSpace() {
    isNearlyFull = false;
  }

  /** Returns the journal's size, including the appends that are not durable. */
  public int journalBytes() {
    return content.size();
  }

  /** Returns how often a journal that had content was replaced. */
  public int compactions() {
    return compactions;
  }

  /** Makes all appends durable. */
  public void sync() {
    syncedBytes = content.size();
  }

  /** Discards the appends that are not durable. */
  public void crash() {
    recoverUpTo(syncedBytes);
  }

  @Override
  public InputStream read() {
    return new ByteArrayInputStream(content.toByteArray());
  }

  @Override
  public OptionalLong syncedBytes() {
    return OptionalLong.of(syncedBytes);
  }

  @Override
  public void recoverUpTo(long size) {
    overwrite(Arrays.copyOf(content.toByteArray(), (int) size));
  }

  @Override
  public void append(byte[] bytes) {
    content.writeBytes(bytes);
  }

  @Override
  public void replace(byte[] bytes) {
    compactions += content.size() > 0 ? 1 : 0;
    overwrite(bytes);
  }

  @Override
  public BlockFile archive() {
    return archive;
  }

  private void overwrite(byte[] bytes) {
    content.reset();
    content.writeBytes(bytes);
    sync();
  }
}
