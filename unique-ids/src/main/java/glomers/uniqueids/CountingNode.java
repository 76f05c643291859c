package glomers.uniqueids;

import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.UniqueIdsVerbs.Generate;
import glomers.core.message.UniqueIdsVerbs.GenerateOk;
import glomers.core.message.UniqueIdsVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.Node;

/**
 * Generates IDs from the node's name and a local counter, for example {@code n1-42}.
 *
 * <p>Tolerates: network faults, pauses.
 *
 * <p>IDs are unique across the cluster as long as no node restarts. The counter is held only in
 * memory, so a restarted node counts from 0 again and generates duplicates.
 */
public final class CountingNode implements Node<Request, PeerMessage> {

  private final Context context;
  private long count;

  /** Creates a node whose counter starts at 0. */
  public CountingNode(Context context) {
    this.context = context;
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Generate() -> context.reply(request, new GenerateOk(context.self() + "-" + count++));
    }
  }
}
