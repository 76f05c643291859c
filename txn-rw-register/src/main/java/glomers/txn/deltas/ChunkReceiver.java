package glomers.txn.deltas;

import glomers.core.gossip.VersionVector;
import glomers.txn.deltas.DeltaMessage.Chunk;
import glomers.txn.deltas.DeltaMessage.Position;
import glomers.txn.deltas.DeltaMessage.Resume;
import glomers.txn.registers.RegisterMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Buffers the chunks from each peer until they form a whole delta. They may arrive in any order.
 * Each pull requests a <em>window</em>: the first few chunks that are still missing.
 */
final class ChunkReceiver {

  private final Registers registers;
  private final Map<String, PartialDelta> transfers = new HashMap<>();

  /** Enough for a full set of registers and a delta that overwrites all of them. */
  private final long maxBytes;

  ChunkReceiver(Registers registers, long memoryLimitBytes) {
    maxBytes = 2 * memoryLimitBytes;
    this.registers = registers;
  }

  /** Stores a chunk, and returns the delta if the chunk completes it. */
  Optional<Delta> assemble(String peer, Chunk chunk) {
    makeRoomFor(peer, chunk);
    if (chunk.position().isEmpty()) {
      return Optional.of(new Delta(chunk.versions(), chunk.known()));
    }
    Position position = chunk.position().get();
    PartialDelta transfer = transfers.get(peer);
    if (transfer == null || transfer.id != position.transfer()) {
      transfer = new PartialDelta(position, chunk.known());
      transfers.put(peer, transfer);
    }
    transfer.add(position.index(), chunk);
    return transfer.isComplete() ? Optional.of(transfers.remove(peer).delta()) : Optional.empty();
  }

  /** Drops other peers' chunks if memory is short. One delta at a time is enough to catch up. */
  private void makeRoomFor(String peer, Chunk chunk) {
    long freeBytes = maxBytes - registers.current().heapBytes() - heapBytesOf(chunk);
    long bufferedBytes = transfers.values().stream().mapToLong(each -> each.heapBytes).sum();
    if (bufferedBytes > freeBytes) {
      transfers.keySet().removeIf(other -> !other.equals(peer));
    }
  }

  private static long heapBytesOf(Chunk chunk) {
    return chunk.versions().stream()
        .mapToLong(version -> RegisterMap.heapBytes(version.key(), version.value()))
        .sum();
  }

  boolean isReceiving(String peer) {
    return transfers.containsKey(peer);
  }

  /** Returns whether all requested chunks of an incomplete transfer have arrived. */
  boolean hasWholeWindow(String peer) {
    return isReceiving(peer) && transfers.get(peer).hasWholeWindow();
  }

  /** Starts waiting for the next window of an incomplete transfer, and returns its chunks. */
  Optional<Resume> openNextWindow(String peer) {
    return Optional.ofNullable(transfers.get(peer)).map(PartialDelta::openNextWindow);
  }

  /** Drops the transfers whose versions have all arrived in other deltas. */
  void dropObsoleteTransfers() {
    transfers.values().removeIf(transfer -> registers.known().covers(transfer.known));
  }

  private static final class PartialDelta {
    private final long id;
    private final int count;
    private final VersionVector known;
    private final SortedMap<Integer, List<Version>> chunks = new TreeMap<>();
    private List<Integer> window;
    private long heapBytes;

    PartialDelta(Position position, VersionVector known) {
      this.id = position.transfer();
      this.count = position.count();
      this.known = known;
      openNextWindow(); // the sender starts with the first window unasked
    }

    void add(int index, Chunk chunk) {
      if (chunks.putIfAbsent(index, chunk.versions()) == null) {
        heapBytes += heapBytesOf(chunk);
      }
    }

    Resume openNextWindow() {
      window =
          IntStream.range(0, count)
              .filter(index -> !chunks.containsKey(index))
              .limit(ChunkSender.WINDOW)
              .boxed()
              .toList();
      return new Resume(id, window);
    }

    boolean hasWholeWindow() {
      return chunks.keySet().containsAll(window);
    }

    boolean isComplete() {
      return chunks.size() == count;
    }

    Delta delta() {
      return new Delta(chunks.values().stream().flatMap(List::stream).toList(), known);
    }
  }
}
