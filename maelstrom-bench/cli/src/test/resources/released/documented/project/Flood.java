import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.BroadcastVerbs.*;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.*;
import glomers.core.runtime.Nodes;
import java.util.*;
import tools.jackson.databind.JsonNode;

/** Sends each value to every other node once, without retries. */
record Flood(Context context, Set<JsonNode> values) implements Node<Request, Flood.Gossip> {

  @JsonTypeName("gossip")
  record Gossip(JsonNode value) implements PeerMessage {}

  public static void main(String[] options) {
    Nodes.run(options, NodeProgram.of(
        Request.class, Gossip.class, context -> new Flood(context, new LinkedHashSet<>())));
  }

  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Topology topology -> context.reply(request, new TopologyOk());
      case Broadcast(JsonNode value) -> {
        values.add(value);
        context.peers().forEach(peer -> context.send(peer, new Gossip(value)));
        context.reply(request, new BroadcastOk());
      }
      case Read() -> context.reply(request, new ReadOk(values));
    }
  }

  public void onPeerMessage(Message<Gossip> message) {
    values.add(message.body().value());
  }
}
