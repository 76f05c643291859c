package glomers.kafka.topics;

import glomers.core.log.ReplicatedLog;
import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.HeapSize;
import glomers.core.message.KafkaVerbs;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.Message;
import glomers.core.node.Context;
import glomers.core.node.RequestId;
import glomers.kafka.topics.Command.CommitOffsets;
import glomers.kafka.topics.Command.FromClient;
import glomers.kafka.topics.Command.Publish;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;

/**
 * Serves this node's clients. Reads are answered from the local {@link Topics}. Writes become
 * commands, and are answered when this node applies them.
 */
public final class Clients implements ReplicatedLog.Listener<Entry> {

  /** Slightly less than the 5 s that Maelstrom's clients wait. */
  private static final Duration TIMEOUT = Duration.ofMillis(4_500);

  private static final long TIMED_OUT_CACHE_BYTES = 4 << 20;

  private static final ErrorReply TIMED_OUT =
      new ErrorReply(ErrorCode.TIMEOUT, "timed out waiting for a quorum");

  private record Waiting(Message<Request> request, Context.Timer timeout, long heapBytes) {}

  private final Context context;
  private final Topics topics;
  private final Map<RequestId, Waiting> waiting = new HashMap<>();

  /** The latest requests that timed out. Another node may still append them, or already has. */
  private final LruCache<RequestId, RequestId> timedOut =
      new LruCache<>(
          TIMED_OUT_CACHE_BYTES, (id, _) -> HeapSize.CONTAINER_BYTES + HeapSize.of(id.client()));

  private long waitingBytes;

  /** Creates the front end of a state machine. */
  public Clients(Context context, Topics topics) {
    this.context = context;
    this.topics = topics;
    topics.log().addListener(this);
  }

  /**
   * Replies at once to a read, and to a retry of a write that has been applied. For a new write,
   * returns the command that the caller must get into the log.
   */
  public Optional<FromClient> receive(Message<Request> request) {
    Optional<FromClient> write = commandOf(request);
    if (write.isEmpty()) {
      context.reply(request, read(request.body()));
      return Optional.empty();
    }
    FromClient command = write.get();
    OptionalLong offset = topics.recentRequests().offsetOf(command.id());
    if (offset.isPresent()) {
      context.reply(request, acknowledgement(command, offset.getAsLong()));
      return Optional.empty();
    }
    if (isWaitingFor(command)) {
      return Optional.empty();
    }
    RequestId id = command.id();
    Context.Timer timeout = context.after(TIMEOUT, () -> timeOut(id));
    Waiting client = new Waiting(request, timeout, command.heapBytes());
    waiting.put(id, client);
    waitingBytes += client.heapBytes();
    return write;
  }

  /** Returns whether one of this node's clients is waiting for a command to be applied. */
  public boolean isWaitingFor(FromClient command) {
    return waiting.containsKey(command.id());
  }

  /** Returns whether a request is a retry of a write that is in the log or on its way there. */
  public boolean isAccepted(Message<Request> request) {
    return commandOf(request)
        .filter(command -> isWaitingFor(command) || topics.recentRequests().contains(command))
        .isPresent();
  }

  /** Returns whether an earlier attempt of a request timed out, and may still take effect. */
  public boolean hasTimedOut(Message<Request> request) {
    return commandOf(request).flatMap(command -> timedOut.get(command.id())).isPresent();
  }

  /** Returns an estimate of how much of the heap the unanswered writes occupy. */
  public long waitingBytes() {
    return waitingBytes;
  }

  /** Replies to an entry's client if that client is waiting here. */
  @Override
  public void onApplied(long offset, Entry entry) {
    if (entry.command() instanceof FromClient command) {
      reply(command.id(), acknowledgement(command, offset));
    }
  }

  private void timeOut(RequestId id) {
    timedOut.put(id, id);
    reply(id, TIMED_OUT);
  }

  private void reply(RequestId id, Body body) {
    Waiting client = waiting.remove(id);
    if (client != null) {
      client.timeout().cancel();
      waitingBytes -= client.heapBytes();
      context.reply(client.request(), body);
    }
  }

  /** Returns the command for a write, or nothing for a read. */
  private Optional<FromClient> commandOf(Message<Request> request) {
    return switch (request.body()) {
      case KafkaVerbs.Send(String key, JsonNode message) ->
          Optional.of(new Publish(idOf(request), key, message));
      case KafkaVerbs.CommitOffsets(Map<String, Long> offsets) ->
          Optional.of(new CommitOffsets(idOf(request), offsets));
      case KafkaVerbs.Poll _, KafkaVerbs.ListCommittedOffsets _ -> Optional.empty();
    };
  }

  private RequestId idOf(Message<Request> request) {
    // A request without a msg_id is never a retry, so it gets a random ID.
    return RequestId.of(request, context)
        .orElseGet(() -> new RequestId(request.src(), -1, context.random().nextLong()));
  }

  /** Returns the reply to a read. */
  private KafkaVerbs.Reply read(Request request) {
    return switch (request) {
      case KafkaVerbs.Poll(Map<String, Long> offsets) -> topics.poll(offsets);
      case KafkaVerbs.ListCommittedOffsets(List<String> keys) ->
          new KafkaVerbs.ListCommittedOffsetsOk(topics.committedOffsets().of(keys));
      case KafkaVerbs.Send _, KafkaVerbs.CommitOffsets _ ->
          throw new IllegalArgumentException("not a read: " + request);
    };
  }

  /** Returns the reply to a write that has the given offset. */
  private static KafkaVerbs.Reply acknowledgement(FromClient command, long offset) {
    return switch (command) {
      case Publish _ -> new KafkaVerbs.SendOk(offset);
      case CommitOffsets _ -> new KafkaVerbs.CommitOffsetsOk();
    };
  }
}
