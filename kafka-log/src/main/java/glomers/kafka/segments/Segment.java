package glomers.kafka.segments;

import glomers.core.message.HeapSize;
import glomers.core.node.Archive.Address;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** What stays in memory of a sealed segment: where its pages are, and which keys they hold. */
final class Segment {

  private final long firstOffset;
  private final int entriesPerPage;

  /** Page i occupies the archive from bound i to bound i + 1. */
  private final long[] pageBounds;

  private final KeyTable keys;

  private Segment(long firstOffset, int entriesPerPage, long[] pageBounds, KeyTable keys) {
    this.firstOffset = firstOffset;
    this.entriesPerPage = entriesPerPage;
    this.pageBounds = pageBounds;
    this.keys = keys;
  }

  /** Describes adjacent pages, all but the last of which are full. */
  static Segment of(
      long firstOffset, int entriesPerPage, List<Address> pages, KeyTable.Builder keys) {
    LongStream bounds =
        LongStream.concat(
            pages.stream().mapToLong(Address::position), LongStream.of(pages.getLast().end()));
    return new Segment(firstOffset, entriesPerPage, bounds.toArray(), keys.build(entriesPerPage));
  }

  static Segment of(Block.Index index) {
    long[] bounds = index.pageBounds().stream().mapToLong(Long::longValue).toArray();
    return new Segment(
        index.firstOffset(), index.entriesPerPage(), bounds, KeyTable.fromBase64(index.keys()));
  }

  Block.Index toIndex(Optional<Address> previous) {
    List<Long> bounds = Arrays.stream(pageBounds).boxed().toList();
    return new Block.Index(firstOffset, entriesPerPage, bounds, keys.toBase64(), previous);
  }

  long firstOffset() {
    return firstOffset;
  }

  int pageOf(long offset) {
    return (int) ((offset - firstOffset) / entriesPerPage);
  }

  long firstOffsetOf(int page) {
    return firstOffset + (long) page * entriesPerPage;
  }

  Address addressOf(int page) {
    return new Address(pageBounds[page], (int) (pageBounds[page + 1] - pageBounds[page]));
  }

  /** Returns the pages that a poll must read, in ascending order: see {@link KeyTable#pagesFor}. */
  List<Integer> pagesFor(Map<Integer, Long> fromByHash) {
    List<Integer> pages = new ArrayList<>();
    for (int bits = keys.pagesFor(fromByHash, firstOffset); bits != 0; bits &= bits - 1) {
      pages.add(Integer.numberOfTrailingZeros(bits));
    }
    return pages;
  }

  long heapBytes() {
    return 2L * HeapSize.CONTAINER_BYTES + (long) Long.BYTES * pageBounds.length + keys.heapBytes();
  }
}
