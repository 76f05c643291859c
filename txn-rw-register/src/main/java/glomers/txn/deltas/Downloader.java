package glomers.txn.deltas;

import glomers.core.message.WireSize;
import glomers.core.node.CallResult.Answered;
import glomers.core.node.Context;
import glomers.core.node.RetryPolicy;
import glomers.txn.deltas.DeltaMessage.Fetch;
import glomers.txn.deltas.DeltaMessage.Offer;
import glomers.txn.deltas.DeltaMessage.Page;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Fetches the pages of an offer, and delivers them together, because merging only some could expose
 * half a transaction.
 *
 * <p>An offer of up to 1 MiB is fetched at once, so that a slow peer delays no other peer. A larger
 * offer needs a <em>bulk</em> download. Only one bulk download runs at a time, because all peers
 * probably offer the same data.
 */
final class Downloader {

  private static final long MAX_IMMEDIATE_BYTES = 1 << 20;

  /** Bounds the heap: a page waits for the others, and can take 30 times its size once parsed. */
  private static final long MAX_TOTAL_IMMEDIATE_BYTES = 4 << 20;

  /** How many pages of a download may be in transit at once. */
  private static final int WINDOW = 8;

  /** The bulk download has stalled if no page has arrived for this many timeouts. */
  private static final int TIMEOUTS_UNTIL_STALLED = 3;

  private record Download(
      String peer, Offer offer, RetryPolicy retries, SortedMap<Integer, List<Version>> pages) {}

  private final Context context;
  private final RetryPolicy pullRetries;
  private final Consumer<Delta> onDelta;
  private final Map<String, Download> downloadsByPeer = new HashMap<>();

  private Download bulk; // null between bulk downloads
  private long lastBulkProgressNanos = Long.MIN_VALUE; // its start, or its latest page

  /** The peers whose offers were declined since the bulk download began. */
  private final Set<String> declined = new HashSet<>();

  Downloader(Context context, RetryPolicy pullRetries, Consumer<Delta> onDelta) {
    this.context = context;
    this.pullRetries = pullRetries;
    this.onDelta = onDelta;
  }

  /** Returns whether a pull would only bring another offer that this node cannot accept yet. */
  boolean postponesPullFrom(String peer) {
    return downloadsByPeer.containsKey(peer) || (declined.contains(peer) && isBulkAdvancing());
  }

  private boolean isBulkAdvancing() {
    long silentNanos = context.nanoTime() - lastBulkProgressNanos;
    return bulk != null && silentNanos <= TIMEOUTS_UNTIL_STALLED * bulk.retries().max().toNanos();
  }

  /** Accepts or declines an offer. The node pulls from the peer again in either case. */
  void onOffer(String peer, Offer offer, long pulledAtNanos) {
    if (canFetchImmediately(offer)) {
      start(peer, offer);
    } else if (isBulkAdvancing() || lastBulkProgressNanos >= pulledAtNanos) {
      declined.add(peer); // the offer may repeat pages that are arriving or have arrived
    } else {
      if (bulk != null) {
        end(bulk); // it has stalled
      }
      declined.clear();
      bulk = start(peer, offer);
      lastBulkProgressNanos = context.nanoTime();
    }
  }

  private boolean canFetchImmediately(Offer offer) {
    long runningBytes =
        downloadsByPeer.values().stream()
            .filter(download -> download != bulk)
            .mapToLong(download -> maxBytes(download.offer()))
            .sum();
    return maxBytes(offer) <= MAX_IMMEDIATE_BYTES
        && runningBytes + maxBytes(offer) <= MAX_TOTAL_IMMEDIATE_BYTES;
  }

  private static long maxBytes(Offer offer) {
    return offer.pageCount() * offer.maxPageBytes();
  }

  private Download start(String peer, Offer offer) {
    int window = Math.min(WINDOW, offer.pageCount());
    RetryPolicy retries = retriesFor(window * offer.maxPageBytes());
    Download download = new Download(peer, offer, retries, new TreeMap<>());
    downloadsByPeer.put(peer, download);
    for (int index = 0; index < window; index++) {
      fetch(download, index);
    }
    return download;
  }

  /** Extends the timeouts, so that a page that waits behind the others is not requested again. */
  private RetryPolicy retriesFor(long bytesInTransit) {
    Duration travelTime = WireSize.travelTime(bytesInTransit);
    return RetryPolicy.forever(
        pullRetries.first().plus(travelTime), pullRetries.max().plus(travelTime.multipliedBy(2)));
  }

  private void fetch(Download download, int index) {
    Fetch fetch = new Fetch(download.offer().id(), index);
    context.call(
        download.peer(),
        fetch,
        Page.class,
        download.retries(),
        result -> {
          if (download != downloadsByPeer.get(download.peer())) {
            return; // a late reply for a download that has ended
          }
          if (result instanceof Answered(Page page)) {
            onPage(download, index, page);
          } else {
            end(download); // the peer no longer has the pages, so the next pull starts over
          }
        });
  }

  private void onPage(Download download, int index, Page page) {
    download.pages().put(index, page.versions());
    if (download == bulk) {
      lastBulkProgressNanos = context.nanoTime();
    }
    Offer offer = download.offer();
    if (download.pages().size() == offer.pageCount()) {
      onDelta.accept(Delta.join(download.pages().values(), offer.known()));
      end(download);
    } else if (index + WINDOW < offer.pageCount()) {
      fetch(download, index + WINDOW);
    }
  }

  private void end(Download download) {
    downloadsByPeer.remove(download.peer());
    download.pages().clear(); // fetches from an unreachable peer would keep the pages in memory
    if (download == bulk) {
      bulk = null;
    }
  }
}
