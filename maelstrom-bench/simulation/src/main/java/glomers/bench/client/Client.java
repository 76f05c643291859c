package glomers.bench.client;

import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * Performs the operations of one client process.
 *
 * @deprecated Implement {@code Workload.invoke} instead, and keep per-client state under {@link
 *     glomers.bench.client.Attempt#process}.
 */
@Deprecated
@FunctionalInterface
public interface Client {

  /** Starts an operation. The client must eventually complete it through {@code attempt}. */
  void invoke(Invocation invocation, Attempt attempt);

  /** An operation in progress, whose calls describe their reply with a {@link ReplyShape}. */
  interface Attempt extends glomers.bench.client.Attempt {

    /**
     * Sends a request to the node. Only a reply of the given shape reaches {@code onReply}; an
     * error, a timeout or a malformed reply completes the operation.
     */
    void call(ObjectNode request, ReplyShape shape, Consumer<ObjectNode> onReply);
  }
}
