package glomers.kafka.raft.paper;

import glomers.kafka.raft.RaftMessage.AppendEntriesResult;

/**
 * What a leader knows about one follower's log (§5.3).
 *
 * @param nextIndex the first entry to send. It starts as a guess, which rejections correct
 * @param matchIndex the last entry that the follower is known to have. It decides commits
 */
public record Progress(long nextIndex, long matchIndex) {

  Progress after(AppendEntriesResult result) {
    long reported = result.matchIndex();
    if (result.success()) {
      // A delayed result must not undo progress.
      return new Progress(Math.max(nextIndex, reported + 1), Math.max(matchIndex, reported));
    }
    // The logs diverge before nextIndex. The paper backs up one entry per round trip; resuming
    // after the reported match takes a single one.
    return new Progress(reported + 1, matchIndex);
  }
}
