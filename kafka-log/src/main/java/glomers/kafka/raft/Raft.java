package glomers.kafka.raft;

import glomers.core.log.Position;
import glomers.core.log.ReplicatedLog;
import glomers.core.node.Context;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.RequestVote;
import glomers.kafka.raft.RaftMessage.RequestVoteResult;
import glomers.kafka.topics.Command;
import glomers.kafka.topics.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Raft algorithm, in the order and with the names of Figure 2 of the paper: the state, the two
 * RPCs, and the rules for servers.
 *
 * <p>This class decides what a node may do, and depends on no optimization. Other classes decide
 * when: {@link ElectionTimer} and {@link PreVote} start elections, and {@link Batching} schedules
 * AppendEntries. Read {@link Quorum} as "a majority". Numbered comments are the figure's rules.
 */
final class Raft {

  private final Context context;
  private final String serverId;
  private final Storage storage;
  private final Quorum quorum;
  private final ElectionTimer electionTimer;

  // ------------------------------------------------------------------------------- State

  // Persistent state on all servers. Every change goes to storage, and the runtime holds back all
  // later messages until the change is durable.
  private long currentTerm;
  private Optional<String> votedFor;
  private final ReplicatedLog<Entry> log;

  // Volatile state on all servers. Both indexes start at the last checkpoint, or at 0.
  private long commitIndex;
  private long lastApplied;
  private Role role = Role.FOLLOWER;
  private Optional<String> leaderId = Optional.empty();

  // Volatile state on candidates: the server ID of each node that has granted its vote.
  private final Map<String, String> votesGranted = new HashMap<>();

  // Volatile state on leaders, reinitialized after an election.
  private final Map<String, Long> nextIndex = new HashMap<>();
  private final Map<String, Long> matchIndex = new HashMap<>();

  Raft(
      Context context,
      String serverId,
      ReplicatedLog<Entry> log,
      Storage storage,
      Quorum quorum,
      ElectionTimer electionTimer) {
    this.context = context;
    this.serverId = serverId;
    this.log = log;
    this.storage = storage;
    this.quorum = quorum;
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

    // 1. A lower term means that the sender has been deposed, and must not change this log. The
    // rejection carries currentTerm, which makes the sender step down (§5.1).
    if (request.term() < currentTerm) {
      return appendEntriesResult(false, commitIndex);
    }
    follow(leader);

    // 2. The consistency check (§5.3). Agreeing on the preceding entry implies agreeing on all
    // earlier ones, so new entries only ever extend a copy of the leader's log.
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
    return appendEntriesResult(true, Math.max(lastNewIndex, commitIndex));
  }

  /** Even a rejection reports a match: every leader has all committed entries (§5.4). */
  private AppendEntriesResult appendEntriesResult(boolean success, long match) {
    return new AppendEntriesResult(currentTerm, success, match, serverId, Optional.empty());
  }

  // ------------------------------------------------------------------------------- RequestVote

  /** Implements the receiver of the RequestVote RPC. */
  RequestVoteResult onRequestVote(RequestVote request) {
    // While the leader is alive, an election could only disrupt it, so even the candidate's higher
    // term is ignored (§6).
    if (hasLiveLeader()) {
      return requestVoteResult(request, false);
    }
    observeTerm(request.term());

    // 1. An earlier term's election is over, and this node has forgotten how it voted (§5.1).
    if (request.term() < currentTerm) {
      return requestVoteResult(request, false);
    }

    // 2. One vote per term allows at most one leader per term (§5.2). Comparing the logs ensures
    // that the winner has every committed entry, because one of its electors has it (§5.4).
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
    // The term counts first, because a deposed leader can make its log as long as it likes.
    return new Position(lastLogTerm, lastLogIndex).compareTo(log.end()) >= 0;
  }

  private RequestVoteResult requestVoteResult(RequestVote request, boolean voteGranted) {
    return new RequestVoteResult(currentTerm, voteGranted, request.candidateId(), serverId);
  }

  // ------------------------------------------------------------------------------- All servers

  /** Raises commitIndex, and applies entries in log order so that all nodes agree (§5.3). */
  void commitUpTo(long index) {
    commitIndex = Math.max(commitIndex, index);
    while (commitIndex > lastApplied) {
      lastApplied++;
      long term = log.termAt(lastApplied);
      if (term != log.termAt(log.lastApplied())) {
        // State Machine Safety (Figure 3). By Log Matching, the first entries of terms suffice.
        report("term of applied entry " + lastApplied, term);
      }
      log.applyNext();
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

  /** Moves to a newer term as a follower: a role or vote is valid only in its own term (§5.1). */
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

  /** Accepts the current term's leader. A candidate in this term has lost, and gives up (§5.2). */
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
   * Forgets the leader after an election timeout, which allows this node to vote again. The paper
   * starts an election at this point (§5.2); here {@link PreVote} does so once it can be won. A
   * leader steps down here when {@link CheckQuorum} finds no quorum.
   */
  void giveUpOnLeader() {
    if (role != Role.CANDIDATE) {
      becomeFollower();
    }
    electionTimer.reset();
  }

  // ------------------------------------------------------------------------------- Candidates

  /** Campaigns in a new term, because the votes of the current one may be spent already (§5.2). */
  void startElection() {
    role = Role.CANDIDATE;
    leaderId = Optional.empty();
    setTermAndVote(currentTerm + 1, Optional.of(serverId));
    electionTimer.onElectionStarted();
    votesGranted.clear();
    countVote(context.self(), serverId);
    requestMissingVotes();
  }

  /** Asks every server that has not granted its vote, since a message may have been lost (§5.1). */
  void requestMissingVotes() {
    if (role == Role.CANDIDATE) {
      var request = new RequestVote(currentTerm, serverId, log.lastIndex(), log.lastTerm());
      context.peers().stream()
          .filter(peer -> !votesGranted.containsKey(peer))
          .forEach(peer -> context.send(peer, request));
    }
  }

  void onRequestVoteResult(String peer, RequestVoteResult result) {
    observeTerm(result.term());
    boolean isForThisElection =
        result.term() == currentTerm && result.candidateId().equals(serverId);
    if (role == Role.CANDIDATE && isForThisElection && result.voteGranted()) {
      countVote(peer, result.voter());
    }
  }

  /** Wins with a quorum of votes. Quorums overlap, so no rival can win the same term (§5.2). */
  private void countVote(String node, String voter) {
    votesGranted.put(node, voter);
    if (quorum.elects(votesGranted.values())) {
      becomeLeader();
    }
  }

  // ------------------------------------------------------------------------------- Leaders

  private void becomeLeader() {
    role = Role.LEADER;
    leaderId = Optional.of(context.self());
    report("leader of term " + currentTerm, context.self()); // Election Safety (Figure 3)
    electionTimer.onElectionWon();
    // nextIndex is a guess that rejections correct. matchIndex decides commits, so it starts at 0.
    for (String peer : context.peers()) {
      nextIndex.put(peer, log.lastIndex() + 1);
      matchIndex.put(peer, 0L);
    }
    // Entries of earlier terms are committed only together with one of this term (§5.4.2, §8).
    propose(List.of(new Command.NoOp()));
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
    long prevLogIndex = nextIndex.get(follower) - 1;
    List<Entry> entries = log.entriesFrom(prevLogIndex + 1, maxBytes, Entry::wireBytes);
    return new AppendEntries(
        currentTerm,
        prevLogIndex,
        log.termAt(prevLogIndex),
        entries,
        commitIndex,
        Optional.empty());
  }

  void onAppendEntriesResult(String follower, AppendEntriesResult result) {
    observeTerm(result.term());
    if (!isForThisLeader(result)) {
      return;
    }
    if (result.success()) {
      // The new copy may complete a quorum (§5.3). A delayed result must not undo progress.
      matchIndex.merge(follower, result.matchIndex(), Math::max);
      nextIndex.merge(follower, result.matchIndex() + 1, Math::max);
      commitUpTo(committableIndex(matchIndex));
    } else {
      // The logs diverge before nextIndex (§5.3). The paper backs up one entry per round trip;
      // resuming after the reported match takes a single one.
      nextIndex.put(follower, result.matchIndex() + 1);
    }
  }

  /**
   * Returns how far the log is committed, given how far each follower has stored it (§5.3). Copies
   * commit only an entry of currentTerm: a rival with a newer last term could still win an election
   * and overwrite an older entry, however many nodes have it (§5.4.2, Figure 8).
   */
  private long committableIndex(Map<String, Long> match) {
    Map<String, Long> stored = new HashMap<>(match);
    stored.put(context.self(), log.lastIndex());
    long n = quorum.highestStoredIndex(stored);
    return n > commitIndex && log.termAt(n) == currentTerm ? n : commitIndex;
  }

  // ------------------------------------------------------------------------------- Extensions

  /** Evaluates the commit rule as if a follower had already stored the log up to an index. */
  long commitIndexIf(String follower, long storedIndex) {
    Map<String, Long> assumed = new HashMap<>(matchIndex);
    assumed.put(follower, storedIndex);
    return committableIndex(assumed);
  }

  /** Stops counting the copies of a follower that has lost its log. */
  void resetMatchIndex(String follower) {
    matchIndex.put(follower, 0L);
  }

  /** Returns whether a result can be the reply to a request that this leader sent in its term. */
  boolean isForThisLeader(AppendEntriesResult result) {
    return isLeaderIn(result.term()) && result.matchIndex() <= log.lastIndex();
  }

  String serverId() {
    return serverId;
  }

  Map<String, String> votesGranted() {
    return votesGranted;
  }

  long currentTerm() {
    return currentTerm;
  }

  long commitIndex() {
    return commitIndex;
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

  /** Returns whether the log has entries that a follower is not known to have (§5.3). */
  boolean hasEntriesFor(String follower) {
    return log.lastIndex() >= nextIndex.get(follower);
  }
}
