package glomers.kafka;

import glomers.core.log.CommittedOffsets;
import glomers.core.log.MemoryLog;
import glomers.core.message.HeapSize;
import glomers.core.message.KafkaVerbs;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.node.MemoryLimit;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Measures a step that keeps its messages in a {@link MemoryLog}, for its {@link MemoryLimit}. */
class MemoryLogMeter implements MemoryLimit.Meter<Request> {

  private final MemoryLog<?> log;
  private final CommittedOffsets committed;

  MemoryLogMeter(MemoryLog<?> log, CommittedOffsets committed) {
    this.log = log;
    this.committed = committed;
  }

  static MemoryLogMeter ofList(ListNode node) {
    return new MemoryLogMeter(node.log, node.committed);
  }

  @Override
  public long heapBytes() {
    return log.heapBytes() + committed.heapBytes();
  }

  @Override
  public OptionalLong growthBytes(Request request) {
    if (request instanceof KafkaVerbs.CommitOffsets(Map<String, Long> offsets)) {
      // Only a new key takes memory, so the consumers of a full node can still record progress.
      Stream<String> newKeys = offsets.keySet().stream().filter(key -> committed.of(key).isEmpty());
      return OptionalLong.of(
          newKeys.mapToLong(key -> HeapSize.CONTAINER_BYTES + HeapSize.of(key)).sum());
    }
    return ReplicaMeter.entryBytes(request);
  }
}
