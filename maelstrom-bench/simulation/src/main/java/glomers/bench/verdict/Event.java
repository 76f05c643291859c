package glomers.bench.verdict;

import glomers.bench.history.Operation;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage;

/** Something that a run recorded, and that has a line in a trace. */
public sealed interface Event {

  /** Returns when the event began, which is the time that a trace shows for it. */
  long timeNanos();

  /** A client's operation. */
  record Invoked(Operation operation) implements Event {
    @Override
    public long timeNanos() {
      return operation.invokedNanos();
    }
  }

  /**
   * A message.
   *
   * @param remark what a trace adds to the message's line, such as its delay; may be empty
   */
  record Sent(TracedMessage message, String remark) implements Event {
    @Override
    public long timeNanos() {
      return message.sentNanos();
    }
  }

  /** The start or the end of a fault. */
  record Fault(FaultEvent fault) implements Event {
    @Override
    public long timeNanos() {
      return fault.timeNanos();
    }
  }
}
