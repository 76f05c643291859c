package glomers.kafka.segments;

import glomers.core.log.MessageLog;
import glomers.core.message.KafkaVerbs.PollOk;
import glomers.core.node.Archive;
import glomers.core.node.Archive.Address;
import glomers.core.node.Context;
import glomers.kafka.segments.Block.Index;
import glomers.kafka.segments.Block.Page;
import glomers.kafka.topics.Command.Publish;
import glomers.kafka.topics.Entry;
import glomers.kafka.topics.LruCache;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A {@link MessageLog} that stores its entries the way Kafka does, in segments. New entries go to
 * the active segment. When that is full it is <em>sealed</em> and moves to the node's {@link
 * Archive}, which is on disk with {@code --data}.
 *
 * <pre>
 *   archive   | page | page | page | index | page | page | page | index |
 *                                     ^                            |
 *                                     +--------- previous ---------+
 * </pre>
 *
 * <p>Only the indexes stay in memory, so a poll reads just the pages that hold its keys. Each index
 * is written once, and a restart loads them all by following the chain from the last one.
 *
 * <p>The archive is never truncated. Every restart seals the entries after the last checkpoint
 * again, which leaves a few megabytes of unused blocks; deleting them could destroy messages if the
 * journal is an old copy.
 */
public final class SegmentedLog implements MessageLog<Entry> {

  /** A page of this many small entries takes about 0.1 ms to read. */
  private static final int MIN_PAGE_ENTRIES = 32;

  /** This also keeps a segment far below the 65,536 entries that a {@link KeyTable} can address. */
  private static final long MAX_SEGMENT_HEAP_BYTES = 1 << 20;

  private static final long MAX_CACHE_HEAP_BYTES = 16 << 20;

  private final Context context;
  private final int maxSegmentEntries;
  private final int maxPollRecords;
  private final TreeMap<Long, Segment> sealed = new TreeMap<>();
  private final LruCache<Address, Page> cache =
      new LruCache<>(MAX_CACHE_HEAP_BYTES, (_, page) -> heapBytesOf(page));
  private final List<Entry> active = new ArrayList<>();

  private Archive<Page> pages;
  private Archive<Index> indexes;
  private Optional<Address> lastIndex = Optional.empty();
  private long sealedHeapBytes;
  private long activeOffset;
  private long activeHeapBytes;
  private long archivedAtStart;

  /** Creates an empty log, whose offsets must be consecutive. */
  public SegmentedLog(Context context, int maxSegmentEntries, int maxPollRecords) {
    this.context = context;
    this.maxSegmentEntries = maxSegmentEntries;
    this.maxPollRecords = maxPollRecords;
  }

  // ------------------------------------------------------------------------------- writing

  @Override
  public void append(long offset, Entry entry) {
    if (offset != activeOffset + active.size()) {
      throw new IllegalArgumentException(
          "expected offset " + (activeOffset + active.size()) + ", not " + offset);
    }
    active.add(entry);
    activeHeapBytes += entry.command().heapBytes();
    if (active.size() >= maxSegmentEntries || activeHeapBytes >= MAX_SEGMENT_HEAP_BYTES) {
      seal();
    }
  }

  /** Moves the active segment to the archive. */
  private void seal() {
    int entriesPerPage = Math.max(MIN_PAGE_ENTRIES, (active.size() - 1) / KeyTable.MAX_PAGES + 1);
    List<Address> addresses = new ArrayList<>();
    for (int i = 0; i < active.size(); i += entriesPerPage) {
      Page page =
          new Page(List.copyOf(active.subList(i, Math.min(i + entriesPerPage, active.size()))));
      addresses.add(pages().append(page));
      cache.put(addresses.getLast(), page);
    }
    KeyTable.Builder keys = new KeyTable.Builder();
    for (int i = 0; i < active.size(); i++) {
      if (active.get(i).command() instanceof Publish publish) {
        keys.add(publish.key(), i);
      }
    }
    appendIndex(Segment.of(activeOffset, entriesPerPage, addresses, keys));
    activeOffset += active.size();
    active.clear();
    activeHeapBytes = 0;
  }

  /** Indexes a page that is already in the archive, as a segment of its own. */
  public void indexPage(long firstOffset, int entries, Address page, KeyTable.Builder keys) {
    appendIndex(Segment.of(firstOffset, entries, List.of(page), keys));
  }

  /** Fails if the archive is too short to hold a page, or the page is damaged. */
  public void checkPage(Address page) {
    load(page);
  }

  private void appendIndex(Segment segment) {
    lastIndex = Optional.of(indexes().append(segment.toIndex(lastIndex)));
    add(segment);
  }

  private void add(Segment segment) {
    sealed.put(segment.firstOffset(), segment);
    sealedHeapBytes += segment.heapBytes();
  }

  // ------------------------------------------------------------------------------- reading

  @Override
  public Entry get(long offset) {
    if (offset >= activeOffset) {
      return active.get((int) (offset - activeOffset));
    }
    Segment segment = sealed.floorEntry(offset).getValue();
    int page = segment.pageOf(offset);
    return load(segment.addressOf(page))
        .entries()
        .get((int) (offset - segment.firstOffsetOf(page)));
  }

  @Override
  public PollOk poll(Map<String, Long> from, long end) {
    PollBatch batch = new PollBatch(from, end, maxPollRecords);
    for (Segment segment : sealedFrom(batch.start())) {
      Long next = sealed.higherKey(segment.firstOffset());
      for (int page : segment.pagesFor(batch.startsBelow(next == null ? activeOffset : next))) {
        if (batch.isDone()) {
          return batch.toReply();
        }
        Address address = segment.addressOf(page);
        if (cache.get(address).isEmpty()) {
          batch.onArchiveRead(address.length());
        }
        batch.addFrom(segment.firstOffsetOf(page), load(address).entries());
      }
    }
    batch.addFrom(activeOffset, active);
    return batch.toReply();
  }

  /** Returns the sealed segments that have entries at or after an offset. */
  private Collection<Segment> sealedFrom(long offset) {
    if (offset >= activeOffset) {
      return List.of();
    }
    Long first = sealed.floorKey(offset);
    return first == null ? sealed.values() : sealed.tailMap(first).values();
  }

  private Page load(Address address) {
    return cache
        .get(address)
        .orElseGet(() -> {
          Page page = pages().read(address);
          cache.put(address, page);
          return page;
        });
  }

  // ------------------------------------------------------------------------------- restarts

  /** Moves all entries to the archive, and returns the address from which to {@link #restore}. */
  public Optional<Address> flush() {
    if (!active.isEmpty()) {
      seal();
    }
    return lastIndex;
  }

  /**
   * Loads the indexes into an empty log.
   *
   * @param last the result of {@link #flush}
   * @param end the offset that followed the last entry at that time
   */
  public void restore(Optional<Address> last, long end) {
    lastIndex = last;
    activeOffset = end;
    for (Optional<Address> next = last; next.isPresent(); ) {
      Index index = indexes().read(next.get());
      add(Segment.of(index));
      next = index.previous();
    }
  }

  // ------------------------------------------------------------------------------- the archive

  /**
   * Returns how many entries the indexed segments held when this incarnation opened the archive.
   */
  public long archivedAtStart() {
    open();
    return archivedAtStart;
  }

  /** Opens the archive on first use, because a node must open its journal first. */
  private void open() {
    if (pages != null) {
      return;
    }
    pages = context.archive(Page.class);
    indexes = context.archive(Index.class);
    // A crash may have left the pages of one more segment after the last index.
    indexes
        .findLast(KeyTable.MAX_PAGES + 2, block -> block.pageBounds() != null)
        .ifPresent(index -> {
          int lastPage = index.pageBounds().size() - 2;
          archivedAtStart =
              Segment.of(index).firstOffsetOf(lastPage)
                  + pages
                      .findLast(2, page -> page.entries() != null)
                      .map(page -> page.entries().size())
                      .orElse(1);
        });
  }

  private Archive<Page> pages() {
    open();
    return pages;
  }

  private Archive<Index> indexes() {
    open();
    return indexes;
  }

  /** Returns the size of everything in memory that grows with the log. */
  public long heapBytes() {
    return pages().heapBytes() + sealedHeapBytes;
  }

  /** Returns whether the node should refuse new messages for lack of disk space. */
  public boolean isDiskNearlyFull() {
    return pages().isDiskNearlyFull();
  }

  private static long heapBytesOf(Page page) {
    return page.entries().stream().mapToLong(entry -> entry.command().heapBytes()).sum();
  }
}
