package glomers.broadcast.hub;

import glomers.core.gossip.LogPrefixes;
import glomers.core.gossip.Segment;
import glomers.core.gossip.VersionVector;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import tools.jackson.databind.JsonNode;

/** A node's values: as a set for clients, as logs for replication, and in the journal. */
final class Replica {

  private final String ownLog;
  private final SequencedSet<JsonNode> values = new LinkedHashSet<>();
  private final LogPrefixes<JsonNode> logs = new LogPrefixes<>(WireSize::of);
  private final ValueJournal journal;
  private final long maxMessageBytes;

  Replica(Context context, long maxMessageBytes) {
    this.maxMessageBytes = maxMessageBytes;
    ownLog = context.incarnation();
    journal = new ValueJournal(context, logs, this::merge);
  }

  /** Stores a client's value, and returns whether it is new. */
  boolean add(JsonNode value) {
    boolean isNew = values.add(value);
    if (isNew) {
      journal.append(ownLog, logs.append(ownLog, value), value);
    }
    return isNew;
  }

  void merge(Segment<JsonNode> segment) {
    values.addAll(logs.accept(segment));
  }

  SequencedSet<JsonNode> values() {
    return values;
  }

  VersionVector known() {
    return logs.known();
  }

  /**
   * Returns the values that a peer with this vector lacks, up to the value that fills a message.
   */
  Update updateFor(VersionVector other) {
    List<Segment<JsonNode>> segments = logs.missingFrom(other, maxMessageBytes);
    long bytes =
        segments.stream().flatMap(log -> log.entries().stream()).mapToLong(WireSize::of).sum();
    boolean isChunk = bytes >= maxMessageBytes;
    return new Update(segments, isChunk, WireSize.travelTime(bytes).toMillis(), known());
  }
}
