package glomers.txn;

import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.TxnVerbs.Function;
import glomers.core.message.TxnVerbs.Operation;
import glomers.core.node.Context;
import glomers.core.node.RequestFailed;
import java.util.List;

/**
 * Tracks the memory of the messages that a node is still resending. The backlog grows for as long
 * as a peer is unreachable, so a node with a full backlog must refuse writes (backpressure).
 */
final class Backlog {

  private static final long MAX_HEAP_BYTES = 64 << 20;

  /** The memory of a pending call and its timer, without the message's body. */
  private static final int CALL_BYTES = 400;

  private final Context context;
  private long heapBytes;

  Backlog(Context context) {
    this.context = context;
  }

  /**
   * Checks that a transaction is read-only, or that the backlog has room.
   *
   * @throws RequestFailed if the transaction must be aborted
   */
  void requireRoomFor(List<Operation> operations) {
    if (heapBytes >= MAX_HEAP_BYTES
        && operations.stream().anyMatch(operation -> operation.f() == Function.WRITE)) {
      throw new RequestFailed(
          ErrorCode.TEMPORARILY_UNAVAILABLE,
          "too many writes are waiting for a peer's acknowledgement; retry later");
    }
  }

  /** Adds a message that is sent to every peer. */
  Pending add(Body message) {
    return new Pending(message);
  }

  /** A message that stays in the backlog until every peer has acknowledged it. */
  final class Pending {
    private int peersLeft = context.peers().size();
    private final long bytes;

    private Pending(Body message) {
      bytes = peersLeft == 0 ? 0 : context.heapBytes(message) + (long) peersLeft * CALL_BYTES;
      heapBytes += bytes;
    }

    /** Records one peer's acknowledgement. */
    void acknowledge() {
      if (--peersLeft == 0) {
        heapBytes -= bytes;
      }
    }
  }
}
