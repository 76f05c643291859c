package glomers.broadcast.hub;

/** The part of the algorithm that differs between the hub and a leaf. */
sealed interface Role permits Hub, Leaf {

  /** Starts replicating a new value from a client. */
  void onClientValue();

  /** Reacts to a message whose values have already been merged. */
  void onGossip(Peer sender, Gossip gossip);

  /** Returns {@link Gossip#suspectsHub} for an outgoing message. Only a leaf sets it. */
  default boolean suspectsHub() {
    return false;
  }

  /** Returns {@link Gossip#reportDelayMillis} for an outgoing message. Only the hub sets it. */
  default long reportDelayMillis() {
    return 0;
  }
}
