package glomers.bench.client;

import glomers.bench.history.Operation.ErrorKind;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An operation under way: a client's handle on its node and on the history. */
public interface Attempt {

  /** The client process that carries it out. After an unknown outcome another one takes over. */
  int process();

  /**
   * Calls the node. An error, a time-out and an answer of another shape end the operation; only a
   * good answer is handed on.
   *
   * @param keys what a good answer has besides its type, which is the request's with {@code _ok}
   */
  void call(ObjectNode request, Map<String, ValueShape> keys, Consumer<ObjectNode> onReply);

  /** Says what was asked, where only the client knows it. */
  void asked(JsonNode input);

  /** Ends the operation: it happened. */
  void ok(JsonNode output);

  /** Ends the operation, and with it this client process: it may have happened. */
  void unknown(ErrorKind kind, String error);
}
