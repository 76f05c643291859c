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
import glomers.txn.OptimisticNode.OnConflict;
import glomers.txn.ReadCommittedNode.Committed;
import glomers.txn.WholeStateNode.State;
import glomers.txn.deltas.DeltaMessage;
import glomers.txn.deltas.DeltaTxnNode;
import glomers.txn.registers.RegisterMap;
import glomers.txn.registers.RegisterMeter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Challenge 6. Each step adds one idea, and the last step is the default. */
public final class TxnProgram {

  private TxnProgram() {}

  /** Runs the node on STDIN and STDOUT. */
  public static void main(String[] commandLine) {
    Nodes.run(
        commandLine,
        Step.strict("one-node", limited(PeerMessage.class, OneNode::new, node -> node.registers)),
        Step.strict(
            "last-writer", limited(Written.class, LastWriterNode::new, node -> node.registers)),
        Step.strict(
            "read-uncommitted",
            limited(Written.class, ReadUncommittedNode::new, node -> node.registers)
                .promising(available("read-uncommitted"))),
        Step.strict(
            "read-committed",
            limited(Committed.class, ReadCommittedNode::new, node -> node.registers)
                .promising(available("read-committed"))),
        Step.strict("optimistic", optimistic()),
        Step.strict(
            "whole-state",
            limited(State.class, WholeStateNode::new, node -> node.registers)
                .promising(wholeStateGuarantees())),
        Step.strict("deltas", deltas()).formerly("causal"));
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
            (context, _) -> create.apply(context),
            node -> new RegisterMeter(registersOf.apply(node), List.of(), Optional.empty())));
  }

  private static NodeProgram<Request, OptimisticNode.Committed> optimistic() {
    Promises promises = available("read-committed");
    Promises withAborts = Promises.DEFAULTS.consistent(List.of("read-committed"), List.of());
    return NodeProgram.of(
            Request.class,
            OptimisticNode.Committed.class,
            MemoryLimit.around(
                (context, options) ->
                    new OptimisticNode(
                        context, onConflict(options), options.millis("--step-millis", 1, 0)),
                node -> new RegisterMeter(node.registers, node.running, Optional.empty())))
        .promising(options -> onConflict(options) == OnConflict.ABORT ? withAborts : promises)
        .tunedBy(new Tunable.Number("--step-millis", 0, 20));
  }

  private static OnConflict onConflict(Options options) {
    String name = options.text("--on-conflict", "restart");
    return switch (name) {
      case "restart" -> OnConflict.RESTART;
      case "abort" -> OnConflict.ABORT;
      case "ignore" -> OnConflict.IGNORE;
      default ->
          throw new IllegalArgumentException(
              "--on-conflict must be restart, abort or ignore, not '" + name + "'");
    };
  }

  /** Returns the last step. */
  static NodeProgram<Request, DeltaMessage> deltas() {
    return NodeProgram.of(
            Request.class,
            DeltaMessage.class,
            MemoryLimit.around(DeltaTxnNode::new, DeltaTxnNode::meter))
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

  /** Returns the guarantees of {@code whole-state}. A crash can undo what a client has read. */
  private static Promises wholeStateGuarantees() {
    return available("causal-cerone")
        .consistent(List.of("causal-cerone"), List.of("read-committed"))
        .alsoTolerating(Hardship.KILL)
        .underKills(Down.ALL_BUT_ONE, Durability.SURVIVORS);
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
