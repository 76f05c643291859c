package glomers.kafka.segments;

import glomers.core.message.KafkaVerbs.OffsetMessage;
import glomers.core.message.KafkaVerbs.PollOk;
import glomers.core.message.WireSize;
import glomers.kafka.topics.Command.Publish;
import glomers.kafka.topics.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the reply to one poll from pages that are offered in ascending order. */
final class PollBatch {

  /** Bounds the time that one poll spends reading the archive to a few dozen milliseconds. */
  private static final int MAX_READ_BYTES = 1 << 20;

  private final Map<String, Long> from;
  private final long end;
  private final int maxRecords;
  private final Map<String, List<OffsetMessage>> messages = new HashMap<>();

  /** The keys that the scan has not reached yet, the one with the lowest offset last. */
  private final List<Map.Entry<String, Long>> ahead;

  private final Map<Integer, Long> reachedByHash = new HashMap<>();
  private int records;
  private long wireBytes;
  private long readBytes;

  PollBatch(Map<String, Long> from, long end, int maxRecords) {
    this.from = from;
    this.end = end;
    this.maxRecords = maxRecords;
    ahead = new ArrayList<>(from.entrySet());
    ahead.sort((one, other) -> Long.compare(other.getValue(), one.getValue()));
  }

  /** Returns the lowest offset that the poll asks for. */
  long start() {
    return from.values().stream().reduce(Long.MAX_VALUE, Math::min);
  }

  /** Returns the starting offsets below a bound, by the hash of their key. Bounds must ascend. */
  Map<Integer, Long> startsBelow(long bound) {
    while (!ahead.isEmpty() && ahead.getLast().getValue() < bound) {
      Map.Entry<String, Long> start = ahead.removeLast();
      reachedByHash.merge(KeyTable.hash(start.getKey()), start.getValue(), Math::min);
    }
    return reachedByHash;
  }

  /** Adds the requested messages among consecutive entries, as far as they fit. */
  void addFrom(long firstOffset, List<Entry> entries) {
    for (int i = 0; i < entries.size() && firstOffset + i < end && hasRoom(); i++) {
      long offset = firstOffset + i;
      if (entries.get(i).command() instanceof Publish publish
          && offset >= from.getOrDefault(publish.key(), Long.MAX_VALUE)) {
        messages
            .computeIfAbsent(publish.key(), _ -> new ArrayList<>())
            .add(new OffsetMessage(offset, publish.message()));
        records++;
        wireBytes += WireSize.of(publish.key()) + WireSize.of(publish.message());
      }
    }
  }

  void onArchiveRead(int bytes) {
    readBytes += bytes;
  }

  private boolean hasRoom() {
    return records < maxRecords && wireBytes < WireSize.MAX_MESSAGE_BYTES;
  }

  /** The read limit applies only after the first message, so that a consumer always progresses. */
  boolean isDone() {
    return !hasRoom() || records > 0 && readBytes >= MAX_READ_BYTES;
  }

  PollOk toReply() {
    return new PollOk(messages);
  }
}
