package glomers.kafka.raft;

import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.EarlyCommit;

/**
 * An optimization that is not in the paper. If a follower's copy will complete a quorum, the leader
 * says so in the request. The follower then commits the entries as soon as it has stored them, and
 * its clients get their replies one round trip earlier.
 */
final class EarlyCommitting {

  private final Raft raft;
  private final VoterAdmission admission;

  EarlyCommitting(Raft raft, VoterAdmission admission) {
    this.raft = raft;
    this.admission = admission;
  }

  /** Adds an early commit to a request, if storing its entries would raise the commit index. */
  AppendEntries addTo(AppendEntries request, String follower) {
    long index = raft.commitIndexIf(follower, request.lastIndex());
    return admission
        .voterOf(follower)
        .filter(voter -> index > raft.commitIndex())
        .map(voter -> request.with(new EarlyCommit(voter, index)))
        .orElse(request);
  }

  /** Commits the entries of a request that this follower has accepted, if the leader allows it. */
  void onAccepted(AppendEntries request) {
    request
        .earlyCommit()
        .filter(early -> early.voter().equals(admission.self()))
        .ifPresent(early -> raft.commitUpTo(Math.min(early.index(), request.lastIndex())));
  }
}
