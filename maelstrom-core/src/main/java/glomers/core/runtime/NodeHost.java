package glomers.core.runtime;

import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Init;
import glomers.core.message.InitOk;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Request;
import glomers.core.node.Context;
import glomers.core.node.MemoryLimit;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.RequestFailed;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.MessageTypes;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Runs one {@link Node}. The host handles {@code init}, and then dispatches messages and timers to
 * the node through a {@link HandlerRunner}, and responses to its {@link PendingCalls}.
 *
 * <p>The host is itself a passive state machine. Its driver calls {@link #receive} for every input
 * line, and {@link #runTimers} when {@link #nextTimerNanos} is reached. The stdio runtime and the
 * bench's simulation drive the same class. Not thread-safe.
 */
public final class NodeHost {

  private static final String SAMPLE_INIT =
      """
      {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}\
      """;

  private final NodeProgram<Request, PeerMessage> program;
  private final Options options;
  private final Platform platform;
  private final TimerQueue timers = new TimerQueue();

  /** The work for lines that arrived before {@code init}, in order. */
  private final List<Runnable> deferred = new ArrayList<>();

  // These fields are null before init.
  private HandlerRunner handlers;
  private NodeContext context;
  private Node<Request, PeerMessage> node;

  /**
   * Creates a host. The node itself is created when {@code init} arrives.
   *
   * @param options the program's command line
   */
  @SuppressWarnings("unchecked") // receive() passes on only the program's own message types
  public NodeHost(NodeProgram<?, ?> program, Options options, Platform platform) {
    this.program = (NodeProgram<Request, PeerMessage>) program;
    this.options = options;
    this.platform = platform;
  }

  /**
   * Handles one decoded input line.
   *
   * @throws IllegalArgumentException if the line is {@code init} and the program's options are
   *     invalid
   * @throws NodeFailure if the node failed outside a client request, and must not be used again
   */
  public void receive(Inbound inbound) {
    // This is the hot path, and instanceof is cheaper than a pattern switch.
    if (inbound instanceof Inbound.Delivered delivered) {
      deliver(delivered);
    } else if (inbound instanceof Inbound.Response response) {
      complete(response);
    } else if (inbound instanceof Inbound.Rejected rejected) {
      reject(rejected);
    }
  }

  /**
   * Returns when the next timer is due on the clock of {@link Platform#nanoTime}, or {@code
   * Long.MAX_VALUE} if no timer is set.
   */
  public long nextTimerNanos() {
    return timers.nextTimeNanos();
  }

  /**
   * Runs the timers that are due, in order. Timers that they set wait for the next call.
   *
   * @throws NodeFailure if a timer failed, and the node must not be used again
   */
  public void runTimers() {
    timers.runDue(platform.nanoTime());
  }

  /** Returns the node for inspection, without its memory limit; or nothing before {@code init}. */
  public Optional<Object> node() {
    return Optional.ofNullable(node instanceof MemoryLimit<?, ?> limit ? limit.node() : node);
  }

  /** Returns the node's context, which exists once {@code init} has arrived. */
  Context context() {
    return context;
  }

  /** Returns whether the node has sent fewer replies than it has received requests. */
  boolean hasUnansweredRequests() {
    return handlers != null && handlers.hasUnansweredRequests();
  }

  /** Returns the client request that the running handler belongs to, if there is one. */
  public Optional<OpenRequest> currentRequest() {
    return Optional.ofNullable(handlers).map(HandlerRunner::openRequest);
  }

  /** Returns what the node is still waiting for: see {@link Node#waitsFor}. */
  public Optional<String> waitsFor() {
    return node == null ? Optional.empty() : node.waitsFor();
  }

  private void complete(Inbound.Response response) {
    if (isClient(response.src())) {
      platform.log(
          "a message from "
              + response.src()
              + " gets no reply, because in_reply_to marks it as a reply");
    }
    if (node instanceof MemoryLimit<?, ?> limit && context.peers().contains(response.src())) {
      limit.handlePeerInput(() -> context.calls().complete(response));
    } else if (context != null) {
      context.calls().complete(response);
    }
  }

  private boolean isClient(String name) {
    return Inbound.isClientName(name) && (context == null || !context.members().contains(name));
  }

  private void deliver(Inbound.Delivered delivered) {
    Message<?> message = delivered.message();
    if (message.body() instanceof Init init) {
      logIfNoMsgId(message);
      start(message, init);
    } else if (node == null) {
      if (program.requestType().isInstance(message.body())) {
        platform.log(
            HandlerRunner.describe(message)
                + " gets no reply until the node has received init, such as "
                + SAMPLE_INIT);
      }
      deferred.add(() -> dispatch(delivered));
    } else {
      dispatch(delivered);
    }
  }

  private void logIfNoMsgId(Message<?> request) {
    if (request.msgId().isEmpty()) {
      platform.log(
          HandlerRunner.describe(request)
              + " gets no reply, because its body has no msg_id. Add one, such as \"msg_id\":1");
    }
  }

  private void start(Message<?> message, Init init) {
    if (!init.nodeIds().contains(init.nodeId())
        || init.nodeIds().stream().anyMatch(Objects::isNull)) {
      String text = "malformed init: node_ids must contain this node";
      var error = new ErrorReply(ErrorCode.MALFORMED_REQUEST, text);
      answer(message.dest(), message.src(), message.msgId(), error);
      return;
    }
    if (node == null) {
      handlers = new HandlerRunner(init.nodeId(), program.requestType(), platform, timers);
      context = new NodeContext(init, options, platform, handlers);
      node = program.create(context, options);
      options.rejectUnknown();
    }
    answer(init.nodeId(), message.src(), message.msgId(), new InitOk());
    deferred.forEach(Runnable::run);
    deferred.clear();
  }

  private void dispatch(Inbound.Delivered delivered) {
    Message<?> message = delivered.message();
    boolean isFromNode = context.members().contains(message.src());
    if (!isFromNode) {
      logIfNoMsgId(message);
    }
    if (program.requestType().isInstance(message.body())) {
      handlers.runRequestHandler(message, () -> callNode(delivered));
    } else if (isFromNode) {
      handlers.runPeerHandler(message, () -> callNode(delivered));
    } else {
      String text = "only nodes may send this message type";
      answer(
          context.self(),
          message.src(),
          message.msgId(),
          new ErrorReply(ErrorCode.NOT_SUPPORTED, text));
    }
  }

  /**
   * Calls the node's handler. If it fails on a peer's message that lacks a key, the peer probably
   * runs another version of the program, so the message is rejected and the node keeps running.
   */
  @SuppressWarnings("unchecked") // the codec decodes only requests and peer messages
  private void callNode(Inbound.Delivered delivered) {
    Message<?> message = delivered.message();
    try {
      if (program.requestType().isInstance(message.body())) {
        node.onRequest((Message<Request>) message);
      } else {
        node.onPeerMessage((Message<PeerMessage>) message);
      }
    } catch (RequestFailed | UncheckedIOException e) {
      throw e;
    } catch (RuntimeException e) {
      Class<? extends Body> type = message.body().getClass();
      String key = platform.codec().missingKey(delivered).orElseThrow(() -> e);
      String reason =
          "'" + key + "' is missing, and the handler threw " + RequestFailed.describe(e);
      var rejection = new Rejection(MessageTypes.nameOf(type), message.src(), reason);
      context.logUnreadable(message.src(), rejection.toLogLine());
      handlers.reply(message, new ErrorReply(ErrorCode.MALFORMED_REQUEST, reason));
    }
  }

  private void reject(Inbound.Rejected rejected) {
    String sender = rejected.src();
    String reason = rejected.error().text();
    if (node != null && context.members().contains(sender)) {
      context.logUnreadable(sender, new Rejection(rejected.type(), sender, reason).toLogLine());
    } else {
      platform.log("rejected a line" + (sender.isEmpty() ? "" : " from " + sender) + ": " + reason);
    }
    if (sender.isEmpty()) {
      return;
    }
    Runnable replyWithError =
        () -> answer(context.self(), sender, rejected.msgId(), rejected.error());
    if (node == null) {
      deferred.add(replyWithError); // a reply needs the node's name
    } else {
      replyWithError.run();
    }
  }

  /** Sends one of the host's own replies, unless the request had no {@code msg_id}. */
  private void answer(String self, String dest, OptionalLong msgId, Body body) {
    if (msgId.isPresent()) {
      platform.transmit(new Message<>(self, dest, body, OptionalLong.empty(), msgId));
    }
  }
}
