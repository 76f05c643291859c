package glomers.kafka.raft.storage;

import glomers.core.log.CommittedOffsets.Changes;
import glomers.core.log.ReplicatedLog;
import glomers.core.message.WireSize;
import glomers.kafka.raft.JournalRecord;
import glomers.kafka.raft.JournalRecord.Checkpoint;
import glomers.kafka.raft.JournalRecord.ConsumerOffsets;
import glomers.kafka.raft.JournalRecord.Entries;
import glomers.kafka.raft.JournalRecord.TermAndVote;
import glomers.kafka.raft.diskless.VoterAdmission;
import glomers.kafka.segments.SegmentedLog;
import glomers.kafka.topics.Entry;
import glomers.kafka.topics.Topics;
import java.util.ArrayList;
import java.util.List;

/**
 * Log compaction (§7). A checkpoint replaces the applied entries in the journal, which bounds both
 * the journal's size and the time that a restart takes.
 *
 * <p>The paper replaces those entries with a snapshot of the state, and sends InstallSnapshot to a
 * follower that still needs them. Here the entries are the data that consumers poll, so they stay
 * in the archive and the checkpoint only points to them. AppendEntries can therefore bring any
 * follower up to date, and a checkpoint's size does not depend on the number of messages.
 */
final class Checkpoints {

  private final Topics topics;
  private final ReplicatedLog<Entry> log;
  private final SegmentedLog segments;
  private final VoterAdmission admission;

  Checkpoints(Topics topics, SegmentedLog segments, VoterAdmission admission) {
    this.topics = topics;
    this.log = topics.log();
    this.segments = segments;
    this.admission = admission;
  }

  /** Returns the records of a new journal: a checkpoint, followed by the unapplied entries. */
  List<JournalRecord> take(TermAndVote termAndVote) {
    List<JournalRecord> records = new ArrayList<>();
    records.add(
        new Checkpoint(
            log.lastApplied(),
            log.termAt(log.lastApplied()),
            admission.admittedVoters(),
            segments.flush(),
            topics.recentRequests().snapshot(),
            topics.recentRequests().completeFrom()));
    records.add(termAndVote);
    for (long version = 0; version < topics.committedOffsets().version(); ) {
      Changes chunk = topics.committedOffsets().changesSince(version, WireSize.MAX_MESSAGE_BYTES);
      records.add(new ConsumerOffsets(chunk.offsets()));
      version = chunk.version();
    }
    for (long index = log.lastApplied() + 1; index <= log.lastIndex(); index++) {
      records.add(new Entries(index, List.of(log.get(index))));
    }
    return records;
  }

  void restore(Checkpoint checkpoint) {
    segments.restore(checkpoint.lastSegment(), checkpoint.lastIncludedIndex());
    topics.recentRequests().restore(checkpoint.recentRequests(), checkpoint.recentRequestsFrom());
    admission.restore(checkpoint.voters());
    log.startAfter(checkpoint.lastIncludedIndex(), checkpoint.lastIncludedTerm());
  }

  void restore(ConsumerOffsets chunk) {
    topics.committedOffsets().merge(chunk.offsets());
  }
}
