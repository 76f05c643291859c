package glomers.kafka.raft.paper;

import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import java.util.Optional;

/**
 * What a leader knows about one follower's log (§5.3).
 *
 * @param voter the follower's voter ID, once it has voted for this leader or replied to it
 * @param nextIndex the first entry to send. It starts as a guess, which rejections correct
 * @param matchIndex the last entry that the voter is known to have. It decides commits
 */
public record Progress(Optional<String> voter, long nextIndex, long matchIndex) {

  Progress after(AppendEntriesResult result) {
    Optional<String> sender = Optional.of(result.voter());
    long match = sender.equals(voter) ? matchIndex : 0; // a new voter has lost the old one's log
    long reported = result.matchIndex();
    if (result.success()) {
      // A delayed result must not undo progress.
      return new Progress(sender, Math.max(nextIndex, reported + 1), Math.max(match, reported));
    }
    // The logs diverge before nextIndex. The paper backs up one entry per round trip; resuming
    // after the reported match takes a single one.
    return new Progress(sender, reported + 1, match);
  }
}
