package glomers.txn;

import glomers.core.message.PeerMessage;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.Hardship;
import glomers.core.node.MemoryLimit;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import glomers.core.node.Tunable;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;
import glomers.txn.LastWriterNode.Written;
import glomers.txn.ReadCommittedNode.Committed;
import glomers.txn.WholeStateNode.State;
import glomers.txn.deltas.DeltaMessage;
import glomers.txn.deltas.DeltaMeter;
import glomers.txn.deltas.DeltaTxnNode;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Challenge 6. Each step fixes a failure of the previous one, and the last step is the default. */
public final class TxnProgram {

  private TxnProgram() {}

  /** Runs the node on STDIN and STDOUT. */
  public static void main(String[] commandLine) {
    Nodes.run(
        commandLine,
        new Step("one-node", limited(PeerMessage.class, OneNode::new, node -> node.registers)),
        new Step(
            "last-writer", limited(Written.class, LastWriterNode::new, node -> node.registers)),
        new Step(
            "read-uncommitted",
            limited(Written.class, ReadUncommittedNode::new, node -> node.registers)
                .promising(available("read-uncommitted"))),
        new Step(
            "read-committed",
            limited(Committed.class, ReadCommittedNode::new, node -> node.registers)
                .promising(available("read-committed"))),
        new Step(
            "whole-state",
            limited(State.class, WholeStateNode::new, node -> node.registers)
                .promising(available("causal-cerone"))),
        new Step("deltas", deltas()).formerly("causal"));
  }

  /** Returns a program whose nodes refuse transactions instead of running out of memory. */
  private static <P extends PeerMessage, N extends Node<Request, P>>
      NodeProgram<Request, P> limited(
          Class<P> peerMessageType,
          Function<Context, N> create,
          Function<N, RegisterMap<?>> registersOf) {
    return NodeProgram.of(
        Request.class,
        peerMessageType,
        MemoryLimit.around(
            (context, _) -> create.apply(context), registersOf.andThen(RegisterMeter::new)));
  }

  /** Returns the last step. */
  static NodeProgram<Request, DeltaMessage> deltas() {
    return NodeProgram.of(
            Request.class,
            DeltaMessage.class,
            MemoryLimit.around(DeltaTxnNode::new, DeltaMeter::new))
        .promising(TxnProgram::availableDespiteCrashes)
        .tunedBy(
            new Tunable.Number("--step-millis", 0, 20),
            new Tunable.Number("--batch-millis", 1, 200),
            new Tunable.Number("--max-message-bytes", 50_000, 1 << 20));
  }

  /** Returns the guarantees of a step that tolerates partitions and pauses, but not crashes. */
  private static Promises available(String consistencyModel) {
    return Promises.DEFAULTS.totallyAvailable().consistent(List.of(consistencyModel), List.of());
  }

  /**
   * Returns the last step's guarantees. Without a disk, a crash can undo what a client has read.
   */
  private static Promises availableDespiteCrashes(Options options) {
    String modelAfterCrashes = options.hasDisk() ? "causal-cerone" : "read-committed";
    return available("causal-cerone")
        .consistent(List.of("causal-cerone"), List.of(modelAfterCrashes))
        .toleratingStandardFaultsExcept(Hardship.REPETITION_ELSEWHERE)
        .alsoTolerating(Hardship.ONE_WAY, Hardship.CLOCK)
        .underKills(Down.ALL_BUT_ONE, Durability.SURVIVORS)
        .freshWithin(Duration.ofSeconds(3))
        .withJournal(options);
  }
}
