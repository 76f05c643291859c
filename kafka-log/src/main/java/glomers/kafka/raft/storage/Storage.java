package glomers.kafka.raft.storage;

import glomers.core.log.ReplicatedLog;
import glomers.core.node.Context;
import glomers.core.node.Journal;
import glomers.kafka.raft.JournalRecord;
import glomers.kafka.raft.JournalRecord.Checkpoint;
import glomers.kafka.raft.JournalRecord.ConsumerOffsets;
import glomers.kafka.raft.JournalRecord.Entries;
import glomers.kafka.raft.JournalRecord.TermAndVote;
import glomers.kafka.raft.LegacyRecord;
import glomers.kafka.raft.diskless.VoterAdmission;
import glomers.kafka.segments.SegmentedLog;
import glomers.kafka.topics.Entry;
import glomers.kafka.topics.Topics;
import java.util.List;
import java.util.Optional;

/** Raft's stable storage, kept in the node's journal. Without {@code --data} it keeps nothing. */
public final class Storage {

  /**
   * The paper starts at term 0. Journals of the first release contain entries of term 1, whose
   * leader was not elected, so the first election must be for term 2.
   */
  public static final long INITIAL_TERM = 1;

  /**
   * A restart holds the entries after the checkpoint in memory, because the journal does not say
   * which of them are committed. This limit, about 90,000 small entries, applies however large the
   * checkpoint is.
   */
  private static final long MAX_TAIL_HEAP_BYTES = 32 << 20;

  private final Context context;
  private final boolean hasDisk;
  private final ReplicatedLog<Entry> log;
  private final Checkpoints checkpoints;
  private final Migration migration;
  private final Journal<JournalRecord> journal;
  private TermAndVote termAndVote = new TermAndVote(INITIAL_TERM, Optional.empty());
  private long appliedAtLastCheck;

  /** The size of the entries that have been applied since the last checkpoint. */
  private long tailHeapBytes;

  /** Whether the journal contains records that every restart would have to convert again. */
  private boolean isOutdated;

  /** Opens the journal, and replays it into the empty log and state machine. */
  public Storage(
      Context context,
      boolean hasDisk,
      Topics topics,
      SegmentedLog segments,
      VoterAdmission admission) {
    this.context = context;
    this.hasDisk = hasDisk;
    log = topics.log();
    checkpoints = new Checkpoints(topics, segments, admission);
    migration = new Migration(context, segments);
    log.addListener((offset, entry) -> tailHeapBytes += entry.command().heapBytes());
    journal = context.journal(JournalRecord.class, this::replay);
    migration.finishSnapshot();
    isOutdated = migration.hasConverted();
    appliedAtLastCheck = log.lastApplied();
    warnIfJournalIsOlderThanArchive(segments.archivedAtStart());
  }

  /**
   * The node cannot refuse to start, because an ordinary crash can leave the same files: the
   * archive may receive entries that the journal has not synced yet, and that were never
   * acknowledged.
   */
  private void warnIfJournalIsOlderThanArchive(long archived) {
    if (archived > log.lastIndex()) {
      context.log(
          ("warning: the journal is older than the archive. It has %d entries, and the archive at"
                  + " least %d. After a crash, the missing entries were never acknowledged. But if"
                  + " the journal was restored from a backup, their offsets may be assigned again:"
                  + " stop the node, and see 'Recovering from damage' in maelstrom-core's README")
              .formatted(log.lastIndex(), archived));
    }
  }

  private void replay(JournalRecord record) {
    switch (record) {
      case TermAndVote stored -> termAndVote = stored;
      case Entries(long firstIndex, List<Entry> entries) -> {
        log.truncateFrom(firstIndex);
        entries.forEach(log::append);
        migration.shortenTailIfAlone(log);
      }
      case Checkpoint checkpoint -> checkpoints.restore(checkpoint);
      case ConsumerOffsets offsets -> checkpoints.restore(offsets);
      case LegacyRecord old -> migration.convert(old).forEach(this::replay);
    }
  }

  public long currentTerm() {
    return termAndVote.currentTerm();
  }

  public Optional<String> votedFor() {
    return termAndVote.votedFor();
  }

  public void saveTermAndVote(long currentTerm, Optional<String> votedFor) {
    TermAndVote changed = new TermAndVote(currentTerm, votedFor);
    if (!changed.equals(termAndVote)) {
      termAndVote = changed;
      journal.append(changed);
    }
  }

  /** Stores entries from an index on, in place of any that were stored there before. */
  public void saveEntries(long firstIndex, List<Entry> entries) {
    journal.append(new Entries(firstIndex, entries));
  }

  /**
   * Replaces the journal with a checkpoint if it has grown enough. A restarted node waits until it
   * has applied entries again; an earlier checkpoint would have to copy all of them.
   */
  public void compactIfNeeded() {
    if (hasDisk && log.lastApplied() > appliedAtLastCheck) {
      appliedAtLastCheck = log.lastApplied();
      if (tailHeapBytes >= MAX_TAIL_HEAP_BYTES || isOutdated) {
        journal.replace(takeCheckpoint());
      } else {
        journal.compactIfNeeded(this::takeCheckpoint);
      }
    }
  }

  private List<JournalRecord> takeCheckpoint() {
    tailHeapBytes = 0;
    isOutdated = false;
    return checkpoints.take(termAndVote);
  }
}
