package glomers.txn.deltas;

import glomers.core.message.WireSize;
import glomers.core.node.CallResult.Answered;
import glomers.core.node.Context;
import glomers.core.node.RetryPolicy;
import glomers.txn.deltas.DeltaMessage.Fetch;
import glomers.txn.deltas.DeltaMessage.Offer;
import glomers.txn.deltas.DeltaMessage.Page;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Fetches the pages of a large delta, and delivers them together, because merging only some could
 * expose half a transaction. One download runs at a time, since all peers offer similar deltas.
 */
final class Downloader {

  /** How many pages may be in transit at once. */
  private static final int WINDOW = 8;

  /** A download has stalled if no page has arrived for this many timeouts. */
  private static final int TIMEOUTS_UNTIL_STALLED = 3;

  private record Download(String peer, Offer offer, RetryPolicy retries) {}

  private final Context context;
  private final RetryPolicy pullRetries;
  private final Consumer<Delta> onDelta;

  private Download current; // null between downloads
  private final SortedMap<Integer, List<Version>> pages = new TreeMap<>();
  private long progress;
  private long stallsAtNanos;

  /** The peers that have made an offer since the current download began. */
  private final Set<String> offerers = new HashSet<>();

  Downloader(Context context, RetryPolicy pullRetries, Consumer<Delta> onDelta) {
    this.context = context;
    this.pullRetries = pullRetries;
    this.onDelta = onDelta;
  }

  /** Returns whether a pull would only bring another offer that this node cannot accept yet. */
  boolean postponesPullFrom(String peer) {
    return offerers.contains(peer) && !wantsOfferFrom(peer);
  }

  /** Returns whether no download is running, or this peer could replace one that has stalled. */
  private boolean wantsOfferFrom(String peer) {
    return current == null || (context.nanoTime() > stallsAtNanos && !peer.equals(current.peer()));
  }

  /** Returns a counter that grows whenever a download starts or receives a page. */
  long progress() {
    return progress;
  }

  /** Accepts an offer, unless another download is running or has advanced since the pull. */
  void onOffer(String peer, Offer offer, long progressAtPull) {
    if (wantsOfferFrom(peer) && progress == progressAtPull) {
      start(peer, offer);
    }
    offerers.add(peer);
  }

  /** Starts a download, which replaces the current one. */
  private void start(String peer, Offer offer) {
    discardDownload();
    int window = Math.min(WINDOW, offer.pageCount());
    current = new Download(peer, offer, retriesFor(window * offer.maxPageBytes()));
    recordProgress();
    for (int index = 0; index < window; index++) {
      fetch(current, index);
    }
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
          if (download != current) {
            return; // a late reply for a discarded download
          }
          if (result instanceof Answered(Page page)) {
            onPage(index, page);
          } else {
            discardDownload(); // the peer no longer has the pages, so the next pull starts over
          }
        });
  }

  private void onPage(int index, Page page) {
    pages.put(index, page.versions());
    recordProgress();
    Offer offer = current.offer();
    if (pages.size() == offer.pageCount()) {
      onDelta.accept(Delta.join(pages.values(), offer.known()));
      discardDownload();
    } else if (index + WINDOW < offer.pageCount()) {
      fetch(current, index + WINDOW);
    }
  }

  private void recordProgress() {
    progress++;
    stallsAtNanos = context.nanoTime() + TIMEOUTS_UNTIL_STALLED * current.retries().max().toNanos();
  }

  private void discardDownload() {
    current = null;
    pages.clear();
    offerers.clear();
  }
}
