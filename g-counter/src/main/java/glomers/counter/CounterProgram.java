package glomers.counter;

import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;
import glomers.counter.quiescent.QuiescentNode;

/**
 * Challenge 4: a grow-only counter.
 *
 * <p>Each step is a node that runs on its own, but an early step may fail the challenge. {@link
 * Guarantees} lists the faults that each step tolerates, and {@link Wiring} turns each node into a
 * program.
 */
public final class CounterProgram {

  private CounterProgram() {}

  /** Runs the step that {@code --step} names, or the last one, on STDIN and STDOUT. */
  public static void main(String[] commandLine) {
    Nodes.run(
        commandLine,
        Step.strict("seq-kv", Wiring.seqKv(SeqKvNode::new)),
        Step.strict("sum", Wiring.sum(SumNode::new)),
        Step.strict("g-counter", Wiring.gCounter(GCounterNode::new)),
        Step.strict("turns", Wiring.turns(TurnsNode::new)),
        Step.strict("quiescent", Wiring.quiescent(QuiescentNode::new)));
  }
}
