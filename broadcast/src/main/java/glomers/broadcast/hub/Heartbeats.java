package glomers.broadcast.hub;

import glomers.broadcast.hub.HubMessage.Pull;
import glomers.broadcast.hub.HubMessage.Push;
import glomers.core.gossip.VersionVector;
import glomers.core.node.Context;
import java.time.Duration;
import java.util.List;

/**
 * A leaf's periodic anti-entropy: the leaf pulls from the hub, and pushes back what the hub lacks.
 * If the hub's replies stop, the leaf <em>bypasses</em> the hub, and also does this with each peer
 * in turn. No election is needed, because merging sets is safe with any senders.
 *
 * <p>The timeout measures the gap between two replies, not a round trip. A slow hub's replies are
 * late, but they still arrive once per interval, so that hub does not look dead.
 */
final class Heartbeats {

  static final long INTERVAL_MILLIS = 1_200;

  /**
   * The step guarantees that reads are at most 3 s stale. This timeout (1.4 s), a pass over the
   * peers (1.2 s) and an exchange (three messages of 100 ms) fit into that time.
   */
  static final Duration HUB_TIMEOUT = Duration.ofMillis(INTERVAL_MILLIS + 200);

  /** Contacting one peer at a time makes a short false suspicion cheap. */
  static final long MAX_BYPASS_PAUSE_MILLIS = 50;

  private final Context context;
  private final Replica replica;
  private final Puller puller;
  private final String hub;
  private boolean isBypassing;

  /** Starts or continues the bypass, unless the hub replies first. */
  private Context.Timer bypassTimer;

  Heartbeats(Context context, Replica replica, Puller puller, String hub) {
    this.context = context;
    this.replica = replica;
    this.puller = puller;
    this.hub = hub;
  }

  void start() {
    restartHubTimeout();
    beat();
  }

  private void beat() {
    exchangeWith(hub, puller.newPull());
    context.after(Duration.ofMillis(INTERVAL_MILLIS), this::beat);
  }

  private void restartHubTimeout() {
    isBypassing = false;
    bypassTimer = context.after(HUB_TIMEOUT, () -> bypassHub(0, puller.newPull()));
  }

  /**
   * Contacts one peer, and schedules the next. A pass over all takes at most one interval. Its
   * calls share one pull, because each unanswered pull keeps a version vector in memory.
   */
  private void bypassHub(int peerIndex, Pull pull) {
    isBypassing = true;
    List<String> peers = context.peers();
    exchangeWith(peers.get(peerIndex), pull);
    long pauseMillis = Math.min(MAX_BYPASS_PAUSE_MILLIS, INTERVAL_MILLIS / peers.size());
    int nextIndex = (peerIndex + 1) % peers.size();
    Runnable next = () -> bypassHub(nextIndex, nextIndex == 0 ? puller.newPull() : pull);
    bypassTimer = context.after(Duration.ofMillis(pauseMillis), next);
  }

  private void exchangeWith(String peer, Pull pull) {
    puller.pull(peer, pull, knownByPeer -> onReply(peer, knownByPeer));
  }

  private void onReply(String peer, VersionVector knownByPeer) {
    if (peer.equals(hub)) {
      bypassTimer.cancel();
      restartHubTimeout();
    } else if (!isBypassing) {
      return; // the hub has replied in the meantime, and will relay this leaf's values
    }
    if (replica.isAheadOf(knownByPeer)) {
      context.send(peer, new Push(replica.known(), replica.missingIfSmall(knownByPeer)));
    }
  }
}
