package glomers.kafka.raft;

import glomers.core.log.Position;
import glomers.core.log.ReplicatedLog;
import glomers.core.node.Context;
import glomers.kafka.raft.RaftMessage.PreVoteRequest;
import glomers.kafka.raft.RaftMessage.PreVoteResult;
import glomers.kafka.raft.paper.Raft;
import glomers.kafka.raft.paper.Voters;
import glomers.kafka.topics.Entry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The pre-vote phase (dissertation, §9.6). Before a node starts an election, it asks whether a
 * quorum would vote for it. The request changes nobody's term, so a node that is partitioned from
 * the others cannot depose a healthy leader when it returns.
 *
 * <p>Pre-vote also makes elections work on a slow network. A candidate that times out keeps
 * collecting votes for its term until its next pre-vote succeeds, which takes a full round trip.
 */
public final class PreVote {

  private final Context context;
  private final Raft raft;
  private final ReplicatedLog<Entry> log;
  private final Voters voters;

  private Optional<PreVoteRequest> lastRequest = Optional.empty();

  /** The voter ID of each node that has granted its pre-vote. */
  private final Map<String, String> granted = new HashMap<>();

  PreVote(Context context, Raft raft, ReplicatedLog<Entry> log, Voters voters) {
    this.context = context;
    this.raft = raft;
    this.log = log;
    this.voters = voters;
  }

  /** Starts a round of pre-votes for the next term. */
  public void start() {
    long term = raft.currentTerm() + 1;
    lastRequest =
        Optional.of(new PreVoteRequest(term, voters.self(), log.lastIndex(), log.lastTerm()));
    granted.clear();
    count(context.self(), voters.self());
    requestMissingVotes();
  }

  /** Returns the request of the round in progress. A new term or a leader ends the round. */
  private Optional<PreVoteRequest> openRequest() {
    return lastRequest.filter(
        request -> request.term() == raft.currentTerm() + 1 && raft.leaderId().isEmpty());
  }

  public boolean isInProgress() {
    return openRequest().isPresent();
  }

  void requestMissingVotes() {
    openRequest()
        .ifPresent(request ->
            context.peers().stream()
                .filter(peer -> !granted.containsKey(peer))
                .forEach(peer -> context.send(peer, request)));
  }

  PreVoteResult onRequest(PreVoteRequest request) {
    boolean wouldVote =
        !raft.hasLiveLeader()
            && request.term() > raft.currentTerm()
            && raft.isUpToDate(request.lastLogIndex(), request.lastLogTerm())
            && !takesPrecedenceOver(request);
    return new PreVoteResult(raft.currentTerm(), wouldVote, request.campaign(), voters.self());
  }

  /** Breaks the tie between two campaigning nodes with equal logs: the lower ID goes ahead. */
  private boolean takesPrecedenceOver(PreVoteRequest rival) {
    boolean isCampaigning = isInProgress() || raft.isCandidate();
    return isCampaigning
        && log.end().equals(new Position(rival.lastLogTerm(), rival.lastLogIndex()))
        && voters.self().compareTo(rival.candidateId()) < 0;
  }

  void onResult(String peer, PreVoteResult result) {
    raft.observeTerm(result.term());
    if (result.voteGranted()
        && openRequest().map(PreVoteRequest::campaign).equals(Optional.of(result.request()))) {
      count(peer, result.voter());
    }
  }

  private void count(String node, String voter) {
    granted.put(node, voter);
    if (voters.canElect(granted.values())) {
      raft.startElection();
    }
  }
}
