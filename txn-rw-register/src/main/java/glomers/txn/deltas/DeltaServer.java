package glomers.txn.deltas;

import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import glomers.core.node.Context;
import glomers.txn.deltas.DeltaMessage.Fetch;
import glomers.txn.deltas.DeltaMessage.Offer;
import glomers.txn.deltas.DeltaMessage.Page;
import glomers.txn.deltas.DeltaMessage.Pull;
import glomers.txn.deltas.DeltaMessage.PullReply;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Replies to the requests of peers. A large delta is kept as a snapshot while the peer fetches it,
 * so that all its pages show the registers at the same moment. Pages from the live registers could
 * fall behind a steady stream of writes forever.
 */
final class DeltaServer {

  /** Pulls are retried quickly, so large replies to them would overload a busy node. */
  private static final long MAX_PULL_REPLY_BYTES = 64 << 10;

  /** A snapshot keeps overwritten values in memory, so it expires if its peer stops fetching. */
  private static final Duration EXPIRY = Duration.ofMinutes(1);

  /** Every JSON parser reads integers below this bound exactly. */
  private static final long OFFER_ID_BOUND = 1L << 53;

  private record Snapshot(Pull pull, Offer offer, List<List<Version>> pages) {}

  private final Context context;
  private final Registers registers;
  private final long maxMessageBytes;
  private final Map<String, Snapshot> snapshots = new HashMap<>();
  private final Map<String, Context.Timer> expiryTimers = new HashMap<>();

  DeltaServer(Context context, Registers registers, long maxMessageBytes) {
    this.context = context;
    this.registers = registers;
    this.maxMessageBytes = maxMessageBytes;
  }

  PullReply onPull(String peer, Pull pull) {
    Snapshot snapshot = snapshots.get(peer);
    if (snapshot != null && snapshot.pull().equals(pull)) {
      return snapshot.offer(); // a retry must not replace the pages that the peer is fetching
    }
    snapshots.remove(peer);
    Delta delta = registers.deltaSince(pull.known());
    long maxBytes = Math.min(MAX_PULL_REPLY_BYTES, maxMessageBytes);
    return wireBytes(delta.versions()) <= maxBytes ? delta : offer(peer, pull, delta);
  }

  private Offer offer(String peer, Pull pull, Delta delta) {
    List<List<Version>> pages = delta.split(maxMessageBytes);
    long maxPageBytes = pages.stream().mapToLong(DeltaServer::wireBytes).reduce(0, Math::max);
    long id = context.random().nextLong(OFFER_ID_BOUND);
    Offer offer = new Offer(id, delta.known(), pages.size(), maxPageBytes);
    snapshots.put(peer, new Snapshot(pull, offer, pages));
    restartExpiry(peer);
    return offer;
  }

  Body onFetch(String peer, Fetch fetch) {
    Snapshot snapshot = snapshots.get(peer);
    if (snapshot == null || snapshot.offer().id() != fetch.offerId()) {
      return new ErrorReply(ErrorCode.PRECONDITION_FAILED, "the offer has expired; pull again");
    }
    restartExpiry(peer);
    return new Page(snapshot.pages().get(fetch.page()));
  }

  private void restartExpiry(String peer) {
    if (expiryTimers.containsKey(peer)) {
      expiryTimers.get(peer).cancel();
    }
    expiryTimers.put(peer, context.after(EXPIRY, () -> snapshots.remove(peer)));
  }

  private static long wireBytes(List<Version> versions) {
    return versions.stream().mapToLong(Version::wireBytes).sum();
  }
}
