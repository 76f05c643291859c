package glomers.txn.deltas;

import glomers.core.node.Context;
import glomers.core.node.Options;
import glomers.core.node.RetryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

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
  private final Convergence convergence;
  private final ChunkReceiver receiver;
  private final Consumer<String> pull;
  private final long intervalNanos;
  private final RetryPolicy retries;
  private final Map<String, Backoff> backoffs = new HashMap<>();

  private Context.Timer timer = () -> {};
  private long nextPullNanos;

  PullSchedule(
      Context context,
      Options options,
      Convergence convergence,
      ChunkReceiver receiver,
      Consumer<String> pull) {
    this.context = context;
    this.convergence = convergence;
    this.receiver = receiver;
    this.pull = pull;
    intervalNanos = options.millis("--batch-millis", 100, 1).toNanos();
    retries = retryPolicy(options);
    context.peers().forEach(peer -> backoffs.put(peer, new Backoff()));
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

  /** Starts the timer, or stops it if the cluster has converged. */
  void update() {
    timer.cancel();
    if (!convergence.isComplete()) {
      long waitNanos = Math.max(0, nextPullNanos - context.nanoTime());
      timer = context.after(Duration.ofNanos(waitNanos), this::pullFromAnyPeer);
    }
  }

  void onPull(String peer) {
    backoffs.put(peer, new Backoff());
    update();
  }

  void onChunk(String peer) {
    backoffs.put(peer, new Backoff());
    nextPullNanos = context.nanoTime() + intervalNanos;
    if (receiver.hasWholeWindow(peer)) {
      pullFrom(peer);
    }
    update();
  }

  private void pullFromAnyPeer() {
    long now = context.nanoTime();
    nextPullNanos = now + intervalNanos;
    List<String> candidates = new ArrayList<>(context.peers());
    candidates.removeAll(convergence.knownBy());
    candidates.removeIf(peer -> now < backoffs.get(peer).retryAtNanos);
    if (!candidates.isEmpty()) {
      String random = candidates.get(context.random().nextInt(candidates.size()));
      pullFrom(candidates.stream().filter(this::hasPriority).findFirst().orElse(random));
    }
    update();
  }

  /** Finishing a transfer is cheaper than starting another one with the same data. */
  private boolean hasPriority(String peer) {
    return receiver.isReceivingFrom(peer)
        && backoffs.get(peer).unansweredPulls < MAX_PRIORITY_PULLS;
  }

  private void pullFrom(String peer) {
    Backoff backoff = backoffs.get(peer);
    backoff.retryAtNanos =
        context.nanoTime() + retries.waitNanos(backoff.unansweredPulls, context.random());
    // Wait for a responsive peer's reply before pulling again, but not for an unreachable peer's.
    if (backoff.unansweredPulls++ == 0) {
      nextPullNanos = Math.max(nextPullNanos, backoff.retryAtNanos);
    }
    pull.accept(peer);
  }
}
