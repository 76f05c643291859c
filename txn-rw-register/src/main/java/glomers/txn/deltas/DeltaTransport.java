package glomers.txn.deltas;

import glomers.core.gossip.VersionVector;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.MemoryLimit;
import glomers.core.node.Options;
import glomers.txn.deltas.DeltaMessage.Chunk;
import glomers.txn.deltas.DeltaMessage.Pull;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Pulls deltas from the peers, and serves their pulls. The transport only reads the registers: it
 * hands each delta to the node once all its chunks have arrived.
 *
 * <p>Nothing is acknowledged. A node keeps pulling until all nodes have reached its version vector,
 * so the next pull repairs the loss of a pull or of a chunk.
 */
final class DeltaTransport {

  private final Context context;
  private final Registers registers;
  private final Consumer<Delta> onDelta;
  private final ChunkSender sender;
  private final ChunkReceiver receiver;
  private final PullSchedule schedule;

  /** The nodes that are known to have reached exactly this node's version vector. */
  private final Set<String> knownBy = new TreeSet<>();

  private Context.Timer pullTimer = () -> {};

  DeltaTransport(Context context, Options options, Registers registers, Consumer<Delta> onDelta) {
    this.context = context;
    this.registers = registers;
    this.onDelta = onDelta;
    long maxMessageBytes = options.number("--max-message-bytes", WireSize.MAX_MESSAGE_BYTES, 1);
    sender = new ChunkSender(context, registers, maxMessageBytes);
    receiver = new ChunkReceiver(registers, MemoryLimit.maxBytes(options));
    schedule = new PullSchedule(context, options);
  }

  /** Resumes pulling after a commit or a merge, because no peer is known to have the new vector. */
  void onVectorAdvanced() {
    knownBy.clear();
    knownBy.add(context.self());
    receiver.dropObsoleteTransfers();
    schedulePull();
  }

  void onMessage(String peer, DeltaMessage message) {
    schedule.resetBackoff(peer);
    switch (message) {
      case Pull pull -> {
        updateKnownBy(peer, pull);
        sender.respond(peer, pull, List.copyOf(knownBy));
      }
      case Chunk chunk -> onChunk(peer, chunk);
    }
    schedulePull();
  }

  private void onChunk(String peer, Chunk chunk) {
    // A delta for an earlier incarnation omits versions that this node may have lost since.
    boolean isForThisIncarnation = chunk.puller().equals(context.incarnation());
    if (isForThisIncarnation && !registers.known().covers(chunk.known())) {
      receiver.assemble(peer, chunk).ifPresent(onDelta);
    }
    updateKnownBy(peer, chunk);
    schedule.restartInterval();
    if (receiver.hasWholeWindow(peer)) {
      pull(peer); // requests the next window without waiting
    }
  }

  private void updateKnownBy(String peer, DeltaMessage message) {
    VersionVector known = registers.known();
    if (known.equals(message.known())) {
      knownBy.addAll(message.knownBy());
    } else if (!known.covers(message.known())) {
      knownBy.remove(peer); // the peer has moved on, so there is something to pull
    }
  }

  boolean hasConverged() {
    return knownBy.size() == context.members().size();
  }

  private void schedulePull() {
    pullTimer.cancel();
    if (!hasConverged()) {
      pullTimer = context.after(schedule.timeUntilPull(), this::pullFromAnyPeer);
    }
  }

  private void pullFromAnyPeer() {
    schedule.restartInterval();
    schedule.choosePeer(knownBy, receiver.senders()).ifPresent(this::pull);
    schedulePull();
  }

  private void pull(String peer) {
    schedule.onPullSent(peer);
    var resume = receiver.openNextWindow(peer);
    context.send(
        peer, new Pull(registers.known(), List.copyOf(knownBy), context.incarnation(), resume));
  }
}
