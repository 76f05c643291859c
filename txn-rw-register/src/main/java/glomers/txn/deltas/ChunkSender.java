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
import java.util.stream.IntStream;

/**
 * Sends deltas in chunks of bounded size, up to {@link #WINDOW} chunks per pull.
 *
 * <p>All chunks of a transfer come from one snapshot, which is kept until the receiver has it all.
 * Chunks taken from the live registers could fall behind a steady stream of writes forever.
 */
final class ChunkSender {

  static final int WINDOW = 8;

  /** How long to keep the snapshot for a peer that has stopped pulling. */
  private static final Duration EXPIRY = Duration.ofSeconds(10);

  private final Context context;
  private final Registers registers;
  private final long maxMessageBytes;
  private final Map<String, Transfer> transfers = new HashMap<>();

  ChunkSender(Context context, Registers registers, long maxMessageBytes) {
    this.context = context;
    this.registers = registers;
    this.maxMessageBytes = maxMessageBytes;
  }

  /** Continues the peer's transfer, or starts a new one with the versions that the peer lacks. */
  void respond(String peer, Pull pull, List<String> knownBy) {
    Transfer transfer = transfers.remove(peer);
    if (transfer != null) {
      transfer.expiry.cancel();
    }
    if (transfer == null || !transfer.isContinuedBy(pull)) {
      transfer = new Transfer(pull.puller(), registers.deltaSince(pull.known()), knownBy);
    }
    transfer.send(peer, pull.resume());
    if (transfer.isWorthKeeping()) {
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
      return puller.equals(pull.puller()) && !pull.known().covers(known) && isWorthKeeping();
    }

    /** A lost single message is better replaced by a newer delta than resent. */
    boolean isWorthKeeping() {
      return chunks.size() > 1 || context.nanoTime() < inTransitUntilNanos[0];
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
        if (now >= inTransitUntilNanos[index]) {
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
