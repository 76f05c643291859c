package glomers.broadcast.hub;

import glomers.broadcast.hub.HubMessage.Download;
import glomers.broadcast.hub.HubMessage.Values;
import glomers.core.gossip.Segment;
import glomers.core.gossip.VersionVector;
import glomers.core.node.Context;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;

/**
 * Fetches a large backlog one chunk at a time, so that it does not arrive from every peer at once.
 */
final class Downloader {

  /** A lost chunk delays other downloads for this long, which keeps reads fresh within 3 s. */
  private static final Duration CHUNK_TIMEOUT = Duration.ofMillis(1_600);

  private final Context context;
  private final Replica replica;
  private final BiConsumer<String, List<Segment<JsonNode>>> store;

  /** The queue of peers to download from, with the version vectors of their latest replies. */
  private final Map<String, VersionVector> sources = new LinkedHashMap<>();

  /** The timeout of the chunk that is in flight, or null if there is none. */
  private Context.Timer chunkTimer;

  Downloader(Context context, Replica replica, BiConsumer<String, List<Segment<JsonNode>>> store) {
    this.context = context;
    this.replica = replica;
    this.store = store;
  }

  /** Queues a peer that has just replied, unless this node already has all of its values. */
  void downloadIfBehind(String peer, VersionVector knownByPeer) {
    sources.put(peer, knownByPeer);
    sources.values().removeIf(known -> !replica.isBehind(known));
    if (chunkTimer == null && !sources.isEmpty()) {
      requestChunk(sources.keySet().iterator().next());
    }
  }

  private void requestChunk(String source) {
    sources.remove(source); // its reply puts it at the end of the queue
    Context.Timer timer = context.after(CHUNK_TIMEOUT, this::onChunkTimeout);
    chunkTimer = timer;
    context.call(
        source,
        new Download(replica.known()),
        Values.class,
        Puller.NO_RETRY,
        result -> result.ifAnswered(chunk -> onChunk(source, chunk, timer)));
  }

  private void onChunk(String source, Values chunk, Context.Timer timer) {
    store.accept(source, chunk.segments());
    if (timer == chunkTimer) { // otherwise the chunk is late, and another one may be in flight
      chunkTimer.cancel();
      chunkTimer = null;
    }
    downloadIfBehind(source, chunk.known());
  }

  /** Forgets all sources, which may be cut off too. Heartbeats queue the reachable ones again. */
  private void onChunkTimeout() {
    sources.clear();
    chunkTimer = null;
  }
}
