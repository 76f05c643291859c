package glomers.broadcast.hub;

import glomers.broadcast.hub.HubMessage.Pull;
import glomers.broadcast.hub.HubMessage.Values;
import glomers.core.gossip.Segment;
import glomers.core.gossip.VersionVector;
import glomers.core.node.Context;
import glomers.core.node.RetryPolicy;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * Fetches the values that this node is missing. Any number of pulls may be in flight, because their
 * replies are small. If a reply leaves this node behind, the {@link Downloader} fetches the rest.
 */
final class Puller {

  /** A late reply is still useful, and the next heartbeat takes the place of a retry. */
  static final RetryPolicy NO_RETRY = RetryPolicy.once(Duration.ofSeconds(20));

  /** After one lost push, every further push reveals the same gap until the reply arrives. */
  private static final Duration MIN_PULL_INTERVAL = Duration.ofMillis(100);

  private final Context context;
  private final Replica replica;
  private final BiConsumer<String, List<Segment<JsonNode>>> store;
  private final Set<String> recentlyPulled = new HashSet<>();
  private final Downloader downloader;

  /** Creates a puller that passes each reply's sender and values to {@code store}. */
  Puller(Context context, Replica replica, BiConsumer<String, List<Segment<JsonNode>>> store) {
    this.context = context;
    this.replica = replica;
    this.store = store;
    this.downloader = new Downloader(context, replica, store);
  }

  /** Pulls from a peer whose push has revealed that this node is missing values. */
  void pullIfBehind(String peer, VersionVector knownByPeer) {
    if (replica.isBehind(knownByPeer) && recentlyPulled.add(peer)) {
      pull(peer, newPull(), _ -> {});
      context.after(MIN_PULL_INTERVAL, () -> recentlyPulled.remove(peer));
    }
  }

  Pull newPull() {
    return new Pull(replica.known());
  }

  /** Pulls from a peer, and passes the peer's version vector to the callback if it replies. */
  void pull(String peer, Pull pull, Consumer<VersionVector> onReply) {
    Consumer<Values> receive =
        reply -> {
          store.accept(peer, reply.segments());
          downloader.downloadIfBehind(peer, reply.known());
          onReply.accept(reply.known());
        };
    context.call(peer, pull, Values.class, NO_RETRY, result -> result.ifAnswered(receive));
  }
}
