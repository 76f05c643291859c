package glomers.core.runtime;

import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.Init;
import glomers.core.message.InitOk;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Request;
import glomers.core.node.Archive;
import glomers.core.node.CallResult;
import glomers.core.node.Context;
import glomers.core.node.Journal;
import glomers.core.node.MemoryLimit;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.RequestFailed;
import glomers.core.node.RetryPolicy;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import tools.jackson.core.JacksonException;

/**
 * Runs one {@link Node}. The host handles {@code init}, dispatches messages and timers, and matches
 * responses to calls. It turns an exception into an error reply as long as a client is waiting for
 * the failed work. Any other exception ends the node with a {@link NodeFailure}.
 *
 * <p>The host is itself a passive state machine. Its driver calls {@link #receive} for every input
 * line, and {@link #runTimers} when {@link #nextTimerNanos} is reached. The stdio runtime and the
 * bench's simulation drive the same class. Not thread-safe.
 */
public final class NodeHost {

  private static final int RADIX = 36;

  /**
   * Each incarnation numbers its calls from a random start below this bound, so that a late
   * response to an earlier incarnation is not mistaken for a current one. If two incarnations make
   * a million calls each, their ranges overlap with a probability of 5 in 10^10. For 2^52 calls the
   * IDs stay below 2^53, which every JSON parser reads exactly.
   */
  private static final long FIRST_MSG_ID_BOUND = 1L << 52;

  private final NodeProgram<Request, PeerMessage> program;
  private final Options options;
  private final Platform platform;
  private final Agenda timers = new Agenda();
  private final Map<Long, PendingCall<?>> calls = new HashMap<>();
  private final List<Message<?>> beforeInit = new ArrayList<>();
  private final String incarnationSuffix;
  private long nextMsgId;
  private NodeContext context;
  private Node<Request, PeerMessage> node;

  /** The client request that the running handler belongs to, or null. */
  private OpenRequest open;

  private long unansweredCount;

  /** A client request, and whether it has been answered. */
  private static final class OpenRequest {
    private final Message<?> message;
    private boolean isAnswered;

    OpenRequest(Message<?> message) {
      this.message = message;
    }
  }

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
    // One sample exposes all 64 bits of the generator's state, so a longer ID would be no more
    // unique.
    this.incarnationSuffix = Long.toUnsignedString(platform.random().nextLong(), RADIX);
    this.nextMsgId = platform.random().nextLong(FIRST_MSG_ID_BOUND);
  }

  /** Returns a codec for the program's message types. */
  public static MessageCodec codecFor(NodeProgram<?, ?> program) {
    return new MessageCodec(program.requestType(), program.peerMessageType());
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
      deliver(delivered.message());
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

  /** Returns the number of nodes in the cluster, or 0 before {@code init}. */
  int clusterSize() {
    return context == null ? 0 : context.members().size();
  }

  /** Returns whether the node has sent fewer replies than it has received requests. */
  boolean hasUnansweredRequests() {
    return unansweredCount > 0;
  }

  private boolean expectsReply(Message<?> message) {
    return message.msgId().isPresent() && program.requestType().isInstance(message.body());
  }

  private void deliver(Message<?> message) {
    if (message.body() instanceof Init init) {
      start(message, init);
    } else if (node == null) {
      beforeInit.add(message);
    } else {
      dispatch(message);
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
      context = new NodeContext(init.nodeId(), init.nodeIds());
      node = program.create(context, options);
      options.rejectUnknown();
    }
    answer(init.nodeId(), message.src(), message.msgId(), new InitOk());
    List<Message<?>> early = List.copyOf(beforeInit);
    beforeInit.clear();
    early.forEach(this::dispatch);
  }

  @SuppressWarnings("unchecked") // each branch has checked the body's type
  private void dispatch(Message<?> message) {
    Supplier<String> work =
        () -> message.body().getClass().getSimpleName() + " from " + message.src();
    if (program.requestType().isInstance(message.body())) {
      unansweredCount += expectsReply(message) ? 1 : 0;
      run(work, new OpenRequest(message), () -> node.onRequest((Message<Request>) message));
    } else {
      run(work, null, () -> dispatchPeerMessage((Message<PeerMessage>) message));
    }
  }

  private void dispatchPeerMessage(Message<PeerMessage> message) {
    try {
      if (!context.members().contains(message.src())) {
        throw new RequestFailed(ErrorCode.NOT_SUPPORTED, "only nodes may send this message type");
      }
      node.onPeerMessage(message);
    } catch (RequestFailed e) {
      context.reply(message, e.toReply());
    }
  }

  /**
   * Runs one of the node's handlers. If it throws, the waiting client gets an error reply.
   *
   * @param request the client request that the handler belongs to, or null
   * @throws NodeFailure if the handler throws and no client is waiting
   */
  private void run(Supplier<String> work, OpenRequest request, Runnable action) {
    open = request;
    try {
      action.run();
    } catch (UncheckedIOException e) {
      throw e; // an I/O failure is not the node's bug
    } catch (RuntimeException e) {
      if (request == null || request.isAnswered) {
        throw logFailure(work.get(), e);
      }
      if (!(e instanceof RequestFailed)) {
        logFailure(work.get(), e);
      }
      context.reply(request.message, RequestFailed.replyFor(e));
    } finally {
      open = null;
    }
  }

  private void complete(Inbound.Response response) {
    PendingCall<?> call = calls.get(response.inReplyTo());
    if (call != null && call.dest.equals(response.src())) {
      run(() -> "the reply from " + response.src(), call.open, () -> call.complete(response));
    }
  }

  private void reject(Inbound.Rejected rejected) {
    platform.log(
        "rejected a line"
            + (rejected.src().isEmpty() ? "" : " from " + rejected.src())
            + ": "
            + rejected.error().text()
            + releaseHint(rejected.src()));
    if (context != null && !rejected.src().isEmpty()) {
      answer(context.self(), rejected.src(), rejected.msgId(), rejected.error());
    }
  }

  /** Names the likely cause if another node and this one cannot read each other's messages. */
  private String releaseHint(String sender) {
    return context != null && context.peers().contains(sender)
        ? ". Does " + sender + " run another release or step? All nodes must run the same one"
        : "";
  }

  /** Returns what the node is still waiting for: see {@link Node#waitsFor}. */
  public Optional<String> waitsFor() {
    return node == null ? Optional.empty() : node.waitsFor();
  }

  /** Logs an exception with its stack trace, and wraps it. */
  private NodeFailure logFailure(String work, RuntimeException e) {
    NodeFailure failure = new NodeFailure(work, e);
    StringBuilder text = new StringBuilder(failure.getMessage());
    for (StackTraceElement frame : e.getStackTrace()) {
      text.append("\n    at ").append(frame);
    }
    platform.log(text.toString());
    return failure;
  }

  /** Sends a reply, unless the request had no {@code msg_id}. */
  private void answer(String self, String dest, OptionalLong msgId, Body body) {
    if (msgId.isEmpty()) {
      return;
    }
    try {
      platform.transmit(new Message<>(self, dest, body, OptionalLong.empty(), msgId));
    } catch (MessageEncoder.TooLarge e) {
      // The error is indefinite, because the request may have taken effect.
      answer(self, dest, msgId, new ErrorReply(ErrorCode.CRASH, "cannot reply: " + e.getMessage()));
    }
  }

  private Context.Timer setTimer(long delayNanos, OpenRequest request, Runnable action) {
    return timers.add(
        platform.nanoTime() + delayNanos, () -> run(() -> "a timer", request, action));
  }

  private final class NodeContext implements Context {
    private final String self;
    private final String incarnation;
    private final List<String> members;
    private final List<String> peers;
    private final MessageCodec codec = new MessageCodec();
    private final Backlog backlog = new Backlog(this::heapBytes);

    /** Null unless the node has opened a journal on disk. */
    private Disk disk;

    /** Null until the node opens its archive. */
    private BlockFile blocks;

    NodeContext(String self, List<String> members) {
      this.self = self;
      this.incarnation = self + "@" + incarnationSuffix;
      this.members = List.copyOf(members);
      this.peers = members.stream().filter(member -> !member.equals(self)).toList();
    }

    @Override
    public String self() {
      return self;
    }

    @Override
    public String incarnation() {
      return incarnation;
    }

    @Override
    public List<String> members() {
      return members;
    }

    @Override
    public List<String> peers() {
      return peers;
    }

    @Override
    public void send(String dest, Body body) {
      platform.transmit(new Message<>(self, dest, body));
    }

    @Override
    public void reply(Message<?> request, Body body) {
      if (open != null && open.message == request) {
        open.isAnswered = true;
      }
      unansweredCount -= expectsReply(request) ? 1 : 0;
      answer(self, request.src(), request.msgId(), body);
    }

    @Override
    public <T extends Body> void call(
        String dest,
        Body request,
        Class<T> replyType,
        RetryPolicy policy,
        Consumer<CallResult<T>> onResult) {
      var message =
          new Message<>(self, dest, request, OptionalLong.of(nextMsgId++), OptionalLong.empty());
      new PendingCall<>(message, replyType, policy, onResult).attempt();
    }

    @Override
    public Timer after(Duration delay, Runnable action) {
      return setTimer(delay.toNanos(), open, action);
    }

    @Override
    public <R extends PeerMessage> Journal<R> journal(Class<R> type, Consumer<R> stored) {
      if (!options.hasDisk()) {
        return Journal.none();
      }
      disk = platform.disk(options.text(Journal.OPTION, ""), self + ".journal");
      return new JournalFile<>(disk, self, type, stored, platform::log);
    }

    @Override
    public <B extends PeerMessage> Archive<B> archive(Class<B> type) {
      if (blocks == null) {
        blocks = disk == null ? new MemoryBlockFile() : disk.archive();
      }
      return new ArchiveFile<>(blocks, type, codec);
    }

    @Override
    public long fingerprint(Body body) {
      return BodyMeter.measure(body, codec).fingerprint();
    }

    @Override
    public long heapBytes(Body body) {
      return BodyMeter.measure(body, codec).heapBytes();
    }

    @Override
    public long backlogBytes() {
      return backlog.heapBytes();
    }

    @Override
    public long wireBytes(Body body) {
      return BodyMeter.measure(body, codec).wireBytes();
    }

    @Override
    public long nanoTime() {
      return platform.nanoTime();
    }

    @Override
    public long wallClockMillis() {
      return platform.wallClockMillis();
    }

    @Override
    public RandomGenerator random() {
      return platform.random();
    }

    @Override
    public void log(String line) {
      platform.log(line);
    }
  }

  /** A call that is waiting for its response. */
  private final class PendingCall<T extends Body> {
    private final Message<?> message;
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

    PendingCall(
        Message<?> message,
        Class<T> replyType,
        RetryPolicy policy,
        Consumer<CallResult<T>> onResult) {
      this.message = message;
      this.dest = message.dest();
      this.replyType = replyType;
      this.policy = policy;
      this.onResult = onResult;
      this.isToNode = context.members().contains(dest);
      this.open = isToNode ? null : NodeHost.this.open;
      if (isToNode) {
        context.backlog.add(message.body());
      }
      calls.put(message.msgId().getAsLong(), this);
    }

    void attempt() {
      long leftNanos = policy.giveUpAfter().toNanos() - (platform.nanoTime() - startNanos);
      if (attempts > 0 && leftNanos <= 0) {
        finish(
            new CallResult.Failed<>(
                new ErrorReply(ErrorCode.TIMEOUT, dest + " did not answer in time")));
        return;
      }
      long waitNanos = Math.min(policy.waitNanos(attempts++, platform.random()), leftNanos);
      timer = setTimer(waitNanos, open, this::attempt);
      platform.transmit(message);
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
        String reason = e.getOriginalMessage();
        platform.log("the reply from " + dest + " is malformed: " + reason + releaseHint(dest));
        return;
      }
      if (isToNode
          && result instanceof CallResult.Failed<T>(ErrorReply error)
          && (error.is(ErrorCode.MALFORMED_REQUEST) || error.is(ErrorCode.NOT_SUPPORTED))) {
        platform.log(dest + " rejected a request: " + error.text() + releaseHint(dest));
      }
      finish(result);
    }

    private void finish(CallResult<T> result) {
      calls.remove(message.msgId().getAsLong());
      timer.cancel();
      if (isToNode) {
        context.backlog.remove(message.body());
      }
      onResult.accept(result);
    }
  }
}
