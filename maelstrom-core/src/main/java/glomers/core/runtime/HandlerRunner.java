package glomers.core.runtime;

import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Message;
import glomers.core.message.Request;
import glomers.core.node.Context;
import glomers.core.node.RequestFailed;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Runs a node's handlers, timers and callbacks, and tracks which client waits for each. An
 * exception becomes an error reply as long as a client is waiting for the failed work. Any other
 * exception ends the node with a {@link NodeFailure}. Not thread-safe.
 */
final class HandlerRunner {

  /** At the course's highest rate, a request is remembered for longer than its client waits. */
  private static final int MAX_RECENT_REQUESTS = 8_192;

  private final String self;
  private final Class<? extends Request> requestType;
  private final Platform platform;
  private final Agenda timers;

  /** The latest requests, oldest first. Any handler may reply to one of them. */
  private final Map<OpenRequest, OpenRequest> recent = new LinkedHashMap<>();

  private OpenRequest open;
  private long unansweredCount;

  HandlerRunner(
      String self, Class<? extends Request> requestType, Platform platform, Agenda timers) {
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
    OpenRequest entry = recent.computeIfAbsent(new OpenRequest(request), first -> first);
    if (recent.size() > MAX_RECENT_REQUESTS) {
      recent.remove(recent.keySet().iterator().next());
    }
    entry.owedReplies++;
    unansweredCount += entry.msgId.isPresent() ? 1 : 0;
    run(() -> describe(request), entry, handler);
  }

  /**
   * Runs the handler of a peer message, which may refuse the message with {@link RequestFailed}.
   */
  void runPeerHandler(Message<?> message, Runnable handler) {
    run(
        () -> describe(message),
        null,
        () -> {
          try {
            handler.run();
          } catch (RequestFailed e) {
            if (message.msgId().isPresent()) {
              reply(message, e.toReply());
            } else if (!e.toReply().is(ErrorCode.TEMPORARILY_UNAVAILABLE)) {
              // No caller receives this error. Only an overloaded node drops a message silently.
              logException(describe(message), e);
            }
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
      // A timeout that fires after another handler has replied is no bug, and neither is a late
      // refusal.
      if (request == null
          || request.isAnswered() && request.isAnsweredByOwnWork && !(e instanceof RequestFailed)) {
        logException(work.get(), e);
        throw new NodeFailure(work.get(), e);
      }
      if (!(e instanceof RequestFailed)) {
        logException(work.get(), e);
      }
      replyOnce(request, RequestFailed.replyFor(e));
    } finally {
      open = null;
    }
  }

  /** Implements {@link Context#reply}. */
  void reply(Message<?> request, Body body) {
    OpenRequest entry = new OpenRequest(request);
    OpenRequest known = entry.equals(open) ? open : recent.get(entry);
    if (known != null) {
      replyOnce(known, body);
    } else {
      transmitReply(entry, body);
      unansweredCount -= entry.msgId.isPresent() && requestType.isInstance(request.body()) ? 1 : 0;
    }
  }

  private void replyOnce(OpenRequest request, Body body) {
    if (!request.isAnswered()) {
      transmitReply(request, body); // first, so that a reply that cannot be encoded is still owed
      request.owedReplies--;
      request.isAnsweredByOwnWork = request == open;
      unansweredCount -= request.msgId.isPresent() ? 1 : 0;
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

  /** Logs an exception with its stack trace. */
  void logException(String work, RuntimeException e) {
    StringBuilder text = new StringBuilder("failed on " + work + ": " + e);
    for (StackTraceElement frame : e.getStackTrace()) {
      text.append("\n    at ").append(frame);
    }
    platform.log(text.toString());
  }
}
