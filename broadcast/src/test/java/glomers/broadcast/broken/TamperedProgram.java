package glomers.broadcast.broken;

import glomers.broadcast.Broadcasts;
import glomers.broadcast.hub.Gossip;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;

/** Wraps the real program so that subclasses can each inject one bug. */
abstract class TamperedProgram implements NodeProgram<Request, Gossip> {

  private final NodeProgram<Request, Gossip> real = Broadcasts.hub();

  @Override
  public final Class<Request> requestType() {
    return real.requestType();
  }

  @Override
  public final Class<Gossip> peerMessageType() {
    return real.peerMessageType();
  }

  @Override
  public Node<Request, Gossip> create(Context context, Options options) {
    return real.create(context, options);
  }
}
