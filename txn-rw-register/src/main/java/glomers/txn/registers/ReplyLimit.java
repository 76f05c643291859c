package glomers.txn.registers;

import glomers.core.message.ErrorCode;
import glomers.core.message.TxnVerbs.Operation;
import glomers.core.message.WireSize;
import glomers.core.node.RequestFailed;
import java.util.List;

/**
 * Limits a transaction's reply to one line. {@link RegisterMeter} checks the limit when the request
 * arrives. A node that reads later must check again before it commits, because the values may have
 * grown.
 */
public final class ReplyLimit {

  /** Leaves room in the line for the other fields of the reply. */
  private static final long MAX_BYTES = WireSize.MAX_LINE_BYTES - 1_000;

  private ReplyLimit() {}

  /** Returns whether a reply with these results would be too large. */
  public static boolean isExceededBy(List<Operation> results) {
    long bytes = 0;
    for (int i = 0; i < results.size() && bytes <= MAX_BYTES; i++) {
      bytes += WireSize.of(results.get(i).key()) + WireSize.of(results.get(i).value());
    }
    return bytes > MAX_BYTES;
  }

  /** Returns the definite error for a transaction that exceeds the limit. */
  public static RequestFailed refusal() {
    return new RequestFailed(
        ErrorCode.ABORT, "the reply would exceed 16 MiB; read fewer or smaller values");
  }
}
