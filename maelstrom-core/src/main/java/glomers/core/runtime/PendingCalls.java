package glomers.core.runtime;

import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Message;
import glomers.core.message.Reply;
import glomers.core.node.CallResult;
import glomers.core.node.Context;
import glomers.core.node.RetryPolicy;
import glomers.core.runtime.wire.BodyFormat;
import glomers.core.runtime.wire.Inbound;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;

/**
 * The calls of one node that wait for a response. Each call is resent until its response arrives or
 * its {@link RetryPolicy} gives up, and then runs its callback once. Not thread-safe.
 */
final class PendingCalls {

  /**
   * Each incarnation numbers its calls from a random start below this bound, so that a late
   * response to an earlier incarnation is not mistaken for a current one. If two incarnations make
   * a million calls each, their ranges overlap with a probability of 5 in 10^10. For 2^52 calls the
   * IDs stay below 2^53, which every JSON parser reads exactly.
   */
  private static final long FIRST_MSG_ID_BOUND = 1L << 52;

  private final NodeContext context;
  private final Platform platform;
  private final HandlerRunner handlers;
  private final NodeLog log;
  private final BodyFormat bodies;
  private final Backlog backlog;
  private final Map<Long, Call<?>> callsByMsgId = new HashMap<>();
  private long nextMsgId;

  PendingCalls(
      NodeContext context,
      Platform platform,
      HandlerRunner handlers,
      NodeLog log,
      BodyFormat bodies) {
    this.context = context;
    this.platform = platform;
    this.handlers = handlers;
    this.log = log;
    this.bodies = bodies;
    this.backlog = new Backlog(context::heapBytes);
    this.nextMsgId = platform.random().nextLong(FIRST_MSG_ID_BOUND);
  }

  /** Implements {@link Context#call}. */
  <T extends Body> void start(
      String dest,
      Body request,
      Class<T> replyType,
      RetryPolicy policy,
      Consumer<CallResult<T>> onResult) {
    if (replyType.isAssignableFrom(Reply.class)) {
      String problem =
          "no reply can be read as "
              + replyType.getName()
              + "; pass the reply's record, or a sealed interface such as KafkaVerbs.Reply";
      log.bug("a call to " + dest, new IllegalArgumentException(problem));
    }
    Body prepared = context.prepare(dest, request);
    // The caller may change the request before a retry, for example by clearing a list in it.
    Body sent = policy.isSingleAttempt() ? prepared : backlog.share(bodies.snapshot(prepared));
    var call =
        new Call<>(dest, policy.isSingleAttempt() ? request : sent, replyType, policy, onResult);
    call.attempt(sent); // if this throws, the call has not started
    if (call.isToNode) {
      backlog.add(call.request, sent);
    }
    callsByMsgId.put(call.msgId, call);
  }

  /** Completes the call that a response belongs to. Late and duplicate responses are ignored. */
  void complete(Inbound.Response response) {
    Call<?> call = callsByMsgId.get(response.inReplyTo());
    if (call != null && call.dest.equals(response.src())) {
      handlers.run(() -> "the reply from " + call.dest, call.open, () -> call.complete(response));
    }
  }

  /** Implements {@link Context#backlogBytes}. */
  long backlogBytes() {
    return backlog.heapBytes();
  }

  private final class Call<T extends Body> {
    private final long msgId = nextMsgId++;

    /** The snapshot that each retry sends. A call that is never retried holds the original. */
    private final Body request;

    private final String dest;
    private final boolean isToNode;
    private final Class<T> replyType;
    private final RetryPolicy policy;
    private final Consumer<CallResult<T>> onResult;
    private final long startNanos = platform.nanoTime();

    /** The client request that a service call belongs to. Null for calls between nodes. */
    private final OpenRequest open;

    private int attempts;
    private Context.Timer timer;

    Call(
        String dest,
        Body request,
        Class<T> replyType,
        RetryPolicy policy,
        Consumer<CallResult<T>> onResult) {
      this.dest = dest;
      this.request = request;
      this.replyType = replyType;
      this.policy = policy;
      this.onResult = onResult;
      this.isToNode = context.members().contains(dest);
      this.open = isToNode ? null : handlers.currentRequest();
    }

    void attempt(Body prepared) {
      long waitNanos = Math.min(policy.waitNanos(attempts++, platform.random()), leftNanos());
      platform.transmit(
          new Message<>(
              context.self(), dest, prepared, OptionalLong.of(msgId), OptionalLong.empty()));
      timer = handlers.setTimer(waitNanos, open, this::retry);
    }

    private void retry() {
      if (leftNanos() > 0) {
        attempt(request);
      } else {
        finish(
            new CallResult.Failed<>(
                new ErrorReply(ErrorCode.TIMEOUT, dest + " did not answer in time")));
      }
    }

    private long leftNanos() {
      return policy.giveUpAfter().toNanos() - (platform.nanoTime() - startNanos);
    }

    void complete(Inbound.Response response) {
      CallResult<T> result;
      try {
        result =
            response.isError()
                ? new CallResult.Failed<>(response.body().as(ErrorReply.class))
                : new CallResult.Answered<>(response.body().as(replyType));
      } catch (JacksonException e) {
        // Treat an unreadable response as lost, so that the call is retried.
        String subject = Rejection.replyTo(Long.toString(response.inReplyTo()));
        String reason =
            "cannot read it as " + replyType.getSimpleName() + ": " + e.getOriginalMessage();
        log.rejected(new Rejection(subject, dest, reason));
        return;
      }
      if (isToNode
          && result instanceof CallResult.Failed<T>(ErrorReply error)
          && (error.is(ErrorCode.MALFORMED_REQUEST) || error.is(ErrorCode.NOT_SUPPORTED))) {
        log.unreadable(dest, dest + " rejected a request: " + error.text());
      }
      finish(result);
    }

    private void finish(CallResult<T> result) {
      callsByMsgId.remove(msgId);
      timer.cancel();
      if (isToNode) {
        backlog.remove(request);
      }
      onResult.accept(result);
    }
  }
}
