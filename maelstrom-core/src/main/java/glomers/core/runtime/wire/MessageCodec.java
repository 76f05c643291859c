package glomers.core.runtime.wire;

import glomers.core.message.Body;
import glomers.core.message.Message;
import glomers.core.node.NodeProgram;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Converts between lines of JSON and messages. The rest of this package implements that conversion,
 * and makes it fast. Thread-safe.
 *
 * <p>A line such as {@code {"src":"c1","dest":"n0","body":{"type":"echo","msg_id":1,"echo":7}}}
 * becomes a {@link Message}. Its body is the record whose {@code @JsonTypeName} equals the {@code
 * type}, here {@code Echo}, with the components that a plain Jackson mapper would read. Unknown
 * keys are ignored.
 *
 * <p>{@code PlainMapperTest} checks, for every message record in this repository, that a plain
 * mapper and this codec read each other's JSON.
 */
public interface MessageCodec {

  /** Returns a codec for {@code init} and a program's message types. */
  static MessageCodec forProgram(NodeProgram<?, ?> program) {
    Validation ofPeers = program.hasStrictMessages() ? Validation.STRICT : Validation.NONE;
    return new JsonMessageCodec(ofPeers, program.requestType(), program.peerMessageType());
  }

  /** Returns a codec for {@code init} and the message types of the given sealed families. */
  @SafeVarargs
  @SuppressWarnings("varargs") // the constructor only reads the array
  static MessageCodec of(Class<? extends Body>... families) {
    return new JsonMessageCodec(Validation.NONE, families);
  }

  /** Decodes a line. Never throws: invalid input yields {@link Inbound.Rejected}. */
  Inbound decode(byte[] bytes, int offset, int length);

  /** Decodes lines in order, skipping blank ones. The last line need not end in a line feed. */
  List<Inbound> decodeLines(byte[] lines);

  /** Returns whether a line is short and valid, and needs no fallback from a generated codec. */
  boolean isRegular(byte[] line);

  /** Does the work that the first message of a type would cause, without creating a message. */
  void prepare(Class<? extends Body> type);

  /** Returns a key that a peer's message lacked, at any depth. */
  Optional<String> missingKey(Inbound.Delivered delivered);

  /** Writes a message without a line feed. */
  void encode(Message<?> message, OutputStream out);

  /** Creates a buffer that encodes many messages faster, and passes each batch to {@code out}. */
  MessageEncoder newEncoder(Consumer<byte[]> out);

  /** Creates the check of the bodies that one node sends to its peers. */
  PeerBodies newPeerBodies(Consumer<String> onLoss);

  /** Returns the format of a body without its envelope, as a node measures and archives it. */
  BodyFormat bodies();
}
