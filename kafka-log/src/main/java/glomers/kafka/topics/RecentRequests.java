package glomers.kafka.topics;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import glomers.core.log.ReplicatedLog;
import glomers.core.message.HeapSize;
import glomers.core.node.RequestId;
import glomers.kafka.topics.Command.FromClient;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Remembers the requests in the unapplied and the recently applied entries, so that a retry is not
 * appended again (Raft paper, section 8). Kafka calls this the idempotent producer.
 */
public final class RecentRequests implements ReplicatedLog.Listener<Entry> {

  /** A request and the offset at which it was applied. */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  @JsonPropertyOrder({"id", "offset"})
  public record Applied(RequestId id, long offset) {}

  /** Enough for about 36,000 requests. */
  private static final long MAX_HEAP_BYTES = 8 << 20;

  /** Oldest first. */
  private final LinkedHashMap<RequestId, Long> offsets = new LinkedHashMap<>();

  private final Set<RequestId> unapplied = new HashSet<>();
  private long heapBytes;
  private long completeFrom;

  RecentRequests() {}

  @Override
  public void onAppended(Entry entry) {
    if (entry.command() instanceof FromClient command) {
      unapplied.add(command.id());
    }
  }

  @Override
  public void onTruncated(Entry entry) {
    if (entry.command() instanceof FromClient command) {
      unapplied.remove(command.id());
    }
  }

  @Override
  public void onApplied(long offset, Entry entry) {
    if (entry.command() instanceof FromClient command) {
      unapplied.remove(command.id());
      add(command.id(), offset);
    }
  }

  private void add(RequestId id, long offset) {
    if (offsets.putIfAbsent(id, offset) == null) {
      heapBytes += heapBytes(id);
    }
    while (heapBytes > MAX_HEAP_BYTES) {
      Map.Entry<RequestId, Long> oldest = offsets.pollFirstEntry();
      heapBytes -= heapBytes(oldest.getKey());
      completeFrom = oldest.getValue() + 1;
    }
  }

  private static long heapBytes(RequestId id) {
    return HeapSize.CONTAINER_BYTES + HeapSize.of(id.client());
  }

  OptionalLong offsetOf(RequestId id) {
    Long offset = offsets.get(id);
    return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
  }

  /** Returns whether a command is among the unapplied or the recently applied entries. */
  public boolean contains(FromClient command) {
    return unapplied.contains(command.id()) || offsets.containsKey(command.id());
  }

  /** Returns whether {@link #contains} covers every entry after the given index. */
  public boolean isCompleteAfter(long index) {
    return completeFrom <= index;
  }

  /** Returns the offset from which on every applied request is remembered. */
  public long completeFrom() {
    return completeFrom;
  }

  /** Returns the applied requests that are remembered, oldest first. */
  public List<Applied> snapshot() {
    return offsets.entrySet().stream().map(e -> new Applied(e.getKey(), e.getValue())).toList();
  }

  /** Restores the results of {@link #snapshot} and {@link #completeFrom}. */
  public void restore(List<Applied> snapshot, long snapshotCompleteFrom) {
    completeFrom = snapshotCompleteFrom;
    snapshot.forEach(applied -> add(applied.id(), applied.offset()));
  }
}
