package glomers.kafka.raft;

import glomers.kafka.raft.paper.ElectionTimer;
import glomers.kafka.raft.paper.Membership;
import glomers.kafka.raft.paper.Raft;
import java.util.HashSet;
import java.util.Set;

/**
 * Restarts the leader's own election timer for as long as a quorum replies (dissertation, §6.2).
 * When that timer expires, the leader steps down. Otherwise a leader that can send but not receive
 * would commit nothing, and its heartbeats would prevent elections forever.
 *
 * <p>Late votes count as replies. On a slow network, they are all that a new leader receives until
 * its first heartbeat has made the round trip.
 */
public final class QuorumCheck {

  private final Raft raft;
  private final Membership membership;
  private final ElectionTimer timer;

  /** The servers that have replied to this leader since its timer was restarted. */
  private final Set<String> responders = new HashSet<>();

  public QuorumCheck(Raft raft, Membership membership, ElectionTimer timer) {
    this.raft = raft;
    this.membership = membership;
    this.timer = timer;
  }

  void onReply(long term, String serverId) {
    if (raft.isLeader() && term == raft.currentTerm()) {
      responders.add(serverId);
    }
  }

  void tick() {
    responders.add(membership.self());
    if (!raft.isLeader()) {
      responders.clear();
    } else if (membership.isQuorum(responders)) {
      responders.clear();
      timer.reset();
    }
  }
}
