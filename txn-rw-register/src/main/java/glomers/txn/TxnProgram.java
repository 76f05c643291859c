package glomers.txn;

import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;
import glomers.txn.deltas.DeltaTxnNode;

/**
 * Challenge 6: totally available transactions.
 *
 * <p>Each step is a node that runs on its own, but an early step may fail the challenge. {@link
 * Guarantees} lists the faults that each step tolerates, and {@link Wiring} gives each node its
 * options and its memory limit.
 */
public final class TxnProgram {

  private TxnProgram() {}

  /** Runs the step that {@code --step} names, or the last one, on STDIN and STDOUT. */
  public static void main(String[] commandLine) {
    Nodes.run(
        commandLine,
        Step.strict("one-node", Wiring.oneNode(OneNode::new)),
        Step.strict("last-writer", Wiring.lastWriter(LastWriterNode::new)),
        Step.strict("read-uncommitted", Wiring.readUncommitted(ReadUncommittedNode::new)),
        Step.strict("read-committed", Wiring.readCommitted(ReadCommittedNode::new)),
        Step.strict("optimistic", Wiring.optimistic(OptimisticNode::new)),
        Step.strict("whole-state", Wiring.wholeState(WholeStateNode::new)),
        Step.strict("deltas", Wiring.deltas(DeltaTxnNode::new)));
  }
}
