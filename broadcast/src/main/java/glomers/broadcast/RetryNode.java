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
import glomers.core.message.Reply;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.RetryPolicy;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import tools.jackson.databind.JsonNode;

/**
 * Challenge 3c: flooding as in {@link FloodNode}, with at-least-once delivery. Each message is
 * resent until the neighbor acknowledges it.
 *
 * <p>Tolerates: network faults, pauses, retries at any node.
 *
 * <p>A value reaches every node despite these faults. A restarted node never recovers the values
 * that it acknowledged before the crash. The cost is high: each value needs a message and an
 * acknowledgement on every link, and is retried separately during a partition.
 */
public final class RetryNode implements Node<Request, RetryNode.Forward> {

  /** A value that the sender has just received for the first time. */
  @JsonTypeName("forward")
  public record Forward(@JsonProperty(required = true) JsonNode value) implements PeerMessage {}

  /** Acknowledges a {@link Forward}. */
  @JsonTypeName("forward_ok")
  public record ForwardOk() implements Reply {}

  private static final RetryPolicy UNTIL_ACKNOWLEDGED =
      RetryPolicy.forever(Duration.ofMillis(500), Duration.ofSeconds(2));

  final SequencedSet<JsonNode> values = new LinkedHashSet<>();
  private final Context context;
  private List<String> neighbors;

  /** Creates a node. All other nodes are its neighbors until it receives a topology. */
  public RetryNode(Context context) {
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
    context.reply(message, new ForwardOk());
  }

  private void deliver(JsonNode value, String sender) {
    boolean isNew = values.add(value);
    if (isNew) {
      Forward forward = new Forward(value);
      for (String neighbor : neighbors) {
        if (!neighbor.equals(sender)) {
          context.call(neighbor, forward, ForwardOk.class, UNTIL_ACKNOWLEDGED, _ -> {});
        }
      }
    }
  }
}
