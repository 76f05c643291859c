package glomers.bench.script;

import glomers.core.message.Body;
import glomers.core.message.ErrorReply;
import glomers.core.runtime.wire.Inbound;

/** A client's request and, once it has arrived, the reply. */
public final class Call<T extends Body> {

  private final Class<T> replyType;
  private T reply;
  private ErrorReply error;

  Call(Class<T> replyType) {
    this.replyType = replyType;
  }

  void complete(Inbound.Response response) {
    if (response.isError()) {
      error = response.body().as(ErrorReply.class);
    } else {
      reply = response.body().as(replyType);
    }
  }

  /** Returns whether a reply or an error has arrived. */
  public boolean isDone() {
    return reply != null || error != null;
  }

  /** Returns whether a successful reply has arrived. */
  public boolean isOk() {
    return reply != null;
  }

  /**
   * Returns the successful reply.
   *
   * @throws AssertionError if none has arrived
   */
  public T reply() {
    if (reply == null) {
      throw new AssertionError(error == null ? "no reply has arrived yet" : "failed: " + error);
    }
    return reply;
  }

  /**
   * Returns the error.
   *
   * @throws AssertionError if none has arrived
   */
  public ErrorReply error() {
    if (error == null) {
      throw new AssertionError(reply == null ? "no reply has arrived yet" : "succeeded: " + reply);
    }
    return error;
  }
}
