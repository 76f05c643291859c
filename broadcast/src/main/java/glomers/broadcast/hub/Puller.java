package glomers.broadcast.hub;

import glomers.broadcast.hub.Gossip.Download;
import glomers.broadcast.hub.Gossip.Pull;
import glomers.broadcast.hub.Gossip.Values;
import glomers.core.gossip.Segment;
import glomers.core.gossip.VersionVector;
import glomers.core.node.Context;
import glomers.core.node.RetryPolicy;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * Fetches the values that this node is missing. Any number of pulls may be in flight, because their
 * replies are small. If a reply leaves this node behind, the peer has a large backlog. The node
 * downloads that backlog one chunk at a time, so that it does not arrive from every peer at once.
 */
final class Puller {

  /** A late reply is still useful, and the next heartbeat takes the place of a retry. */
  private static final RetryPolicy NO_RETRY = RetryPolicy.once(Duration.ofSeconds(20));

  /** After one lost push, every further push reveals the same gap until the reply arrives. */
  private static final Duration MIN_PULL_INTERVAL = Duration.ofMillis(100);

  /** A lost chunk delays other downloads for this long, which keeps reads fresh within 3 s. */
  private static final Duration CHUNK_TIMEOUT = Duration.ofMillis(1_600);

  private final Context context;
  private final Replica replica;
  private final BiConsumer<String, List<Segment<JsonNode>>> store;
  private final Set<String> recentlyPulled = new HashSet<>();

  /** The queue of peers to download from, with the version vectors of their latest replies. */
  private final Map<String, VersionVector> sources = new LinkedHashMap<>();

  /** The timeout of the chunk that is in flight, or null if there is none. */
  private Context.Timer chunkTimer;

  /** Creates a puller that passes each reply's sender and values to {@code store}. */
  Puller(Context context, Replica replica, BiConsumer<String, List<Segment<JsonNode>>> store) {
    this.context = context;
    this.replica = replica;
    this.store = store;
  }

  /** Pulls from a peer whose push has revealed that this node is missing values. */
  void pullIfBehind(String peer, VersionVector knownByPeer) {
    if (replica.isBehind(knownByPeer) && recentlyPulled.add(peer)) {
      pull(peer, _ -> {});
      context.after(MIN_PULL_INTERVAL, () -> recentlyPulled.remove(peer));
    }
  }

  /** Pulls from a peer, and passes the peer's version vector to the callback if it replies. */
  void pull(String peer, Consumer<VersionVector> onReply) {
    request(peer, new Pull(replica.known()), onReply);
  }

  private void request(String peer, Gossip request, Consumer<VersionVector> onReply) {
    Consumer<Values> receive =
        reply -> {
          store.accept(peer, reply.segments());
          onReply.accept(reply.known());
          sources.put(peer, reply.known());
          downloadIfBehind();
        };
    context.call(peer, request, Values.class, NO_RETRY, result -> result.ifAnswered(receive));
  }

  private void downloadIfBehind() {
    sources.values().removeIf(known -> !replica.isBehind(known));
    if (chunkTimer == null && !sources.isEmpty()) {
      String source = sources.keySet().iterator().next();
      sources.remove(source); // its reply puts it at the end of the queue
      Context.Timer timer = context.after(CHUNK_TIMEOUT, this::onChunkTimeout);
      chunkTimer = timer;
      request(source, new Download(replica.known()), _ -> onChunk(timer));
    }
  }

  private void onChunk(Context.Timer timer) {
    if (timer == chunkTimer) { // otherwise the chunk was late, and another one may be in flight
      chunkTimer.cancel();
      chunkTimer = null;
    }
  }

  /** Forgets all sources, because a partition may have cut off the others too. */
  private void onChunkTimeout() {
    sources.clear();
    chunkTimer = null;
  }
}
