package glomers.core.node;

import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Request;
import java.util.Optional;

/**
 * A node in a cluster, written as a deterministic state machine.
 *
 * <p>A node handles a message or a timer, updates its state, and sends messages and sets timers
 * through its {@link Context}. One thread calls all handlers and timers, so a node needs no locks,
 * and no other thread may use the context. The same inputs produce the same outputs, so the same
 * class runs in real time under Maelstrom and in virtual time in the bench's simulation.
 *
 * <p>If a handler throws {@link RequestFailed}, the runtime replies with that error. If a client
 * request causes any other exception, the runtime replies with {@link
 * glomers.core.message.ErrorCode#CRASH} and the node keeps running. Until the client has received a
 * reply, both rules also apply to timers and service calls started for that request. If another
 * handler has replied in the meantime, their exceptions are only logged.
 *
 * <p>Any other exception, whether from a peer message, a timer or a peer's reply, indicates a bug
 * in the node. The runtime then stops the node with exit status 3, because its state may be
 * corrupt. The node keeps running only if the peer's message lacked a key; see {@link PeerMessage}.
 *
 * <p>A {@link RequestFailed} that no caller can receive is logged.
 *
 * @param <R> the type of client requests
 * @param <P> the type of messages between nodes
 */
public interface Node<R extends Request, P extends PeerMessage> {

  /** Handles a client request. Reply with {@link Context#reply}, immediately or later. */
  void onRequest(Message<R> request);

  /** Handles a message from another node of the cluster. */
  default void onPeerMessage(Message<P> message) {
    throw new RequestFailed(
        glomers.core.message.ErrorCode.NOT_SUPPORTED, "this node does not accept peer messages");
  }

  /**
   * Describes the node's pending work in human-readable form. Returns empty if the node has applied
   * everything it received and has nothing left to deliver.
   *
   * <p>Work that is still pending after the cluster has recovered is stuck. Clients cannot observe
   * this, so the simulation calls this method to detect it.
   */
  default Optional<String> waitsFor() {
    return Optional.empty();
  }
}
