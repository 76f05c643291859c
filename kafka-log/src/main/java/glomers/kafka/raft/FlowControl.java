package glomers.kafka.raft;

import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.EarlyCommit;
import glomers.kafka.raft.RaftMessage.ExpectDelay;
import glomers.kafka.raft.paper.ElectionTimer;
import glomers.kafka.topics.Entry;
import java.time.Duration;

/**
 * Decides when the leader may send a batch of entries to one follower (dissertation, §10.2.2).
 *
 * <p>After a batch, the leader waits for the result and then lingers for a few milliseconds.
 * Everything that arrives in the meantime goes into the next batch. Heartbeats never wait for a
 * result. They resend the unacknowledged entries, unless a large batch is still in transit.
 */
final class FlowControl {

  private enum Phase {
    READY,
    AWAITING_RESULT,
    LINGERING
  }

  private final Context context;
  private final RaftOptions options;
  private final ElectionTimer electionTimer;
  private final Runnable onReady;

  private Phase phase = Phase.READY;
  private long sentIndex;
  private long sentCommitIndex;
  private long sentNanos;

  // A large batch, of 4 KiB or more, is resent only once it is overdue and the follower is up.
  private long resendAtNanos = Long.MIN_VALUE;
  private boolean isSilentSinceLargeBatch;

  FlowControl(Context context, RaftOptions options, ElectionTimer electionTimer, Runnable onReady) {
    this.context = context;
    this.options = options;
    this.electionTimer = electionTimer;
    this.onReady = onReady;
  }

  boolean isBatchDue(boolean hasNewEntries, long commitIndex) {
    boolean isBehind = hasNewEntries || commitIndex > sentCommitIndex;
    return isBehind && phase == Phase.READY && maxBatchBytes() > 0;
  }

  boolean isHeartbeatDue() {
    return context.nanoTime() - sentNanos >= options.heartbeat().toNanos() / 2;
  }

  /** Returns the size limit for the next request, which is 0 while a large batch is in transit. */
  long maxBatchBytes() {
    boolean isInTransit = isSilentSinceLargeBatch || context.nanoTime() < resendAtNanos;
    return isInTransit ? 0 : options.maxMessageBytes();
  }

  void beforeSending(AppendEntries request, long maxBatchBytes) {
    if (maxBatchBytes > 0) {
      sentIndex = request.lastIndex();
      allowForTransferTime(request);
    }
    sentNanos = context.nanoTime();
    sentCommitIndex = request.earlyCommit().map(EarlyCommit::index).orElse(request.leaderCommit());
    if (phase == Phase.READY) {
      phase = Phase.AWAITING_RESULT;
    }
  }

  private void allowForTransferTime(AppendEntries batch) {
    Duration time = WireSize.travelTime(batch.entries().stream().mapToLong(Entry::wireBytes).sum());
    resendAtNanos = context.nanoTime() + 2 * time.toNanos();
    isSilentSinceLargeBatch = !time.isZero();
    // All messages leave through one pipe, so late heartbeats could cause an election.
    if (time.compareTo(options.electionTimeout().dividedBy(2)) > 0) {
      electionTimer.allowDelay(time);
      var notice = new ExpectDelay(batch.term(), time.toMillis());
      context.peers().forEach(peer -> context.send(peer, notice));
    }
  }

  /** Schedules the next batch once the follower has acknowledged or rejected the last one. */
  void onResult(AppendEntriesResult result) {
    boolean isAcknowledged = result.success() && result.matchIndex() >= sentIndex;
    isSilentSinceLargeBatch = false;
    if (isAcknowledged) {
      resendAtNanos = Long.MIN_VALUE;
    }
    if ((isAcknowledged || !result.success()) && phase == Phase.AWAITING_RESULT) {
      phase = Phase.LINGERING;
      context.after(options.linger(), this::endLinger);
    }
  }

  private void endLinger() {
    phase = Phase.READY;
    onReady.run();
  }
}
