package glomers.core.runtime;

import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Request;
import glomers.core.node.Context;
import glomers.core.node.RequestFailed;
import glomers.core.runtime.wire.MessageEncoder;
import java.io.UncheckedIOException;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Runs a node's handlers, timers and callbacks, and tracks which client waits for each. An
 * exception becomes an error reply as long as a client is waiting for the failed work. Any other
 * exception ends the node with a {@link NodeFailure}. Not thread-safe.
 */
final class HandlerRunner {

  private final String self;
  private final Class<? extends Request> requestType;
  private final Platform platform;
  private final TimerQueue timers;
  private final RecentRequests recent = new RecentRequests();

  /** The peer's call that the running handler has not answered yet, or null. */
  private Message<?> openPeerCall;

  /** The request whose first handler is running, or null. Most replies go to this request. */
  private Message<?> dispatched;

  private final Supplier<String> describeDispatched = () -> describe(dispatched);

  private OpenRequest open;
  private long unansweredCount;

  HandlerRunner(
      String self, Class<? extends Request> requestType, Platform platform, TimerQueue timers) {
    this.self = self;
    this.requestType = requestType;
    this.platform = platform;
    this.timers = timers;
  }

  /** Returns the client request that the running handler belongs to, or null. */
  OpenRequest openRequest() {
    return open;
  }

  /** Returns whether the node has sent fewer replies than it has received requests. */
  boolean hasUnansweredRequests() {
    return unansweredCount > 0;
  }

  void runRequestHandler(Message<?> request, Runnable handler) {
    OpenRequest entry = recent.unansweredOr(new OpenRequest(request));
    entry.owedReplies++;
    unansweredCount += entry.msgId.isPresent() ? 1 : 0;
    dispatched = request;
    run(describeDispatched, entry, handler);
    dispatched = null;
    if (!entry.isAnswered()) {
      recent.addUnanswered(entry);
    }
  }

  /**
   * Runs the handler of a peer message, which may refuse the message with {@link RequestFailed}.
   */
  void runPeerHandler(Message<?> message, Runnable handler) {
    run(
        () -> describe(message),
        null,
        () -> {
          openPeerCall = message.msgId().isPresent() ? message : null;
          try {
            handler.run();
          } catch (RequestFailed e) {
            if (openPeerCall != null) {
              reply(message, e.toReply());
            } else if (message.msgId().isPresent() || isOverload(e)) {
              logUnsent(describe(message), e);
            } else {
              logException(describe(message), e);
            }
          } finally {
            openPeerCall = null;
          }
        });
  }

  /** Schedules an action that belongs to a client request, or to none if the request is null. */
  Context.Timer setTimer(long delayNanos, OpenRequest request, Runnable action) {
    return timers.add(
        platform.nanoTime() + delayNanos,
        platform.timerAction(() -> run(() -> "a timer", request, action)));
  }

  /**
   * Runs one of the node's handlers. If it throws, the waiting client gets an error reply.
   *
   * @param request the client request that the handler belongs to, or null
   * @throws NodeFailure if the handler throws and no client is waiting
   */
  void run(Supplier<String> work, OpenRequest request, Runnable action) {
    open = request;
    try {
      action.run();
    } catch (UncheckedIOException e) {
      throw e; // an I/O failure is not the node's bug
    } catch (RuntimeException e) {
      handleException(work.get(), request == null ? null : recent.unansweredOr(request), e);
    } finally {
      open = null;
    }
  }

  private void handleException(String work, OpenRequest request, RuntimeException e) {
    if (request != null && e instanceof RequestFailed refusal) {
      if (request.isAnswered() || request.msgId.isEmpty()) {
        logUnsent(work, refusal);
      }
    } else {
      logException(work, e);
      // A timeout that fires after another handler has replied does not end the node.
      if (request == null || request.isAnswered() && request.isAnsweredByOwnWork) {
        throw new NodeFailure(work, e);
      }
    }
    replyOnce(request, RequestFailed.replyFor(e));
  }

  /** Implements {@link Context#reply}. */
  void reply(Message<?> request, Body body) {
    if (request == dispatched) {
      replyOnce(open, body);
      return;
    }
    OpenRequest key = new OpenRequest(request);
    OpenRequest entry = recent.unansweredOr(key.equals(open) ? open : key);
    if (entry != key) {
      replyOnce(entry, body);
    } else if (request.body() instanceof PeerMessage && !requestType.isInstance(request.body())) {
      transmitReply(key, body);
      openPeerCall = request == openPeerCall ? null : openPeerCall;
    } else if (!recent.wasAnswered(key)) {
      transmitReply(key, body); // the request is too old, or another node has received it
      unansweredCount -= key.msgId.isPresent() && requestType.isInstance(request.body()) ? 1 : 0;
    }
  }

  private void replyOnce(OpenRequest request, Body body) {
    if (!request.isAnswered()) {
      transmitReply(request, body); // first, so that a reply that cannot be encoded is still owed
      request.owedReplies--;
      request.isAnsweredByOwnWork = request == open;
      unansweredCount -= request.msgId.isPresent() ? 1 : 0;
      if (request.isAnswered()) {
        recent.addAnswered(request);
      }
    }
  }

  private void transmitReply(OpenRequest request, Body body) {
    if (request.msgId.isEmpty()) {
      return;
    }
    try {
      platform.transmit(
          new Message<>(self, request.src, body, OptionalLong.empty(), request.msgId));
    } catch (MessageEncoder.TooLarge e) {
      // The error is indefinite, because the request may have taken effect.
      transmitReply(request, new ErrorReply(ErrorCode.CRASH, "cannot reply: " + e.getMessage()));
    }
  }

  static String describe(Message<?> message) {
    return message.body().getClass().getSimpleName() + " from " + message.src();
  }

  /**
   * Logs an error that no caller receives. A correct node may drop a message under load, or leave
   * the timeout of an answered request running, so those errors get no stack trace.
   */
  private void logUnsent(String work, RequestFailed e) {
    String heading = "no caller receives the error of " + work;
    if (isOverload(e) || e.toReply().is(ErrorCode.TIMEOUT)) {
      platform.log(heading + ": " + RequestFailed.describe(e));
    } else {
      logTrace(heading, e);
    }
  }

  private static boolean isOverload(RequestFailed e) {
    return e.toReply().is(ErrorCode.TEMPORARILY_UNAVAILABLE);
  }

  /** Logs an exception that shows a bug in the node. */
  void logException(String work, RuntimeException e) {
    logTrace("failed on " + work, e);
  }

  /** Logs an exception with its stack trace. */
  void logTrace(String heading, RuntimeException e) {
    StringBuilder text = new StringBuilder(heading + ": " + e);
    for (StackTraceElement frame : e.getStackTrace()) {
      text.append("\n    at ").append(frame);
    }
    platform.log(text.toString());
  }
}
