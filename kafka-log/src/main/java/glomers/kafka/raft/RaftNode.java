package glomers.kafka.raft;

import glomers.core.log.LogView;
import glomers.core.log.RaftView;
import glomers.core.log.ReplicatedLog;
import glomers.core.message.KafkaVerbs;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.Message;
import glomers.core.node.Context;
import glomers.core.node.MemoryLimit;
import glomers.core.node.Node;
import glomers.core.node.Options;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.ExpectDelay;
import glomers.kafka.raft.RaftMessage.Forward;
import glomers.kafka.raft.RaftMessage.PreVoteRequest;
import glomers.kafka.raft.RaftMessage.PreVoteResult;
import glomers.kafka.raft.RaftMessage.RequestVote;
import glomers.kafka.raft.RaftMessage.RequestVoteResult;
import glomers.kafka.segments.SegmentedLog;
import glomers.kafka.topics.Clients;
import glomers.kafka.topics.Entry;
import glomers.kafka.topics.Topics;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Challenge 5 beyond the course: a log replicated with Raft. This class routes messages and timers
 * to the parts:
 *
 * <ul>
 *   <li>{@link Raft}, {@link Majority}: the algorithm, Figure 2 of the paper
 *   <li>{@link ElectionTimer}, {@link PreVote}, {@link CheckQuorum}: when elections happen
 *   <li>{@link Batching}, {@link LargeBatches}, {@link EarlyCommitting}: when and what the leader
 *       sends
 *   <li>{@link Forwarding}, {@link PollQueue}: how clients' writes and polls are served
 *   <li>{@link Storage}, {@link Checkpoints}: what survives a crash with a disk
 *   <li>{@link VoterAdmission}, {@link DisklessRecovery}, {@link Founding}: only for nodes without
 *       a disk
 * </ul>
 *
 * <p>Tolerates: network faults, one-way partitions, pauses, clock faults, retries at any node,
 * crashes of a minority. With a disk, all nodes may crash.
 *
 * <p>Safety: an acknowledged message stays at its offset on every node, and a retry of a recent
 * request is not stored again.
 *
 * <p>Liveness: writes succeed whenever a majority is connected. Without disks, this must be a
 * majority of admitted voters, and founding the log requires all nodes.
 */
public final class RaftNode implements Node<Request, RaftMessage>, LogView, RaftView {

  private final Context context;
  private final RaftOptions options;
  private final SegmentedLog segments;
  private final Topics topics;
  private final Clients clients;
  private final PollQueue polls;
  private final VoterAdmission admission;
  private final Storage storage;
  private final ElectionTimer electionTimer;
  private final Raft raft;
  private final PreVote preVote;
  private final CheckQuorum checkQuorum;
  private final EarlyCommitting earlyCommitting;
  private final LargeBatches largeBatches;
  private final Batching batching;
  private final Forwarding forwarding;
  private final DisklessRecovery recovery;
  private final Founding founding;

  /** Creates a node, and recovers its state from the journal if it has one. */
  public RaftNode(Context context, Options commandLine) {
    this.context = context;
    options = RaftOptions.parse(commandLine);
    int segmentEntries = commandLine.count("--segment-entries", 1_024, 1);
    segments = new SegmentedLog(context, segmentEntries, Topics.maxPollRecords(commandLine));
    topics = new Topics(segments);
    clients = new Clients(context, topics);
    polls = new PollQueue(context, clients::receive);

    ReplicatedLog<Entry> log = topics.log();
    boolean hasDisk = commandLine.hasDisk();
    admission = new VoterAdmission(context, hasDisk, log);
    Checkpoints checkpoints = new Checkpoints(topics, segments, admission);
    storage = new Storage(context, hasDisk, log, checkpoints, new Migration(context, segments));

    electionTimer = new ElectionTimer(context, options.electionTimeout());
    raft = new Raft(context, admission.self(), log, storage, admission, electionTimer);
    preVote = new PreVote(context, raft, log, admission);
    checkQuorum = new CheckQuorum(admission, electionTimer);
    earlyCommitting = new EarlyCommitting(raft, admission);
    largeBatches = new LargeBatches(context, raft, electionTimer, options.electionTimeout());
    batching = new Batching(context, raft, earlyCommitting, largeBatches, options);
    forwarding = new Forwarding(context, raft, topics, clients, options, batching);
    recovery = new DisklessRecovery(raft, admission);
    founding = new Founding(context, raft, preVote, electionTimer);
    tick();
  }

  @Override
  public void onRequest(Message<Request> request) {
    if (request.body() instanceof KafkaVerbs.Poll) {
      polls.submit(request);
    } else {
      clients.receive(request).ifPresent(forwarding::submit);
    }
  }

  @Override
  public void onPeerMessage(Message<RaftMessage> message) {
    String peer = message.src();
    switch (message.body()) {
      case AppendEntries request -> onAppendEntries(peer, request);
      case AppendEntriesResult result -> onAppendEntriesResult(peer, result);
      case RequestVote request -> context.send(peer, raft.onRequestVote(request));
      case RequestVoteResult result -> onRequestVoteResult(peer, result);
      case PreVoteRequest request -> context.send(peer, preVote.onRequest(request));
      case PreVoteResult result -> preVote.onResult(peer, result);
      case Forward forward -> forwarding.onProposals(forward.proposals());
      case ExpectDelay notice -> largeBatches.onExpectDelay(notice);
    }
    afterEvent();
  }

  private void onAppendEntries(String leader, AppendEntries request) {
    AppendEntriesResult result = raft.onAppendEntries(leader, request);
    if (result.success()) {
      earlyCommitting.onAccepted(request);
    }
    boolean isCurrentLeader = request.term() == raft.currentTerm();
    context.send(leader, isCurrentLeader ? result.carrying(forwarding.takeProposals()) : result);
  }

  private void onAppendEntriesResult(String follower, AppendEntriesResult result) {
    recovery.checkForRestart(follower, result);
    raft.onAppendEntriesResult(follower, result);
    if (raft.isLeaderIn(result.term())) {
      checkQuorum.onReply(result.voter());
      batching.onResult(follower, result);
      recovery.admit(result.voter());
      result.forward().ifPresent(forwarding::onProposals);
    }
  }

  private void onRequestVoteResult(String peer, RequestVoteResult result) {
    raft.onRequestVoteResult(peer, result);
    if (admission.isBlank()) {
      founding.onRequestVoteResult(result);
    }
  }

  /** Runs once per heartbeat interval. */
  private void tick() {
    context.after(options.heartbeat(), this::tick);
    if (raft.isLeader()) {
      checkQuorum.check();
    }
    boolean isNewCampaign = admission.isBlank() ? founding.campaignIfIdle() : campaignIfTimedOut();
    if (!isNewCampaign) {
      raft.requestMissingVotes();
      preVote.requestMissingVotes();
    }
    batching.sendHeartbeats();
    forwarding.retryOverdue();
    afterEvent();
  }

  /** Starts a pre-vote if the election timer has expired, and returns whether it did. */
  private boolean campaignIfTimedOut() {
    if (!electionTimer.hasExpired()) {
      return false;
    }
    raft.giveUpOnLeader();
    preVote.start();
    return true;
  }

  /** Acts on whatever the last message or timer has changed. */
  private void afterEvent() {
    recovery.admitElectors();
    forwarding.proposeQueued();
    batching.sendBatches();
    storage.compactIfNeeded();
  }

  /** Creates the meter for this node's memory limit. */
  public MemoryLimit.Meter<Request> meter() {
    return new RaftMeter(topics, clients, segments);
  }

  @Override
  public Optional<String> waitsFor() {
    return admission.counts(admission.self())
        ? Optional.empty()
        : Optional.of("its admission as a voter");
  }

  @Override
  public List<StoredMessage> uncommittedMessages() {
    return topics.unappliedMessages();
  }

  @Override
  public Map<String, String> status() {
    return raft.leaderId().map(leader -> Map.of("leader", leader)).orElse(Map.of());
  }

  @Override
  public State raftState() {
    return RaftDisplay.of(raft, topics.log(), electionTimer);
  }
}
