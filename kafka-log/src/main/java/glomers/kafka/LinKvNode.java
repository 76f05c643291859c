package glomers.kafka;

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
import glomers.core.node.Context;
import glomers.core.node.KeyValueStore;
import glomers.core.node.KeyValueStore.Outcome.Known;
import glomers.core.node.KeyValueStore.Outcome.Unknown;
import glomers.core.node.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.LongNode;

/**
 * Challenges 5a and 5b: the linearizable service {@code lin-kv} stores each key's log as one array,
 * and a message's offset is its position in that array. A node appends with a compare-and-set loop.
 *
 * <p>Guarantees: the log is consistent on any number of nodes, under partitions, pauses and
 * crashes, because the nodes keep no state.
 *
 * <p>Breaks: a client's retry stores its message twice. Every access to the store costs two
 * messages and transfers a whole log, which must therefore stay small.
 */
final class LinKvNode implements Node<Request, PeerMessage> {

  private final Context context;
  private final KeyValueStore<JsonNode> store;

  LinKvNode(Context context) {
    this.context = context;
    store = new KeyValueStore<>(context, KeyValueStore.LINEARIZABLE, JsonNode.class);
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Send(String key, JsonNode message) -> append(request, "log/" + key, message);
      case Poll(Map<String, Long> from) ->
          forEachKey(
              request,
              from.keySet(),
              (key, then) -> read("log/" + key, then),
              logs -> poll(logs, from));
      case CommitOffsets(Map<String, Long> offsets) ->
          forEachKey(
              request,
              offsets.keySet(),
              (key, then) -> raise("committed/" + key, offsets.get(key), then),
              _ -> new CommitOffsetsOk());
      case ListCommittedOffsets(List<String> keys) ->
          forEachKey(request, keys, (key, then) -> read("committed/" + key, then), LinKvNode::list);
    }
  }

  /** Replaces a log with a longer copy, and starts again if another append was faster. */
  private void append(Message<Request> request, String name, JsonNode message) {
    read(
        name,
        log -> {
          ArrayNode longer = JsonNodeFactory.instance.arrayNode();
          log.ifPresent(messages -> messages.forEach(longer::add));
          int offset = longer.size();
          longer.add(message);
          store.compareAndSet(
              name,
              log,
              longer,
              outcome -> {
                switch (outcome) {
                  case Known(Boolean isSet) when isSet ->
                      context.reply(request, new SendOk(offset));
                  case Known(Boolean _) -> append(request, name, message);
                  // The write may have happened, so another attempt could store the message twice.
                  case Unknown(ErrorReply error) -> context.reply(request, error);
                }
              });
        });
  }

  private static PollOk poll(Map<String, JsonNode> logs, Map<String, Long> from) {
    Map<String, List<OffsetMessage>> found = new HashMap<>();
    logs.forEach((key, log) -> {
      found.put(key, new ArrayList<>());
      for (long offset = Math.max(0, from.get(key)); offset < log.size(); offset++) {
        found.get(key).add(new OffsetMessage(offset, log.get((int) offset)));
      }
    });
    return new PollOk(found);
  }

  private static ListCommittedOffsetsOk list(Map<String, JsonNode> stored) {
    Map<String, Long> offsets = new HashMap<>();
    stored.forEach((key, offset) -> offsets.put(key, offset.longValue()));
    return new ListCommittedOffsetsOk(offsets);
  }

  /** Raises a stored offset with the same loop as an append. Repeating this write is harmless. */
  private void raise(String name, long offset, Consumer<Optional<JsonNode>> then) {
    read(
        name,
        stored -> {
          if (stored.isPresent() && stored.get().longValue() >= offset) {
            then.accept(stored);
          } else {
            store.compareAndSet(
                name, stored, LongNode.valueOf(offset), _ -> raise(name, offset, then));
          }
        });
  }

  /** Accesses the store for all keys in parallel, and builds the reply from the values found. */
  private void forEachKey(
      Message<Request> request,
      Collection<String> keys,
      BiConsumer<String, Consumer<Optional<JsonNode>>> access,
      Function<Map<String, JsonNode>, Reply> toReply) {
    Set<String> remaining = new LinkedHashSet<>(keys);
    Map<String, JsonNode> found = new HashMap<>();
    if (keys.isEmpty()) {
      context.reply(request, toReply.apply(found));
    }
    for (String key : keys) {
      access.accept(
          key,
          value -> {
            value.ifPresent(present -> found.put(key, present));
            if (remaining.remove(key) && remaining.isEmpty()) {
              context.reply(request, toReply.apply(found));
            }
          });
    }
  }

  /** Reads a value, and retries until the store replies. */
  private void read(String name, Consumer<Optional<JsonNode>> then) {
    store.read(
        name,
        outcome -> {
          if (outcome instanceof Known<Optional<JsonNode>>(Optional<JsonNode> value)) {
            then.accept(value);
          } else {
            read(name, then);
          }
        });
  }
}
