package glomers.uniqueids;

import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.UniqueIdsVerbs.Generate;
import glomers.core.message.UniqueIdsVerbs.GenerateOk;
import glomers.core.message.UniqueIdsVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.uniqueids.ids.IdGenerator;

/**
 * Generates IDs from a timestamp, the node's incarnation ID and a local counter.
 *
 * <p>Tolerates: network faults, pauses, clock faults, retries at any node, crashes of all nodes.
 *
 * <p>IDs are unique across the cluster, even if nodes restart or their clocks are wrong. {@link
 * IdGenerator} explains why.
 */
public final class IncarnationNode implements Node<Request, PeerMessage> {

  private final Context context;
  private final IdGenerator ids;

  /** Creates a node for a new incarnation. It needs no state from earlier incarnations. */
  public IncarnationNode(Context context) {
    this.context = context;
    this.ids = new IdGenerator(context.incarnation());
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Generate() ->
          context.reply(request, new GenerateOk(ids.next(context.wallClockMillis())));
    }
  }
}
