package glomers.core.runtime.wire;

import glomers.core.message.Body;
import glomers.core.message.ErrorReply;
import glomers.core.message.Message;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/** The result of decoding one line of a node's input. */
public sealed interface Inbound {

  /** Recognizes the names that Maelstrom gives to clients: c0, c1 and so on. */
  static boolean isClientName(String name) {
    return name.startsWith("c");
  }

  /**
   * A request or a peer message.
   *
   * @param line the message's JSON, if a node has sent it
   */
  record Delivered(Message<?> message, Optional<ByteBuffer> line) implements Inbound {
    public Delivered(Message<?> message) {
      this(message, Optional.empty());
    }
  }

  /**
   * A response to a call. Its body is parsed later, because only the pending call knows which type
   * to expect.
   */
  record Response(String src, long inReplyTo, boolean isError, RawBody body) implements Inbound {}

  /**
   * A line that is malformed or has an unknown message type.
   *
   * @param src the sender, or the empty string if it could not be read
   * @param dest the receiver, or the empty string if it could not be read
   * @param type the message's type, or the empty string if it could not be read
   * @param msgId the ID to reply to, if it could be read
   * @param error the reply to send if the sender and the ID are known
   */
  record Rejected(String src, String dest, String type, OptionalLong msgId, ErrorReply error)
      implements Inbound {}

  /** An unparsed body: a slice of its input line. */
  record RawBody(JsonMessageCodec codec, String type, byte[] bytes, int offset, int length) {

    /**
     * Parses the body as the given type.
     *
     * @throws tools.jackson.core.JacksonException if the body does not match the type
     */
    public <T extends Body> T as(Class<T> replyType) {
      return codec.bind(this, replyType);
    }
  }
}
