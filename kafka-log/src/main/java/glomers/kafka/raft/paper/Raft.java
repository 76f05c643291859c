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
import glomers.kafka.raft.storage.Storage;
import glomers.kafka.topics.Command;
import glomers.kafka.topics.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The Raft algorithm, in the order and with the names of Figure 2 of the paper: the state, the two
 * RPCs, and the rules for servers.
 *
 * <p>This class decides what a node may do. Its callers decide when to start an election and when
 * to send AppendEntries, and safety does not depend on their timing. Numbered comments are the
 * figure's rules.
 */
public final class Raft {

  private final Context context;
  private final Storage storage;
  private final Voters voters;
  private final ElectionTimer electionTimer;
  private final Consumer<Leader> onElected;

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
      Storage storage,
      Voters voters,
      ElectionTimer electionTimer,
      Consumer<Leader> onElected) {
    this.context = context;
    this.log = log;
    this.storage = storage;
    this.voters = voters;
    this.electionTimer = electionTimer;
    this.onElected = onElected;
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
    return new AppendEntriesResult(currentTerm, success, match, voters.self(), Optional.empty());
  }

  // ------------------------------------------------------------------------------- RequestVote

  /** Implements the receiver of the RequestVote RPC. */
  public RequestVoteResult onRequestVote(RequestVote request) {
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
  public boolean isUpToDate(long lastLogIndex, long lastLogTerm) {
    // The term counts first, because a deposed leader can make its log as long as it likes.
    return new Position(lastLogTerm, lastLogIndex).compareTo(log.end()) >= 0;
  }

  private RequestVoteResult requestVoteResult(RequestVote request, boolean voteGranted) {
    return new RequestVoteResult(currentTerm, voteGranted, request.candidateId(), voters.self());
  }

  // ------------------------------------------------------------------------------- All servers

  /** Raises commitIndex, and applies entries in log order so that all nodes agree (§5.3). */
  public void commitUpTo(long index) {
    commitIndex = Math.max(commitIndex, index);
    while (commitIndex > log.lastApplied()) {
      log.applyNext();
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
          "%s and %s both lead in term %d".formatted(leader, known, currentTerm));
    }
    role = new Follower(Optional.of(leader));
    electionTimer.onLeaderContact();
  }

  /**
   * Forgets the leader after an election timeout, which allows this node to vote again (§5.2). A
   * leader whose own timer expires has lost its quorum, and steps down.
   */
  public void giveUpOnLeader() {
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
    setTermAndVote(currentTerm + 1, Optional.of(voters.self()));
    electionTimer.onElectionStarted();
    countVote(candidate, context.self(), voters.self());
    requestMissingVotes();
  }

  /** Asks every server that has not granted its vote, since a message may have been lost (§5.1). */
  public void requestMissingVotes() {
    if (role instanceof Candidate candidate) {
      var request = new RequestVote(currentTerm, voters.self(), log.lastIndex(), log.lastTerm());
      context.peers().stream()
          .filter(peer -> !candidate.votesGranted().containsKey(peer))
          .forEach(peer -> context.send(peer, request));
    }
  }

  public void onRequestVoteResult(String peer, RequestVoteResult result) {
    observeTerm(result.term());
    boolean isForThisElection =
        result.term() == currentTerm && result.candidateId().equals(voters.self());
    if (role instanceof Candidate candidate && isForThisElection && result.voteGranted()) {
      countVote(candidate, peer, result.voter());
    }
  }

  /** Wins with a quorum of votes. Quorums overlap, so no rival can win the same term (§5.2). */
  private void countVote(Candidate candidate, String node, String voter) {
    candidate.votesGranted().put(node, voter);
    if (voters.canElect(candidate.votesGranted().values())) {
      becomeLeader(candidate.votesGranted());
    }
  }

  // ------------------------------------------------------------------------------- Leaders

  private void becomeLeader(Map<String, String> votesGranted) {
    Map<String, Progress> progress = new HashMap<>();
    context.peers().forEach(peer -> progress.put(peer, new Progress(log.lastIndex() + 1, 0)));
    List<String> electors = List.copyOf(votesGranted.values());
    Leader leader = new Leader(progress, votesGranted, voters.countingFor(electors));
    role = leader;
    electionTimer.onElectionWon();
    // Entries of earlier terms are committed only together with one of this term (§5.4.2, §8).
    propose(List.of(new Command.NoOp()));
    onElected.accept(leader);
  }

  /** Appends commands to the leader's log. Clients get their replies when these are applied. */
  public void propose(List<? extends Command> commands) {
    if (role instanceof Leader leader && !commands.isEmpty()) {
      append(commands.stream().map(command -> new Entry(currentTerm, command)).toList());
      commitUpTo(committableIndex(matchIndexes(leader)));
    }
  }

  /**
   * Builds AppendEntries with the entries starting at the follower's nextIndex (§5.3).
   *
   * @param maxBytes limits the size of the entries; 0 builds an empty heartbeat (§5.2)
   */
  public AppendEntries appendEntriesFor(Progress follower, long maxBytes) {
    long prevLogIndex = follower.nextIndex() - 1;
    List<Entry> entries = log.entriesFrom(prevLogIndex + 1, maxBytes, Entry::wireBytes);
    return new AppendEntries(
        currentTerm,
        prevLogIndex,
        log.termAt(prevLogIndex),
        entries,
        commitIndex,
        Optional.empty());
  }

  public void onAppendEntriesResult(String follower, AppendEntriesResult result) {
    observeTerm(result.term());
    boolean isForThisLeader =
        result.term() == currentTerm && result.matchIndex() <= log.lastIndex();
    if (role instanceof Leader leader && isForThisLeader) {
      leader.onResult(follower, result);
      if (result.success()) { // the new copy may complete a majority (§5.3)
        commitUpTo(committableIndex(matchIndexes(leader)));
      }
    }
  }

  /**
   * Returns how far the log is committed, given how far each server has stored it (§5.3). Copies
   * commit only an entry of currentTerm: a rival with a newer last term could still win an election
   * and overwrite an older entry, however many nodes have it (§5.4.2, Figure 8).
   */
  public long committableIndex(Map<String, Long> matchIndexes) {
    List<Long> highestFirst = matchIndexes.values().stream().sorted().toList().reversed();
    int majority = context.members().size() / 2 + 1;
    long n = highestFirst.size() < majority ? 0 : highestFirst.get(majority - 1);
    return n > commitIndex && log.termAt(n) == currentTerm ? n : commitIndex;
  }

  /** Returns how far each server whose copies count has stored the log, including the leader. */
  public Map<String, Long> matchIndexes(Leader leader) {
    Map<String, Long> stored = new HashMap<>(Map.of(context.self(), log.lastIndex()));
    leader.progress().forEach((follower, progress) -> stored.put(follower, progress.matchIndex()));
    stored.keySet().removeIf(node -> !leader.countsCopiesOf(node));
    return stored;
  }

  // ------------------------------------------------------------------------------- Queries

  public long currentTerm() {
    return currentTerm;
  }

  public long commitIndex() {
    return commitIndex;
  }

  public Role role() {
    return role;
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

  /** Returns whether a leader was heard from within the minimum election timeout. */
  public boolean hasLiveLeader() {
    return leaderId().isPresent() && electionTimer.isLeaderContactRecent();
  }

  /** Returns whether the log has entries that a follower is not known to have (§5.3). */
  public boolean hasEntriesFor(Progress follower) {
    return log.lastIndex() >= follower.nextIndex();
  }
}
