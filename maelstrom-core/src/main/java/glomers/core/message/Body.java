package glomers.core.message;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/**
 * The payload of a message. Each message type is a record, which declares its type name with
 * {@code @JsonTypeName}. The name always travels in the key {@code type}, whatever property a
 * program's own {@code @JsonTypeInfo} specifies.
 *
 * <p>A workload's requests, its replies, and a protocol's peer messages each form a sealed
 * interface. A {@code switch} over one of them must be exhaustive, so the compiler reports any
 * unhandled message type. Any package can define more such interfaces by extending {@link Request},
 * {@link Reply} or {@link PeerMessage}.
 *
 * <p>On the wire, {@code msg_id} and {@code in_reply_to} are keys of the body. They only match
 * replies to requests, so in Java they are components of {@link Message} instead.
 *
 * <p>A plain Jackson mapper needs no configuration to read and write a sealed interface of
 * messages. For example, {@code new JsonMapper().readValue(json, BroadcastVerbs.Request.class)}
 * returns a {@code Broadcast} for a body of that type. The runtime and such a mapper read each
 * other's JSON. These rules of the runtime rarely matter:
 *
 * <ul>
 *   <li>The runtime keeps every digit that it receives, so a decimal in an {@code Object} arrives
 *       as a {@code BigDecimal}. A plain mapper reads a double.
 *   <li>An empty {@code Optional<JsonNode>} arrives empty. A plain mapper fills it with a null
 *       node.
 *   <li>An enum constant travels as the result of its {@code toString}, or as its name if an
 *       earlier constant has the same result.
 *   <li>A getter that a peer message or a journal record inherits from an interface is not called.
 *       Replies, requests to services and nested records include its value, unless it throws.
 *   <li>The runtime omits the {@code type} of a component that is declared as a record. If one
 *       message is a component of another, declare the component as a sealed interface.
 * </ul>
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = Body.TYPE)
@JsonIgnoreProperties(ignoreUnknown = true)
public sealed interface Body permits Request, Reply, PeerMessage {

  /** The JSON key of the message type. */
  String TYPE = "type";

  /** The JSON key of the message ID. */
  String MSG_ID = "msg_id";

  /** The JSON key under which a reply carries the ID of its request. */
  String IN_REPLY_TO = "in_reply_to";
}
