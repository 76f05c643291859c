package glomers.txn.registers;

import glomers.core.message.TxnVerbs.Function;
import glomers.core.message.TxnVerbs.Request;

/**
 * Keeps the total size of the writes that a node has accepted but not yet committed, so that {@link
 * RegisterMeter} need not visit every running transaction. An overwrite counts in full, because the
 * node holds both values until the commit.
 */
public final class RunningTransactions {

  private long heapBytes;

  /** Starts counting a transaction's writes. */
  public void add(Request request) {
    heapBytes += heapBytesOf(request);
  }

  /** Stops counting a transaction that has committed or aborted. */
  public void remove(Request request) {
    heapBytes -= heapBytesOf(request);
  }

  long heapBytes() {
    return heapBytes;
  }

  static long heapBytesOf(Request request) {
    return RegisterMeter.operationsOf(request).stream()
        .filter(operation -> operation.f() == Function.WRITE)
        .mapToLong(write -> RegisterMap.heapBytes(write.key(), write.value()))
        .sum();
  }
}
