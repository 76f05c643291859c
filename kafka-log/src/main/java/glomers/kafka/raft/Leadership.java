package glomers.kafka.raft;

import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.EarlyCommit;
import glomers.kafka.raft.RaftMessage.ExpectDelay;
import glomers.kafka.raft.paper.ElectionTimer;
import glomers.kafka.raft.paper.Leader;
import glomers.kafka.raft.paper.Progress;
import glomers.kafka.raft.paper.Raft;
import glomers.kafka.raft.paper.Voters;
import glomers.kafka.topics.Command.AdmitVoter;
import glomers.kafka.topics.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Drives {@link Raft} during one term as the leader: sends AppendEntries, checks that a quorum
 * still replies, and admits new voters. Each election that this node wins creates a new instance.
 */
final class Leadership {

  private final Context context;
  private final RaftOptions options;
  private final Raft raft;
  private final Leader leader;
  private final Voters voters;
  private final ElectionTimer electionTimer;

  private final Map<String, FlowControl> flows = new LinkedHashMap<>();
  private final Set<String> proposedVoters = new HashSet<>();

  /** The voters that have replied since the last successful {@link #checkQuorum}. */
  private final Set<String> responders = new HashSet<>();

  Leadership(
      Context context,
      RaftOptions options,
      Raft raft,
      Leader leader,
      Voters voters,
      ElectionTimer electionTimer) {
    this.context = context;
    this.options = options;
    this.raft = raft;
    this.leader = leader;
    this.voters = voters;
    this.electionTimer = electionTimer;
    for (String follower : context.peers()) {
      flows.put(follower, new FlowControl(context, options, this::sendBatches));
    }
    admit(leader.electors());
  }

  /**
   * Returns whether the node still leads in this term. A timer may fire after it has stepped down.
   */
  boolean isCurrent() {
    return raft.role() == leader;
  }

  /** Sends new entries, or a new commit index, to every follower that is ready for a batch. */
  void sendBatches() {
    flows.forEach((follower, flow) -> {
      boolean hasNewEntries = raft.hasEntriesFor(leader.progress().get(follower));
      if (isCurrent() && flow.isBatchDue(hasNewEntries, raft.commitIndex())) {
        send(follower, flow);
      }
    });
  }

  /** Sends AppendEntries to every follower that has not just been sent one (§5.2). */
  void sendHeartbeats() {
    sendBatches();
    flows.forEach((follower, flow) -> {
      if (flow.isHeartbeatDue()) {
        send(follower, flow);
      }
    });
  }

  /**
   * Sends the entries from nextIndex on. Only a result advances it, so this also repairs a loss.
   */
  private void send(String follower, FlowControl flow) {
    Progress progress = leader.progress().get(follower);
    long maxBytes = flow.maySendEntries() ? options.maxMessageBytes() : 0;
    AppendEntries request = withEarlyCommit(raft.appendEntriesFor(progress, maxBytes), progress);
    if (maxBytes > 0) {
      long bytes = request.entries().stream().mapToLong(Entry::wireBytes).sum();
      Duration transferTime = WireSize.travelTime(bytes);
      announceIfSlow(transferTime);
      flow.onEntriesSent(request.lastIndex(), transferTime);
    }
    flow.onRequestSent(request);
    context.send(follower, request);
  }

  /** Prevents an election: all messages leave through one pipe, so every heartbeat will be late. */
  private void announceIfSlow(Duration transferTime) {
    if (transferTime.compareTo(options.electionTimeout().dividedBy(2)) > 0) {
      electionTimer.allowDelay(transferTime);
      var notice = new ExpectDelay(raft.currentTerm(), transferTime.toMillis());
      context.peers().forEach(peer -> context.send(peer, notice));
    }
  }

  /** Applies the commit rule as if the follower had already stored the request's entries. */
  private AppendEntries withEarlyCommit(AppendEntries request, Progress follower) {
    if (follower.voter().isEmpty()) {
      return request;
    }
    String voter = follower.voter().get();
    Map<String, Long> assumed = leader.matchIndexByVoter();
    assumed.put(voter, request.lastIndex());
    long index = raft.committableIndex(leader, assumed);
    return index > raft.commitIndex() ? request.with(new EarlyCommit(voter, index)) : request;
  }

  void onResult(String follower, AppendEntriesResult result) {
    responders.add(result.voter());
    flows.get(follower).onResult(result);
    admit(List.of(result.voter()));
  }

  /**
   * Restarts the election timer if a quorum has replied (dissertation, §6.2). A leader that can
   * send but not receive thus times out and steps down, instead of preventing elections forever.
   */
  void checkQuorum() {
    long followers =
        responders.stream().filter(each -> voters.countsForLeader(each, leader.electors())).count();
    if (2 * (followers + 1) > context.members().size()) {
      responders.clear();
      electionTimer.onLeaderContact();
    }
  }

  /** Appends an entry for each voter that needs admission, at most once per term. */
  private void admit(Collection<String> applicants) {
    List<AdmitVoter> admissions = new ArrayList<>();
    for (String voter : applicants) {
      if (voters.needsAdmission(voter) && proposedVoters.add(voter)) {
        admissions.add(new AdmitVoter(voter));
      }
    }
    raft.propose(admissions);
  }
}
