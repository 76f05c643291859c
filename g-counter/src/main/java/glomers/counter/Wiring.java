package glomers.counter;

import glomers.core.message.CounterVerbs.Request;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Tunable;
import glomers.counter.quiescent.QuiescentNode;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Turns each step's node into a program, with its peer messages, options and guarantees. */
final class Wiring {

  /** The option that the bench may vary when it tests the guarantees. */
  private static final Tunable ROUND = new Tunable.Number("--round-millis", 20, 1_000);

  private Wiring() {}

  static NodeProgram<Request, PeerMessage> seqKv(Function<Context, SeqKvNode> newNode) {
    return NodeProgram.of(Request.class, newNode::apply).promising(Guarantees.seqKv());
  }

  static NodeProgram<Request, SumNode.Sum> sum(Function<Context, SumNode> newNode) {
    return NodeProgram.of(Request.class, SumNode.Sum.class, newNode::apply);
  }

  static NodeProgram<Request, GCounterNode.State> gCounter(
      Function<Context, GCounterNode> newNode) {
    return NodeProgram.of(Request.class, GCounterNode.State.class, newNode::apply)
        .promising(Guarantees.gCounter());
  }

  static NodeProgram<Request, TurnsNode.State> turns(Function<Context, TurnsNode> newNode) {
    return NodeProgram.of(Request.class, TurnsNode.State.class, newNode::apply)
        .promising(Guarantees.turns());
  }

  static NodeProgram<Request, QuiescentNode.Gossip> quiescent(
      BiFunction<Context, Duration, QuiescentNode> newNode) {
    return NodeProgram.of(
            Request.class,
            QuiescentNode.Gossip.class,
            (context, options) -> newNode.apply(context, round(options)))
        .promising(options -> Guarantees.quiescent(round(options), options))
        .tunedBy(ROUND);
  }

  /** Returns the length of a round. A longer round saves messages and adds latency. */
  private static Duration round(Options options) {
    return options.millis("--round-millis", 250, 1);
  }
}
