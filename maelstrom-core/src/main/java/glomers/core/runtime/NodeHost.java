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
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Runs one {@link Node}. The host creates the node when {@code init} arrives, and then dispatches
 * each message to the right handler.
 *
 * <p>The host has no thread and does no I/O. Its driver, which is {@link StdioRuntime} or the
 * bench's simulation, calls {@link #receive} for every input line, and {@link #runTimers} when a
 * timer is due. Not thread-safe.
 */
public final class NodeHost {

  private final NodeProgram<Request, PeerMessage> program;
  private final Options options;
  private final Platform platform;
  private final NodeLog log;
  private final TimerQueue timers = new TimerQueue();
  private final EarlyInput earlyInput;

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
    this.log = new NodeLog(platform);
    this.earlyInput = new EarlyInput(log);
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
      completeCall(response);
    } else if (inbound instanceof Inbound.Rejected rejected) {
      reject(rejected);
    }
  }

  private void deliver(Inbound.Delivered delivered) {
    Message<?> message = delivered.message();
    if (message.body() instanceof Init init) {
      start(message, init);
    } else if (node != null) {
      dispatch(delivered);
    } else {
      boolean isQueued = earlyInput.offer(delivered, platform.codec().bodies(), this::dispatch);
      if (isQueued && isRequest(message)) {
        log.requestBeforeInit(message);
      }
    }
  }

  private void dispatch(Inbound.Delivered delivered) {
    Message<?> message = delivered.message();
    boolean isFromNode = context.members().contains(message.src());
    if (!isFromNode) {
      log.warnIfNoMsgId(message);
    }
    if (isRequest(message)) {
      handlers.runRequestHandler(message, () -> callNode(delivered));
    } else if (isFromNode) {
      handlers.runPeerHandler(message, () -> callNode(delivered));
    } else {
      var error = new ErrorReply(ErrorCode.NOT_SUPPORTED, "only nodes may send this message type");
      reply(context.self(), message.src(), message.msgId(), error);
    }
  }

  @SuppressWarnings("unchecked") // the codec decodes only requests and peer messages
  private void callNode(Inbound.Delivered delivered) {
    Message<?> message = delivered.message();
    try {
      if (isRequest(message)) {
        node.onRequest((Message<Request>) message);
      } else {
        node.onPeerMessage((Message<PeerMessage>) message);
      }
    } catch (RequestFailed | UncheckedIOException e) {
      throw e;
    } catch (RuntimeException e) {
      String key = platform.codec().missingKey(delivered).orElseThrow(() -> e);
      rejectIncomplete(message, key, e);
    }
  }

  private boolean isRequest(Message<?> message) {
    return program.requestType().isInstance(message.body());
  }

  /** Handles {@code init}: creates the node, and then does the work that has waited for it. */
  private void start(Message<?> message, Init init) {
    log.warnIfNoMsgId(message);
    if (init.nodeIds() == null
        || !init.nodeIds().contains(init.nodeId())
        || init.nodeIds().stream().anyMatch(Objects::isNull)) {
      String text =
          "malformed init: 'node_ids' must be an array of strings that contains 'node_id'";
      var error = new ErrorReply(ErrorCode.MALFORMED_REQUEST, text);
      reply(message.dest(), message.src(), message.msgId(), error);
      return;
    }
    if (node == null) {
      log.setCluster(init);
      handlers = new HandlerRunner(init.nodeId(), program.requestType(), platform, timers, log);
      context = new NodeContext(init, options, platform, handlers, log);
      node = program.create(context, options);
      options.rejectUnknown();
    }
    reply(init.nodeId(), message.src(), message.msgId(), new InitOk());
    earlyInput.runAll();
  }

  /** Passes a response to the call that waits for it. A memory limit also measures its effect. */
  private void completeCall(Inbound.Response response) {
    log.warnIfFromClient(response);
    if (node instanceof MemoryLimit<?, ?> limit && context.peers().contains(response.src())) {
      limit.handlePeerInput(() -> context.calls().complete(response));
    } else if (context != null) {
      context.calls().complete(response);
    }
  }

  /** Replies with an error to a line that could not be decoded. */
  private void reject(Inbound.Rejected line) {
    log.rejectedLine(line);
    if (line.src().isEmpty()) {
      return;
    }
    Runnable replyWithError = () -> reply(context.self(), line.src(), line.msgId(), line.error());
    if (node != null) {
      replyWithError.run();
    } else if (line.type().equals("init") && !line.dest().isEmpty()) {
      reply(line.dest(), line.src(), line.msgId(), line.error()); // no other init may follow
    } else {
      earlyInput.offer(line, replyWithError); // a reply needs the node's name
    }
  }

  /**
   * Rejects a peer's message that lacks a key and has made its handler fail. The peer probably runs
   * another version of the program, which is no reason to end this node.
   */
  private void rejectIncomplete(Message<?> message, String key, RuntimeException e) {
    String reason = "'" + key + "' is missing, and the handler threw " + RequestFailed.describe(e);
    log.rejected(new Rejection(MessageTypes.nameOf(message.body()), message.src(), reason));
    // The error is indefinite, because the handler may have had an effect.
    handlers.replyIfWaiting(message, new ErrorReply(ErrorCode.CRASH, reason));
  }

  /** Sends one of the host's own replies, unless the request had no {@code msg_id}. */
  private void reply(String self, String dest, OptionalLong msgId, Body body) {
    if (msgId.isPresent()) {
      platform.transmit(new Message<>(self, dest, body, OptionalLong.empty(), msgId));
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
    return Optional.ofNullable(handlers).map(HandlerRunner::currentRequest);
  }

  /** Returns what the node is still waiting for: see {@link Node#waitsFor}. */
  public Optional<String> waitsFor() {
    return node == null ? Optional.empty() : node.waitsFor();
  }
}
