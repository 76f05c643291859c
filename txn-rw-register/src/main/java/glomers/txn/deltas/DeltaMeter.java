package glomers.txn.deltas;

import glomers.core.message.Message;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.node.MemoryLimit;
import glomers.core.node.ReplyCache;
import glomers.core.node.RequestFailed;
import glomers.txn.RegisterMeter;
import java.util.Collection;

/** Measures a {@link DeltaTxnNode} for its {@link MemoryLimit}. */
public final class DeltaMeter extends RegisterMeter {

  private final ReplyCache replies;
  private final Collection<Request> delayed;

  /** Creates a meter for the given node. */
  public DeltaMeter(DeltaTxnNode node) {
    super(node.registers.current());
    replies = node.replies;
    delayed = node.delayed;
  }

  @Override
  public long heapBytes() {
    long bytes = super.heapBytes();
    for (Request request : delayed) {
      bytes += Math.max(0, growthBytes(request).orElse(0));
    }
    return bytes;
  }

  @Override
  public void refuse(Message<Request> request, RequestFailed refusal) {
    replies.once(request, () -> replies.reply(request, refusal.toReply()));
  }

  @Override
  public boolean isRetry(Message<Request> request) {
    return replies.isDuplicate(request);
  }

  /** A full node must still serve pulls, and {@link ChunkReceiver} bounds what it takes in. */
  @Override
  public boolean needsPeersWhenFull() {
    return true;
  }
}
