package glomers.kafka.raft;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.node.Archive;
import glomers.kafka.topics.RecentRequests;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The journal records of earlier releases, which only {@code storage.Migration} reads. */
public sealed interface LegacyRecord extends JournalRecord {

  /** The only record of journal format 1: a term, a vote, and the entries from an offset on. */
  @JsonTypeName("stored")
  record Stored(long epoch, String votedFor, long offset, List<StoredEntry> entries)
      implements LegacyRecord {}

  /** An entry in format 1, which is a no-op if it has no command. */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  @JsonPropertyOrder({"epoch", "command"})
  record StoredEntry(long epoch, Optional<StoredCommand> command) {}

  /** A command in format 1. */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  @JsonPropertyOrder({"source", "sequence", "key", "message"})
  record StoredCommand(String source, long sequence, String key, JsonNode message) {}

  /** The predecessor of a checkpoint, which listed every segment. */
  @JsonTypeName("snapshot")
  record Snapshot(
      long lastIncludedIndex, long lastIncludedTerm, List<String> voters, SnapshotState topics)
      implements LegacyRecord {}

  /** The part of a snapshot that covers all keys. */
  record SnapshotState(
      List<SnapshotSegment> segments,
      List<RecentRequests.Applied> recentRequests,
      long recentRequestsFrom) {}

  /** The location of a segment. */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  @JsonPropertyOrder({"lastOffset", "address"})
  record SnapshotSegment(long lastOffset, Archive.Address address) {}

  /** One key's part of the snapshot that precedes it. */
  @JsonTypeName("key")
  record SnapshotKey(KeyState state) implements LegacyRecord {}

  /** A key's last offset in every segment that contains the key, and its committed offset. */
  record KeyState(String key, List<Long> index, Optional<Long> committedOffset) {}
}
