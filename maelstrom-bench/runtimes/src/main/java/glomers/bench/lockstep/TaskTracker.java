package glomers.bench.lockstep;

import glomers.bench.network.Packet;
import glomers.bench.node.origin.BlockedThread;
import glomers.bench.node.origin.Origin;
import glomers.bench.node.origin.Origin.Frame;
import glomers.bench.node.origin.OriginLog;
import glomers.bench.program.StackFrame;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Derives origins from the events of one node's tasks, in the same way for every language. The
 * package's documentation lists the events.
 *
 * <p>A <em>handler</em> consists of the task that parses a message, the tasks that it starts, and
 * the tasks that parse the replies to its requests. A task that another handler wakes may be a
 * worker that serves several handlers, so its input is unknown from then on.
 */
final class TaskTracker {

  /**
   * The handler to which a task belongs, and what the task is handling.
   *
   * @param isCallback whether the task began with a reply, unlike a task that has waited for one
   */
  private record State(long handler, Origin origin, boolean isCallback) {
    State with(Origin other) {
      return new State(handler, other, isCallback);
    }
  }

  /** Identifies a request by the other party and the {@code msg_id}. */
  private record Request(String peer, JsonNode id) {}

  /** The message that a task has parsed. */
  private record Parse(long task, long messageId) {}

  /** A worker may take this long to parse a line that a reader has queued. */
  private static final long MAX_PARSE_DELAY_NANOS = 1_000_000_000;

  private final String node;
  private final OriginLog log;
  private final Map<Long, State> tasks = new HashMap<>();
  private final Map<String, Packet> inputs = new HashMap<>();
  private final Map<Request, Long> handlersByOwnRequest = new HashMap<>();
  private final Map<Request, Parse> requestsOfTurn = new HashMap<>();
  private final Map<Long, Packet> firstInputsByHandler = new HashMap<>();
  private long handlerCount;

  /** When each message was delivered that the node has not parsed yet, by ID. */
  private final Map<Long, Long> unparsedSinceNanos = new HashMap<>();

  private long turnNanos;

  /** The calls that belong to the next event with a stack. A library's calls have no file. */
  private final List<Frame> calls = new ArrayList<>();

  private final List<BlockedThread> blocked = new ArrayList<>();

  /** The task that has announced the next write to STDOUT. */
  private Optional<State> nextWriter = Optional.empty();

  /** The task that began the current line of STDOUT. */
  private Optional<State> lineWriter = Optional.empty();

  TaskTracker(String node, OriginLog log) {
    this.node = node;
    this.log = log;
  }

  void delivers(Packet packet, long nowNanos) {
    unparsedSinceNanos.put(packet.id(), nowNanos);
    inputs.put(Long.toString(packet.id()), packet);
    requestsOfTurn.clear();
  }

  void beginsTurn(long nowNanos) {
    turnNanos = nowNanos;
  }

  /** Records what the node has left unparsed, unless its JSON parser reports nothing at all. */
  void waitsForInput() {
    if (!firstInputsByHandler.isEmpty()) {
      log.unparsed().addAll(unparsedSinceNanos.keySet());
    }
  }

  /** Applies the payload of an {@code a} frame. */
  void accept(String event) {
    String[] fields = event.split("\t", 4);
    long number = Long.parseLong(fields[1]);
    switch (fields[0]) {
      case "call" -> calls.add(new Frame(fields[3], (int) number, fields[2]));
      case "parse" ->
          Optional.ofNullable(inputs.get(fields[2])).ifPresent(input -> parse(number, input));
      case "start" -> tasks.put(number, state(Long.parseLong(fields[2])));
      case "wake" -> wake(number, state(Long.parseLong(fields[2])));
      case "timer" -> fireTimer(number);
      case "reset" -> tasks.remove(number);
      case "write" -> nextWriter = Optional.of(state(number).with(takeOrigin(number)));
      case "reach" -> reach(number);
      case "exit" ->
          takeOrigin(number).stack().stream().findFirst().ifPresent(line -> log.crash(node, line));
      case "wait" -> addBlocked(number, fields[2]);
      default -> throw new IllegalArgumentException("Unknown event: " + event);
    }
  }

  private State state(long task) {
    return tasks.computeIfAbsent(task, _ -> new State(++handlerCount, Origin.UNKNOWN, false));
  }

  private void parse(long task, Packet input) {
    if (unparsedSinceNanos.remove(input.id()) instanceof Long sinceNanos
        && turnNanos - sinceNanos < MAX_PARSE_DELAY_NANOS) {
      log.unparsed().remove(input.id());
    }
    JsonNode body = input.body();
    Long requester = handlersByOwnRequest.get(new Request(input.src(), body.path("in_reply_to")));
    long handler = requester == null ? ++handlerCount : requester;
    tasks.put(task, new State(handler, Origin.handling(input.id()), requester != null));
    if (requester == null) {
      firstInputsByHandler.put(handler, input);
    }
    if (Packet.isClient(input.src())) {
      requestsOfTurn.put(
          new Request(input.src(), body.path("msg_id")), new Parse(task, input.id()));
    }
  }

  /**
   * Records a line. After a timer, the task may be a periodic one that its handler has only
   * started. The line of a reply's callback counts only for a client's request, which it may still
   * have to answer.
   */
  private void reach(long task) {
    Origin origin = takeOrigin(task);
    if (firstInputsByHandler.isEmpty()) {
      log.reachAtStartup(origin.stack());
      return;
    }
    log.reach(
        origin.stack(),
        Optional.ofNullable(firstInputsByHandler.get(state(task).handler))
            .filter(_ -> !origin.isAfterTimer())
            .filter(input -> !state(task).isCallback || Packet.isClient(input.src())));
  }

  private void wake(long task, State waker) {
    if (waker.handler == state(task).handler) {
      tasks.put(task, state(task).with(waker.origin));
    } else if (waker.origin.equals(Origin.UNKNOWN.afterTimer())) {
      fireTimer(task); // for example, the goroutine that cancels a context at its deadline
    } else {
      tasks.remove(task);
    }
  }

  private void fireTimer(long task) {
    tasks.put(task, state(task).with(state(task).origin.afterTimer()));
  }

  private Origin takeOrigin(long task) {
    List<Frame> own =
        calls.stream()
            .filter(call -> !call.file().isEmpty())
            .distinct()
            .limit(Origin.MAX_FRAMES)
            .toList();
    calls.clear();
    return state(task).origin.at(own);
  }

  /** Adds a blocked task. Go gives no reason, because the library calls on the stack show it. */
  private void addBlocked(long task, String reason) {
    List<StackFrame> stack =
        calls.stream()
            .map(call -> new StackFrame(call.function(), call.file().isEmpty() ? "" : call.place()))
            .toList();
    Origin origin = log.reliablePart(takeOrigin(task));
    if (reason.isEmpty()) {
      StackFrame.classifyGoroutine(stack)
          .ifPresent(one -> blocked.add(BlockedThread.at(origin, one.reason(), true)));
    } else {
      blocked.add(BlockedThread.at(origin, BlockedThread.Reason.valueOf(reason), false));
    }
  }

  /** Returns the blocked tasks that the node has reported since the last call. */
  List<BlockedThread> takeBlocked() {
    List<BlockedThread> all = List.copyOf(blocked);
    blocked.clear();
    return all;
  }

  /**
   * Notes a write to STDOUT. A write of several lines empties a buffer, which any task may have
   * filled.
   */
  void writes(byte[] data, boolean beginsLine) {
    if (IntStream.range(0, data.length - 1).anyMatch(index -> data[index] == '\n')) {
      lineWriter = Optional.empty();
    } else if (beginsLine) {
      lineWriter = nextWriter;
    }
    nextWriter = Optional.empty();
  }

  /** Returns the origin of the message that the node has just completed. */
  Origin sends(String dest, JsonNode body) {
    lineWriter.ifPresent(writer -> {
      Optional.ofNullable(firstInputsByHandler.get(writer.handler))
          .filter(input -> Packet.isClient(dest) && input.src().equals(dest))
          .ifPresent(log::answer);
      if (body.hasNonNull("msg_id") && body.path("in_reply_to").asLong(0) == 0) {
        handlersByOwnRequest.put(new Request(dest, body.path("msg_id")), writer.handler);
      }
      if (requestsOfTurn.get(new Request(dest, body.path("in_reply_to"))) instanceof Parse request
          && hasParsedAhead(request, writer.origin)) {
        log.distrustInputs();
      }
    });
    return lineWriter.map(State::origin).orElse(Origin.UNKNOWN);
  }

  /**
   * Returns whether a reply shows that the program parses several messages before it handles the
   * first.
   */
  private boolean hasParsedAhead(Parse request, Origin ofReply) {
    return ofReply.input().isPresent()
        && !ofReply.isAfterTimer()
        && ofReply.input().getAsLong() != request.messageId
        && ofReply.input().equals(state(request.task).origin.input());
  }
}
