package glomers.broadcast;

import glomers.broadcast.limits.ValueMeter;
import glomers.broadcast.messages.Gossip;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.Hardship;
import glomers.core.node.MemoryLimit;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;
import java.util.SequencedSet;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * Challenge 3. Its steps lead from the obvious solution to one that bounds the staleness of reads.
 */
public final class BroadcastProgram {

  private BroadcastProgram() {}

  /** Runs the step that {@code --step} names, or the last one, on STDIN and STDOUT. */
  public static void main(String[] commandLine) {
    Nodes.run(
        commandLine,
        Step.strict("list", limited(PeerMessage.class, ListNode::new, node -> node.values)),
        Step.strict("flood", limited(FloodNode.Forward.class, FloodNode::new, node -> node.values)),
        Step.strict(
            "retry",
            limited(RetryNode.Forward.class, RetryNode::new, node -> node.values)
                .promising(Promises.DEFAULTS.toleratingStandardFaultsExcept(Hardship.KILL))),
        Step.strict(
            "gossip",
            limited(Gossip.class, GossipNode::new, node -> node.values)
                .promising(faultTolerance())),
        Step.strict(
            "star",
            limited(Gossip.class, StarNode::new, node -> node.values).promising(faultTolerance())),
        Step.strict("hub", new HubProgram()));
  }

  /** Returns a program whose nodes refuse values instead of running out of memory. */
  private static <P extends PeerMessage, N extends Node<Request, P>>
      NodeProgram<Request, P> limited(
          Class<P> peerMessageType,
          Function<Context, N> create,
          Function<N, SequencedSet<JsonNode>> valuesOf) {
    return NodeProgram.of(
        Request.class,
        peerMessageType,
        (context, options) -> {
          N node = create.apply(context);
          ValueMeter meter = new ValueMeter(valuesOf.apply(node), options);
          return new MemoryLimit<>(context, options, node, meter);
        });
  }

  /** Returns the guarantees of {@code gossip} and all later steps. */
  static Promises faultTolerance() {
    return Promises.DEFAULTS
        .toleratingStandardFaults()
        .alsoTolerating(Hardship.ONE_WAY, Hardship.CLOCK)
        .underKills(Down.ALL_BUT_ONE, Durability.SURVIVORS)
        .totallyAvailable();
  }
}
