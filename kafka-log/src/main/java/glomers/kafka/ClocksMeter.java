package glomers.kafka;

import glomers.core.message.HeapSize;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.Message;
import glomers.core.node.RequestFailed;
import glomers.kafka.ClocksNode.Stamped;
import java.util.List;

/**
 * Measures a {@link ClocksNode}. During a partition every node accepts messages, and all of them
 * must fit on each node afterwards. So an own message that is not stable yet counts once per node.
 */
final class ClocksMeter extends MemoryLogMeter {

  private final ClocksNode node;
  private int measuredCount;
  private int stableCount;
  private long unstableBytes;

  ClocksMeter(ClocksNode node) {
    super(node.log, node.committed);
    this.node = node;
  }

  @Override
  public long heapBytes() {
    List<Stamped> own = node.ownMessages;
    while (measuredCount < own.size()) {
      unstableBytes += heapBytesOf(own.get(measuredCount++));
    }
    while (stableCount < own.size() && own.get(stableCount).time() <= node.stableTime()) {
      unstableBytes -= heapBytesOf(own.get(stableCount++));
    }
    return super.heapBytes() + node.context.peers().size() * unstableBytes;
  }

  private static long heapBytesOf(Stamped stamped) {
    return HeapSize.CONTAINER_BYTES + HeapSize.of(stamped.key()) + HeapSize.of(stamped.message());
  }

  @Override
  public boolean isRetry(Message<Request> request) {
    return request.body() instanceof Send && node.replies.isDuplicate(request);
  }

  @Override
  public void refuse(Message<Request> request, RequestFailed refusal) {
    node.replies.once(request, () -> node.replies.reply(request, refusal.toReply()));
  }

  /** A node that ignored one update would never see another message become stable. */
  @Override
  public boolean needsPeersWhenFull() {
    return true;
  }
}
