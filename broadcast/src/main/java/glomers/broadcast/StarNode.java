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
 * Challenge 3 beyond the course: {@link GossipNode} with the star and the rounds of {@link
 * BatchNode}. The first node is the <em>hub</em>, and the others are its <em>leaves</em>. A leaf
 * sends each value to the hub at once, and the hub sends all new values to every leaf once per
 * round. These messages are not acknowledged; anti-entropy with a random peer repairs any loss.
 *
 * <p>Tolerates: network faults, one-way partitions, pauses, clock faults, retries at any node,
 * crashes of all nodes but one.
 *
 * <p>The guarantees are those of {@link GossipNode}. While the hub is unreachable, values spread
 * only through anti-entropy, which is slow.
 */
public final class StarNode implements Node<Request, Gossip> {

  /**
   * A value travels two hops and waits for the next round in between. At 100 ms per hop, that takes
   * 300 ms on average and 400 ms at most; 3d allows 400 ms and 600 ms.
   */
  private static final Duration ROUND = Duration.ofMillis(200);

  /**
   * Anti-entropy reaches all 25 nodes in about five intervals, well within the ten seconds that
   * Maelstrom waits before its final reads.
   */
  private static final Duration REPAIR = Duration.ofSeconds(1);

  final SequencedSet<JsonNode> values = new LinkedHashSet<>();
  private final Context context;
  private final String hub;
  private final LogPrefixes<JsonNode> logs = new LogPrefixes<>(WireSize::of);
  private final Map<String, VersionVector> knownByPeer = new HashMap<>();

  /** Creates a node without values. */
  public StarNode(Context context) {
    this.context = context;
    this.hub = context.members().getFirst();
    context.peers().forEach(peer -> knownByPeer.put(peer, new VersionVector()));
    if (context.self().equals(hub)) {
      context.after(ROUND, this::round);
    }
    context.after(REPAIR, this::repair);
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Topology _ -> context.reply(request, new TopologyOk()); // the star ignores it
      case Broadcast(JsonNode value) -> {
        if (values.add(value)) {
          logs.append(context.incarnation(), value);
          if (!context.self().equals(hub)) {
            sendGossip(hub, false);
          }
        }
        context.reply(request, new BroadcastOk());
      }
      case Read() -> context.reply(request, new ReadOk(values));
    }
  }

  @Override
  public void onPeerMessage(Message<Gossip> message) {
    knownByPeer.put(message.src(), message.body().known()); // replaces our estimate
    message.body().segments().forEach(segment -> logs.accept(segment).forEach(values::add));
    if (message.body().wantsReply()) {
      sendGossip(message.src(), false);
    }
  }

  private void round() {
    context.peers().stream()
        .filter(peer -> logs.hasUpdatesFor(knownByPeer.get(peer)))
        .forEach(peer -> sendGossip(peer, false));
    context.after(ROUND, this::round);
  }

  private void repair() {
    List<String> peers = context.peers();
    if (!peers.isEmpty()) {
      sendGossip(peers.get(context.random().nextInt(peers.size())), true);
    }
    context.after(REPAIR, this::repair);
  }

  private void sendGossip(String peer, boolean wantsReply) {
    VersionVector known = knownByPeer.get(peer);
    var segments = logs.missingFrom(known, WireSize.MAX_MESSAGE_BYTES);
    context.send(peer, new Gossip(logs.known(), segments, wantsReply));
    segments.forEach(segment -> known.raise(segment.log(), segment.end())); // assume delivery
  }
}
