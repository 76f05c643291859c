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
import glomers.core.node.Context;
import glomers.core.node.KeyValueStore;
import glomers.core.node.KeyValueStore.Outcome.Known;
import glomers.core.node.KeyValueStore.Outcome.Unknown;
import glomers.core.node.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.LongNode;

/**
 * Challenges 5a to 5c: the linearizable service {@code lin-kv} stores each key's log as one array,
 * and a message's offset is its position in that array. A node appends with a compare-and-set loop.
 *
 * <p>Tolerates: network faults, one-way partitions, pauses, crashes of all nodes.
 *
 * <p>Guarantees: the log is consistent on any number of nodes, because the nodes keep no state.
 *
 * <p>Breaks: a client's retry stores its message twice. Every access to the store costs two
 * messages and transfers a whole log, which must therefore stay small.
 */
final class LinKvNode implements Node<Request, PeerMessage> {

  // The prefixes of the names in the store.
  private static final String LOG = "log/";
  private static final String COMMITTED = "committed/";

  private final Context context;
  private final KeyValueStore<JsonNode> store;

  LinKvNode(Context context) {
    this.context = context;
    store = new KeyValueStore<>(context, KeyValueStore.LINEARIZABLE, JsonNode.class);
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Send send -> append(request, send);
      case Poll(Map<String, Long> from) -> poll(request, from);
      case CommitOffsets(Map<String, Long> offsets) -> commit(request, offsets);
      case ListCommittedOffsets(List<String> keys) -> listCommitted(request, keys);
    }
  }

  private void append(Message<Request> request, Send send) {
    read(LOG + send.key(), log -> replaceLog(request, send, log));
  }

  /** Replaces a log with a longer copy, and starts again if another append was faster. */
  private void replaceLog(Message<Request> request, Send send, Optional<JsonNode> log) {
    ArrayNode longer = JsonNodeFactory.instance.arrayNode();
    log.ifPresent(messages -> messages.forEach(longer::add));
    SendOk ok = new SendOk(longer.size());
    longer.add(send.msg());
    store.compareAndSet(
        LOG + send.key(),
        log,
        longer,
        outcome -> {
          switch (outcome) {
            case Known(Boolean isSet) when isSet -> context.reply(request, ok);
            case Known(Boolean _) -> append(request, send);
            // The write may have happened, so another attempt could store the message twice.
            case Unknown(ErrorReply error) -> context.reply(request, error);
          }
        });
  }

  private void poll(Message<Request> request, Map<String, Long> from) {
    Map<String, List<OffsetMessage>> found = new HashMap<>();
    var reply = new PendingReply(context, request, from.size(), () -> new PollOk(found));
    for (String key : from.keySet()) {
      read(
          LOG + key,
          log -> {
            log.ifPresent(messages -> found.put(key, suffix(messages, from.get(key))));
            reply.callSucceeded();
          });
    }
  }

  private static List<OffsetMessage> suffix(JsonNode log, long from) {
    List<OffsetMessage> messages = new ArrayList<>();
    for (long offset = Math.max(0, from); offset < log.size(); offset++) {
      messages.add(new OffsetMessage(offset, log.get((int) offset)));
    }
    return messages;
  }

  private void commit(Message<Request> request, Map<String, Long> offsets) {
    var reply = new PendingReply(context, request, offsets.size(), CommitOffsetsOk::new);
    offsets.forEach((key, offset) -> raise(COMMITTED + key, offset, reply));
  }

  /** Writes an offset until a read shows that the stored offset is at least as high. */
  private void raise(String name, long offset, PendingReply reply) {
    read(
        name,
        stored -> {
          if (stored.isPresent() && stored.get().longValue() >= offset) {
            reply.callSucceeded();
          } else {
            JsonNode higher = LongNode.valueOf(offset);
            store.compareAndSet(name, stored, higher, _ -> raise(name, offset, reply));
          }
        });
  }

  private void listCommitted(Message<Request> request, List<String> keys) {
    Map<String, Long> found = new HashMap<>();
    var reply =
        new PendingReply(context, request, keys.size(), () -> new ListCommittedOffsetsOk(found));
    for (String key : keys) {
      read(
          COMMITTED + key,
          stored -> {
            stored.ifPresent(offset -> found.put(key, offset.longValue()));
            reply.callSucceeded();
          });
    }
  }

  /** Reads a value, and retries until the store replies. */
  private void read(String name, Consumer<Optional<JsonNode>> then) {
    store.read(
        name,
        outcome -> {
          switch (outcome) {
            case Known(Optional<JsonNode> value) -> then.accept(value);
            case Unknown(ErrorReply _) -> read(name, then);
          }
        });
  }
}
