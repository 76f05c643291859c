package glomers.txn;

import glomers.core.message.PeerMessage;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.MemoryLimit;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Tunable;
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
import java.util.function.BiFunction;
import java.util.function.Function;

/** Turns each step's node into a program, with its options, memory limit and guarantees. */
final class Wiring {

  /** The constructor of {@link OptimisticNode}. */
  interface OptimisticFactory {
    OptimisticNode create(Context context, OnConflict onConflict, Duration pause);
  }

  private Wiring() {}

  static NodeProgram<Request, PeerMessage> oneNode(Function<Context, OneNode> newNode) {
    return withMemoryLimit(PeerMessage.class, newNode, node -> node.registers);
  }

  static NodeProgram<Request, Written> lastWriter(Function<Context, LastWriterNode> newNode) {
    return withMemoryLimit(Written.class, newNode, node -> node.registers);
  }

  static NodeProgram<Request, Written> readUncommitted(
      Function<Context, ReadUncommittedNode> newNode) {
    return withMemoryLimit(Written.class, newNode, node -> node.registers)
        .promising(Guarantees.readUncommitted());
  }

  static NodeProgram<Request, Committed> readCommitted(
      Function<Context, ReadCommittedNode> newNode) {
    return withMemoryLimit(Committed.class, newNode, node -> node.registers)
        .promising(Guarantees.readCommitted());
  }

  static NodeProgram<Request, OptimisticNode.Committed> optimistic(OptimisticFactory newNode) {
    return NodeProgram.of(
            Request.class,
            OptimisticNode.Committed.class,
            MemoryLimit.around(
                (context, options) ->
                    newNode.create(
                        context, onConflict(options), options.millis("--step-millis", 1, 0)),
                node -> new RegisterMeter(node.registers, node.running, Optional.empty())))
        .promising(options -> Guarantees.optimistic(onConflict(options) == OnConflict.ABORT))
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

  static NodeProgram<Request, State> wholeState(Function<Context, WholeStateNode> newNode) {
    return withMemoryLimit(State.class, newNode, node -> node.registers)
        .promising(Guarantees.wholeState());
  }

  static NodeProgram<Request, DeltaMessage> deltas(
      BiFunction<Context, Options, DeltaTxnNode> newNode) {
    return NodeProgram.of(
            Request.class, DeltaMessage.class, MemoryLimit.around(newNode, DeltaTxnNode::meter))
        .promising(Guarantees::deltas)
        .tunedBy(
            new Tunable.Number("--step-millis", 0, 20),
            new Tunable.Number("--batch-millis", 1, 200),
            new Tunable.Number("--max-message-bytes", 50_000, 1 << 20));
  }

  /** Returns a program whose nodes refuse transactions instead of running out of memory. */
  private static <P extends PeerMessage, N extends Node<Request, P>>
      NodeProgram<Request, P> withMemoryLimit(
          Class<P> peerMessageType,
          Function<Context, N> newNode,
          Function<N, RegisterMap<?>> registersOf) {
    return NodeProgram.of(
        Request.class,
        peerMessageType,
        MemoryLimit.around(
            (context, _) -> newNode.apply(context),
            node -> new RegisterMeter(registersOf.apply(node), List.of(), Optional.empty())));
  }
}
