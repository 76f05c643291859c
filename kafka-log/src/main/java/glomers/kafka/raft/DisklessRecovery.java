package glomers.kafka.raft;

import glomers.kafka.raft.RaftMessage.AppendEntriesResult;

/**
 * The leader's part in {@link VoterAdmission}: it notices voters that do not count yet, and appends
 * the entries that admit them. {@link Raft} knows nothing of this.
 */
final class DisklessRecovery {

  private final Raft raft;
  private final VoterAdmission admission;
  private long lastLedTerm;

  DisklessRecovery(Raft raft, VoterAdmission admission) {
    this.raft = raft;
    this.admission = admission;
  }

  /** Admits the electors of a new leader. Call this before the leader appends any command. */
  void admitElectors() {
    if (raft.isLeader() && lastLedTerm != raft.currentTerm()) {
      lastLedTerm = raft.currentTerm();
      raft.propose(admission.onElected(raft.votesGranted()));
    }
  }

  /**
   * Stops counting a follower's copies if it has restarted. Call this before Raft sees the result.
   */
  void checkForRestart(String follower, AppendEntriesResult result) {
    if (raft.isForThisLeader(result) && admission.updateVoter(follower, result.voter())) {
      raft.resetMatchIndex(follower);
    }
  }

  /** Appends the entry that admits a follower's voter, unless the voter needs none. */
  void admit(String voter) {
    raft.propose(admission.admissionOf(voter));
  }
}
