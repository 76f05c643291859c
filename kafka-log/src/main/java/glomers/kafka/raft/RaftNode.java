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
import glomers.kafka.limits.RaftMeter;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.ExpectDelay;
import glomers.kafka.raft.RaftMessage.Forward;
import glomers.kafka.raft.RaftMessage.PreVoteRequest;
import glomers.kafka.raft.RaftMessage.PreVoteResult;
import glomers.kafka.raft.RaftMessage.RequestVote;
import glomers.kafka.raft.RaftMessage.RequestVoteResult;
import glomers.kafka.raft.diskless.Founding;
import glomers.kafka.raft.diskless.VoterAdmission;
import glomers.kafka.raft.paper.ElectionTimer;
import glomers.kafka.raft.paper.Leader;
import glomers.kafka.raft.paper.Raft;
import glomers.kafka.raft.storage.Storage;
import glomers.kafka.segments.SegmentedLog;
import glomers.kafka.topics.Clients;
import glomers.kafka.topics.Entry;
import glomers.kafka.topics.PollQueue;
import glomers.kafka.topics.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Challenge 5 beyond the course: a log replicated with Raft. This class routes messages and timers
 * to the parts:
 *
 * <ul>
 *   <li>the package {@code paper}: the algorithm, Figure 2 of the paper. Start with {@link Raft}
 *   <li>{@link PreVote}, {@link Replicator}: when to campaign, and when to send entries
 *   <li>{@link Forwarding}: how clients' writes reach the leader
 *   <li>the packages {@code storage} and {@code diskless}: restarts with and without a disk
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
  private final Forwarding forwarding;
  private final Founding founding;
  private final RaftObserver observer;

  private Optional<Replicator> latestReplicator = Optional.empty();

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
    storage = new Storage(context, hasDisk, topics, segments, admission);

    electionTimer = new ElectionTimer(context, options.electionTimeout());
    raft = new Raft(context, log, storage, admission, electionTimer, this::onElected);
    preVote = new PreVote(context, raft, log, admission);
    forwarding = new Forwarding(context, raft, topics, clients, options, this::sendBatches);
    founding = new Founding(context, raft, preVote, electionTimer);
    observer = new RaftObserver(context, raft, log);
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
      case ExpectDelay notice -> onExpectDelay(notice);
    }
    afterEvent();
  }

  private void onAppendEntries(String leader, AppendEntries request) {
    AppendEntriesResult result = raft.onAppendEntries(leader, request);
    EarlyCommitting.accept(raft, request, result);
    boolean isCurrentLeader = request.term() == raft.currentTerm();
    context.send(leader, isCurrentLeader ? result.carrying(forwarding.takeProposals()) : result);
  }

  private void onAppendEntriesResult(String follower, AppendEntriesResult result) {
    raft.onAppendEntriesResult(follower, result);
    if (result.term() == raft.currentTerm()) {
      ifLeading(replicator -> replicator.onResult(follower, result));
      result.forward().ifPresent(forwarding::onProposals);
    }
  }

  private void onRequestVoteResult(String peer, RequestVoteResult result) {
    raft.onRequestVoteResult(peer, result);
    if (admission.isBlank()) {
      founding.onRequestVoteResult(result);
    }
  }

  private void onExpectDelay(ExpectDelay notice) {
    if (notice.term() == raft.currentTerm()) {
      electionTimer.allowDelay(Duration.ofMillis(notice.delayMillis()));
    }
  }

  private void onElected(Leader leader) {
    observer.onElected();
    latestReplicator =
        Optional.of(new Replicator(context, options, raft, leader, admission, electionTimer));
  }

  private void ifLeading(Consumer<Replicator> action) {
    latestReplicator.filter(Replicator::isCurrent).ifPresent(action);
  }

  private void sendBatches() {
    ifLeading(Replicator::sendBatches);
  }

  /** Checks the timeouts, and resends whatever may have been lost, once per heartbeat interval. */
  private void tick() {
    context.after(options.heartbeat(), this::tick);
    ifLeading(Replicator::checkQuorum);
    boolean isNewCampaign = admission.isBlank() ? founding.campaignIfIdle() : campaignIfTimedOut();
    if (!isNewCampaign) {
      raft.requestMissingVotes();
      preVote.requestMissingVotes();
    }
    ifLeading(Replicator::sendHeartbeats);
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
    forwarding.proposeQueued();
    sendBatches();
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
    return observer.state(electionTimer);
  }
}
