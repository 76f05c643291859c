package glomers.kafka;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.log.CommittedOffsets;
import glomers.core.log.MemoryLog;
import glomers.core.message.KafkaVerbs.CommitOffsets;
import glomers.core.message.KafkaVerbs.CommitOffsetsOk;
import glomers.core.message.KafkaVerbs.ListCommittedOffsets;
import glomers.core.message.KafkaVerbs.ListCommittedOffsetsOk;
import glomers.core.message.KafkaVerbs.OffsetMessage;
import glomers.core.message.KafkaVerbs.Poll;
import glomers.core.message.KafkaVerbs.PollOk;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.KafkaVerbs.SendOk;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.RequestId;
import glomers.core.node.RetryPolicy;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Challenges 5a, 5b and 5c by <em>sharding</em>: a key's hash names the one node that owns the key.
 * The owner works like {@link ListNode}. Every other node forwards requests to it.
 *
 * <p>Tolerates: network faults, one-way partitions, pauses, retries at any node.
 *
 * <p>Guarantees: all nodes return the same messages for a key, because only one copy exists.
 *
 * <p>Breaks: nothing is replicated. A key is unavailable while its owner is unreachable, and a
 * crashed owner loses its messages and assigns their offsets again.
 */
public final class OwnerNode implements Node<Request, OwnerNode.Forward> {

  /** Passes a {@code send} to its key's owner. The ID is the same for every retry of the client. */
  @JsonTypeName("forward")
  public record Forward(RequestId id, String key, JsonNode message) implements PeerMessage {}

  /** Clients wait for 5 s. The other 500 ms allow for the request's wait before it arrived. */
  private static final Duration TIMEOUT = Duration.ofMillis(4_500);

  private static final RetryPolicy RETRY =
      new RetryPolicy(Duration.ofMillis(300), Duration.ofSeconds(1), TIMEOUT);

  // These three fields hold only the keys that this node owns.
  final MemoryLog<Send> log;
  final CommittedOffsets committed = new CommittedOffsets();
  final Map<RequestId, Long> offsetByRequest = new HashMap<>();

  private final Context context;
  private long nextOffset;

  OwnerNode(Context context, int maxPollRecords) {
    this.context = context;
    log = new MemoryLog<>(Optional::of, maxPollRecords);
  }

  /** Returns the same node everywhere, because Java specifies the hash code of a string. */
  String ownerOf(String key) {
    return context.members().get(Math.floorMod(key.hashCode(), context.members().size()));
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Send(String key, JsonNode message) -> send(request, key, message);
      case Poll(Map<String, Long> from) -> poll(request, from);
      case CommitOffsets(Map<String, Long> offsets) -> commit(request, offsets);
      case ListCommittedOffsets(List<String> keys) -> listCommitted(request, keys);
    }
  }

  private void send(Message<Request> request, String key, JsonNode message) {
    Forward send = new Forward(RequestId.orRandom(request, context), key, message);
    if (ownerOf(key).equals(context.self())) {
      context.reply(request, append(send));
    } else {
      context.call(
          ownerOf(key),
          send,
          SendOk.class,
          RETRY,
          result -> context.reply(request, result.replyOrTimeout()));
    }
  }

  @Override
  public void onPeerMessage(Message<Forward> message) {
    context.reply(message, append(message.body()));
  }

  /** Stores a message once. A retry gets the offset of the original. */
  private SendOk append(Forward send) {
    if (!offsetByRequest.containsKey(send.id())) {
      offsetByRequest.put(send.id(), nextOffset);
      log.append(nextOffset++, new Send(send.key(), send.message()));
    }
    return new SendOk(offsetByRequest.get(send.id()));
  }

  // The other requests have several keys. This node handles its own keys, and sends each other
  // owner a smaller request, which arrives at that owner's onRequest like a client's. Those
  // requests are idempotent, so they need no ID.

  private void poll(Message<Request> request, Map<String, Long> from) {
    Map<String, List<OffsetMessage>> found = new HashMap<>(log.poll(from, nextOffset).msgs());
    List<String> owners = otherOwners(from.keySet());
    var reply = new PendingReply(context, request, owners.size(), () -> new PollOk(found));
    for (String owner : owners) {
      Poll part = new Poll(ownedBy(owner, from));
      context.call(
          owner,
          part,
          PollOk.class,
          RETRY,
          result -> {
            result.ifAnswered(ok -> found.putAll(ok.msgs()));
            reply.callEnded(result);
          });
    }
  }

  private void commit(Message<Request> request, Map<String, Long> offsets) {
    committed.merge(ownedBy(context.self(), offsets));
    List<String> owners = otherOwners(offsets.keySet());
    var reply = new PendingReply(context, request, owners.size(), CommitOffsetsOk::new);
    for (String owner : owners) {
      CommitOffsets part = new CommitOffsets(ownedBy(owner, offsets));
      context.call(owner, part, CommitOffsetsOk.class, RETRY, reply::callEnded);
    }
  }

  private void listCommitted(Message<Request> request, List<String> keys) {
    Map<String, Long> found = new HashMap<>(committed.of(keys));
    List<String> owners = otherOwners(keys);
    var reply =
        new PendingReply(context, request, owners.size(), () -> new ListCommittedOffsetsOk(found));
    for (String owner : owners) {
      var part =
          new ListCommittedOffsets(
              keys.stream().filter(key -> ownerOf(key).equals(owner)).toList());
      context.call(
          owner,
          part,
          ListCommittedOffsetsOk.class,
          RETRY,
          result -> {
            result.ifAnswered(ok -> found.putAll(ok.offsets()));
            reply.callEnded(result);
          });
    }
  }

  private List<String> otherOwners(Collection<String> keys) {
    return keys.stream().map(this::ownerOf).distinct().filter(context.peers()::contains).toList();
  }

  private Map<String, Long> ownedBy(String owner, Map<String, Long> offsets) {
    Map<String, Long> owned = new HashMap<>(offsets);
    owned.keySet().removeIf(key -> !ownerOf(key).equals(owner));
    return owned;
  }
}
