package glomers.kafka;

import glomers.core.log.CommittedOffsets;
import glomers.core.log.MemoryLog;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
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
import glomers.core.message.Reply;
import glomers.core.node.CallResult;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.ReplyCache;
import glomers.core.node.RetryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Challenges 5a, 5b and 5c by <em>sharding</em>: a key's hash names the one node that owns the key.
 * The owner works like {@link ListNode}. Every other node forwards requests to it, as a client.
 *
 * <p>Guarantees, under message loss, duplication and reordering: all nodes return the same messages
 * for a key, because only one copy exists.
 *
 * <p>Breaks: nothing is replicated. A key is unavailable while its owner is unreachable, and a
 * crashed owner loses its messages and assigns their offsets again.
 */
final class OwnerNode implements Node<Request, PeerMessage> {

  /** Gives up slightly before Maelstrom's clients do, which wait for 5 s. */
  private static final RetryPolicy RETRY =
      new RetryPolicy(Duration.ofMillis(300), Duration.ofSeconds(1), Duration.ofMillis(4_500));

  /** A peer forwards the sends of all its clients, so it needs a longer memory than a client. */
  private static final int REMEMBERED_SENDS = 10_000;

  final MemoryLog<Send> log;
  final CommittedOffsets committed = new CommittedOffsets();
  final ReplyCache replies;
  private final Context context;
  private long nextOffset;

  OwnerNode(Context context, int maxPollRecords) {
    this.context = context;
    log = new MemoryLog<>(Optional::of, maxPollRecords);
    replies = new ReplyCache(context, REMEMBERED_SENDS);
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Send send ->
          replies.once(
              request,
              () ->
                  route(
                      ownerOf(send.key()),
                      send,
                      SendOk.class,
                      reply -> replies.reply(request, reply)));
      case Poll(Map<String, Long> from) ->
          split(request, from.keySet(), keys -> new Poll(select(from, keys)), PollOk.class);
      case CommitOffsets(Map<String, Long> offsets) ->
          split(
              request,
              offsets.keySet(),
              keys -> new CommitOffsets(select(offsets, keys)),
              CommitOffsetsOk.class);
      case ListCommittedOffsets(List<String> keys) ->
          split(request, keys, ListCommittedOffsets::new, ListCommittedOffsetsOk.class);
    }
  }

  /** Returns the same node everywhere, because Java specifies the hash code of a string. */
  private String ownerOf(String key) {
    return context.members().get(Math.floorMod(key.hashCode(), context.members().size()));
  }

  /** Has an owner execute a request for its keys, and passes on the reply or the error. */
  private <T extends Reply> void route(
      String owner, Request request, Class<T> replyType, Consumer<Reply> then) {
    if (owner.equals(context.self())) {
      then.accept(execute(request));
      return;
    }
    context.call(
        owner,
        request,
        replyType,
        RETRY,
        result -> {
          switch (result) {
            case CallResult.Answered<T>(T reply) -> then.accept(reply);
            case CallResult.Failed<T>(ErrorReply error) -> then.accept(error);
          }
        });
  }

  private Reply execute(Request request) {
    return switch (request) {
      case Send send -> {
        log.append(nextOffset, send);
        yield new SendOk(nextOffset++);
      }
      case Poll(Map<String, Long> from) -> log.poll(from, nextOffset);
      case CommitOffsets(Map<String, Long> offsets) -> {
        committed.merge(offsets);
        yield new CommitOffsetsOk();
      }
      case ListCommittedOffsets(List<String> keys) ->
          new ListCommittedOffsetsOk(committed.of(keys));
    };
  }

  /** Sends each owner the part of a request that concerns its keys, and merges the replies. */
  private void split(
      Message<Request> request,
      Collection<String> keys,
      Function<List<String>, Request> partFor,
      Class<? extends Reply> replyType) {
    Map<String, List<String>> keysByOwner = new TreeMap<>();
    keysByOwner.put(context.self(), new ArrayList<>()); // a request without keys needs a reply too
    keys.forEach(key -> keysByOwner.computeIfAbsent(ownerOf(key), _ -> new ArrayList<>()).add(key));
    List<Reply> parts = new ArrayList<>();
    keysByOwner.forEach((owner, ownKeys) ->
        route(
            owner,
            partFor.apply(ownKeys),
            replyType,
            part -> {
              parts.add(part);
              if (parts.size() == keysByOwner.size()) {
                context.reply(request, merge(parts));
              }
            }));
  }

  private static Reply merge(List<Reply> parts) {
    Map<String, List<OffsetMessage>> messages = new HashMap<>();
    Map<String, Long> offsets = new HashMap<>();
    for (Reply part : parts) {
      if (part instanceof ErrorReply error) { // indefinite, since other parts may have succeeded
        return new ErrorReply(ErrorCode.TIMEOUT, error.text());
      } else if (part instanceof PollOk poll) {
        messages.putAll(poll.msgs());
      } else if (part instanceof ListCommittedOffsetsOk list) {
        offsets.putAll(list.offsets());
      }
    }
    return switch (parts.getFirst()) {
      case PollOk _ -> new PollOk(messages);
      case ListCommittedOffsetsOk _ -> new ListCommittedOffsetsOk(offsets);
      default -> new CommitOffsetsOk();
    };
  }

  private static Map<String, Long> select(Map<String, Long> offsets, List<String> keys) {
    return keys.stream().collect(Collectors.toMap(key -> key, offsets::get));
  }
}
