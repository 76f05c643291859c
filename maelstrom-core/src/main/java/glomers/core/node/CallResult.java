package glomers.core.node;

import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import java.util.function.Consumer;

/** The result of a {@link Context#call}. */
public sealed interface CallResult<T extends Body> {

  /** The callee sent a reply of the expected type. */
  record Answered<T extends Body>(T reply) implements CallResult<T> {}

  /** The callee replied with an error, or the call timed out. */
  record Failed<T extends Body>(ErrorReply error) implements CallResult<T> {}

  /**
   * Returns the body with which to answer a client whose request was forwarded. Every error becomes
   * the indefinite error 0, because another attempt of the request may have taken effect.
   */
  default Body replyOrTimeout() {
    return switch (this) {
      case Answered<T>(T reply) -> reply;
      case Failed<T>(ErrorReply error) -> new ErrorReply(ErrorCode.TIMEOUT, error.text());
    };
  }

  /** Passes the reply to the action if the call succeeded, and does nothing otherwise. */
  default void ifAnswered(Consumer<T> action) {
    if (this instanceof Answered<T>(T reply)) {
      action.accept(reply);
    }
  }
}
