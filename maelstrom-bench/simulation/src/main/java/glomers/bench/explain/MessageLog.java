package glomers.bench.explain;

import glomers.bench.network.Packet;
import glomers.bench.network.Services;
import glomers.bench.network.TracedMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Matches replies to requests by {@code in_reply_to}. */
public final class MessageLog {

  /**
   * The prefix of the map key under which a reply is stored, in case it gets a reply of its own.
   */
  private static final String REPLY = "reply ";

  private static final Comparator<Message> BY_ARRIVAL =
      Comparator.comparingLong(Message::arrivedNanos).thenComparingLong(one -> one.traced().id());

  private MessageLog() {}

  /**
   * Parses messages, and links each reply to the request that arrived first among those that have
   * the matching ID and no reply yet. Many programs copy a request's {@code msg_id} into the reply,
   * so a message is linked to an earlier reply only if no real request matches. A service also
   * replies to requests without an ID.
   *
   * @param messages the messages, in the order of sending
   */
  static List<Message> link(List<TracedMessage> messages) {
    Map<String, Queue<Message>> open = new HashMap<>();
    List<Message> all = new ArrayList<>(messages.size());
    for (TracedMessage traced : messages) {
      Message message = new Message(traced);
      all.add(message);
      boolean isFromService = Services.NAMES.contains(message.sender());
      if ((isFromService || !message.inReplyTo().isEmpty()) && !traced.isCopy()) {
        String key = key(message.dest(), traced.src(), message.inReplyTo());
        key = open.containsKey(key) ? key : REPLY + key;
        Queue<Message> requests = open.get(key);
        if (requests != null && canAnswer(message, requests.peek())) {
          message.linkTo(requests.remove());
          if (requests.isEmpty()) {
            open.remove(key);
          }
        }
      }
      boolean canGetReply = message.isToService() ? !message.isError() : !message.id().isEmpty();
      if (canGetReply && message.hasArrived() && !Packet.isClient(message.dest())) {
        String key =
            (message.isReply() ? REPLY : "") + key(traced.src(), message.dest(), message.id());
        open.computeIfAbsent(key, _ -> new PriorityQueue<>(1, BY_ARRIVAL)).add(message);
      }
    }
    return all;
  }

  /**
   * Returns whether a message can be the reply to a request. This keeps two requests of the same
   * type from being linked when both have the unset ID 0.
   */
  private static boolean canAnswer(Message message, Message request) {
    return message.isReply() || !message.type().equals(request.type());
  }

  /**
   * Returns the key that matches a reply to its request. For a client, the key omits the responder,
   * because a node may forward the request to another node.
   */
  private static String key(String requester, String responder, String id) {
    return requester + " " + (Packet.isClient(requester) ? "" : responder) + " " + id;
  }

  /** Returns the last value written to each key of each service, up to the given time. */
  public static Map<String, Map<JsonNode, JsonNode>> lastWrites(
      List<TracedMessage> messages, long untilNanos) {
    Map<String, Map<JsonNode, JsonNode>> byService = new TreeMap<>();
    for (KvAccess access : KvAccess.inOrder(link(messages).stream())) {
      Message request = access.request();
      if (request.arrivedNanos() <= untilNanos) {
        var values = byService.computeIfAbsent(request.dest(), _ -> new LinkedHashMap<>());
        KvAccess.written(request).ifPresent(value -> values.put(request.body().path("key"), value));
      }
    }
    return byService;
  }

  /** Returns the IDs of the messages that equal an earlier one, including its {@code msg_id}. */
  public static Set<Long> resends(List<TracedMessage> messages) {
    Set<String> sent = new HashSet<>();
    return messages.stream()
        .filter(one -> !one.isCopy() && one.json().contains("\"msg_id\""))
        .sorted(Comparator.comparingLong(TracedMessage::id))
        .filter(one -> !sent.add(one.sender() + one.json()) && new Message(one).isRequest())
        .map(TracedMessage::id)
        .collect(Collectors.toSet());
  }
}
