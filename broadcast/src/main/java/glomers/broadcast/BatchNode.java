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
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.RetryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import tools.jackson.databind.JsonNode;

/**
 * Challenges 3a to 3e: {@link RetryNode} with a star topology and batching. The first node is the
 * <em>hub</em>, and the only neighbor of every other node. A node queues each new value. Once per
 * round, it sends the queue to its neighbors as a batch, which is resent until acknowledged.
 *
 * <p>Tolerates: network faults, pauses, retries at any node.
 *
 * <p>A value reaches every node despite these faults, but waits while the hub is unreachable. A
 * restarted node never recovers the values that it acknowledged before the crash.
 */
public final class BatchNode implements Node<Request, BatchNode.Batch> {

  /** The values that the sender has received for the first time during one round. */
  @JsonTypeName("batch")
  public record Batch(@JsonProperty(required = true) List<JsonNode> values)
      implements PeerMessage {}

  /** Acknowledges a {@link Batch}. */
  @JsonTypeName("batch_ok")
  public record BatchOk() implements Reply {}

  /** A value waits for up to one round before each of its two hops: 400 ms in all, in 3d. */
  private static final Duration ROUND = Duration.ofMillis(100);

  private static final RetryPolicy UNTIL_ACKNOWLEDGED =
      RetryPolicy.forever(Duration.ofMillis(500), Duration.ofSeconds(2));

  final SequencedSet<JsonNode> values = new LinkedHashSet<>();
  private final Context context;
  private final String hub;
  private final List<String> neighbors;
  private final List<JsonNode> queue = new ArrayList<>();

  /** Creates a node that has no values. */
  public BatchNode(Context context) {
    this.context = context;
    this.hub = context.members().getFirst();
    this.neighbors = context.self().equals(hub) ? context.peers() : List.of(hub);
    context.after(ROUND, this::round);
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Topology _ -> context.reply(request, new TopologyOk()); // the star ignores it
      case Broadcast(JsonNode value) -> {
        deliver(value, request.src());
        context.reply(request, new BroadcastOk());
      }
      case Read() -> context.reply(request, new ReadOk(values));
    }
  }

  @Override
  public void onPeerMessage(Message<Batch> message) {
    message.body().values().forEach(value -> deliver(value, message.src()));
    context.reply(message, new BatchOk());
  }

  private void deliver(JsonNode value, String sender) {
    boolean isNew = values.add(value);
    if (isNew && !sender.equals(hub)) { // the hub has already sent it to every leaf
      queue.add(value);
    }
  }

  private void round() {
    while (!queue.isEmpty()) {
      // The course's values always fit into one message, so new Batch(queue) would do.
      List<JsonNode> batch = WireSize.fitting(queue, WireSize.MAX_MESSAGE_BYTES, WireSize::of);
      for (String neighbor : neighbors) {
        context.call(neighbor, new Batch(batch), BatchOk.class, UNTIL_ACKNOWLEDGED, _ -> {});
      }
      queue.subList(0, batch.size()).clear();
    }
    context.after(ROUND, this::round);
  }
}
