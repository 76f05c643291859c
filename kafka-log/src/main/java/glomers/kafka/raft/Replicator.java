package glomers.kafka.raft;

import glomers.core.node.Context;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.paper.ElectionTimer;
import glomers.kafka.raft.paper.Leader;
import glomers.kafka.raft.paper.Progress;
import glomers.kafka.raft.paper.Raft;
import glomers.kafka.raft.paper.Voters;
import glomers.kafka.topics.Command.AdmitVoter;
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
final class Replicator {

  private final Context context;
  private final Raft raft;
  private final Leader leader;
  private final Voters voters;
  private final ElectionTimer electionTimer;

  private final Map<String, FlowControl> flows = new LinkedHashMap<>();
  private final Set<String> proposedVoters = new HashSet<>();

  /** The voters that have replied since the last successful {@link #checkQuorum}. */
  private final Set<String> responders = new HashSet<>();

  Replicator(
      Context context,
      RaftOptions options,
      Raft raft,
      Leader leader,
      Voters voters,
      ElectionTimer electionTimer) {
    this.context = context;
    this.raft = raft;
    this.leader = leader;
    this.voters = voters;
    this.electionTimer = electionTimer;
    for (String follower : context.peers()) {
      flows.put(follower, new FlowControl(context, options, electionTimer, this::sendBatches));
    }
    admit(leader.voterIds().values());
  }

  /** Returns whether the node still leads in this term. A timer may outlive the term. */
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

  /** Sends the entries from nextIndex on. Only a result advances it, so a loss is repaired too. */
  private void send(String follower, FlowControl flow) {
    Progress progress = leader.progress().get(follower);
    long maxBytes = flow.maxBatchBytes();
    AppendEntries request = raft.appendEntriesFor(progress, maxBytes);
    request = EarlyCommitting.offer(raft, leader, follower, request);
    flow.beforeSending(request, maxBytes);
    context.send(follower, request);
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
    long followers = responders.stream().filter(leader.counts()).count();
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
