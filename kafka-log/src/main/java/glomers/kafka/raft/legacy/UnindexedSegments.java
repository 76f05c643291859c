package glomers.kafka.raft.legacy;

import glomers.core.node.Archive.Address;
import glomers.kafka.segments.KeyTable;
import glomers.kafka.segments.SegmentedLog;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds indexes to the segments of an earlier release. That release wrote each segment as one block,
 * and listed every key's last offset per segment in its journal. A block stays where it is, and
 * becomes the only page of its segment.
 */
final class UnindexedSegments {

  private record Unindexed(long firstOffset, Address address, KeyTable.Builder keys) {}

  private final TreeMap<Long, Unindexed> byLastOffset = new TreeMap<>();

  /** Adds the next segment. */
  void addSegment(long lastOffset, Address address) {
    long firstOffset = byLastOffset.isEmpty() ? 0 : byLastOffset.lastKey() + 1;
    byLastOffset.put(lastOffset, new Unindexed(firstOffset, address, new KeyTable.Builder()));
  }

  /** Records a key's last message in one of the segments. */
  void addKey(String key, long offset) {
    Unindexed segment = byLastOffset.ceilingEntry(offset).getValue();
    segment.keys().add(key, (int) (offset - segment.firstOffset()));
  }

  /** Writes the indexes to a log's archive, and forgets the segments. */
  void moveTo(SegmentedLog log) {
    if (!byLastOffset.isEmpty()) {
      log.checkPage(byLastOffset.lastEntry().getValue().address());
    }
    while (!byLastOffset.isEmpty()) {
      Map.Entry<Long, Unindexed> next = byLastOffset.pollFirstEntry();
      Unindexed segment = next.getValue();
      int entries = (int) (next.getKey() - segment.firstOffset() + 1);
      log.indexPage(segment.firstOffset(), entries, segment.address(), segment.keys());
    }
  }
}
