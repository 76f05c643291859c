package glomers.core.log;

import glomers.core.message.HeapSize;
import glomers.core.message.KafkaVerbs.OffsetMessage;
import glomers.core.message.KafkaVerbs.PollOk;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.WireSize;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** A {@link MessageLog} in memory, which accepts offsets in any order. Not thread-safe. */
public final class MemoryLog<E> implements MessageLog<E> {

  private final Function<E, Optional<Send>> messageOf;
  private final int maxPollRecords;
  private final TreeMap<Long, E> entries = new TreeMap<>();
  private final Map<String, TreeSet<Long>> offsetsByKey = new HashMap<>();
  private long heapBytes;

  /**
   * Creates an empty log.
   *
   * @param messageOf extracts an entry's message, if the entry has one
   * @param maxPollRecords the maximum number of messages in a poll's reply, across all keys. 5,000
   *     suits the course. With a small value such as 100, the final polls end before they have read
   *     all messages, and the run fails with {@code unseen}
   */
  public MemoryLog(Function<E, Optional<Send>> messageOf, int maxPollRecords) {
    this.messageOf = messageOf;
    this.maxPollRecords = maxPollRecords;
  }

  @Override
  public void append(long offset, E entry) {
    entries.put(offset, entry);
    messageOf
        .apply(entry)
        .ifPresent(send -> {
          offsetsByKey.computeIfAbsent(send.key(), _ -> new TreeSet<>()).add(offset);
          heapBytes += HeapSize.CONTAINER_BYTES + HeapSize.of(send.key()) + HeapSize.of(send.msg());
        });
  }

  @Override
  public E get(long offset) {
    return entries.get(offset);
  }

  /** Returns an estimate of how much of the heap the messages occupy. */
  public long heapBytes() {
    return heapBytes;
  }

  @Override
  public PollOk poll(Map<String, Long> from, long end) {
    TreeSet<Long> nextOffsets = new TreeSet<>(); // one for each key that has more messages
    from.forEach((key, offset) -> firstOffset(key, offset).ifPresent(nextOffsets::add));
    Map<String, List<OffsetMessage>> messages = new HashMap<>();
    long bytes = 0;
    for (int count = 0; count < maxPollRecords && bytes < WireSize.MAX_MESSAGE_BYTES; count++) {
      Long offset = nextOffsets.pollFirst();
      if (offset == null || offset >= end) {
        break;
      }
      Send send = messageOf.apply(get(offset)).orElseThrow();
      messages
          .computeIfAbsent(send.key(), _ -> new ArrayList<>())
          .add(new OffsetMessage(offset, send.msg()));
      firstOffset(send.key(), offset + 1).ifPresent(nextOffsets::add);
      bytes += WireSize.of(send.key()) + WireSize.of(send.msg());
    }
    return new PollOk(messages);
  }

  private Optional<Long> firstOffset(String key, long from) {
    return Optional.ofNullable(offsetsByKey.get(key)).map(offsets -> offsets.ceiling(from));
  }
}
