package glomers.kafka;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.log.CommittedOffsets;
import glomers.core.log.MemoryLog;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.KafkaVerbs.CommitOffsets;
import glomers.core.message.KafkaVerbs.CommitOffsetsOk;
import glomers.core.message.KafkaVerbs.ListCommittedOffsets;
import glomers.core.message.KafkaVerbs.ListCommittedOffsetsOk;
import glomers.core.message.KafkaVerbs.Poll;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.KafkaVerbs.SendOk;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.message.WireSize;
import glomers.core.node.CallResult;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.RequestId;
import glomers.core.node.RetryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import tools.jackson.databind.JsonNode;

/**
 * Challenges 5a, 5b and 5c with a fixed leader. Followers forward writes to the first node, the
 * leader, which appends them to its log and replicates that log. An entry is <em>committed</em>
 * once a quorum, a majority of the nodes, has stored it. Only then is the write acknowledged. Each
 * node serves reads from the committed part of its own copy, so a follower's replies may be stale.
 *
 * <p>Tolerates: network faults, one-way partitions, pauses, retries at any node, crashes of
 * followers.
 *
 * <p>Guarantees: an acknowledged message is stored once, and has the same offset on every node.
 *
 * <p>Breaks: no write succeeds while the leader or a quorum is unreachable. A crashed leader
 * restarts with an empty log. It assigns the same offsets again, or exits when it notices its loss.
 */
public final class LeaderNode implements Node<Request, LeaderNode.Protocol> {

  /** The content of a {@code send}, without its message type, so that an entry can embed it. */
  public record Published(String key, JsonNode message) {}

  /** A write: a {@code send} has a message, and a {@code commit_offsets} has consumer offsets. */
  public record Entry(RequestId id, Optional<Published> published, Map<String, Long> consumed) {}

  /** The messages between nodes. */
  public sealed interface Protocol extends PeerMessage {}

  /** Passes a write to the leader, which replies once the entry is committed. */
  @JsonTypeName("forward")
  public record Forward(Entry entry) implements Protocol {}

  @JsonTypeName("forward_ok")
  record ForwardOk(int offset) implements Reply {}

  /** Copies the leader's entries from offset {@code from} on to a follower. */
  @JsonTypeName("replicate")
  record Replicate(int from, List<Entry> entries, int highWaterMark) implements Protocol {}

  @JsonTypeName("replicate_ok")
  record ReplicateOk(int logSize) implements Reply {}

  /** A reply that is held back until this node has applied the entry at an offset. */
  private record HeldReply(int offset, Message<?> request, Reply reply) {}

  /** Clients wait for 5 s. The other 500 ms allow for the request's wait before it arrived. */
  private static final Duration TIMEOUT = Duration.ofMillis(4_500);

  private static final Duration HEARTBEAT = Duration.ofSeconds(1);
  private static final Duration FOREVER = Duration.ofDays(36_500);
  private static final ErrorReply NO_QUORUM =
      new ErrorReply(ErrorCode.TIMEOUT, "timed out waiting for a quorum");

  private final Context context;
  final String leader;
  private final Duration linger;

  /** This node's copy of the log. An entry's offset is its position. */
  final List<Entry> log = new ArrayList<>();

  /** The entries below this offset are committed, and have been applied to the next two fields. */
  int highWaterMark;

  private final MemoryLog<Send> messages;
  private final CommittedOffsets consumerOffsets = new CommittedOffsets();

  private final PriorityQueue<HeldReply> heldReplies =
      new PriorityQueue<>(Comparator.comparingInt(HeldReply::offset));

  // These two fields are used only on the leader.
  private final Map<RequestId, Integer> offsetByRequest = new HashMap<>();
  private final Map<String, Integer> followerLogSizes = new HashMap<>();

  LeaderNode(Context context, int maxPollRecords, Duration linger) {
    this.context = context;
    this.linger = linger;
    leader = context.members().getFirst();
    messages = new MemoryLog<>(Optional::of, maxPollRecords); // indexes the messages by key
    if (isLeader()) {
      context.peers().forEach(follower -> followerLogSizes.put(follower, 0));
      context.peers().forEach(follower -> awaitUpdate(follower, 0, Duration.ZERO));
    }
  }

  private boolean isLeader() {
    return leader.equals(context.self());
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Send(String key, JsonNode message) ->
          write(request, Optional.of(new Published(key, message)), Map.of());
      case CommitOffsets(Map<String, Long> offsets) -> write(request, Optional.empty(), offsets);
      case Poll(Map<String, Long> from) ->
          context.reply(request, messages.poll(from, highWaterMark));
      case ListCommittedOffsets(List<String> keys) ->
          context.reply(request, new ListCommittedOffsetsOk(consumerOffsets.of(keys)));
    }
  }

  private void write(
      Message<Request> request, Optional<Published> published, Map<String, Long> consumed) {
    Entry entry = new Entry(RequestId.orRandom(request, context), published, consumed);
    if (isLeader()) {
      int offset = append(entry);
      replyWhenApplied(new HeldReply(offset, request, acknowledgement(entry, offset)), TIMEOUT);
    } else {
      forward(request, entry);
    }
  }

  private static Reply acknowledgement(Entry entry, int offset) {
    return entry.published().isPresent() ? new SendOk(offset) : new CommitOffsetsOk();
  }

  @Override
  public void onPeerMessage(Message<Protocol> message) {
    switch (message.body()) {
      case Forward(Entry entry) -> {
        int offset = append(entry);
        replyWhenApplied(new HeldReply(offset, message, new ForwardOk(offset)), TIMEOUT);
      }
      case Replicate replicate -> context.reply(message, store(replicate));
    }
  }

  /** Raises the high-water mark as far as this copy reaches, applies the entries, and replies. */
  private void applyUpTo(int mark) {
    for (; highWaterMark < Math.min(mark, log.size()); highWaterMark++) {
      Entry entry = log.get(highWaterMark);
      entry
          .published()
          .ifPresent(sent -> messages.append(highWaterMark, new Send(sent.key(), sent.message())));
      consumerOffsets.merge(entry.consumed());
    }
    while (!heldReplies.isEmpty() && heldReplies.peek().offset() < highWaterMark) {
      HeldReply held = heldReplies.poll();
      context.reply(held.request(), held.reply());
    }
  }

  private void replyWhenApplied(HeldReply held, Duration timeout) {
    if (held.offset() < highWaterMark) {
      context.reply(held.request(), held.reply());
      return;
    }
    heldReplies.add(held);
    context.after(
        timeout,
        () -> {
          if (heldReplies.remove(held)) {
            context.reply(held.request(), NO_QUORUM); // the entry stays, and may be committed later
          }
        });
  }

  /** Returns a retry schedule that allows a large message the time that its transfer takes. */
  private RetryPolicy retries(Protocol message, Duration giveUpAfter) {
    Duration transfer = WireSize.travelTime(2 * context.wireBytes(message));
    return new RetryPolicy(transfer.plusMillis(200), transfer.plusMillis(400), giveUpAfter);
  }

  // ------------------------------------------------------------------------------- the leader

  /** Appends an entry and returns its offset. A retry gets the offset of the original. */
  private int append(Entry entry) {
    if (!offsetByRequest.containsKey(entry.id())) {
      offsetByRequest.put(entry.id(), log.size());
      log.add(entry);
      commit(); // a lone node is its own quorum
    }
    return offsetByRequest.get(entry.id());
  }

  /** Commits the entries that a quorum has stored. */
  private void commit() {
    List<Integer> sizes = new ArrayList<>(followerLogSizes.values());
    sizes.add(log.size());
    sizes.sort(Comparator.reverseOrder());
    int quorum = sizes.size() / 2 + 1;
    applyUpTo(sizes.get(quorum - 1)); // the largest size that a quorum has reached
  }

  /**
   * Waits until a follower lacks an entry or the current high-water mark, or needs a heartbeat.
   * Without heartbeats, the leader of an idle cluster would not notice that a follower has
   * restarted with an empty log.
   */
  private void awaitUpdate(String follower, int sentMark, Duration idle) {
    boolean isBehind = followerLogSizes.get(follower) < log.size() || sentMark < highWaterMark;
    if (isBehind || idle.compareTo(HEARTBEAT) >= 0) {
      replicate(follower);
    } else {
      context.after(linger, () -> awaitUpdate(follower, sentMark, idle.plus(linger)));
    }
  }

  /** Sends a follower what it lacks. At most one batch is in flight to each follower. */
  private void replicate(String follower) {
    int from = followerLogSizes.get(follower);
    List<Entry> entries =
        WireSize.fitting(
            log.subList(from, log.size()),
            WireSize.MAX_MESSAGE_BYTES,
            entry -> context.wireBytes(new Forward(entry)));
    Replicate batch = new Replicate(from, entries, highWaterMark);
    context.call(
        follower,
        batch,
        ReplicateOk.class,
        retries(batch, FOREVER),
        result -> {
          if (result instanceof CallResult.Answered(ReplicateOk(int logSize))) {
            onReplicated(follower, batch, logSize);
          } else {
            context.after(HEARTBEAT, () -> replicate(follower)); // the batch was rejected
          }
        });
  }

  private void onReplicated(String follower, Replicate batch, int followerLogSize) {
    if (followerLogSize > log.size()) { // only a restart can shorten the leader's log
      throw new IllegalStateException(follower + " has entries that the leader has lost");
    }
    followerLogSizes.put(follower, followerLogSize);
    commit();
    context.after(linger, () -> awaitUpdate(follower, batch.highWaterMark(), linger));
  }

  // ------------------------------------------------------------------------------- followers

  private void forward(Message<Request> request, Entry entry) {
    Forward forward = new Forward(entry);
    long startNanos = context.nanoTime();
    context.call(
        leader,
        forward,
        ForwardOk.class,
        retries(forward, TIMEOUT),
        result -> {
          if (result instanceof CallResult.Answered(ForwardOk(int offset))) {
            applyUpTo(offset + 1); // the leader's reply proves that the entry is committed
            // If this copy lacks the entry, waiting for it lets the client read its own write.
            Duration left = TIMEOUT.minusNanos(context.nanoTime() - startNanos);
            replyWhenApplied(new HeldReply(offset, request, acknowledgement(entry, offset)), left);
          } else {
            context.reply(request, result.replyOrTimeout());
          }
        });
  }

  /**
   * Appends a batch's new entries. A restarted follower would have a gap, so it appends none, and
   * the size in its reply makes the leader start from the beginning.
   */
  private ReplicateOk store(Replicate batch) {
    if (batch.from() <= log.size()) {
      int alreadyStored = log.size() - batch.from(); // a resent batch overlaps the log
      batch.entries().stream().skip(alreadyStored).forEach(log::add);
      applyUpTo(batch.highWaterMark());
    }
    return new ReplicateOk(log.size());
  }
}
