package glomers.kafka.topics;

import glomers.core.message.ErrorCode;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.Message;
import glomers.core.node.Context;
import glomers.core.node.RequestFailed;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Keeps a burst of polls from starving the protocol. A poll at an old offset reads the archive, and
 * the node handles nothing else in the meantime. Enough such polls in a row would outlast the
 * election timeout, so after a slice of time the remaining polls wait until the node has handled
 * its timers and the messages that have arrived.
 */
public final class PollQueue {

  private static final long SLICE_NANOS = Duration.ofMillis(10).toNanos();
  private static final long MAX_WAITING_BYTES = 8 << 20;

  private final Context context;
  private final Consumer<Message<Request>> serve;
  private final Queue<Message<Request>> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private long usedNanos;

  public PollQueue(Context context, Consumer<Message<Request>> serve) {
    this.context = context;
    this.serve = serve;
  }

  /** Serves a poll, at once if the current slice has time left. */
  public void submit(Message<Request> poll) {
    if (usedNanos < SLICE_NANOS) {
      serveNow(poll);
    } else if (waitingBytes < MAX_WAITING_BYTES) {
      waiting.add(poll);
      waitingBytes += context.heapBytes(poll.body());
    } else {
      throw new RequestFailed(
          ErrorCode.TEMPORARILY_UNAVAILABLE, "too many polls are waiting; retry later");
    }
  }

  private void serveNow(Message<Request> poll) {
    long startNanos = context.nanoTime();
    serve.accept(poll);
    if (!context.peers().isEmpty()) { // a lone node has no election to lose
      usedNanos += context.nanoTime() - startNanos;
    }
    if (usedNanos >= SLICE_NANOS) {
      context.after(Duration.ZERO, this::startSlice);
    }
  }

  private void startSlice() {
    usedNanos = 0;
    while (usedNanos < SLICE_NANOS && !waiting.isEmpty()) {
      waitingBytes -= context.heapBytes(waiting.peek().body());
      serveNow(waiting.remove());
    }
  }
}
