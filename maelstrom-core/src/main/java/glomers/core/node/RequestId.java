package glomers.core.node;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import glomers.core.message.Message;
import java.util.Objects;
import java.util.Optional;

/**
 * Identifies a request across its retries. The content is part of the identity, because a client
 * that restarts may use a {@code msg_id} again for a different request.
 *
 * @param fingerprint the request body's {@link Context#fingerprint}
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@JsonPropertyOrder({"client", "msgId", "fingerprint"})
public record RequestId(String client, long msgId, long fingerprint) {

  /** Returns a request's ID, or nothing if it has no {@code msg_id} and so cannot be retried. */
  public static Optional<RequestId> of(Message<?> request, Context context) {
    if (request.msgId().isEmpty()) {
      return Optional.empty();
    }
    long fingerprint = context.fingerprint(request.body());
    return Optional.of(new RequestId(request.src(), request.msgId().getAsLong(), fingerprint));
  }

  /**
   * Returns a request's ID. A request without a {@code msg_id} is never a retry, and gets a random
   * ID.
   */
  public static RequestId orRandom(Message<?> request, Context context) {
    return of(request, context)
        .orElseGet(() -> new RequestId(request.src(), -1, context.random().nextLong()));
  }

  /** Equals the default hash, which is slow under the C1 compiler with which nodes run. */
  @Override
  public int hashCode() {
    return 31 * (31 * Objects.hashCode(client) + Long.hashCode(msgId)) + Long.hashCode(fingerprint);
  }
}
