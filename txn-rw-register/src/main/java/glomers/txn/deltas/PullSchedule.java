package glomers.txn.deltas;

import glomers.core.node.Context;
import glomers.core.node.Options;
import glomers.core.node.RetryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides when to pull, and from which peer. Until the cluster has converged, a node pulls from one
 * random peer per interval, and backs off from peers that do not respond.
 */
final class PullSchedule {

  /** After this many unanswered pulls, an incomplete transfer loses its priority. */
  private static final int MAX_PRIORITY_PULLS = 8;

  private static final class Backoff {
    int unansweredPulls;
    long retryAtNanos = Long.MIN_VALUE;
  }

  private final Context context;
  private final long intervalNanos;
  private final RetryPolicy retries;
  private final Map<String, Backoff> backoffs = new HashMap<>();

  private long nextPullNanos;

  PullSchedule(Context context, Options options) {
    this.context = context;
    intervalNanos = options.millis("--batch-millis", 100, 1).toNanos();
    retries = retryPolicy(options);
    context.peers().forEach(this::resetBackoff);
    nextPullNanos = context.nanoTime();
  }

  /** Adjusts each default to the other option's value, so that either can be set on its own. */
  private static RetryPolicy retryPolicy(Options options) {
    long givenMax = options.number("--max-resend-millis", Long.MAX_VALUE, 1);
    Duration first = options.millis("--resend-millis", Math.min(300, givenMax), 1);
    Duration max = options.millis("--max-resend-millis", Math.max(400, first.toMillis()), 1);
    if (first.compareTo(max) > 0) {
      throw new IllegalArgumentException(
          "--resend-millis %d exceeds --max-resend-millis %d; change one of them, or omit it"
              .formatted(first.toMillis(), max.toMillis()));
    }
    return RetryPolicy.forever(first, max);
  }

  Duration timeUntilPull() {
    return Duration.ofNanos(Math.max(0, nextPullNanos - context.nanoTime()));
  }

  void restartInterval() {
    nextPullNanos = context.nanoTime() + intervalNanos;
  }

  void resetBackoff(String peer) {
    backoffs.put(peer, new Backoff());
  }

  /**
   * Prefers a peer in mid-transfer, because another peer would have to start from the beginning.
   */
  Optional<String> choosePeer(Set<String> upToDate, Set<String> inMidTransfer) {
    List<String> candidates = new ArrayList<>(context.peers());
    candidates.removeAll(upToDate);
    candidates.removeIf(peer -> context.nanoTime() < backoffs.get(peer).retryAtNanos);
    if (candidates.isEmpty()) {
      return Optional.empty();
    }
    String random = candidates.get(context.random().nextInt(candidates.size()));
    candidates.retainAll(inMidTransfer);
    candidates.removeIf(peer -> backoffs.get(peer).unansweredPulls >= MAX_PRIORITY_PULLS);
    return Optional.of(candidates.isEmpty() ? random : candidates.getFirst());
  }

  void onPullSent(String peer) {
    Backoff backoff = backoffs.get(peer);
    backoff.retryAtNanos =
        context.nanoTime() + retries.waitNanos(backoff.unansweredPulls, context.random());
    // Wait for a responsive peer's reply before pulling again, but not for an unreachable peer's.
    if (backoff.unansweredPulls++ == 0) {
      nextPullNanos = Math.max(nextPullNanos, backoff.retryAtNanos);
    }
  }
}
