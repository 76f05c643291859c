package glomers.kafka;

import glomers.core.message.Message;
import glomers.core.message.Reply;
import glomers.core.node.CallResult;
import glomers.core.node.Context;
import java.util.function.Supplier;

/**
 * A reply that waits for several parallel calls, like Go's {@code errgroup}. The client gets either
 * the reply after the last call, or the first error.
 */
final class PendingReply {

  private final Context context;
  private final Message<?> request;
  private final Supplier<Reply> reply;
  private int remainingCalls;
  private boolean hasFailed;

  /** Waits for the given number of calls. If there are none, it replies at once. */
  PendingReply(Context context, Message<?> request, int calls, Supplier<Reply> reply) {
    this.context = context;
    this.request = request;
    this.reply = reply;
    remainingCalls = calls;
    replyIfComplete();
  }

  /** Counts one call, and replies if it was the last. */
  void callSucceeded() {
    remainingCalls--;
    replyIfComplete();
  }

  /** Counts a successful call. A failed call is never counted, so only its error is sent. */
  void callEnded(CallResult<?> result) {
    if (result instanceof CallResult.Answered<?>) {
      callSucceeded();
    } else if (!hasFailed) {
      hasFailed = true;
      context.reply(request, result.replyOrTimeout()); // the other calls may have taken effect
    }
  }

  private void replyIfComplete() {
    if (remainingCalls == 0) {
      context.reply(request, reply.get());
    }
  }
}
