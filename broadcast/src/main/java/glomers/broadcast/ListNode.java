package glomers.broadcast;

import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.ReadOk;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.message.BroadcastVerbs.Topology;
import glomers.core.message.BroadcastVerbs.TopologyOk;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.Node;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import tools.jackson.databind.JsonNode;

/**
 * Challenge 3a: stores the values that clients send to this node.
 *
 * <p>An acknowledged value appears in every later read at the same node. Nothing is replicated, so
 * this step fails with two or more nodes.
 */
public final class ListNode implements Node<Request, PeerMessage> {

  final SequencedSet<JsonNode> values = new LinkedHashSet<>();
  private final Context context;

  /** Creates a node without values. */
  public ListNode(Context context) {
    this.context = context;
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Topology _ -> context.reply(request, new TopologyOk());
      case Broadcast(JsonNode value) -> {
        values.add(value);
        context.reply(request, new BroadcastOk());
      }
      case Read() -> context.reply(request, new ReadOk(values));
    }
  }
}
