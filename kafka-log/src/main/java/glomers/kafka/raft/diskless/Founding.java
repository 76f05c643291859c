package glomers.kafka.raft.diskless;

import glomers.core.node.Context;
import glomers.kafka.raft.PreVote;
import glomers.kafka.raft.RaftMessage.RequestVoteResult;
import glomers.kafka.raft.paper.ElectionTimer;
import glomers.kafka.raft.paper.Raft;
import glomers.kafka.raft.paper.Role;
import glomers.kafka.raft.storage.Storage;

/**
 * Starts elections on a {@link VoterAdmission#isBlank blank} node, in place of the election timer.
 *
 * <p>Founding a log without disks takes the vote of every node. Only the first node campaigns,
 * because two candidates would block each other. Its campaign never times out, so it can collect
 * the votes one by one even if the nodes are never all reachable at once.
 */
public final class Founding {

  private final Raft raft;
  private final PreVote preVote;
  private final ElectionTimer electionTimer;
  private final boolean isFirstNode;

  public Founding(Context context, Raft raft, PreVote preVote, ElectionTimer electionTimer) {
    this.raft = raft;
    this.preVote = preVote;
    this.electionTimer = electionTimer;
    isFirstNode = context.self().equals(context.members().getFirst());
  }

  /** Starts a campaign unless one is running or a leader is known, and returns whether it did. */
  public boolean campaignIfIdle() {
    boolean isIdle = raft.role() instanceof Role.Follower && !preVote.isInProgress();
    boolean hasLeader = raft.leaderId().isPresent() && !electionTimer.hasExpired();
    if (!isFirstNode || !isIdle || hasLeader) {
      return false;
    }
    raft.giveUpOnLeader();
    if (raft.currentTerm() == Storage.INITIAL_TERM) {
      raft.startElection(); // skipping the pre-vote saves a round trip when a cluster starts
    } else {
      preVote.start();
    }
    return true;
  }

  /** Moves on to the next term after a refusal, because this election can no longer be won. */
  public void onRequestVoteResult(RequestVoteResult result) {
    boolean isRefused = result.term() == raft.currentTerm() && !result.voteGranted();
    if (isRefused && raft.isCandidate() && !preVote.isInProgress()) {
      preVote.start();
    }
  }
}
