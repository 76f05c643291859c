package glomers.kafka.raft;

import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.ExpectDelay;
import glomers.kafka.topics.Entry;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps batches of megabytes from disturbing the cluster. Such a batch takes longer to transfer
 * than a heartbeat interval, so it must not be resent with every heartbeat, and the heartbeats that
 * queue up behind it must not cause an election. Small batches are not affected.
 */
final class LargeBatches {

  /** A large batch that a follower has not acknowledged yet. */
  private static final class Transfer {
    private long overdueAtNanos;
    private boolean hasFollowerReplied;
  }

  private final Context context;
  private final Raft raft;
  private final ElectionTimer electionTimer;
  private final Duration electionTimeout;
  private final Map<String, Transfer> transfers = new HashMap<>();

  LargeBatches(Context context, Raft raft, ElectionTimer electionTimer, Duration electionTimeout) {
    this.context = context;
    this.raft = raft;
    this.electionTimer = electionTimer;
    this.electionTimeout = electionTimeout;
  }

  /** A large batch is resent only when it is overdue and the follower is known to be up. */
  boolean isInTransitTo(String follower) {
    Transfer transfer = transfers.get(follower);
    return transfer != null
        && !(transfer.hasFollowerReplied && context.nanoTime() >= transfer.overdueAtNanos);
  }

  void beforeSending(String follower, AppendEntries batch) {
    Duration transferTime =
        WireSize.travelTime(batch.entries().stream().mapToLong(Entry::wireBytes).sum());
    forget(follower);
    if (!transferTime.isZero()) {
      Transfer transfer = new Transfer();
      transfer.overdueAtNanos = context.nanoTime() + 2 * transferTime.toNanos();
      transfers.put(follower, transfer);
    }
    // All messages leave through one pipe, so the heartbeats to every follower will be late.
    if (transferTime.compareTo(electionTimeout.dividedBy(2)) > 0) {
      electionTimer.allowDelay(transferTime);
      var notice = new ExpectDelay(raft.currentTerm(), transferTime.toMillis());
      context.peers().forEach(peer -> context.send(peer, notice));
    }
  }

  void onReply(String follower) {
    if (transfers.containsKey(follower)) {
      transfers.get(follower).hasFollowerReplied = true;
    }
  }

  /** Ends the transfer to a follower, because it was acknowledged or belongs to an earlier term. */
  void forget(String follower) {
    transfers.remove(follower);
  }

  void onExpectDelay(ExpectDelay notice) {
    if (notice.term() == raft.currentTerm()) {
      electionTimer.allowDelay(Duration.ofMillis(notice.delayMillis()));
    }
  }
}
