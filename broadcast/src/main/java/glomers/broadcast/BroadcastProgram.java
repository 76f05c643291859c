package glomers.broadcast;

import glomers.broadcast.hub.HubNode;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;

/**
 * Challenge 3: broadcast.
 *
 * <p>Each step is a node that runs on its own, but an early step may fail the challenge. {@link
 * Guarantees} lists the faults that each step tolerates, and {@link Wiring} gives each node its
 * options and its memory limit.
 */
public final class BroadcastProgram {

  private BroadcastProgram() {}

  /** Runs the step that {@code --step} names, or the last one, on STDIN and STDOUT. */
  public static void main(String[] commandLine) {
    Nodes.run(
        commandLine,
        Step.strict("list", Wiring.list(ListNode::new)),
        Step.strict("flood", Wiring.flood(FloodNode::new)),
        Step.strict("retry", Wiring.retry(RetryNode::new)),
        Step.strict("batch", Wiring.batch(BatchNode::new)),
        Step.strict("gossip", Wiring.gossip(GossipNode::new)),
        Step.strict("star", Wiring.star(StarNode::new)),
        Step.strict("hub", Wiring.hub(HubNode::new)));
  }
}
