package glomers.broadcast;

import glomers.broadcast.messages.Gossip;
import glomers.core.gossip.LogPrefixes;
import glomers.core.gossip.VersionVector;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.ReadOk;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.message.BroadcastVerbs.Topology;
import glomers.core.message.BroadcastVerbs.TopologyOk;
import glomers.core.message.Message;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.Node;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import tools.jackson.databind.JsonNode;

/**
 * Challenge 3 beyond the course: a restarted node recovers by <em>anti-entropy</em> (Demers et al.,
 * "Epidemic Algorithms for Replicated Database Maintenance", PODC 1987). At a fixed interval, each
 * node picks a random peer that may be missing values. The two exchange version vectors, and each
 * sends what the other is missing.
 *
 * <p>Tolerates: network faults, one-way partitions, pauses, clock faults, retries at any node,
 * crashes of all nodes but one.
 *
 * <p>Despite these faults, a value reaches every node once the network has healed, unless its node
 * crashed before replicating it. A value needs several intervals to spread through random peers,
 * which is too slow for 3d.
 */
public final class GossipNode implements Node<Request, Gossip> {

  private static final Duration INTERVAL = Duration.ofMillis(200);

  /** The prefix of the start markers in a version vector, which have no log. */
  private static final String START = "start of ";

  final SequencedSet<JsonNode> values = new LinkedHashSet<>();
  private final Context context;

  /** The same values, in one log per incarnation of the node that received them from a client. */
  private final LogPrefixes<JsonNode> logs = new LogPrefixes<>(WireSize::of);

  /** One marker for each incarnation that this node knows of. */
  private final VersionVector starts = new VersionVector();

  /** The version vector in the latest message from each peer. */
  private final Map<String, VersionVector> knownByPeer = new HashMap<>();

  /** Creates a node without values. */
  public GossipNode(Context context) {
    this.context = context;
    // A delayed vector from before a restart could suggest that nobody is behind. No such vector
    // includes this marker, so gossip continues until every peer has sent a newer vector.
    starts.raise(START + context.incarnation(), 1);
    context.after(INTERVAL, this::gossip);
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Topology _ -> context.reply(request, new TopologyOk()); // any peer will do
      case Broadcast(JsonNode value) -> {
        if (values.add(value)) {
          logs.append(context.incarnation(), value);
        }
        context.reply(request, new BroadcastOk());
      }
      case Read() -> context.reply(request, new ReadOk(values));
    }
  }

  @Override
  public void onPeerMessage(Message<Gossip> message) {
    // Replace the vector instead of merging it: a restarted peer has fewer values than before.
    knownByPeer.put(message.src(), message.body().known());
    message.body().known().counts().keySet().stream()
        .filter(name -> name.startsWith(START))
        .forEach(marker -> starts.raise(marker, 1));
    message.body().segments().forEach(segment -> logs.accept(segment).forEach(values::add));
    if (message.body().wantsReply()) {
      sendGossip(message.src(), false);
    }
  }

  private void gossip() {
    List<String> candidates = context.peers().stream().filter(this::mayBeBehind).toList();
    if (!candidates.isEmpty()) {
      sendGossip(candidates.get(context.random().nextInt(candidates.size())), true);
    }
    context.after(INTERVAL, this::gossip);
  }

  private boolean mayBeBehind(String peer) {
    return !knownByPeer.containsKey(peer) || !knownByPeer.get(peer).covers(ownVector());
  }

  private VersionVector ownVector() {
    VersionVector vector = logs.known();
    vector.merge(starts);
    return vector;
  }

  private void sendGossip(String peer, boolean wantsReply) {
    var known = knownByPeer.getOrDefault(peer, new VersionVector());
    var segments = logs.missingFrom(known, WireSize.MAX_MESSAGE_BYTES);
    context.send(peer, new Gossip(ownVector(), segments, wantsReply));
  }
}
