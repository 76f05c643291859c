package glomers.broadcast.hub;

import glomers.core.gossip.LogPrefixes;
import glomers.core.gossip.Segment;
import glomers.core.gossip.VersionVector;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import tools.jackson.databind.JsonNode;

/**
 * A node's values: as a set for clients, as logs for replication, and in the journal. Each
 * incarnation of a node appends its clients' values to a log of its own. A version vector holds the
 * length of each log, and a segment is a slice of one log.
 */
final class Replica {

  /** Values of less than this total size are cheap enough to receive several times. */
  private static final long SMALL_BYTES = 64 << 10;

  private final String ownLog;
  private final SequencedSet<JsonNode> values = new LinkedHashSet<>();
  private final LogPrefixes<JsonNode> logs = new LogPrefixes<>(this::sizeOf);
  private final Map<JsonNode, Long> largeSizes = new IdentityHashMap<>();
  private final ValueJournal journal;
  private final long maxMessageBytes;

  Replica(Context context, long maxMessageBytes) {
    this.maxMessageBytes = maxMessageBytes;
    ownLog = context.incarnation();
    journal = new ValueJournal(context, logs, segment -> merge(List.of(segment)));
  }

  /** Stores a client's value, unless it is already present. */
  void add(JsonNode value) {
    if (values.add(value)) {
      journal.append(ownLog, logs.append(ownLog, value), value);
    }
  }

  /** Stores the values that extend a log without a gap, and ignores the others. */
  void merge(List<Segment<JsonNode>> segments) {
    segments.forEach(segment -> values.addAll(logs.accept(segment)));
  }

  /** Returns whether this replica has a value that the vector lacks. It may also be behind. */
  boolean isAheadOf(VersionVector other) {
    return logs.hasUpdatesFor(other);
  }

  boolean isBehind(VersionVector other) {
    return !known().covers(other);
  }

  /** Returns the values that the vector lacks, until a message is full. */
  List<Segment<JsonNode>> missingChunk(VersionVector other) {
    return logs.missingFrom(other, maxMessageBytes);
  }

  /** Returns the values that the vector lacks, or none if the receiver should download them. */
  List<Segment<JsonNode>> missingIfSmall(VersionVector other) {
    long limitBytes = Math.min(SMALL_BYTES, maxMessageBytes);
    List<Segment<JsonNode>> missing = logs.missingFrom(other, limitBytes);
    long bytes =
        missing.stream()
            .flatMap(segment -> segment.entries().stream())
            .mapToLong(this::sizeOf)
            .sum();
    return bytes < limitBytes ? missing : List.of();
  }

  /** Measures a large value only once. Scanning it for every pull would make a busy hub slower. */
  private long sizeOf(JsonNode value) {
    long bytes = largeSizes.containsKey(value) ? largeSizes.get(value) : WireSize.of(value);
    if (bytes >= SMALL_BYTES) {
      largeSizes.put(value, bytes);
    }
    return bytes;
  }

  SequencedSet<JsonNode> values() {
    return values;
  }

  VersionVector known() {
    return logs.known();
  }
}
