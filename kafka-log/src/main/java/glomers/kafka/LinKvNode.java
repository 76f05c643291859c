package glomers.kafka;

import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.message.HeapSize;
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
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.KeyValueStore;
import glomers.core.node.KeyValueStore.Outcome.Known;
import glomers.core.node.Node;
import glomers.kafka.topics.LruCache;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.LongNode;

/**
 * Challenge 5b: the linearizable service {@code lin-kv} stores the log, with one of its keys per
 * message. A node claims the first free offset with compare-and-set. If another node was faster, it
 * tries the next offset, so a log has no gaps.
 *
 * <p>Guarantees: the log is consistent on any number of nodes, under partitions, pauses and
 * crashes, because the nodes only cache data that never changes.
 *
 * <p>Breaks: a compare-and-set that times out may have succeeded, so a client's retry can store its
 * message twice. Every access to the store also costs two messages.
 */
final class LinKvNode implements Node<Request, PeerMessage> {

  private static final int MAX_POLL_RECORDS = 500;
  private static final long NO_OFFSET = -1;
  private static final long CACHE_BYTES = 32 << 20;
  private static final long MAX_POLL_BYTES = 8 << 20;
  private static final ErrorReply OUTCOME_UNKNOWN =
      new ErrorReply(ErrorCode.TIMEOUT, "lin-kv did not reply; the message may be in the log");

  private final Context context;
  private final KeyValueStore<JsonNode> store;

  /** Messages that have been read from the store, by {@link #slot}. */
  private final LruCache<String, JsonNode> messages =
      new LruCache<>(CACHE_BYTES, LinKvNode::heapBytes);

  /** For each key, an offset below which every offset is taken. */
  private final LruCache<String, Long> firstFree =
      new LruCache<>(CACHE_BYTES, (key, _) -> HeapSize.CONTAINER_BYTES + HeapSize.of(key));

  LinKvNode(Context context) {
    this.context = context;
    store = new KeyValueStore<>(context, KeyValueStore.LINEARIZABLE, JsonNode.class);
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Send(String key, JsonNode message) -> append(request, key, message);
      case Poll(Map<String, Long> from) ->
          forAll(
              from.keySet(),
              (key, done) -> prefetch(key, Math.max(0, from.get(key)), MAX_POLL_RECORDS, done),
              request,
              () -> new PollOk(cachedMessages(from)));
      case CommitOffsets(Map<String, Long> offsets) ->
          forAll(
              offsets.keySet(),
              (key, done) -> raiseCommitted(key, offsets.get(key), stored -> done.run()),
              request,
              CommitOffsetsOk::new);
      case ListCommittedOffsets(List<String> keys) -> {
        Map<String, Long> found = new LinkedHashMap<>();
        forAll(
            keys,
            (key, done) ->
                raiseCommitted(
                    key,
                    NO_OFFSET,
                    stored -> {
                      stored.ifPresent(offset -> found.put(key, offset));
                      done.run();
                    }),
            request,
            () -> new ListCommittedOffsetsOk(found));
      }
    }
  }

  /** Starts an action for every key, and replies when all of them have finished. */
  private void forAll(
      Collection<String> keys,
      BiConsumer<String, Runnable> action,
      Message<Request> request,
      Supplier<Body> reply) {
    Set<String> remaining = new LinkedHashSet<>(keys);
    if (remaining.isEmpty()) {
      context.reply(request, reply.get());
    }
    for (String key : List.copyOf(remaining)) {
      Runnable done =
          () -> {
            if (remaining.remove(key) && remaining.isEmpty()) {
              context.reply(request, reply.get());
            }
          };
      action.accept(key, done);
    }
  }

  private void append(Message<Request> request, String key, JsonNode message) {
    long offset = firstFree.get(key).orElse(0L);
    store.compareAndSet(
        slot(key, offset),
        Optional.empty(),
        message,
        outcome -> {
          if (outcome instanceof Known<Boolean>(Boolean isClaimed)) {
            markTaken(key, offset);
            if (isClaimed) {
              context.reply(request, new SendOk(offset));
            } else {
              append(request, key, message);
            }
          } else {
            context.reply(request, OUTCOME_UNKNOWN);
          }
        });
  }

  private static String slot(String key, long offset) {
    return "log/" + key + "/" + offset;
  }

  private void markTaken(String key, long offset) {
    firstFree.put(key, Math.max(offset + 1, firstFree.get(key).orElse(0L)));
  }

  private static long heapBytes(String slot, JsonNode message) {
    return HeapSize.CONTAINER_BYTES + HeapSize.of(slot) + HeapSize.of(message);
  }

  /**
   * Reads the first uncached message at or after an offset, and then calls {@code done}. The
   * messages that follow are read in the background, for the next poll.
   *
   * @param count how many offsets to look at
   */
  private void prefetch(String key, long from, int count, Runnable done) {
    int cached = 0;
    while (cached < count && messages.get(slot(key, from + cached)).isPresent()) {
      cached++;
    }
    if (cached == count) {
      done.run();
      return;
    }
    long offset = from + cached;
    int rest = count - cached - 1;
    String slot = slot(key, offset);
    store.read(
        slot,
        outcome -> {
          if (outcome instanceof Known<Optional<JsonNode>>(Optional<JsonNode> message)
              && message.isPresent()
              && messages.get(slot).isEmpty()) { // otherwise another poll is already reading on
            messages.put(slot, message.get());
            markTaken(key, offset);
            // Reading too far ahead would evict messages before they are polled.
            long maxAhead = CACHE_BYTES / 4 / heapBytes(slot, message.get());
            prefetch(key, offset + 1, (int) Math.min(rest, maxAhead), () -> {});
          }
          done.run();
        });
  }

  /** Returns each key's cached messages up to the first gap, within the size of one reply. */
  private Map<String, List<OffsetMessage>> cachedMessages(Map<String, Long> offsets) {
    Map<String, List<OffsetMessage>> found = new HashMap<>();
    long bytes = 0;
    for (Map.Entry<String, Long> from : offsets.entrySet()) {
      List<OffsetMessage> run = new ArrayList<>();
      found.put(from.getKey(), run);
      while (run.size() < MAX_POLL_RECORDS && bytes < MAX_POLL_BYTES) {
        long offset = Math.max(0, from.getValue()) + run.size();
        Optional<JsonNode> message = messages.get(slot(from.getKey(), offset));
        if (message.isEmpty()) {
          break;
        }
        run.add(new OffsetMessage(offset, message.get()));
        bytes += WireSize.of(message.get());
      }
    }
    return found;
  }

  /** Raises a key's committed offset to at least {@code offset}, and reports the stored value. */
  private void raiseCommitted(String key, long offset, Consumer<Optional<Long>> done) {
    String name = "committed/" + key;
    Runnable retry = () -> raiseCommitted(key, offset, done);
    store.read(
        name,
        outcome -> {
          if (!(outcome instanceof Known<Optional<JsonNode>>(Optional<JsonNode> stored))) {
            retry.run();
          } else if (offset <= stored.map(JsonNode::asLong).orElse(NO_OFFSET)) {
            done.accept(stored.map(JsonNode::asLong));
          } else {
            store.compareAndSet(name, stored, LongNode.valueOf(offset), changed -> retry.run());
          }
        });
  }
}
