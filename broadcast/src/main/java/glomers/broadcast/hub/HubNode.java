package glomers.broadcast.hub;

import glomers.broadcast.hub.HubMessage.DirectPush;
import glomers.broadcast.hub.HubMessage.Download;
import glomers.broadcast.hub.HubMessage.Pull;
import glomers.broadcast.hub.HubMessage.Push;
import glomers.broadcast.hub.HubMessage.Values;
import glomers.core.gossip.Segment;
import glomers.core.gossip.VersionVector;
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
import java.time.Duration;
import java.util.List;
import java.util.SequencedSet;
import tools.jackson.databind.JsonNode;

/**
 * Challenge 3 beyond the course: a star that repairs a loss as soon as it shows, and bypasses a
 * failed hub. The first node is the <em>hub</em>, and the others are its <em>leaves</em>.
 *
 * <ol>
 *   <li><b>Push.</b> A leaf sends each new value to the hub, whose {@link Relay} sends one batch
 *       per round to all leaves. In <em>direct mode</em>, a node instead sends the value to all
 *       nodes itself. A push is fast, but unreliable.
 *   <li><b>Pull.</b> A push carries its sender's version vector. If the receiver is still behind,
 *       its {@link Puller} requests the rest, whether the cause was a lost message or a restart.
 *   <li><b>Heartbeat.</b> Silence cannot reveal a cut link, so a leaf's {@link Heartbeats} exchange
 *       values with the hub periodically, and with all nodes while the hub does not reply.
 * </ol>
 *
 * <p>Rounds and heartbeats leave out a large backlog, which the {@link Downloader} fetches instead.
 *
 * <p>Tolerates: network faults, one-way partitions, pauses, clock faults, retries at any node,
 * crashes of all nodes but one.
 *
 * <p>Despite these faults, a value reaches every node that is connected in both directions to a
 * node that has it, unless its node had no disk and crashed before replicating it.
 */
public final class HubNode implements Node<Request, HubMessage> {

  /** A leaf relays to the hub what it gains from an exchange with a leaf that may be cut off. */
  private static final Duration LEAF_ROUND = Duration.ofMillis(100);

  private final Context context;
  private final String hub;
  private final boolean isDirect;
  private final Replica replica;
  private final Relay relay;
  private final Puller puller;

  /**
   * Creates a node, and restores its values from the journal if it has one.
   *
   * @param round how long the hub collects values before it relays them. Zero selects direct mode,
   *     which saves the hop through the hub
   * @param maxMessageBytes the size at which a message ends after the current value
   */
  public HubNode(Context context, Duration round, long maxMessageBytes) {
    this.context = context;
    isDirect = round.isZero();
    hub = context.members().getFirst();
    replica = new Replica(context, maxMessageBytes);
    puller = new Puller(context, replica, this::store);
    if (isHub()) {
      relay = new Relay(context, replica, context.peers(), round);
    } else {
      relay = new Relay(context, replica, List.of(hub), LEAF_ROUND);
      new Heartbeats(context, replica, puller, hub).start();
    }
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Topology _ -> context.reply(request, new TopologyOk()); // the star ignores it
      case Broadcast(JsonNode value) -> {
        broadcast(value);
        context.reply(request, new BroadcastOk());
      }
      case Read() -> context.reply(request, new ReadOk(replica.values()));
    }
  }

  private void broadcast(JsonNode value) {
    VersionVector before = replica.known();
    replica.add(value);
    if (isDirect) {
      DirectPush push = new DirectPush(replica.known(), replica.missingChunk(before));
      context.peers().forEach(peer -> context.send(peer, push));
    } else if (isHub()) {
      relay.relaySince(before);
    } else {
      context.send(hub, new Push(replica.known(), replica.missingChunk(before)));
    }
  }

  @Override
  public void onPeerMessage(Message<HubMessage> message) {
    switch (message.body()) {
      case Push push -> {
        store(message.src(), push.segments());
        puller.pullIfBehind(message.src(), push.known());
      }
      case DirectPush push -> {
        replica.merge(push.segments()); // sent to all nodes, so it needs no relay
        puller.pullIfBehind(message.src(), push.known());
      }
      case Pull(VersionVector known) ->
          context.reply(message, new Values(replica.known(), replica.missingIfSmall(known)));
      case Download(VersionVector known) ->
          context.reply(message, new Values(replica.known(), replica.missingChunk(known)));
    }
  }

  /** Stores a peer's values, and relays the new ones unless they came from the hub. */
  private void store(String sender, List<Segment<JsonNode>> segments) {
    VersionVector before = replica.known();
    replica.merge(segments);
    if (!sender.equals(hub)) {
      relay.relaySince(before);
    }
  }

  private boolean isHub() {
    return context.self().equals(hub);
  }

  /** Returns the values in the order of their arrival, so that their memory can be measured. */
  public SequencedSet<JsonNode> values() {
    return replica.values();
  }
}
