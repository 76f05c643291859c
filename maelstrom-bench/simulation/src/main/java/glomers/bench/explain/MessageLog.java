package glomers.bench.explain;

import glomers.bench.network.Packet;
import glomers.bench.network.Services;
import glomers.bench.network.TracedMessage;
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
    List<Message> all = messages.stream().map(Message::new).toList();
    Set<String> requestTypes = requestTypesWithInReplyTo(all);
    Map<String, Queue<Message>> open = new HashMap<>();
    boolean areRepliesAnswered = false;
    for (Message message : all) {
      TracedMessage traced = message.traced();
      if (requestTypes.contains(message.type()) && !traced.involvesClient()) {
        message.ignoreInReplyTo();
      }
      boolean isFromService = Services.NAMES.contains(message.sender());
      if ((isFromService || !message.inReplyTo().isEmpty()) && !traced.isCopy()) {
        String key = key(message.dest(), traced.src(), message.inReplyTo());
        if (!open.containsKey(key)) {
          areRepliesAnswered |= linkToFirst(message, REPLY + key, open);
        } else if (linkToFirst(message, key, open) && !areRepliesAnswered) {
          // The request has taken over the ID, so a second reply to it answers no older reply.
          long arrivedNanos = message.request().orElseThrow().arrivedNanos();
          open.computeIfPresent(REPLY + key, (_, replies) -> since(arrivedNanos, replies));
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
   * Returns the types of requests that carry an {@code in_reply_to}, as in a program with one class
   * for all messages. Such a type has a message that cannot be a reply: either its receiver has not
   * sent any message to a server yet, or its {@code in_reply_to} only repeats its own {@code
   * msg_id} and is not an ID that the receiver has used.
   */
  private static Set<String> requestTypesWithInReplyTo(List<Message> all) {
    Set<String> types = new HashSet<>();
    Map<String, Set<String>> idsBySender = new HashMap<>();
    for (Message message : all) {
      if (message.traced().involvesClient()) {
        continue;
      }
      if (message.isReply() && !message.hasReplyType() && !message.id().isEmpty()) {
        Set<String> idsOfReceiver = idsBySender.getOrDefault(message.dest(), Set.of());
        if (idsOfReceiver.isEmpty()
            || message.inReplyTo().equals(message.id()) && !idsOfReceiver.contains(message.id())) {
          types.add(message.type());
        }
      }
      idsBySender.computeIfAbsent(message.traced().src(), _ -> new HashSet<>()).add(message.id());
    }
    return types;
  }

  /** Links a message to the first open message with a key, and returns whether that succeeded. */
  private static boolean linkToFirst(
      Message message, String key, Map<String, Queue<Message>> open) {
    Queue<Message> candidates = open.get(key);
    if (candidates == null || !canAnswer(message, candidates.peek())) {
      return false;
    }
    message.linkTo(candidates.remove());
    if (candidates.isEmpty()) {
      open.remove(key);
    }
    return true;
  }

  /** Removes the messages that arrived before a time, and returns null if none remains. */
  private static Queue<Message> since(long nanos, Queue<Message> messages) {
    while (!messages.isEmpty() && messages.peek().arrivedNanos() < nanos) {
      messages.remove();
    }
    return messages.isEmpty() ? null : messages;
  }

  /**
   * Returns whether a message can answer an earlier one. This keeps two requests of the same type
   * from being linked when both have the unset ID 0, and also two replies that cross in flight.
   */
  private static boolean canAnswer(Message message, Message earlier) {
    return (message.isReply() || !message.type().equals(earlier.type()))
        && (!earlier.isReply() || earlier.arrivedNanos() <= message.sentNanos());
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
