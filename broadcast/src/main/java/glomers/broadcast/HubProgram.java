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
    long maxMessageBytes = options.number("--max-message-bytes", WireSize.MAX_MESSAGE_BYTES, 1);
    HubNode node = new HubNode(context, roundMillis(options), maxMessageBytes);
    return new MemoryLimit<>(context, options, node, new ValueMeter(node.values(), options));
  }

  private static long roundMillis(Options options) {
    return options.millis("--round-millis", 250, 0).toMillis();
  }

  @Override
  public Promises promises(Options options) {
    return BroadcastProgram.faultTolerance()
        .freshWithin(Duration.ofMillis(Math.max(3_000, 6 * roundMillis(options))))
        .withJournal(options);
  }

  @Override
  public List<Tunable> tunables() {
    return List.of(
        new Tunable.Number("--round-millis", 0, 2_000),
        new Tunable.Number("--max-message-bytes", 200_000, WireSize.MAX_MESSAGE_BYTES));
  }
}
