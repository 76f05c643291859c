package glomers.txn.deltas;

import glomers.core.gossip.VersionVector;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.txn.deltas.DeltaMessage.Chunk;
import glomers.txn.deltas.DeltaMessage.Position;
import glomers.txn.deltas.DeltaMessage.Pull;
import glomers.txn.deltas.DeltaMessage.Resume;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Sends deltas in chunks of bounded size, up to {@link #WINDOW} chunks per pull.
 *
 * <p>All chunks of a transfer come from one snapshot, which is kept while the receiver pulls it.
 * Chunks taken from the live registers could fall behind a steady stream of writes forever.
 */
final class ChunkSender {

  static final int WINDOW = 8;

  /** How long to keep the snapshot for a peer that has stopped pulling. */
  private static final Duration EXPIRY = Duration.ofSeconds(10);

  private final Context context;
  private final long maxMessageBytes;
  private final Map<String, Transfer> transfers = new HashMap<>();

  ChunkSender(Context context, long maxMessageBytes) {
    this.context = context;
    this.maxMessageBytes = maxMessageBytes;
  }

  /** Continues the peer's transfer if it has one, and otherwise computes and sends a new delta. */
  void respond(String peer, Pull pull, List<String> knownBy, Supplier<Delta> newDelta) {
    Transfer transfer = transfers.remove(peer);
    if (transfer != null) {
      transfer.expiry.cancel();
    }
    if (transfer == null || !transfer.isContinuedBy(pull)) {
      transfer = new Transfer(pull.puller(), newDelta.get(), knownBy);
    }
    transfer.send(peer, pull.resume());
    if (transfer.isResumable()) {
      transfers.put(peer, transfer);
      transfer.expiry = context.after(EXPIRY, () -> transfers.remove(peer));
    }
  }

  /** One delta on its way to one incarnation of a peer. */
  private final class Transfer {
    private final long id;
    private final String puller;
    private final VersionVector known;
    private final List<String> knownBy;
    private final List<List<Version>> chunks;

    /** Until when each chunk may still be in transit. Resending it sooner would only add load. */
    private final long[] inTransitUntilNanos;

    private Context.Timer expiry = () -> {};

    Transfer(String puller, Delta delta, List<String> knownBy) {
      this.knownBy = knownBy;
      this.puller = puller;
      known = delta.known();
      chunks = delta.split(maxMessageBytes);
      id = chunks.size() == 1 ? 0 : context.random().nextLong(1L << 52);
      inTransitUntilNanos = new long[chunks.size()];
      Arrays.fill(inTransitUntilNanos, Long.MIN_VALUE);
    }

    boolean isContinuedBy(Pull pull) {
      return puller.equals(pull.puller()) && !pull.known().covers(known) && isResumable();
    }

    /** Returns false once a one-message delta should have arrived: a retry gets a newer delta. */
    boolean isResumable() {
      return chunks.size() > 1 || isInTransit(0);
    }

    private boolean isInTransit(int index) {
      return context.nanoTime() < inTransitUntilNanos[index];
    }

    /** Sends the requested chunks, or the first window if the peer has none of this transfer. */
    void send(String peer, Optional<Resume> resume) {
      List<Integer> indexes =
          resume
              .filter(wanted -> wanted.transfer() == id)
              .map(Resume::missing)
              .orElseGet(
                  () -> IntStream.range(0, Math.min(WINDOW, chunks.size())).boxed().toList());
      long now = context.nanoTime();
      long bytes = 0;
      for (int index : indexes) {
        if (!isInTransit(index)) {
          bytes += chunks.get(index).stream().mapToLong(Version::wireBytes).sum();
          inTransitUntilNanos[index] = now + WireSize.travelTime(bytes).toNanos();
          context.send(peer, new Chunk(known, knownBy, chunks.get(index), puller, position(index)));
        }
      }
    }

    private Optional<Position> position(int index) {
      return chunks.size() == 1
          ? Optional.empty()
          : Optional.of(new Position(id, index, chunks.size()));
    }
  }
}
