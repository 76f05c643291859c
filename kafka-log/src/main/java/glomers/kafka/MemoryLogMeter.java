package glomers.kafka;

import glomers.core.log.CommittedOffsets;
import glomers.core.log.MemoryLog;
import glomers.core.message.HeapSize;
import glomers.core.message.KafkaVerbs;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.Message;
import glomers.core.node.MemoryLimit;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Measures the steps {@code list} and {@code clocks} for their {@link MemoryLimit}.
 *
 * @param isDuplicate tests whether the step recognizes a request as a retry
 */
record MemoryLogMeter(
    MemoryLog<?> log, CommittedOffsets committed, Predicate<Message<Request>> isDuplicate)
    implements MemoryLimit.Meter<Request> {

  static MemoryLogMeter ofList(ListNode node) {
    return new MemoryLogMeter(node.log, node.committed, request -> false);
  }

  static MemoryLogMeter ofClocks(ClocksNode node) {
    return new MemoryLogMeter(node.log, node.committed, node.replies::isDuplicate);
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

  @Override
  public boolean isRetry(Message<Request> request) {
    return isDuplicate.test(request);
  }
}
