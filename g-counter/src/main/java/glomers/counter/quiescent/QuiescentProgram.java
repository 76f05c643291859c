package glomers.counter.quiescent;

import glomers.core.message.CounterVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.Hardship;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Promises.Down;
import glomers.core.node.Promises.Durability;
import glomers.core.node.Tunable;
import java.time.Duration;
import java.util.List;

/** Runs {@link QuiescentNode}. A longer {@code --round-millis} saves messages and adds latency. */
public final class QuiescentProgram implements NodeProgram<Request, QuiescentNode.Gossip> {

  /** Returns the guarantees of a step that gossips once per round and deduplicates requests. */
  public static Promises faultTolerance(Duration roundLength) {
    return Promises.DEFAULTS
        .toleratingStandardFaultsExcept(Hardship.REPETITION_ELSEWHERE)
        .alsoTolerating(Hardship.ONE_WAY, Hardship.CLOCK)
        .underKills(Down.ALL_BUT_ONE, Durability.SURVIVORS)
        .totallyAvailable()
        .freshWithin(Duration.ofMillis(Math.max(3_000, 12 * roundLength.toMillis())));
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
    return new QuiescentNode(context, roundLength(options));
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
