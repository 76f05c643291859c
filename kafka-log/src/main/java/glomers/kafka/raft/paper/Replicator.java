package glomers.kafka.raft.paper;

import glomers.core.log.ReplicatedLog;
import glomers.core.node.Context;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftOptions;
import glomers.kafka.topics.Entry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Sends the leader's log to one follower during one term (§5.3), one batch at a time.
 *
 * <p>The next batch may leave once a result shows that the pending batch was stored, rejected or
 * lost. Heartbeats keep the results coming, so a lost batch is sent again, while a follower that is
 * down receives only heartbeats.
 */
public final class Replicator {

  private record Batch(long firstIndex, long lastIndex, long deadlineNanos) {}

  private final Context context;
  private final RaftOptions options;
  private final ReplicatedLog<Entry> log;
  private final String leaderId;
  private final Consumer<AppendEntries> link;

  /** The first entry to send. It starts as a guess, which rejections correct. */
  private long nextIndex;

  private long followerCommitIndex;
  private Optional<Batch> pending = Optional.empty();

  public Replicator(
      Context context,
      RaftOptions options,
      ReplicatedLog<Entry> log,
      String leaderId,
      Consumer<AppendEntries> link) {
    this.context = context;
    this.options = options;
    this.log = log;
    this.leaderId = leaderId;
    this.link = link;
    nextIndex = log.lastIndex() + 1;
  }

  void sendHeartbeat(long term, long commitIndex) {
    link.accept(request(term, List.of(), commitIndex));
  }

  /** Sends the entries, or just the commit index, that the follower lacks. */
  void sendBatchIfReady(long term, long commitIndex) {
    boolean isBehind = nextIndex <= log.lastIndex() || followerCommitIndex < commitIndex;
    if (isBehind && pending.isEmpty()) {
      List<Entry> entries = log.entriesFrom(nextIndex, options.maxBatchBytes(), Entry::wireBytes);
      AppendEntries request = request(term, entries, commitIndex);
      Duration timeout = options.heartbeat().plus(request.transferTime().multipliedBy(2));
      long deadlineNanos = context.nanoTime() + timeout.toNanos();
      pending = Optional.of(new Batch(nextIndex, request.lastIndex(), deadlineNanos));
      link.accept(request);
    }
  }

  private AppendEntries request(long term, List<Entry> entries, long commitIndex) {
    long prevIndex = nextIndex - 1;
    return new AppendEntries(
        term, leaderId, prevIndex, log.termAt(prevIndex), entries, commitIndex);
  }

  /** Records the follower's progress, and calls {@code onReady} when the next batch may leave. */
  void onResult(AppendEntriesResult result, Runnable onReady) {
    // A delayed success must not undo progress. After a rejection, the paper backs up one entry
    // per round trip; resuming after the reported match takes a single one.
    long afterMatch = result.matchIndex() + 1;
    nextIndex = result.success() ? Math.max(nextIndex, afterMatch) : afterMatch;
    followerCommitIndex = result.commitIndex();

    // Lingering lets more entries join the next batch (dissertation, §10.2.2).
    pending
        .filter(this::isSettled)
        .ifPresent(batch -> context.after(options.linger(), () -> release(batch, onReady)));
  }

  private boolean isSettled(Batch batch) {
    boolean isStored = nextIndex > batch.lastIndex();
    boolean isRejected = nextIndex < batch.firstIndex();
    boolean isLost = context.nanoTime() >= batch.deadlineNanos();
    return isStored || isRejected || isLost;
  }

  /** Stops waiting for a batch, unless an earlier result has already released it. */
  private void release(Batch batch, Runnable onReady) {
    if (pending.equals(Optional.of(batch))) {
      pending = Optional.empty();
      onReady.run();
    }
  }
}
