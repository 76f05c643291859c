package glomers.core.runtime;

import glomers.core.message.Message;
import java.util.OptionalLong;

/**
 * A client's request, identified by its sender and its {@code msg_id}, and the replies that the
 * node still owes for it. Each delivery of the request gets one reply. Not thread-safe.
 */
public final class OpenRequest {
  /** 2^64 divided by the golden ratio, which spreads similar names far apart. */
  private static final long HASH_MULTIPLIER = 0x9e37_79b9_7f4a_7c15L;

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

  boolean matches(Message<?> request) {
    return src.equals(request.src()) && msgId.equals(request.msgId());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof OpenRequest that && src.equals(that.src) && msgId.equals(that.msgId);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(longHash());
  }

  /** Returns a hash that is long enough to stand for the request. */
  long longHash() {
    return HASH_MULTIPLIER * src.hashCode() + msgId.orElse(-1);
  }
}
