package glomers.broadcast;

import glomers.broadcast.hub.HubMessage;
import glomers.broadcast.hub.HubNode;
import glomers.broadcast.limits.ValueMeter;
import glomers.broadcast.messages.Gossip;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.message.PeerMessage;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.MemoryLimit;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Tunable;
import java.time.Duration;
import java.util.SequencedSet;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Turns each step's node into a program, with its options, memory limit and guarantees. */
final class Wiring {

  // The options that the bench may vary when it tests the guarantees.
  private static final Tunable ROUND = new Tunable.Number("--round-millis", 0, 2_000);
  private static final Tunable MAX_MESSAGE =
      new Tunable.Number("--max-message-bytes", 200_000, WireSize.MAX_MESSAGE_BYTES);

  /** The constructor of {@link HubNode}. */
  interface HubFactory {
    HubNode create(Context context, Duration round, long maxMessageBytes);
  }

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

  static NodeProgram<Request, BatchNode.Batch> batch(Function<Context, BatchNode> newNode) {
    return withMemoryLimit(BatchNode.Batch.class, newNode, node -> node.values)
        .promising(Guarantees.batch());
  }

  static NodeProgram<Request, Gossip> gossip(Function<Context, GossipNode> newNode) {
    return withMemoryLimit(Gossip.class, newNode, node -> node.values)
        .promising(Guarantees.gossip());
  }

  static NodeProgram<Request, Gossip> star(Function<Context, StarNode> newNode) {
    return withMemoryLimit(Gossip.class, newNode, node -> node.values).promising(Guarantees.star());
  }

  static NodeProgram<Request, HubMessage> hub(HubFactory newNode) {
    var program =
        NodeProgram.of(
            Request.class,
            HubMessage.class,
            (context, options) -> {
              long maxMessageBytes = options.maxMessageBytes();
              var node = newNode.create(context, round(options), maxMessageBytes);
              var meter = new ValueMeter(node.values(), options);
              return new MemoryLimit<>(context, options, node, meter);
            });
    return program
        .promising(options -> Guarantees.hub(round(options), options))
        .tunedBy(ROUND, MAX_MESSAGE);
  }

  /** Returns the length of a round. A longer round saves messages and adds latency. */
  private static Duration round(Options options) {
    return options.millis("--round-millis", 250, 0);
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
