package glomers.broadcast;

import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.node.Hardship;
import glomers.core.node.NodeProgram;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;

/** Challenge 3. Its steps lead from the obvious solution to the one with the fewest messages. */
public final class BroadcastProgram {

  private BroadcastProgram() {}

  /** Runs the step that {@code --step} names, or the last one, on STDIN and STDOUT. */
  public static void main(String[] commandLine) {
    Nodes.run(
        commandLine,
        new Step("list", NodeProgram.of(Request.class, ListNode::new)),
        new Step("flood", NodeProgram.of(Request.class, FloodNode.Forward.class, FloodNode::new)),
        new Step("retry", NodeProgram.of(Request.class, RetryNode.Forward.class, RetryNode::new)),
        new Step(
            "gossip",
            NodeProgram.of(Request.class, GossipNode.Gossip.class, GossipNode::new)
                .promising(faultTolerance())),
        new Step(
            "star",
            NodeProgram.of(Request.class, GossipNode.Gossip.class, StarNode::new)
                .promising(faultTolerance())),
        new Step("hub", new HubProgram()));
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
