package glomers.txn.deltas;

import glomers.core.node.Context;
import glomers.txn.deltas.DeltaMessage.Chunk;
import glomers.txn.deltas.DeltaMessage.Pull;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Pulls from one peer per interval until all nodes have reached this node's version vector, and at
 * once to continue a transfer. Nothing is acknowledged: the next pull repairs the loss of a pull or
 * of a chunk.
 */
final class Puller {

  /** After this many unanswered pulls, an incomplete transfer loses its priority. */
  private static final int MAX_PRIORITY_PULLS = 8;

  private record Backoff(int unansweredPulls, long retryAtNanos) {
    static final Backoff NONE = new Backoff(0, Long.MIN_VALUE);
  }

  private final Context context;
  private final DeltaOptions options;
  private final Registers registers;
  private final ChunkReceiver receiver;
  private final Map<String, Backoff> backoffs = new HashMap<>();

  /** The nodes that are known to have reached exactly this node's version vector. */
  private final Set<String> knownBy = new TreeSet<>();

  private long nextPullNanos;
  private Context.Timer pullTimer = () -> {};

  Puller(Context context, DeltaOptions options, Registers registers, ChunkReceiver receiver) {
    this.context = context;
    this.options = options;
    this.registers = registers;
    this.receiver = receiver;
    context.peers().forEach(peer -> backoffs.put(peer, Backoff.NONE));
    nextPullNanos = context.nanoTime();
  }

  /** Resumes pulling after a commit or a merge, because no peer is known to have the new vector. */
  void onVectorAdvanced() {
    knownBy.clear();
    knownBy.add(context.self());
    receiver.dropObsoleteTransfers();
    schedulePull();
  }

  /** Learns from a peer's message whether there is more to pull. */
  void observe(String peer, DeltaMessage message) {
    backoffs.put(peer, Backoff.NONE);
    if (registers.known().equals(message.known())) {
      knownBy.addAll(message.knownBy());
    } else if (!registers.known().covers(message.known())) {
      knownBy.remove(peer); // the peer has moved on
    }
    if (message instanceof Chunk) {
      nextPullNanos = context.nanoTime() + options.pullInterval().toNanos();
      if (receiver.hasWholeWindow(peer)) {
        pull(peer); // requests the next window without waiting
      }
    }
    schedulePull();
  }

  List<String> knownBy() {
    return List.copyOf(knownBy);
  }

  boolean hasConverged() {
    return knownBy.size() == context.members().size();
  }

  private void schedulePull() {
    pullTimer.cancel();
    if (!hasConverged()) {
      Duration wait = Duration.ofNanos(Math.max(0, nextPullNanos - context.nanoTime()));
      pullTimer = context.after(wait, this::pullFromAnyPeer);
    }
  }

  private void pullFromAnyPeer() {
    nextPullNanos = context.nanoTime() + options.pullInterval().toNanos();
    List<String> due = context.peers().stream().filter(this::isDue).toList();
    if (!due.isEmpty()) {
      String randomPeer = due.get(context.random().nextInt(due.size()));
      pull(due.stream().filter(this::hasPriority).findFirst().orElse(randomPeer));
    }
    schedulePull();
  }

  private boolean isDue(String peer) {
    return !knownBy.contains(peer) && context.nanoTime() >= backoffs.get(peer).retryAtNanos();
  }

  /** Prefers a peer in mid-transfer, because another peer would have to start over. */
  private boolean hasPriority(String peer) {
    return receiver.isReceiving(peer) && backoffs.get(peer).unansweredPulls() < MAX_PRIORITY_PULLS;
  }

  private void pull(String peer) {
    int unanswered = backoffs.get(peer).unansweredPulls();
    long retryAt = context.nanoTime() + options.retries().waitNanos(unanswered, context.random());
    backoffs.put(peer, new Backoff(unanswered + 1, retryAt));
    // Wait for a responsive peer's reply before pulling again, but not for an unreachable peer's.
    if (unanswered == 0) {
      nextPullNanos = Math.max(nextPullNanos, retryAt);
    }
    var resume = receiver.openNextWindow(peer);
    context.send(peer, new Pull(registers.known(), knownBy(), context.incarnation(), resume));
  }
}
