package glomers.kafka;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.log.CommittedOffsets;
import glomers.core.log.CommittedOffsets.Changes;
import glomers.core.log.MemoryLog;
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
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.ReplyCache;
import glomers.core.node.RetryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Challenges 5a, 5b and 5c without a leader: a message's offset is its Lamport timestamp (Lamport,
 * "Time, Clocks, and the Ordering of Events in a Distributed System", 1978).
 *
 * <p>Soon after a change, a node sends its peers its new messages and its clock, which promises
 * that no earlier timestamp will follow. A message is <em>stable</em> once every node's clock has
 * reached its timestamp. Polls return only stable messages, so no message ever appears at an offset
 * that a consumer has already passed.
 *
 * <p>Tolerates: network faults, one-way partitions, pauses, retries at the same node.
 *
 * <p>Guarantees: every request succeeds at once, and no message is lost or skipped.
 *
 * <p>Breaks: polls return nothing new while any node is unreachable. A crashed node loses the
 * messages that it has not yet replicated, and may assign old offsets again.
 */
final class ClocksNode implements Node<Request, ClocksNode.Update> {

  /** A client's message and its timestamp. */
  record Stamped(long time, String key, JsonNode message) {

    long wireBytes() {
      return WireSize.of(key) + WireSize.of(message);
    }
  }

  /** The sender's clock, and what has changed since its last acknowledged update. */
  @JsonTypeName("update")
  record Update(long time, List<Stamped> messages, Map<String, Long> committed)
      implements PeerMessage {}

  @JsonTypeName("update_ok")
  record UpdateOk() implements Reply {}

  /** How much of this node's clock, own messages and committed offsets a peer has received. */
  private record Progress(long time, int messageCount, long committedVersion) {}

  private static final Duration INTERVAL = Duration.ofMillis(10);
  private static final RetryPolicy UNTIL_ACKNOWLEDGED =
      RetryPolicy.forever(Duration.ofMillis(300), Duration.ofSeconds(1));

  /** The messages of all nodes, whether stable or not. */
  final MemoryLog<Send> log;

  /** Merging takes each key's maximum, so committed offsets need no order and no timestamps. */
  final CommittedOffsets committed = new CommittedOffsets();

  final ReplyCache replies;
  private final Context context;
  private final List<Stamped> ownMessages = new ArrayList<>();

  /** The latest known clock of every node, including this one. */
  private final Map<String, Long> clocks = new HashMap<>();

  ClocksNode(Context context, int maxPollRecords) {
    this.context = context;
    log = new MemoryLog<>(Optional::of, maxPollRecords);
    replies = new ReplyCache(context);
    context.members().forEach(member -> clocks.put(member, 0L));
    context.peers().forEach(peer -> replicate(peer, new Progress(0, 0, 0)));
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Send send -> replies.once(request, () -> replies.reply(request, append(send)));
      case Poll(Map<String, Long> from) -> context.reply(request, log.poll(from, stableTime() + 1));
      case CommitOffsets(Map<String, Long> offsets) -> {
        committed.merge(offsets); // idempotent, so a retry needs no deduplication
        context.reply(request, new CommitOffsetsOk());
      }
      case ListCommittedOffsets(List<String> keys) ->
          context.reply(request, new ListCommittedOffsetsOk(committed.of(keys)));
    }
  }

  private SendOk append(Send send) {
    // Node i uses only timestamps congruent to i modulo the cluster size.
    int nodes = context.members().size();
    int self = context.members().indexOf(context.self());
    long time = (clocks.get(context.self()) / nodes + 1) * nodes + self;
    clocks.put(context.self(), time);
    log.append(time, send);
    ownMessages.add(new Stamped(time, send.key(), send.msg()));
    return new SendOk(time);
  }

  /** Returns the time up to which no node can issue another timestamp. */
  private long stableTime() {
    return Collections.min(clocks.values());
  }

  @Override
  public void onPeerMessage(Message<Update> message) {
    Update update = message.body();
    for (Stamped stamped : update.messages()) {
      if (stamped.time() > clocks.get(message.src())) { // otherwise the update is a duplicate
        log.append(stamped.time(), new Send(stamped.key(), stamped.message()));
      }
    }
    committed.merge(update.committed());
    clocks.merge(message.src(), update.time(), Math::max);
    clocks.merge(context.self(), update.time(), Math::max);
    context.reply(message, new UpdateOk());
  }

  /** Sends a peer whatever it has not acknowledged, and then schedules the next update. */
  private void replicate(String peer, Progress acknowledged) {
    List<Stamped> unsent = ownMessages.subList(acknowledged.messageCount(), ownMessages.size());
    List<Stamped> batch = WireSize.fitting(unsent, WireSize.MAX_MESSAGE_BYTES, Stamped::wireBytes);
    // The clock promises that all earlier messages have been sent, so it must not pass the batch.
    long time = batch.size() < unsent.size() ? batch.getLast().time() : clocks.get(context.self());
    Changes changes =
        committed.changesSince(acknowledged.committedVersion(), WireSize.MAX_MESSAGE_BYTES);
    Progress sent =
        new Progress(time, acknowledged.messageCount() + batch.size(), changes.version());
    Runnable next = () -> context.after(INTERVAL, () -> replicate(peer, sent));
    if (sent.equals(acknowledged)) {
      next.run();
    } else {
      Update update = new Update(time, batch, changes.offsets());
      context.call(peer, update, UpdateOk.class, UNTIL_ACKNOWLEDGED, _ -> next.run());
    }
  }
}
