package glomers.kafka.raft;

import glomers.core.node.Context;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.EarlyCommit;
import java.time.Duration;
import java.util.Optional;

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

  /** An unacknowledged batch whose size adds to its delivery time. */
  private record LargeBatch(long overdueAtNanos, boolean hasFollowerReplied) {}

  private final Context context;
  private final RaftOptions options;
  private final Runnable onReady;

  private Phase phase = Phase.READY;
  private long sentIndex;
  private long sentCommitIndex;
  private long sentNanos;
  private Optional<LargeBatch> largeBatch = Optional.empty();

  FlowControl(Context context, RaftOptions options, Runnable onReady) {
    this.context = context;
    this.options = options;
    this.onReady = onReady;
  }

  boolean isBatchDue(boolean hasNewEntries, long commitIndex) {
    boolean isBehind = hasNewEntries || commitIndex > sentCommitIndex;
    return isBehind && phase == Phase.READY && maySendEntries();
  }

  boolean isHeartbeatDue() {
    return context.nanoTime() - sentNanos >= options.heartbeat().toNanos() / 2;
  }

  /**
   * Allows a large batch to be resent only when it is overdue and the follower is known to be up.
   */
  boolean maySendEntries() {
    return largeBatch
        .map(batch -> batch.hasFollowerReplied() && context.nanoTime() >= batch.overdueAtNanos())
        .orElse(true);
  }

  /** Records the entries of a request, which take {@code transferTime} longer than a heartbeat. */
  void onEntriesSent(long lastIndex, Duration transferTime) {
    sentIndex = lastIndex;
    var batch = new LargeBatch(context.nanoTime() + 2 * transferTime.toNanos(), false);
    largeBatch = transferTime.isZero() ? Optional.empty() : Optional.of(batch);
  }

  void onRequestSent(AppendEntries request) {
    sentNanos = context.nanoTime();
    sentCommitIndex = request.earlyCommit().map(EarlyCommit::index).orElse(request.leaderCommit());
    if (phase == Phase.READY) {
      phase = Phase.AWAITING_RESULT;
    }
  }

  /** Schedules the next batch once the follower has acknowledged or rejected the last one. */
  void onResult(AppendEntriesResult result) {
    boolean isAcknowledged = result.success() && result.matchIndex() >= sentIndex;
    largeBatch =
        isAcknowledged
            ? Optional.empty()
            : largeBatch.map(batch -> new LargeBatch(batch.overdueAtNanos(), true));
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
