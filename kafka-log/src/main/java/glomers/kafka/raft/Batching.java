package glomers.kafka.raft;

import glomers.core.node.Context;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.EarlyCommit;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Decides when the leader sends AppendEntries (dissertation, §10.2.2). Safety does not depend on
 * this class. There are two rules:
 *
 * <ul>
 *   <li>After sending a batch, the leader waits for the result and then lingers for a few
 *       milliseconds. Everything that arrives in the meantime goes into the next batch.
 *   <li>Heartbeats never wait for a result. They repeat the unacknowledged entries, which recovers
 *       from lost messages and keeps entries flowing when a round trip is slow.
 * </ul>
 */
final class Batching {

  private enum Phase {
    /** The next batch may be sent at once. */
    READY,
    AWAITING_RESULT,
    /** The result has arrived, and the leader is collecting entries for the next batch. */
    LINGERING
  }

  /** What the leader has last sent to one follower. */
  private static final class Stream {
    private Phase phase = Phase.READY;
    private long sentIndex;
    private long sentCommitIndex;
    private long sentNanos;
  }

  private final Context context;
  private final Raft raft;
  private final EarlyCommitting earlyCommitting;
  private final LargeBatches largeBatches;
  private final RaftOptions options;
  private final Map<String, Stream> streams = new LinkedHashMap<>();
  private long streamsTerm;

  Batching(
      Context context,
      Raft raft,
      EarlyCommitting earlyCommitting,
      LargeBatches largeBatches,
      RaftOptions options) {
    this.context = context;
    this.raft = raft;
    this.earlyCommitting = earlyCommitting;
    this.largeBatches = largeBatches;
    this.options = options;
  }

  /** Returns the streams of the current term; there are none unless this node leads. */
  private Map<String, Stream> streams() {
    if (!raft.isLeader()) {
      streams.clear();
    } else if (streamsTerm != raft.currentTerm()) {
      streamsTerm = raft.currentTerm();
      context.peers().forEach(peer -> streams.put(peer, new Stream()));
      context.peers().forEach(largeBatches::forget);
    }
    return streams;
  }

  /** Sends new entries, or a new commit index, to every follower that is ready for a batch. */
  void sendBatches() {
    streams()
        .forEach((follower, stream) -> {
          boolean isBehind =
              raft.hasEntriesFor(follower) || raft.commitIndex() > stream.sentCommitIndex;
          if (isBehind && stream.phase == Phase.READY && !largeBatches.isInTransitTo(follower)) {
            send(follower, stream);
          }
        });
  }

  /** Sends AppendEntries to every follower that has not just been sent one (§5.2). */
  void sendHeartbeats() {
    sendBatches();
    streams()
        .forEach((follower, stream) -> {
          if (context.nanoTime() - stream.sentNanos >= options.heartbeat().toNanos() / 2) {
            send(follower, stream);
          }
        });
  }

  private void send(String follower, Stream stream) {
    boolean isEmpty = largeBatches.isInTransitTo(follower);
    AppendEntries request =
        raft.appendEntriesFor(follower, isEmpty ? 0 : options.maxMessageBytes());
    request = earlyCommitting.addTo(request, follower);
    if (!isEmpty) {
      largeBatches.beforeSending(follower, request);
      stream.sentIndex = request.lastIndex();
    }
    if (stream.phase == Phase.READY) {
      stream.phase = Phase.AWAITING_RESULT;
    }
    stream.sentNanos = context.nanoTime();
    stream.sentCommitIndex =
        request.earlyCommit().map(EarlyCommit::index).orElse(request.leaderCommit());
    context.send(follower, request);
  }

  /** Schedules the next batch once the follower has acknowledged or rejected the last one. */
  void onResult(String follower, AppendEntriesResult result) {
    Stream stream = streams().get(follower);
    largeBatches.onReply(follower);
    boolean isAcknowledged = result.success() && result.matchIndex() >= stream.sentIndex;
    if (isAcknowledged) {
      largeBatches.forget(follower);
    }
    if ((isAcknowledged || !result.success()) && stream.phase == Phase.AWAITING_RESULT) {
      stream.phase = Phase.LINGERING;
      context.after(
          options.linger(),
          () -> {
            stream.phase = Phase.READY;
            sendBatches();
          });
    }
  }
}
