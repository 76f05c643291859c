package glomers.counter.quiescent;

import glomers.core.message.CounterVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Tunable;
import glomers.counter.Guarantees;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;

/** Runs {@link QuiescentNode}. A longer {@code --round-millis} saves messages and adds latency. */
public final class QuiescentProgram implements NodeProgram<Request, QuiescentNode.Gossip> {

  private final BiFunction<Context, Duration, QuiescentNode> newNode;

  /** Creates the program of the step {@code quiescent}. */
  public QuiescentProgram() {
    this(QuiescentNode::new);
  }

  /** Creates a program that passes each node's context and round length to {@code newNode}. */
  public QuiescentProgram(BiFunction<Context, Duration, QuiescentNode> newNode) {
    this.newNode = newNode;
  }

  /** Returns {@link Guarantees#quiescent}. */
  public static Promises faultTolerance(Duration roundLength) {
    return Guarantees.quiescent(roundLength);
  }

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public Class<QuiescentNode.Gossip> peerMessageType() {
    return QuiescentNode.Gossip.class;
  }

  @Override
  public Node<Request, QuiescentNode.Gossip> create(Context context, Options options) {
    return newNode.apply(context, roundLength(options));
  }

  private static Duration roundLength(Options options) {
    return options.millis("--round-millis", 250, 1);
  }

  @Override
  public Promises promises(Options options) {
    return faultTolerance(roundLength(options)).withJournal(options);
  }

  @Override
  public List<Tunable> tunables() {
    return List.of(new Tunable.Number("--round-millis", 20, 1_000));
  }
}
