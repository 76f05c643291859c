package glomers.kafka.raft;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.PeerMessage;
import glomers.core.node.Archive;
import glomers.kafka.topics.Entry;
import glomers.kafka.topics.RecentRequests;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The records in a Raft node's journal. Only the package {@code storage} uses them. */
public sealed interface JournalRecord extends PeerMessage
    permits JournalRecord.TermAndVote,
        JournalRecord.Entries,
        JournalRecord.Checkpoint,
        JournalRecord.ConsumerOffsets,
        LegacyRecord {

  /** A change of {@code currentTerm} or {@code votedFor}. */
  @JsonTypeName("term")
  record TermAndVote(long currentTerm, Optional<String> votedFor) implements JournalRecord {}

  /** Entries that replace the log from {@code firstIndex} on. */
  @JsonTypeName("entries")
  record Entries(long firstIndex, List<Entry> entries) implements JournalRecord {}

  /**
   * The first record of a compacted journal, which replaces the applied entries.
   *
   * @param lastSegment where the archive's chain of segment indexes starts
   */
  @JsonTypeName("checkpoint")
  record Checkpoint(
      long lastIncludedIndex,
      long lastIncludedTerm,
      List<String> voters,
      Optional<Archive.Address> lastSegment,
      List<RecentRequests.Applied> recentRequests,
      long recentRequestsFrom)
      implements JournalRecord {}

  /** Some of the offsets that consumers had committed at the preceding checkpoint. */
  @JsonTypeName("offsets")
  record ConsumerOffsets(Map<String, Long> offsets) implements JournalRecord {}
}
