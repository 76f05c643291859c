package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.json.JsonSummary;
import glomers.bench.network.Packet;
import glomers.bench.network.Services;
import glomers.bench.network.TracedMessage;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import glomers.bench.verdict.Event;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A recorded message, linked by {@link MessageLog} to its reply or to the request that it answers.
 * The body is parsed on demand, because the trees of a whole run may not fit in memory.
 */
final class Message {

  /** The requests that the bench sends before the clients start. */
  private static final Set<String> SETUP_TYPES = Set.of("init", "topology");

  private static final int MAX_TEXT_CHARS = 120;

  private final TracedMessage traced;
  private final String type;

  /** The JSON text of {@code msg_id}; empty if it is absent or null. */
  private final String id;

  /** The JSON text of {@code in_reply_to}; empty if it is absent, null or ignored. */
  private String inReplyTo;

  private Message request;
  private Message reply;

  Message(TracedMessage traced) {
    JsonNode body = JsonSummary.body(traced.json());
    this.traced = traced;
    this.type = body.path("type").isString() ? body.path("type").stringValue() : "";
    this.id = identifier(body.path("msg_id"));
    this.inReplyTo = identifier(body.path("in_reply_to"));
  }

  private static String identifier(JsonNode value) {
    return value.isMissingNode() || value.isNull() ? "" : value.toString();
  }

  /** Treats this message as if it had no {@code in_reply_to}. Call it before any linking. */
  void ignoreInReplyTo() {
    inReplyTo = "";
  }

  void linkTo(Message answered) {
    request = answered;
    answered.reply = this;
  }

  TracedMessage traced() {
    return traced;
  }

  String sender() {
    return traced.sender();
  }

  String dest() {
    return traced.dest();
  }

  long sentNanos() {
    return traced.sentNanos();
  }

  long arrivedNanos() {
    return traced.endNanos();
  }

  Event event() {
    return event("");
  }

  /** Returns the message as an event, with a remark for its line in the trace. */
  Event event(String remark) {
    return new Event.Sent(traced, remark);
  }

  boolean hasArrived() {
    return traced.hasArrived();
  }

  /** Returns the sender and the receiver, such as {@code n0>n1}. */
  String link() {
    return sender() + ">" + dest();
  }

  /** Describes what the network did with the message, as in "dropped by a partition". */
  String fate() {
    return switch (traced.fate()) {
      case DELIVERED -> "delivered";
      case LOST -> "lost";
      case CUT -> "dropped by a partition";
      case GONE ->
          Packet.isClient(dest())
              ? "undelivered because the client had stopped waiting"
              : "undelivered because the node was down";
      case PENDING -> "in flight at the end";
    };
  }

  boolean isSetup() {
    return isFromClient() && SETUP_TYPES.contains(type);
  }

  /** Describes the message from its receiver's point of view. */
  String asReceived() {
    return isSetup()
        ? format("%s with msg_id %s", type, id)
        : format("%s from %s%s", text(), sender(), when());
  }

  /** Describes the message in a clause, such as {@code n0 sent {…} to n1 at 0.2 s}. */
  String asSent() {
    return format("%s sent %s to %s%s", sender(), text(), dest(), when());
  }

  /** Returns the time of sending as the end of a clause. */
  String when() {
    return sentNanos() < 0 ? " during the setup" : " at " + Seconds.of(sentNanos());
  }

  /** Returns the message type, or an empty string if the body has none. */
  String type() {
    return type;
  }

  /** Returns the word that precedes "message" in a sentence about this message's type. */
  String typeName() {
    return type.isEmpty() ? "untyped" : PlainText.cut(type, MAX_TEXT_CHARS);
  }

  String id() {
    return id;
  }

  String inReplyTo() {
    return inReplyTo;
  }

  JsonNode body() {
    return JsonSummary.body(traced.json());
  }

  /** Returns the request to which this message is the reply. */
  Optional<Message> request() {
    return Optional.ofNullable(request);
  }

  /** Returns the reply that was sent to this message, whether or not the reply arrived. */
  Optional<Message> reply() {
    return Optional.ofNullable(reply);
  }

  /**
   * Returns whether this message is a reply. An {@code in_reply_to} of 0 is not sufficient, because
   * Go and Rust structs serialize an unset ID as 0.
   */
  boolean isReply() {
    return request != null || !inReplyTo.isEmpty() && (!inReplyTo.equals("0") || hasReplyType());
  }

  boolean hasReplyType() {
    return type.endsWith("_ok") || isError();
  }

  boolean isError() {
    return type.equals("error");
  }

  /** Returns whether this message has a {@code msg_id} and is not itself a reply. */
  boolean isRequest() {
    return !id.isEmpty() && !isReply();
  }

  /**
   * Returns whether this message is a request that arrived, and whose sender awaits a reply in
   * vain.
   */
  boolean isUnanswered() {
    return isRequest() && hasArrived() && reply == null && !traced.hasAlias();
  }

  boolean isFromClient() {
    return Packet.isClient(sender());
  }

  boolean isToService() {
    return Services.NAMES.contains(dest());
  }

  boolean isBetweenNodes() {
    return !traced.involvesClient() && !isToService() && !Services.NAMES.contains(sender());
  }

  /** Returns the body without the IDs, which differ between retries and between hops. */
  JsonNode payload() {
    JsonNode body = body();
    if (body instanceof ObjectNode object) {
      object.remove("msg_id");
      object.remove("in_reply_to");
    }
    return body;
  }

  /** Quotes the body as a trace shows it, or as JSON if it has no type. */
  String text() {
    return type.isEmpty()
        ? PlainText.cut(payload().toString(), MAX_TEXT_CHARS)
        : "“" + PlainText.cut(MessageText.of(body(), _ -> false), MAX_TEXT_CHARS) + "”";
  }

  /** Returns whether this message has more than a type, unlike an acknowledgement or a read. */
  boolean hasData() {
    return payload().size() > 1;
  }
}
