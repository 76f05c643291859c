package glomers.kafka.limits;

import glomers.core.message.ErrorCode;
import glomers.core.message.HeapSize;
import glomers.core.message.KafkaVerbs.CommitOffsets;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.MemoryLimit;
import glomers.core.node.RequestFailed;
import glomers.core.node.RequestId;
import glomers.kafka.OwnerNode.Forward;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Measures {@code owner} for its {@link MemoryLimit}.
 *
 * @param log measures the node's messages and committed offsets
 * @param stored the IDs of the sends that the node has stored
 * @param isOwned whether the node owns a key
 */
public record OwnerMeter(
    Context context, LogMeter log, Set<RequestId> stored, Predicate<String> isOwned)
    implements MemoryLimit.Meter<Request> {

  @Override
  public long heapBytes() {
    return log.heapBytes() + (long) HeapSize.CONTAINER_BYTES * stored.size();
  }

  /** Counts only the node's own keys. Other writes take memory only as part of the backlog. */
  @Override
  public OptionalLong growthBytes(Request request) {
    if (request instanceof CommitOffsets commit) {
      Map<String, Long> owned = new HashMap<>(commit.offsets());
      owned.keySet().removeIf(isOwned.negate());
      return log.growthBytes(new CommitOffsets(owned));
    }
    boolean isForwarded = request instanceof Send send && !isOwned.test(send.key());
    return isForwarded ? OptionalLong.of(0) : log.growthBytes(request);
  }

  @Override
  public OptionalLong forwardedBytes(PeerMessage message) {
    return message instanceof Forward send && !stored.contains(send.id())
        ? log.growthBytes(new Send(send.key(), send.message()))
        : OptionalLong.empty();
  }

  @Override
  public boolean isRetry(Message<Request> request) {
    return RequestId.of(request, context).filter(stored::contains).isPresent();
  }

  /**
   * A full node stays full, so its refusal is definite. A backlog drains, and another attempt of
   * the request may then take effect.
   */
  @Override
  public void refuse(Message<Request> request, RequestFailed refusal) {
    throw context.backlogBytes() == 0
        ? refusal
        : new RequestFailed(ErrorCode.TIMEOUT, refusal.getMessage());
  }
}
