package glomers.kafka.raft.storage;

import glomers.core.log.ReplicatedLog;
import glomers.core.message.KafkaVerbs;
import glomers.core.node.Context;
import glomers.core.node.RequestId;
import glomers.kafka.raft.JournalRecord;
import glomers.kafka.raft.JournalRecord.Checkpoint;
import glomers.kafka.raft.JournalRecord.ConsumerOffsets;
import glomers.kafka.raft.JournalRecord.Entries;
import glomers.kafka.raft.JournalRecord.TermAndVote;
import glomers.kafka.raft.LegacyRecord;
import glomers.kafka.raft.LegacyRecord.KeyState;
import glomers.kafka.raft.LegacyRecord.Snapshot;
import glomers.kafka.raft.LegacyRecord.SnapshotKey;
import glomers.kafka.raft.LegacyRecord.SnapshotState;
import glomers.kafka.raft.LegacyRecord.Stored;
import glomers.kafka.raft.LegacyRecord.StoredCommand;
import glomers.kafka.segments.SegmentedLog;
import glomers.kafka.segments.UnindexedSegments;
import glomers.kafka.topics.Command;
import glomers.kafka.topics.Entry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts the journal records of earlier releases to current ones during replay. */
final class Migration {

  /** Earlier releases did not limit the tail, which may not fit into memory. */
  private static final int MAX_REPLAYED_TAIL_ENTRIES = 100_000;

  private final Context context;
  private final SegmentedLog segments;
  private final UnindexedSegments unindexed = new UnindexedSegments();
  private boolean hasConverted;

  Migration(Context context, SegmentedLog segments) {
    this.context = context;
    this.segments = segments;
  }

  List<JournalRecord> convert(LegacyRecord record) {
    hasConverted = true;
    return switch (record) {
      case Stored stored -> convert(stored);
      case Snapshot snapshot -> List.of(convert(snapshot));
      case SnapshotKey(KeyState state) -> convert(state);
    };
  }

  boolean hasConverted() {
    return hasConverted;
  }

  /** Completes the conversion of a snapshot, if there was one. Call this after its last key. */
  void finishSnapshot() {
    unindexed.moveTo(segments);
  }

  /** A lone node is its own quorum, so every entry in its journal is certain to be committed. */
  void shortenTailIfAlone(ReplicatedLog<Entry> log) {
    while (context.peers().isEmpty()
        && log.lastIndex() - log.lastApplied() > MAX_REPLAYED_TAIL_ENTRIES) {
      finishSnapshot();
      log.applyNext();
    }
  }

  private Checkpoint convert(Snapshot snapshot) {
    SnapshotState state = snapshot.topics();
    state
        .segments()
        .forEach(segment -> unindexed.addSegment(segment.lastOffset(), segment.address()));
    return new Checkpoint(
        snapshot.lastIncludedIndex(),
        snapshot.lastIncludedTerm(),
        snapshot.voters(),
        Optional.empty(),
        state.recentRequests(),
        state.recentRequestsFrom());
  }

  private List<JournalRecord> convert(KeyState state) {
    state.index().forEach(offset -> unindexed.addKey(state.key(), offset));
    return state.committedOffset().isEmpty()
        ? List.of()
        : List.of(new ConsumerOffsets(Map.of(state.key(), state.committedOffset().get())));
  }

  private List<JournalRecord> convert(Stored record) {
    Optional<String> votedFor = Optional.of(record.votedFor()).filter(name -> !name.isEmpty());
    List<Entry> entries =
        record.entries().stream()
            .map(old ->
                new Entry(
                    old.epoch(), old.command().map(this::commandOf).orElse(new Command.NoOp())))
            .toList();
    return List.of(
        new TermAndVote(record.epoch(), votedFor), new Entries(record.offset() + 1, entries));
  }

  /**
   * Format 1 encoded the kind of command in its source: a source containing {@code @} committed
   * offsets, unless a leading space marked it as a client's name.
   */
  private Command commandOf(StoredCommand stored) {
    String source = stored.source();
    boolean isTagged = source.contains("@");
    if (isTagged && !source.startsWith(" ")) {
      Map<String, Long> offsets = new LinkedHashMap<>();
      stored.message().forEachEntry((key, offset) -> offsets.put(key, offset.asLong()));
      long fingerprint = context.fingerprint(new KafkaVerbs.CommitOffsets(offsets));
      var id = new RequestId(source.substring(1), stored.sequence(), fingerprint);
      return new Command.CommitOffsets(id, offsets);
    }
    String client = isTagged ? source.substring(1) : source;
    var id = new RequestId(client, stored.sequence(), fingerprintOfSend(stored));
    return new Command.Publish(id, stored.key(), stored.message());
  }

  private long fingerprintOfSend(StoredCommand stored) {
    try {
      return context.fingerprint(new KafkaVerbs.Send(stored.key(), stored.message()));
    } catch (IllegalArgumentException e) {
      return 0; // the key is no longer accepted, so no retry can arrive
    }
  }
}
