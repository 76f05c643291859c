package glomers.core.runtime;

import glomers.core.message.Message;
import java.util.OptionalLong;

/**
 * A client's request, identified by its sender and its {@code msg_id}, and the replies that the
 * node still owes for it. Each delivery of the request gets one reply. Not thread-safe.
 */
public final class OpenRequest {
  final String src;
  final OptionalLong msgId;
  int owedReplies;

  /**
   * Whether the reply came from work that the request had started, rather than from another
   * handler.
   */
  boolean isAnsweredByOwnWork;

  OpenRequest(Message<?> request) {
    this.src = request.src();
    this.msgId = request.msgId();
  }

  /** Returns whether the node has replied to every delivery of the request. */
  public boolean isAnswered() {
    return owedReplies == 0;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof OpenRequest that && src.equals(that.src) && msgId.equals(that.msgId);
  }

  @Override
  public int hashCode() {
    return 1_000_003 * src.hashCode() + Long.hashCode(msgId.orElse(0));
  }
}
