package glomers.core.runtime.disk;

import java.util.HashMap;
import java.util.Map;

/** Keeps blocks in memory, for a node without a disk or for a simulated disk. */
public class MemoryBlockFile implements BlockFile {

  private final Map<Long, byte[]> blocksByPosition = new HashMap<>();
  private long size;

  /** Creates an empty file. */
  public MemoryBlockFile() {}

  /** Returns the position of the next block. */
  public long size() {
    return size;
  }

  @Override
  public long append(byte[] block) {
    blocksByPosition.put(size, block);
    size += block.length;
    return size - block.length;
  }

  @Override
  public byte[] read(long position, int length) {
    return blocksByPosition.getOrDefault(position, new byte[0]);
  }

  @Override
  public void truncate(long position) {
    blocksByPosition.keySet().removeIf(start -> start >= position);
    size = Math.min(size, position);
  }

  @Override
  public long heapBytes() {
    return size;
  }
}
