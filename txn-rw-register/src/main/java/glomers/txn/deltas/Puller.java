package glomers.txn.deltas;

import glomers.core.gossip.VersionVector;
import glomers.core.node.CallResult.Answered;
import glomers.core.node.Context;
import glomers.txn.deltas.DeltaMessage.Offer;
import glomers.txn.deltas.DeltaMessage.Pull;
import glomers.txn.deltas.DeltaMessage.PullReply;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Decides when to pull, and from which peer. A pull also shows this node's version vector to the
 * peer, so two rules spread every write:
 *
 * <ol>
 *   <li>A node that has started, or whose registers have changed, pulls from each peer in turn.
 *   <li>A node that receives a pull from a peer with newer writes pulls back at once.
 * </ol>
 *
 * <p>The runtime resends each pull until its reply arrives, which repairs loss and partitions.
 */
final class Puller {

  /** Bounds staleness in a large cluster, where one pull per round would take too long. */
  private static final int MAX_ROUNDS_FOR_ALL_PEERS = 12;

  private final Context context;
  private final DeltaOptions options;
  private final Registers registers;
  private final Consumer<Delta> onDelta;
  private final Downloader downloader;

  /** The peers to pull from, in order. A peer that is added again keeps its position. */
  private final Set<String> queue = new LinkedHashSet<>();

  private final Set<String> awaitingReply = new HashSet<>();

  Puller(Context context, DeltaOptions options, Registers registers, Consumer<Delta> onDelta) {
    this.context = context;
    this.options = options;
    this.registers = registers;
    this.onDelta = onDelta;
    downloader = new Downloader(context, options.retries(), onDelta);
  }

  void start() {
    announceVector();
    runRound();
  }

  /** Applies rule 1. After a local write, these pulls announce it, and the peers pull back. */
  void announceVector() {
    queue.addAll(context.peers());
  }

  /** Applies rule 2. */
  void pullBackIfBehind(String peer, VersionVector knownByPeer) {
    if (registers.known().covers(knownByPeer)) {
      return;
    }
    if (mayPullFrom(peer)) {
      pull(peer);
    } else {
      queue.add(peer);
    }
  }

  private void runRound() {
    int fanout = 1 + (context.peers().size() - 1) / MAX_ROUNDS_FOR_ALL_PEERS;
    List<String> chosen = queue.stream().filter(this::mayPullFrom).limit(fanout).toList();
    chosen.forEach(this::pull);
    context.after(options.roundLength(), this::runRound);
  }

  private boolean mayPullFrom(String peer) {
    return !awaitingReply.contains(peer) && !downloader.postponesPullFrom(peer);
  }

  private void pull(String peer) {
    queue.remove(peer);
    awaitingReply.add(peer);
    long pulledAtNanos = context.nanoTime();
    context.call(
        peer,
        new Pull(registers.known()),
        PullReply.class,
        options.retries(),
        result -> {
          awaitingReply.remove(peer);
          if (result instanceof Answered(Delta delta)) {
            onDelta.accept(delta);
          } else {
            queue.add(peer); // pull until a delta arrives, because a download can fail
          }
          if (result instanceof Answered(Offer offer)) {
            downloader.onOffer(peer, offer, pulledAtNanos);
          }
        });
  }

  boolean isIdle() {
    return queue.isEmpty() && awaitingReply.isEmpty();
  }
}
