package glomers.core.message;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/**
 * The payload of a message. Each message type is a record, identified on the wire by the key {@code
 * type}. The record declares its type name with {@code @JsonTypeName}, so any Jackson mapper that
 * has the records registered can read and write them. {@link
 * glomers.core.runtime.wire.MessageCodec} is a faster equivalent.
 *
 * <p>A workload's requests, its replies, and a protocol's peer messages each form a sealed
 * interface. A {@code switch} over one of them must be exhaustive, so the compiler reports any
 * unhandled message type. Any package can define more such interfaces by extending {@link Request},
 * {@link Reply} or {@link PeerMessage}.
 *
 * <p>On the wire, {@code msg_id} and {@code in_reply_to} are keys of the body. They only match
 * replies to requests, so in Java they are components of {@link Message} instead.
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
