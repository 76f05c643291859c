package glomers.broadcast.hub;

import glomers.core.gossip.VersionVector;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which values a peer has, according to its latest message. Before any has arrived, a leaf uses an
 * estimate.
 *
 * @param known the peer's version vector. Each message replaces it instead of being merged into it,
 *     because a restarted peer has fewer values than before
 * @param incarnations all incarnations of the peer and of this node that this node has seen
 * @param isCurrent whether the message listed all those incarnations. If not, it may be a delayed
 *     message from or to a crashed incarnation, which proves nothing about the successor
 */
record Acknowledgement(VersionVector known, Set<String> incarnations, boolean isCurrent) {

  Acknowledgement after(Gossip gossip) {
    Set<String> seen = new TreeSet<>(incarnations);
    seen.addAll(gossip.incarnations());
    return new Acknowledgement(gossip.known(), seen, gossip.incarnations().containsAll(seen));
  }

  /** Returns whether a message reveals a new incarnation, and fewer values than were assumed. */
  boolean isRevokedBy(Gossip gossip) {
    return !incarnations.containsAll(gossip.incarnations()) && !gossip.known().covers(known);
  }
}
