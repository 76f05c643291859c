package glomers.broadcast;

import glomers.broadcast.limits.ValueMeter;
import glomers.broadcast.messages.Gossip;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.MemoryLimit;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import java.util.SequencedSet;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Turns each step's node into a program, with its options, memory limit and guarantees. */
final class Wiring {

  private Wiring() {}

  static NodeProgram<Request, PeerMessage> list(Function<Context, ListNode> newNode) {
    return withMemoryLimit(PeerMessage.class, newNode, node -> node.values);
  }

  static NodeProgram<Request, FloodNode.Forward> flood(Function<Context, FloodNode> newNode) {
    return withMemoryLimit(FloodNode.Forward.class, newNode, node -> node.values);
  }

  static NodeProgram<Request, RetryNode.Forward> retry(Function<Context, RetryNode> newNode) {
    return withMemoryLimit(RetryNode.Forward.class, newNode, node -> node.values)
        .promising(Guarantees.retry());
  }

  static NodeProgram<Request, Gossip> gossip(Function<Context, GossipNode> newNode) {
    return withMemoryLimit(Gossip.class, newNode, node -> node.values)
        .promising(Guarantees.gossip());
  }

  static NodeProgram<Request, Gossip> star(Function<Context, StarNode> newNode) {
    return withMemoryLimit(Gossip.class, newNode, node -> node.values).promising(Guarantees.star());
  }

  static NodeProgram<Request, ?> hub(HubProgram.Factory newNode) {
    return new HubProgram(newNode);
  }

  /** Returns a program whose nodes refuse values instead of running out of memory. */
  private static <P extends PeerMessage, N extends Node<Request, P>>
      NodeProgram<Request, P> withMemoryLimit(
          Class<P> peerMessageType,
          Function<Context, N> newNode,
          Function<N, SequencedSet<JsonNode>> valuesOf) {
    return NodeProgram.of(
        Request.class,
        peerMessageType,
        (context, options) -> {
          N node = newNode.apply(context);
          ValueMeter meter = new ValueMeter(valuesOf.apply(node), options);
          return new MemoryLimit<>(context, options, node, meter);
        });
  }
}
