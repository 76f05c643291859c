package glomers.core.testing;

import glomers.core.message.Body;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Request;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import java.time.Duration;

/**
 * Adds latency to all links of one node, in both directions. With equal latencies, no node loses
 * every race against its peers, so starvation stays hidden.
 */
public record SlowNode(String name, Duration latency) {

  /** Returns a copy of a program in whose cluster this node is slow. */
  public <R extends Request, P extends PeerMessage> NodeProgram<R, P> in(
      NodeProgram<R, P> program) {
    return NodeProgram.of(
        program.requestType(),
        program.peerMessageType(),
        (context, options) ->
            delayArrivals(context, program.create(delayReplies(context), options)));
  }

  /** Delays messages at the receiver, which includes those that the runtime resends. */
  private <R extends Request, P extends PeerMessage> Node<R, P> delayArrivals(
      Context context, Node<R, P> node) {
    return new Node<>() {
      @Override
      public void onRequest(Message<R> request) {
        node.onRequest(request);
      }

      @Override
      public void onPeerMessage(Message<P> message) {
        transfer(context, message.src(), () -> node.onPeerMessage(message));
      }
    };
  }

  /** Delays replies at the sender, so that the delay counts towards the caller's timeout. */
  private Context delayReplies(Context context) {
    return new ForwardingContext(context) {
      @Override
      public void reply(Message<?> request, Body body) {
        transfer(context, request.src(), () -> context.reply(request, body));
      }
    };
  }

  private void transfer(Context context, String other, Runnable delivery) {
    if (context.peers().contains(other) && (name.equals(other) || name.equals(context.self()))) {
      context.after(latency, delivery);
    } else {
      delivery.run();
    }
  }
}
