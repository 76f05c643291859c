package glomers.counter;

import glomers.core.message.CounterVerbs.Request;
import glomers.core.node.Hardship;
import glomers.core.node.NodeProgram;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;
import glomers.counter.quiescent.QuiescentProgram;

/** Challenge 4. Its steps lead from the obvious solution to the best one, which is the default. */
public final class CounterProgram {

  private CounterProgram() {}

  /** Runs the solution that {@code --step} names on STDIN and STDOUT. */
  public static void main(String[] commandLine) {
    Nodes.run(
        commandLine,
        Step.strict(
            "seq-kv",
            NodeProgram.of(Request.class, SeqKvNode::new)
                .promising(
                    Promises.DEFAULTS
                        .alsoTolerating(Hardship.KILL)
                        .underKills(Down.ALL, Durability.CLUSTER))),
        Step.strict("sum", NodeProgram.of(Request.class, SumNode.Sum.class, SumNode::new)),
        Step.strict(
            "g-counter",
            NodeProgram.of(Request.class, GCounterNode.State.class, GCounterNode::new)),
        Step.strict(
            "turns",
            NodeProgram.of(Request.class, TurnsNode.State.class, TurnsNode::new)
                .promising(QuiescentProgram.faultTolerance(TurnsNode.ROUND))),
        Step.strict("quiescent", new QuiescentProgram()).formerly("deltas"));
  }
}
