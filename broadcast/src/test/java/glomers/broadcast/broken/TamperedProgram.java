package glomers.broadcast.broken;

import glomers.broadcast.Broadcasts;
import glomers.broadcast.hub.HubMessage;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;

/** Wraps the real program so that subclasses can each inject one bug. */
abstract class TamperedProgram implements NodeProgram<Request, HubMessage> {

  private final NodeProgram<Request, HubMessage> real = Broadcasts.hub();

  @Override
  public final Class<Request> requestType() {
    return real.requestType();
  }

  @Override
  public final Class<HubMessage> peerMessageType() {
    return real.peerMessageType();
  }

  @Override
  public Node<Request, HubMessage> create(Context context, Options options) {
    return real.create(context, options);
  }
}
