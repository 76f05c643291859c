package glomers.txn.deltas;

import glomers.core.message.Message;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.node.MemoryLimit;
import glomers.core.node.ReplyCache;
import glomers.txn.RegisterMeter;

/** Measures a {@link DeltaTxnNode} for its {@link MemoryLimit}. */
public final class DeltaMeter extends RegisterMeter {

  private final ReplyCache replies;

  /** Creates a meter for the given node. */
  public DeltaMeter(DeltaTxnNode node) {
    super(node.registers.current());
    replies = node.replies;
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
