package glomers.kafka.limits;

import glomers.core.log.CommittedOffsets;
import glomers.core.log.MemoryLog;
import glomers.core.message.HeapSize;
import glomers.core.message.KafkaVerbs.CommitOffsets;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.Message;
import glomers.core.node.MemoryLimit;
import glomers.core.node.ReplyCache;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;

/**
 * Measures the log of {@code list}, {@code owner} or {@code clocks} for its {@link MemoryLimit}.
 */
public record LogMeter(
    MemoryLog<?> log,
    CommittedOffsets committed,
    Optional<ReplyCache> replies,
    boolean hasIndependentWriters)
    implements MemoryLimit.Meter<Request> {

  /** Returns the size of a write as a log entry, or nothing for a read. */
  public static OptionalLong entryBytes(Request request) {
    return switch (request) {
      case Send(String key, JsonNode message) ->
          OptionalLong.of(bytesOf(key) + HeapSize.of(message));
      case CommitOffsets(Map<String, Long> offsets) ->
          OptionalLong.of(
              HeapSize.CONTAINER_BYTES
                  + offsets.keySet().stream().mapToLong(LogMeter::bytesOf).sum());
      default -> OptionalLong.empty();
    };
  }

  static long bytesOf(String key) {
    return HeapSize.CONTAINER_BYTES + HeapSize.of(key);
  }

  @Override
  public long heapBytes() {
    return log.heapBytes() + committed.heapBytes();
  }

  @Override
  public OptionalLong growthBytes(Request request) {
    if (request instanceof CommitOffsets(Map<String, Long> offsets)) {
      // Only a new key takes memory, so the consumers of a full node can still record progress.
      var newKeys = offsets.keySet().stream().filter(key -> committed.of(key).isEmpty());
      return OptionalLong.of(newKeys.mapToLong(LogMeter::bytesOf).sum());
    }
    return entryBytes(request);
  }

  /** A successful commit is not cached, but its retry raises no offset. */
  @Override
  public boolean isRetry(Message<Request> request) {
    return MemoryLimit.Meter.super.isRetry(request)
        || request.body() instanceof CommitOffsets(Map<String, Long> offsets)
            && offsets.entrySet().stream().allMatch(this::isCommitted);
  }

  /** The node merges a commit without consulting the cache, which holds only refused commits. */
  @Override
  public boolean repeatRefusal(Message<Request> request) {
    boolean wasRefused =
        request.body() instanceof CommitOffsets && MemoryLimit.Meter.super.isRetry(request);
    if (wasRefused) {
      replies.orElseThrow().once(request, () -> {}); // resends the cached error
    }
    return wasRefused;
  }

  private boolean isCommitted(Map.Entry<String, Long> offset) {
    OptionalLong stored = committed.of(offset.getKey());
    return stored.isPresent() && stored.getAsLong() >= offset.getValue();
  }
}
