package glomers.broadcast.hub;

import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.ReadOk;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.message.BroadcastVerbs.Topology;
import glomers.core.message.BroadcastVerbs.TopologyOk;
import glomers.core.message.Message;
import glomers.core.node.Context;
import glomers.core.node.Node;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedSet;
import tools.jackson.databind.JsonNode;

/**
 * Challenge 3 beyond the course: the star topology of {@link glomers.broadcast.StarNode}, with
 * batching in both directions and a failure detector.
 *
 * <p>{@link Hub} and {@link Leaf} start the exchanges, and their base class {@link Role} sends the
 * messages and replies. A {@link Peer} tracks each link, and {@link Replica} stores the values.
 *
 * <p>Tolerates: network faults, one-way partitions, pauses, clock faults, retries at any node,
 * crashes of all nodes but one.
 *
 * <p>Despite these faults, a value reaches every node once the network has healed, unless its node
 * had no disk and crashed before replicating it. A value that is broadcast during a partition
 * reaches every node on its side.
 */
public final class HubNode implements Node<Request, Gossip> {

  private final Context context;
  private final Replica replica;
  private final Map<String, Peer> peers = new LinkedHashMap<>();
  private final Timing timing;
  private final Role role;

  /**
   * Creates a node, and restores its values from the journal if it has one.
   *
   * @param roundMillis the interval between the hub's rounds, or 0 to send each value directly to
   *     all nodes
   * @param maxMessageBytes the size at which to start a new chunk
   */
  public HubNode(Context context, long roundMillis, long maxMessageBytes) {
    this.context = context;
    timing = new Timing(context, roundMillis);
    replica = new Replica(context, maxMessageBytes);
    for (String name : context.peers()) {
      peers.put(name, new Peer(name, context.incarnation(), timing, replica));
    }
    String hub = context.members().getFirst();
    role =
        hub.equals(context.self())
            ? new Hub(context, timing, replica, peers.values())
            : new Leaf(context, timing, replica, peers.get(hub), peers.values());
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Topology topology -> context.reply(request, new TopologyOk()); // the star ignores it
      case Broadcast(JsonNode value) -> {
        boolean isNew = replica.add(value);
        if (isNew && timing.isDirect()) {
          peers.values().forEach(role::pushTo);
        } else if (isNew) {
          role.scheduleReport();
        }
        context.reply(request, new BroadcastOk());
      }
      case Read() -> context.reply(request, new ReadOk(replica.values()));
    }
  }

  /** Returns the values in the order of their arrival, so that their memory can be measured. */
  public SequencedSet<JsonNode> values() {
    return replica.values();
  }

  @Override
  public void onPeerMessage(Message<Gossip> message) {
    role.receive(peers.get(message.src()), message.body());
  }
}
