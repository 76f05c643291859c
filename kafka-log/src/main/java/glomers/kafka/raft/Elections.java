package glomers.kafka.raft;

import glomers.core.node.Context;
import glomers.kafka.raft.RaftMessage.ExpectDelay;
import glomers.kafka.raft.RaftMessage.PreVoteRequest;
import glomers.kafka.raft.RaftMessage.PreVoteResult;
import glomers.kafka.raft.paper.ElectionTimer;
import glomers.kafka.raft.paper.Membership;
import glomers.kafka.raft.paper.Raft;
import glomers.kafka.raft.paper.StableStorage;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides when a node starts an election. Safety does not depend on that decision.
 *
 * <p>A node whose election timer expires first holds a <b>pre-vote</b> (dissertation, §9.6): it
 * asks whether a quorum would vote for it. Asking starts no new term, so a node that returns from a
 * partition does not depose a healthy leader. A candidate keeps collecting votes until its next
 * pre-vote succeeds, so elections work even if a round trip takes longer than the timeout.
 */
public final class Elections {

  private final Context context;
  private final Raft raft;
  private final Membership membership;
  private final ElectionTimer timer;

  // The latest pre-vote: its term, the server ID of each node that has granted it, and the nodes
  // that have refused it.
  private long preVoteTerm;
  private final Map<String, String> granted = new HashMap<>();
  private final Set<String> refused = new HashSet<>();

  public Elections(Context context, Raft raft, Membership membership, ElectionTimer timer) {
    this.context = context;
    this.raft = raft;
    this.membership = membership;
    this.timer = timer;
  }

  /** Campaigns at once. A new cluster has no leader to protect, so one node skips the pre-vote. */
  void start() {
    boolean isFirstNode = context.self().equals(context.members().getFirst());
    if (isFirstNode && raft.currentTerm() == StableStorage.INITIAL_TERM) {
      raft.startElection();
    } else {
      startPreVote();
    }
  }

  /** Checks the timer, and retries the requests that have not been granted. */
  void tick() {
    raft.requestMissingVotes();
    if (timer.hasExpired()) {
      startPreVote();
    } else {
      requestMissingPreVotes();
    }
  }

  void onExpectDelay(ExpectDelay notice) {
    if (notice.term() == raft.currentTerm()) {
      timer.resetAfter(Duration.ofMillis(notice.delayMillis()));
    }
  }

  // ------------------------------------------------------------------------------- Requesting

  private void startPreVote() {
    raft.onElectionTimeout();
    preVoteTerm = raft.currentTerm() + 1;
    granted.clear();
    refused.clear();
    countPreVote(context.self(), membership.self());
    requestMissingPreVotes();
  }

  /** Returns whether the latest pre-vote is still open. A new term or a leader ends it. */
  private boolean isPreVoting() {
    return preVoteTerm == raft.currentTerm() + 1 && raft.leaderId().isEmpty();
  }

  private void requestMissingPreVotes() {
    for (String peer : context.peers()) {
      if (isPreVoting() && !granted.containsKey(peer)) {
        boolean wasRefused = refused.contains(peer);
        context.send(
            peer,
            new PreVoteRequest(preVoteTerm, raft.lastEntry(), raft.lastCommitted(), wasRefused));
      }
    }
  }

  void onPreVoteResult(String peer, PreVoteResult result) {
    raft.observeTerm(result.term());
    if (!isPreVoting() || result.forTerm() != preVoteTerm) {
      return;
    }
    if (result.voteGranted()) {
      countPreVote(peer, result.serverId());
    } else {
      refused.add(peer);
    }
  }

  private void countPreVote(String node, String serverId) {
    granted.put(node, serverId);
    if (membership.canElect(granted.values())) {
      raft.startElection();
    }
  }

  // ------------------------------------------------------------------------------- Granting

  PreVoteResult onPreVote(String peer, PreVoteRequest request) {
    boolean hasLiveLeader = raft.leaderId().isPresent() && timer.isWithinMinTimeout();
    boolean wouldVote =
        !hasLiveLeader && raft.isUpToDate(request.lastEntry()) && !hasHeadStartOver(peer, request);
    return new PreVoteResult(raft.currentTerm(), wouldVote, request.term(), membership.self());
  }

  /**
   * Keeps two nodes with equal logs from splitting the vote: the node with the lower name refuses
   * its rival, and so gains a round trip. It gives way when the rival asks again, because the rival
   * may be the only node that can reach a quorum.
   */
  private boolean hasHeadStartOver(String rival, PreVoteRequest request) {
    boolean isTie = isPreVoting() && raft.lastEntry().equals(request.lastEntry());
    return isTie && context.self().compareTo(rival) < 0 && !request.wasRefused();
  }
}
