package glomers.broadcast.hub;

import glomers.core.gossip.OriginLogs;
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
  private final OriginLogs<JsonNode> logs = new OriginLogs<>(WireSize::of);
  private final ValueJournal journal;

  Replica(Context context) {
    ownLog = context.incarnation();
    journal = new ValueJournal(context, logs, this::accept);
  }

  /** Stores a client's value, and returns whether it is new. */
  boolean add(JsonNode value) {
    boolean isNew = values.add(value);
    if (isNew) {
      journal.append(ownLog, logs.append(ownLog, value), value);
    }
    return isNew;
  }

  void merge(List<Segment<JsonNode>> segments) {
    segments.forEach(this::accept);
  }

  private void accept(Segment<JsonNode> segment) {
    logs.accept(segment).forEach(values::add);
  }

  SequencedSet<JsonNode> values() {
    return values;
  }

  VersionVector known() {
    return logs.known();
  }

  int version() {
    return logs.version();
  }

  boolean hasUpdatesFor(VersionVector other) {
    return logs.hasUpdatesFor(other);
  }

  List<Segment<JsonNode>> missingFrom(VersionVector other, long maxBytes) {
    return logs.missingFrom(other, maxBytes);
  }
}
