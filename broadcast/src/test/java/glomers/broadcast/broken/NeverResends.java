package glomers.broadcast.broken;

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
import glomers.core.node.NodeProgram;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Forwards each value only once, so a dropped message loses it. The bench's tests use this node
 * instead of the lesson's {@code flood}, because the exercise asks the reader to fix that step.
 */
public final class NeverResends implements Node<Request, NeverResends.Forward> {

  /** A value that is new to its sender. */
  @JsonTypeName("forward")
  public record Forward(JsonNode value) implements PeerMessage {}

  private final Set<JsonNode> values = new LinkedHashSet<>();
  private final Context context;
  private List<String> neighbors;

  private NeverResends(Context context) {
    this.context = context;
    neighbors = context.peers();
  }

  /** Runs the node on STDIN and STDOUT, as a program whose only step is {@code flood}. */
  public static void main(String[] commandLine) {
    Nodes.run(
        commandLine,
        new Step("flood", NodeProgram.of(Request.class, Forward.class, NeverResends::new)));
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Topology(var topology) -> {
        neighbors = topology.get(context.self());
        context.reply(request, new TopologyOk());
      }
      case Broadcast(JsonNode value) -> {
        forwardIfNew(value, request.src());
        context.reply(request, new BroadcastOk());
      }
      case Read() -> context.reply(request, new ReadOk(values));
    }
  }

  @Override
  public void onPeerMessage(Message<Forward> message) {
    forwardIfNew(message.body().value(), message.src());
  }

  private void forwardIfNew(JsonNode value, String sender) {
    if (values.add(value)) {
      neighbors.stream()
          .filter(neighbor -> !neighbor.equals(sender))
          .forEach(neighbor -> context.send(neighbor, new Forward(value)));
    }
  }
}
