package glomers.broadcast;

import glomers.broadcast.hub.Gossip;
import glomers.broadcast.hub.HubNode;
import glomers.broadcast.limits.ValueMeter;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.MemoryLimit;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.node.Tunable;
import java.time.Duration;
import java.util.List;

/** Runs {@link HubNode}. A longer {@code --round-millis} saves messages and adds latency. */
public final class HubProgram implements NodeProgram<Request, Gossip> {

  private static final long DEFAULT_ROUND_MILLIS = 250;

  /** The constructor of {@link HubNode}. */
  interface Factory {
    HubNode create(Context context, Duration round, boolean isDirect, long maxMessageBytes);
  }

  private final Factory newNode;

  /** Creates the program of the step {@code hub}. */
  public HubProgram() {
    this(HubNode::new);
  }

  HubProgram(Factory newNode) {
    this.newNode = newNode;
  }

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public Class<Gossip> peerMessageType() {
    return Gossip.class;
  }

  @Override
  public Node<Request, Gossip> create(Context context, Options options) {
    long maxMessageBytes = options.maxMessageBytes();
    Duration round = round(options);
    boolean isDirect = round.isZero();
    HubNode node = newNode.create(context, round, isDirect, maxMessageBytes);
    return new MemoryLimit<>(context, options, node, new ValueMeter(node.values(), options));
  }

  private static Duration round(Options options) {
    return options.millis("--round-millis", DEFAULT_ROUND_MILLIS, 0);
  }

  @Override
  public Promises promises(Options options) {
    return Guarantees.hub(round(options), options);
  }

  @Override
  public List<Tunable> tunables() {
    return List.of(
        new Tunable.Number("--round-millis", 0, 2_000),
        new Tunable.Number("--max-message-bytes", 200_000, WireSize.MAX_MESSAGE_BYTES));
  }
}
