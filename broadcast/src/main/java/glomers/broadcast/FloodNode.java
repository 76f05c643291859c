package glomers.broadcast;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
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
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import tools.jackson.databind.JsonNode;

/**
 * Challenge 3b: flooding. A node that receives a value for the first time forwards it to its
 * neighbors, once.
 *
 * <p>A value reaches every node as long as no message is lost. This step fails 3c, because a
 * message that a partition drops is never resent.
 */
public final class FloodNode implements Node<Request, FloodNode.Forward> {

  /** A value that the sender has just received for the first time. */
  @JsonTypeName("forward")
  public record Forward(@JsonProperty(required = true) JsonNode value) implements PeerMessage {}

  final SequencedSet<JsonNode> values = new LinkedHashSet<>();
  private final Context context;
  private List<String> neighbors;

  /** Creates a node. All other nodes are its neighbors until it receives a topology. */
  public FloodNode(Context context) {
    this.context = context;
    this.neighbors = context.peers();
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Topology(Map<String, List<String>> topology) -> {
        neighbors = topology.getOrDefault(context.self(), neighbors);
        context.reply(request, new TopologyOk());
      }
      case Broadcast(JsonNode value) -> {
        deliver(value, request.src());
        context.reply(request, new BroadcastOk());
      }
      case Read() -> context.reply(request, new ReadOk(values));
    }
  }

  @Override
  public void onPeerMessage(Message<Forward> message) {
    deliver(message.body().value(), message.src());
  }

  private void deliver(JsonNode value, String sender) {
    boolean isNew = values.add(value);
    if (isNew) {
      neighbors.stream()
          .filter(neighbor -> !neighbor.equals(sender))
          .forEach(neighbor -> context.send(neighbor, new Forward(value)));
    }
  }
}
