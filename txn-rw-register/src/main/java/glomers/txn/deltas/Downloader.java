package glomers.txn.deltas;

import glomers.core.message.WireSize;
import glomers.core.node.CallResult.Answered;
import glomers.core.node.Context;
import glomers.core.node.RetryPolicy;
import glomers.txn.deltas.DeltaMessage.Fetch;
import glomers.txn.deltas.DeltaMessage.Offer;
import glomers.txn.deltas.DeltaMessage.Page;
import java.time.Duration;
import java.util.List;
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

  private record Download(String peer, Offer offer, RetryPolicy retries) {}

  private final Context context;
  private final RetryPolicy pullRetries;
  private final Consumer<Delta> onDelta;
  private final DownloadQueue queue;

  private Download current; // null between downloads
  private final SortedMap<Integer, List<Version>> pages = new TreeMap<>();
  private long progress;

  Downloader(Context context, RetryPolicy pullRetries, Consumer<Delta> onDelta) {
    this.context = context;
    this.pullRetries = pullRetries;
    this.onDelta = onDelta;
    queue = new DownloadQueue(context);
  }

  /** Returns whether a pull would only bring another offer that this node cannot accept yet. */
  boolean postponesPullFrom(String peer) {
    return current != null && queue.contains(peer) && !mayTakeOver(peer);
  }

  boolean hasTurn(String peer) {
    return queue.hasTurn(peer);
  }

  boolean isWaitingForTurn(String peer) {
    return queue.contains(peer) && !queue.hasTurn(peer);
  }

  private boolean mayTakeOver(String peer) {
    return queue.mayTakeOver(peer, (current == null ? pullRetries : current.retries()).max());
  }

  /** Returns a counter that grows whenever a download starts or receives a page. */
  long progress() {
    return progress;
  }

  /** Queues a peer, and accepts its offer if the peer has the turn or can take it over. */
  void onOffer(String peer, Offer offer, long progressAtPull) {
    queue.add(peer);
    if (progress != progressAtPull) {
      return; // the offer may repeat pages that have arrived since, so the node pulls again
    }
    if (mayTakeOver(peer)) {
      queue.takeOver(peer);
    }
    if (queue.hasTurn(peer)) {
      start(peer, offer);
    }
  }

  /** Removes a peer from the queue, because its delta no longer needs a download. */
  void onSmallDelta(String peer) {
    queue.remove(peer);
  }

  /** Starts a download, which replaces the current one. */
  private void start(String peer, Offer offer) {
    pages.clear();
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
            endDownload(); // the peer no longer has the pages, so the next pull starts over
          }
        });
  }

  private void onPage(int index, Page page) {
    pages.put(index, page.versions());
    recordProgress();
    Offer offer = current.offer();
    if (pages.size() == offer.pageCount()) {
      onDelta.accept(Delta.join(pages.values(), offer.known()));
      endDownload();
    } else if (index + WINDOW < offer.pageCount()) {
      fetch(current, index + WINDOW);
    }
  }

  private void recordProgress() {
    progress++;
    queue.recordProgress(current.peer());
  }

  private void endDownload() {
    queue.remove(current.peer());
    current = null;
    pages.clear();
  }
}
