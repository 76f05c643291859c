package glomers.kafka.segments;

import glomers.core.node.Archive.Address;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds indexes to the segments of an earlier release. That release wrote each segment as one block,
 * and listed every key's last offset per segment in its journal. A block stays where it is, and
 * becomes the only page of its segment.
 */
public final class UnindexedSegments {

  private record Unindexed(long firstOffset, Address address, KeyTable.Builder keys) {}

  private final TreeMap<Long, Unindexed> byLastOffset = new TreeMap<>();

  /** Creates an empty list of segments. */
  public UnindexedSegments() {}

  /** Adds the next segment. */
  public void addSegment(long lastOffset, Address address) {
    long firstOffset = byLastOffset.isEmpty() ? 0 : byLastOffset.lastKey() + 1;
    byLastOffset.put(lastOffset, new Unindexed(firstOffset, address, new KeyTable.Builder()));
  }

  /** Records a key's last message in one of the segments. */
  public void addKey(String key, long offset) {
    Unindexed segment = byLastOffset.ceilingEntry(offset).getValue();
    segment.keys().add(key, (int) (offset - segment.firstOffset()));
  }

  /** Writes the indexes to a log's archive, and forgets the segments. */
  public void moveTo(SegmentedLog log) {
    if (!byLastOffset.isEmpty()) {
      log.load(byLastOffset.lastEntry().getValue().address()); // fails if the archive is too short
    }
    while (!byLastOffset.isEmpty()) {
      Map.Entry<Long, Unindexed> next = byLastOffset.pollFirstEntry();
      Unindexed segment = next.getValue();
      int entries = (int) (next.getKey() - segment.firstOffset() + 1);
      log.appendIndex(
          Segment.of(segment.firstOffset(), entries, List.of(segment.address()), segment.keys()));
    }
  }
}
