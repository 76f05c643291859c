package glomers.kafka.raft;

import glomers.core.node.Context;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.EarlyCommit;
import glomers.kafka.raft.RaftMessage.RequestVote;
import glomers.kafka.raft.RaftMessage.RequestVoteResult;
import glomers.kafka.topics.Command;
import glomers.kafka.topics.Entry;
import glomers.kafka.topics.ReplicatedLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Raft algorithm, in the order and with the names of Figure 2 of the paper: the state, the two
 * RPCs, and the rules for servers.
 *
 * <p>This class decides what a node may do. Other classes decide when: {@link ElectionTimer} and
 * {@link PreVote} start elections, and {@link Batching} schedules AppendEntries. {@link Membership}
 * defines a quorum, which is a simple majority if the nodes have disks.
 */
final class Raft {

  private final Context context;
  private final Storage storage;
  private final Membership membership;
  private final ElectionTimer electionTimer;

  // ------------------------------------------------------------------------------- State

  // Persistent state on all servers. Every change goes to storage, and the runtime holds back all
  // later messages until the change is durable.
  private long currentTerm;
  private Optional<String> votedFor;
  private final ReplicatedLog log;

  // Volatile state on all servers. Both indexes start at the last snapshot, or at 0.
  private long commitIndex;
  private long lastApplied;
  private Role role = Role.FOLLOWER;
  private Optional<String> leaderId = Optional.empty();

  // Volatile state on candidates: the voter ID of each node that has granted its vote.
  private final Map<String, String> votesGranted = new HashMap<>();

  // Volatile state on leaders, reinitialized after an election.
  private final Map<String, Long> nextIndex = new HashMap<>();
  private final Map<String, Long> matchIndex = new HashMap<>();

  Raft(
      Context context,
      ReplicatedLog log,
      Storage storage,
      Membership membership,
      ElectionTimer electionTimer) {
    this.context = context;
    this.log = log;
    this.storage = storage;
    this.membership = membership;
    this.electionTimer = electionTimer;
    currentTerm = storage.currentTerm();
    votedFor = storage.votedFor();
    lastApplied = log.lastApplied();
    commitIndex = lastApplied;
  }

  // ------------------------------------------------------------------------------- AppendEntries

  /** Implements the receiver of the AppendEntries RPC. */
  AppendEntriesResult onAppendEntries(String leader, AppendEntries request) {
    observeTerm(request.term());

    // 1. Reply false if term < currentTerm (§5.1).
    if (request.term() < currentTerm) {
      return appendEntriesResult(false, commitIndex);
    }
    follow(leader);

    // 2. Reply false if the log has no entry at prevLogIndex whose term is prevLogTerm (§5.3).
    if (!log.hasEntry(request.prevLogIndex(), request.prevLogTerm())) {
      return appendEntriesResult(false, commitIndex);
    }

    // Skip the entries that are already in the log, so that a delayed request deletes nothing.
    List<Entry> entries = request.entries();
    long firstIndex = request.prevLogIndex() + 1;
    int known = 0;
    while (known < entries.size() && log.hasEntry(firstIndex + known, entries.get(known).term())) {
      known++;
    }
    if (known < entries.size()) {
      // 3. If an existing entry conflicts with a new one, delete it and all that follow it (§5.3).
      log.truncateFrom(firstIndex + known);
      // 4. Append any new entries not already in the log.
      append(entries.subList(known, entries.size()));
    }

    // 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, last new entry).
    long lastNewIndex = request.prevLogIndex() + entries.size();
    commitUpTo(Math.min(request.leaderCommit(), lastNewIndex));

    // Early commit, which is not in the paper: if this voter's copy completes a quorum, the entries
    // are committed now, one round trip before leaderCommit would say so.
    request
        .earlyCommit()
        .filter(early -> early.voter().equals(membership.self()))
        .ifPresent(early -> commitUpTo(Math.min(early.index(), lastNewIndex)));
    return appendEntriesResult(true, Math.max(lastNewIndex, commitIndex));
  }

  /** Even a rejection reports a match: every leader has all committed entries (§5.4). */
  private AppendEntriesResult appendEntriesResult(boolean success, long match) {
    return new AppendEntriesResult(
        currentTerm, success, match, membership.self(), Optional.empty());
  }

  // ------------------------------------------------------------------------------- RequestVote

  /** Implements the receiver of the RequestVote RPC. */
  RequestVoteResult onRequestVote(RequestVote request) {
    // A server that believes a current leader exists neither updates its term nor votes (§6).
    if (hasLiveLeader()) {
      return requestVoteResult(request, false);
    }
    observeTerm(request.term());

    // 1. Reply false if term < currentTerm (§5.1).
    if (request.term() < currentTerm) {
      return requestVoteResult(request, false);
    }

    // 2. If votedFor is null or candidateId, and the candidate's log is at least as up-to-date as
    // the receiver's log, grant the vote (§5.2, §5.4).
    boolean canVote = votedFor.isEmpty() || votedFor.get().equals(request.candidateId());
    if (canVote && isUpToDate(request.lastLogIndex(), request.lastLogTerm())) {
      setTermAndVote(currentTerm, Optional.of(request.candidateId()));
      electionTimer.reset();
      return requestVoteResult(request, true);
    }
    return requestVoteResult(request, false);
  }

  /** Returns whether a log that ends as given is at least as up-to-date as this one (§5.4.1). */
  boolean isUpToDate(long lastLogIndex, long lastLogTerm) {
    return lastLogTerm > log.lastTerm()
        || lastLogTerm == log.lastTerm() && lastLogIndex >= log.lastIndex();
  }

  private RequestVoteResult requestVoteResult(RequestVote request, boolean voteGranted) {
    return new RequestVoteResult(
        currentTerm, voteGranted, request.candidateId(), membership.self());
  }

  // ------------------------------------------------------------------------------- All servers

  /** Raises commitIndex. While commitIndex > lastApplied, applies the next entry (§5.3). */
  private void commitUpTo(long index) {
    commitIndex = Math.max(commitIndex, index);
    while (commitIndex > lastApplied) {
      lastApplied++;
      long term = log.termAt(lastApplied);
      if (term != log.termAt(log.lastApplied())) {
        // State Machine Safety (Figure 3). By Log Matching, the first entries of terms suffice.
        report("term of applied entry " + lastApplied, term);
      }
      membership.onApplied(log.applyNext());
    }
  }

  /**
   * Lets the bench compare a fact across nodes. Only a leader with peers reports, because followers
   * and lone nodes apply entries before their disk has synced, and a crash may still undo that.
   */
  private void report(String key, Object value) {
    if (role == Role.LEADER && !context.peers().isEmpty()) {
      context.invariant(key, value);
    }
  }

  /** Adopts a term greater than currentTerm, and converts to follower (§5.1). */
  void observeTerm(long term) {
    if (term > currentTerm) {
      setTermAndVote(term, Optional.empty());
      becomeFollower();
    }
  }

  private void becomeFollower() {
    role = Role.FOLLOWER;
    leaderId = Optional.empty();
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

  /** Accepts the current term's leader. A candidate converts to follower (§5.2). */
  private void follow(String leader) {
    if (leaderId.isPresent() && !leaderId.get().equals(leader)) {
      throw new IllegalStateException(
          "%s and %s both lead in term %d".formatted(leader, leaderId.get(), currentTerm));
    }
    role = Role.FOLLOWER;
    leaderId = Optional.of(leader);
    electionTimer.onLeaderContact();
  }

  /**
   * Handles an election timeout. In the paper, a follower or candidate now starts an election
   * (§5.2); here {@link PreVote} calls {@link #startElection} once the election can be won. A
   * leader times out only if {@link CheckQuorum} finds it cut off, and then steps down.
   */
  void onElectionTimeout() {
    if (role != Role.CANDIDATE) {
      becomeFollower();
    }
    electionTimer.reset();
  }

  // ------------------------------------------------------------------------------- Candidates

  /** Increments currentTerm, votes for itself, resets the timer, and requests votes (§5.2). */
  void startElection() {
    role = Role.CANDIDATE;
    leaderId = Optional.empty();
    setTermAndVote(currentTerm + 1, Optional.of(membership.self()));
    electionTimer.onElectionStarted();
    votesGranted.clear();
    countVote(context.self(), membership.self());
    requestMissingVotes();
  }

  /** Sends RequestVote to every server that has not granted its vote; RPCs are retried (§5.1). */
  void requestMissingVotes() {
    if (role == Role.CANDIDATE) {
      var request =
          new RequestVote(currentTerm, membership.self(), log.lastIndex(), log.lastTerm());
      context.peers().stream()
          .filter(peer -> !votesGranted.containsKey(peer))
          .forEach(peer -> context.send(peer, request));
    }
  }

  void onRequestVoteResult(String peer, RequestVoteResult result) {
    observeTerm(result.term());
    boolean isForThisElection =
        result.term() == currentTerm && result.candidateId().equals(membership.self());
    if (role == Role.CANDIDATE && isForThisElection && result.voteGranted()) {
      countVote(peer, result.voter());
    }
  }

  /** Becomes leader on receiving votes from a majority of the servers (§5.2). */
  private void countVote(String node, String voter) {
    votesGranted.put(node, voter);
    if (membership.isElectionQuorum(votesGranted.values())) {
      becomeLeader();
    }
  }

  // ------------------------------------------------------------------------------- Leaders

  private void becomeLeader() {
    role = Role.LEADER;
    leaderId = Optional.of(context.self());
    report("leader of term " + currentTerm, context.self()); // Election Safety (Figure 3)
    electionTimer.onElectionWon();
    for (String peer : context.peers()) {
      nextIndex.put(peer, log.lastIndex() + 1);
      matchIndex.put(peer, 0L);
    }
    List<Command> admissions = membership.onElected(votesGranted);
    // Entries of earlier terms are committed only together with one of this term (§5.4.2, §8).
    propose(List.of(new Command.NoOp()));
    propose(admissions);
  }

  /** Appends commands to the leader's log. Clients get their replies when these are applied. */
  void propose(List<? extends Command> commands) {
    if (!commands.isEmpty()) {
      append(commands.stream().map(command -> new Entry(currentTerm, command)).toList());
      commitUpTo(committableIndex(matchIndex));
    }
  }

  /**
   * Builds AppendEntries with the entries starting at the follower's nextIndex (§5.3).
   *
   * @param maxBytes limits the size of the entries; 0 builds an empty heartbeat (§5.2)
   */
  AppendEntries appendEntriesFor(String follower, long maxBytes) {
    return appendEntriesAfter(follower, nextIndex.get(follower) - 1, maxBytes);
  }

  /** Builds AppendEntries with the entries that follow an index, which may still be in transit. */
  AppendEntries appendEntriesAfter(String follower, long prevLogIndex, long maxBytes) {
    List<Entry> entries = log.entriesFrom(prevLogIndex + 1, maxBytes);
    return new AppendEntries(
        currentTerm,
        prevLogIndex,
        log.termAt(prevLogIndex),
        entries,
        commitIndex,
        earlyCommit(follower, prevLogIndex + entries.size()));
  }

  void onAppendEntriesResult(String follower, AppendEntriesResult result) {
    observeTerm(result.term());
    if (!isLeaderIn(result.term()) || result.matchIndex() > log.lastIndex()) {
      return; // the result belongs to an earlier term, or to an earlier incarnation of this node
    }
    if (membership.updateVoter(follower, result.voter())) {
      matchIndex.put(follower, 0L); // the follower has restarted without a disk
    }
    if (result.success()) {
      // If successful, update nextIndex and matchIndex (§5.3). Results may arrive out of order.
      matchIndex.merge(follower, result.matchIndex(), Math::max);
      nextIndex.merge(follower, result.matchIndex() + 1, Math::max);
      commitUpTo(committableIndex(matchIndex));
    } else {
      // If the logs are inconsistent, decrement nextIndex and retry (§5.3). Going back to the
      // reported match takes one round trip instead of one per entry.
      nextIndex.put(follower, result.matchIndex() + 1);
    }
  }

  /**
   * Returns the highest N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and
   * log[N].term == currentTerm; or commitIndex if there is none (§5.3, §5.4.2).
   */
  private long committableIndex(Map<String, Long> match) {
    long n = membership.indexOnQuorum(log.lastIndex(), match);
    return n > commitIndex && log.termAt(n) == currentTerm ? n : commitIndex;
  }

  /** Evaluates the commit rule as if the follower had already stored the log up to an index. */
  private Optional<EarlyCommit> earlyCommit(String follower, long storedIndex) {
    Map<String, Long> assumed = new HashMap<>(matchIndex);
    assumed.put(follower, storedIndex);
    long index = committableIndex(assumed);
    return membership
        .voterOf(follower)
        .filter(voter -> index > commitIndex)
        .map(voter -> new EarlyCommit(voter, index));
  }

  // ------------------------------------------------------------------------------- Queries

  long currentTerm() {
    return currentTerm;
  }

  long commitIndex() {
    return commitIndex;
  }

  long lastLogIndex() {
    return log.lastIndex();
  }

  Role role() {
    return role;
  }

  Optional<String> leaderId() {
    return leaderId;
  }

  boolean isLeader() {
    return role == Role.LEADER;
  }

  boolean isLeaderIn(long term) {
    return isLeader() && term == currentTerm;
  }

  /** Returns whether a leader was heard from within the minimum election timeout. */
  boolean hasLiveLeader() {
    return leaderId.isPresent() && electionTimer.isLeaderContactRecent();
  }

  /** Returns whether last log index ≥ nextIndex, so that the follower needs entries (§5.3). */
  boolean hasEntriesFor(String follower) {
    return log.lastIndex() >= nextIndex.get(follower);
  }
}
