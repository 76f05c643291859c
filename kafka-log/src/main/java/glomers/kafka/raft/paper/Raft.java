package glomers.kafka.raft.paper;

import glomers.core.log.Position;
import glomers.core.log.ReplicatedLog;
import glomers.core.node.Context;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.RequestVote;
import glomers.kafka.raft.RaftMessage.RequestVoteResult;
import glomers.kafka.raft.paper.Role.Candidate;
import glomers.kafka.raft.paper.Role.Follower;
import glomers.kafka.raft.paper.Role.Leader;
import glomers.kafka.topics.Command;
import glomers.kafka.topics.Entry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The Raft algorithm, in the order and with the names of Figure 2 of the paper: the state, the two
 * RPCs, and the rules for servers. Two extra commit rules follow under "Extensions".
 *
 * <p>The caller decides when to start an election and when to send heartbeats, and safety does not
 * depend on its timing. Numbered comments are the figure's rules.
 *
 * <p>Messages are addressed to node names, but votes and copies are counted by <em>server ID</em>.
 * The two are equal, except that a node without a disk takes a new ID whenever it starts.
 */
public final class Raft {

  private final Context context;
  private final StableStorage storage;
  private final Membership membership;
  private final ElectionTimer electionTimer;
  private final Function<String, Replicator> newReplicator;

  // ------------------------------------------------------------------------------- State

  // Persistent state on all servers. Every change goes to storage, and the runtime holds back all
  // later messages until the change is durable.
  private long currentTerm;
  private Optional<String> votedFor;
  private final ReplicatedLog<Entry> log;

  // Volatile state on all servers. It starts at the last checkpoint. The log holds lastApplied.
  private long commitIndex;

  // The role holds the volatile state on followers, candidates and leaders.
  private Role role = new Follower(Optional.empty());

  public Raft(
      Context context,
      ReplicatedLog<Entry> log,
      StableStorage storage,
      Membership membership,
      ElectionTimer electionTimer,
      Function<String, Replicator> newReplicator) {
    this.context = context;
    this.log = log;
    this.storage = storage;
    this.membership = membership;
    this.electionTimer = electionTimer;
    this.newReplicator = newReplicator;
    currentTerm = storage.currentTerm();
    votedFor = storage.votedFor();
    commitIndex = log.lastApplied();
  }

  // ------------------------------------------------------------------------------- AppendEntries

  /** Implements the receiver of the AppendEntries RPC. */
  public AppendEntriesResult onAppendEntries(String leader, AppendEntries request) {
    observeTerm(request.term());

    // 1. A lower term means that the sender has been deposed, and must not change this log. The
    // rejection carries currentTerm, which makes the sender step down (§5.1).
    if (request.term() < currentTerm) {
      return appendEntriesResult(false, 0);
    }
    follow(leader);

    // 2. The consistency check (§5.3). Agreeing on the preceding entry implies agreeing on all
    // earlier ones, so new entries only ever extend a copy of the leader's log.
    if (!log.hasEntry(request.prevLogIndex(), request.prevLogTerm())) {
      return appendEntriesResult(false, 0);
    }

    // Skip the entries that are already in the log, so that a delayed request deletes nothing.
    List<Entry> entries = request.entries();
    long firstIndex = request.prevLogIndex() + 1;
    int known = 0;
    while (known < entries.size() && log.hasEntry(firstIndex + known, entries.get(known).term())) {
      known++;
    }
    if (known < entries.size()) {
      // 3. Whatever this log holds from here on came from a deposed leader. It cannot have been
      // committed, or the current leader would have it too (§5.3).
      log.truncateFrom(firstIndex + known);
      // 4. The leader will count this copy, so it reaches storage before the result is sent.
      append(entries.subList(known, entries.size()));
    }

    // 5. leaderCommit refers to the leader's log, and this request has verified the local copy only
    // up to its last entry. Anything beyond that may be left over from an earlier term.
    long lastNewIndex = request.lastIndex();
    commitUpTo(Math.min(request.leaderCommit(), lastNewIndex));

    commitWithLeader(request); // an extension, which is not part of the figure
    return appendEntriesResult(true, lastNewIndex);
  }

  private AppendEntriesResult appendEntriesResult(boolean success, long verifiedIndex) {
    // Committed entries match without being verified, because every leader has them (§5.4).
    long match = Math.max(verifiedIndex, commitIndex);
    return new AppendEntriesResult(currentTerm, success, match, commitIndex, membership.self());
  }

  // ------------------------------------------------------------------------------- RequestVote

  /** Implements the receiver of the RequestVote RPC. */
  public RequestVoteResult onRequestVote(RequestVote request) {
    observeTerm(request.term());

    // 1. An earlier term's election is over, and this node has forgotten how it voted (§5.1).
    if (request.term() < currentTerm) {
      return requestVoteResult(request, false);
    }

    // 2. One vote per term allows at most one leader per term (§5.2). Comparing the logs ensures
    // that the winner has every committed entry, because one of its electors has it (§5.4).
    boolean canVote = votedFor.isEmpty() || votedFor.get().equals(request.candidateId());
    if (canVote && isUpToDate(new Position(request.lastLogTerm(), request.lastLogIndex()))) {
      setTermAndVote(currentTerm, Optional.of(request.candidateId()));
      electionTimer.reset();
      return requestVoteResult(request, true);
    }
    return requestVoteResult(request, false);
  }

  /** Returns whether a log that ends as given is at least as up-to-date as this one (§5.4.1). */
  public boolean isUpToDate(Position lastEntry) {
    // The term counts first, because a deposed leader can make its log as long as it likes.
    return lastEntry.compareTo(log.end()) >= 0;
  }

  private RequestVoteResult requestVoteResult(RequestVote request, boolean voteGranted) {
    return new RequestVoteResult(
        currentTerm, voteGranted, request.candidateId(), membership.self());
  }

  // ------------------------------------------------------------------------------- All servers

  /**
   * Commits an entry if the servers that have stored it are a quorum (§5.3). The entry must be of
   * currentTerm: a rival with a newer last term could still win an election and overwrite an older
   * entry, however many servers have it (§5.4.2, Figure 8).
   */
  private void commitIfStoredBy(Collection<String> servers, long index) {
    if (index > commitIndex && membership.isQuorum(servers) && log.termAt(index) == currentTerm) {
      commitUpTo(index);
    }
  }

  /** Raises commitIndex, and applies entries in log order so that all nodes agree (§5.3). */
  private void commitUpTo(long index) {
    commitIndex = Math.max(commitIndex, index);
    while (commitIndex > log.lastApplied()) {
      log.applyNext(); // notifies its listeners: Topics stores a message, and Clients replies
    }
  }

  /** Moves to a newer term as a follower: a role or vote is valid only in its own term (§5.1). */
  public void observeTerm(long term) {
    if (term > currentTerm) {
      setTermAndVote(term, Optional.empty());
      becomeFollower();
    }
  }

  private void becomeFollower() {
    role = new Follower(Optional.empty());
  }

  private void setTermAndVote(long term, Optional<String> vote) {
    currentTerm = term;
    votedFor = vote;
    storage.saveTermAndVote(currentTerm, votedFor);
  }

  private void append(List<Entry> entries) {
    storage.saveEntries(log.lastIndex() + 1, entries);
    entries.forEach(log::append);
  }

  // ------------------------------------------------------------------------------- Followers

  /** Accepts the current term's leader. A candidate in this term has lost, and gives up (§5.2). */
  private void follow(String leader) {
    String known = leaderId().orElse(leader);
    if (!known.equals(leader)) {
      throw new IllegalStateException(
          leader + " and " + known + " both lead in term " + currentTerm);
    }
    role = new Follower(Optional.of(leader));
    electionTimer.reset();
  }

  /**
   * Handles an election timeout (§5.2). A follower forgets its leader, and a leader steps down. A
   * candidate keeps its votes, because more may be in transit.
   */
  public void onElectionTimeout() {
    if (!isCandidate()) {
      becomeFollower();
    }
    electionTimer.reset();
  }

  // ------------------------------------------------------------------------------- Candidates

  /** Campaigns in a new term, because the votes of the current one may be spent already (§5.2). */
  public void startElection() {
    Candidate candidate = new Candidate(new HashMap<>());
    role = candidate;
    setTermAndVote(currentTerm + 1, Optional.of(membership.self()));
    electionTimer.reset();
    countVote(candidate, context.self(), membership.self());
    requestMissingVotes();
  }

  /** Asks every server that has not granted its vote, since a message may have been lost (§5.1). */
  public void requestMissingVotes() {
    if (role instanceof Candidate candidate) {
      var request =
          new RequestVote(currentTerm, membership.self(), log.lastIndex(), log.lastTerm());
      context.peers().stream()
          .filter(peer -> !candidate.votesGranted().containsKey(peer))
          .forEach(peer -> context.send(peer, request));
    }
  }

  public void onRequestVoteResult(String peer, RequestVoteResult result) {
    observeTerm(result.term());
    boolean isForThisElection =
        result.term() == currentTerm && result.candidateId().equals(membership.self());
    if (role instanceof Candidate candidate && isForThisElection && result.voteGranted()) {
      countVote(candidate, peer, result.serverId());
    }
  }

  /** Wins with a quorum of votes. Quorums overlap, so no rival can win the same term (§5.2). */
  private void countVote(Candidate candidate, String node, String serverId) {
    candidate.votesGranted().put(node, serverId);
    if (membership.canElect(candidate.votesGranted().values())) {
      becomeLeader(candidate.votesGranted().values());
    }
  }

  // ------------------------------------------------------------------------------- Leaders

  private void becomeLeader(Collection<String> electors) {
    Map<String, Replicator> replicators = new TreeMap<>();
    context.peers().forEach(peer -> replicators.put(peer, newReplicator.apply(peer)));
    role = new Leader(replicators, new HashMap<>());
    electionTimer.reset();

    // Entries of earlier terms are committed only together with one of this term (§5.4.2, §8).
    // A lone node with an empty log knows that there are none, and leaves offset 0 to its clients.
    if (log.lastIndex() > 0 || !context.peers().isEmpty()) {
      List<Command> commands = new ArrayList<>(List.of(new Command.NoOp()));
      commands.addAll(membership.changesAfterElection(electors));
      propose(commands);
    }
  }

  /** Appends commands to the log and replicates them. Does nothing unless this node leads. */
  public void propose(List<Command> commands) {
    if (role instanceof Leader leader) {
      append(commands.stream().map(command -> new Entry(currentTerm, command)).toList());
      countCopy(leader, membership.self(), log.lastIndex());
      replicate();
    }
  }

  /** Sends new entries, or a new commitIndex, to every follower that is ready for them (§5.3). */
  private void replicate() {
    if (role instanceof Leader leader) {
      for (Replicator replicator : leader.replicators().values()) {
        replicator.sendBatchIfReady(currentTerm, commitIndex);
      }
    }
  }

  /** Sends AppendEntries to every follower, which prevents election timeouts (§5.2). */
  public void sendHeartbeats() {
    if (role instanceof Leader leader) {
      for (Replicator replicator : leader.replicators().values()) {
        replicator.sendHeartbeat(currentTerm, commitIndex);
      }
    }
  }

  public void onAppendEntriesResult(String follower, AppendEntriesResult result) {
    observeTerm(result.term());
    // A match beyond this log was meant for an earlier incarnation of this node.
    boolean isForThisLeader =
        result.term() == currentTerm && result.matchIndex() <= log.lastIndex();
    if (role instanceof Leader leader && isForThisLeader) {
      leader.replicators().get(follower).onResult(result, this::replicate);
      if (result.success()) {
        countCopy(leader, result.serverId(), result.matchIndex());
      }
      replicate();
    }
  }

  /** Records that a server has the log up to an index, and commits what a quorum now has. */
  private void countCopy(Leader leader, String serverId, long index) {
    leader.matchIndex().merge(serverId, index, Math::max);
    for (long matchIndex : leader.matchIndex().values()) {
      commitIfStoredBy(leader.serversWith(matchIndex), matchIndex);
    }
  }

  // ------------------------------------------------------------------------------- Extensions

  // A leader may crash before it announces a commit. These two rules let the others find out
  // without an election, which matters if the entry admits a voter that the election needs.

  /**
   * Commits a batch on arrival if the leader's copy and this one are a quorum, as in a cluster of
   * two or three. The leader's copy counts because a leader stores entries before it sends them.
   */
  private void commitWithLeader(AppendEntries request) {
    commitIfStoredBy(List.of(request.leaderId(), membership.self()), request.lastIndex());
  }

  /**
   * Commits an entry that a peer knows to be committed, if this log has it. The node also adopts
   * the peer's term, because a leader of an earlier term may lack the entry, and would overwrite
   * it.
   */
  public void observeCommit(long peerTerm, Position endOfEntry) {
    long index = indexOfEntryBefore(endOfEntry);
    if (index > commitIndex && log.hasEntry(index, endOfEntry.term())) {
      observeTerm(peerTerm);
      commitUpTo(index);
    }
  }

  /**
   * Converts an offset to an index: n entries precede offset n, and the last of them has index n.
   */
  private static long indexOfEntryBefore(Position position) {
    return position.offset();
  }

  // ------------------------------------------------------------------------------- Queries

  public long currentTerm() {
    return currentTerm;
  }

  public long commitIndex() {
    return commitIndex;
  }

  public Position lastEntry() {
    return log.end();
  }

  public Position lastCommitted() {
    return new Position(log.termAt(commitIndex), commitIndex);
  }

  public Optional<String> leaderId() {
    return switch (role) {
      case Follower follower -> follower.leaderId();
      case Candidate _ -> Optional.empty();
      case Leader _ -> Optional.of(context.self());
    };
  }

  public boolean isLeader() {
    return role instanceof Leader;
  }

  public boolean isCandidate() {
    return role instanceof Candidate;
  }
}
