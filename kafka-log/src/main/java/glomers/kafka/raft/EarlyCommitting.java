package glomers.kafka.raft;

import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.EarlyCommit;
import glomers.kafka.raft.paper.Leader;
import glomers.kafka.raft.paper.Raft;
import java.util.Map;

/**
 * Lets a follower whose copy completes a quorum commit one round trip earlier than in the paper.
 */
final class EarlyCommitting {

  private EarlyCommitting() {}

  /** Applies the leader's commit rule as if the follower had already stored the entries. */
  static AppendEntries offer(Raft raft, Leader leader, String follower, AppendEntries request) {
    Map<String, Long> assumed = raft.matchIndexes(leader);
    assumed.replace(follower, request.lastIndex());
    long index = raft.committableIndex(assumed);
    String voter = leader.voterIds().get(follower);
    boolean wouldCommit = voter != null && index > raft.commitIndex();
    return wouldCommit ? request.with(new EarlyCommit(voter, index)) : request;
  }

  /** Commits on a follower that has stored the entries, unless the offer was for another voter. */
  static void accept(Raft raft, AppendEntries request, AppendEntriesResult result) {
    request
        .earlyCommit()
        .filter(early -> result.success() && early.voter().equals(result.voter()))
        .ifPresent(early -> raft.commitUpTo(Math.min(early.index(), request.lastIndex())));
  }
}
