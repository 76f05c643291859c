package glomers.kafka.raft.server;

import glomers.core.node.Context;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.ExpectDelay;
import glomers.kafka.raft.RaftOptions;
import glomers.kafka.raft.paper.ElectionTimer;
import glomers.kafka.topics.Command.AdmitVoter;
import glomers.kafka.topics.Entry;
import java.time.Duration;
import java.util.List;

/** Sends batches to one follower, including those that are too large to send as they are. */
record LargeBatchLink(Context context, String follower, RaftOptions options, ElectionTimer timer) {

  void send(AppendEntries batch) {
    announceDelay(batch);
    sendInParts(batch);
  }

  /**
   * Keeps a batch of several megabytes from causing an election, by suspending all election timers
   * for its transfer time. All of the leader's messages leave through one pipe, so such a batch
   * delays the heartbeats to every follower.
   */
  private void announceDelay(AppendEntries batch) {
    Duration transferTime = batch.transferTime();
    if (transferTime.compareTo(options.electionTimeout().dividedBy(2)) > 0) {
      timer.resetAfter(transferTime);
      var notice = new ExpectDelay(batch.term(), transferTime.toMillis());
      context.peers().forEach(peer -> context.send(peer, notice));
    }
  }

  /** Splits a batch at the message size, and pipelines the parts (dissertation, §10.2.2). */
  private void sendInParts(AppendEntries batch) {
    List<Entry> entries = batch.entries();
    int start = 0;
    long bytes = 0;
    for (int i = 0; i < entries.size(); i++) {
      if (bytes >= options.maxMessageBytes() && !isFounding(entries.get(i))) {
        context.send(follower, part(batch, start, i));
        start = i;
        bytes = 0;
      }
      bytes += entries.get(i).wireBytes();
    }
    context.send(follower, part(batch, start, entries.size()));
  }

  /**
   * Returns whether an entry must travel with its predecessor. If the leader crashed after sending
   * only part of the founding batch, its followers would have too few voters to elect a leader, and
   * could not found a new log either, because theirs would not be empty.
   */
  private static boolean isFounding(Entry entry) {
    return entry.command() instanceof AdmitVoter admission && admission.isFounding();
  }

  /** Returns a request for the batch's entries from {@code start} to just before {@code end}. */
  private static AppendEntries part(AppendEntries batch, int start, int end) {
    long prevLogTerm = start == 0 ? batch.prevLogTerm() : batch.entries().get(start - 1).term();
    return new AppendEntries(
        batch.term(),
        batch.leaderId(),
        batch.prevLogIndex() + start,
        prevLogTerm,
        List.copyOf(batch.entries().subList(start, end)),
        batch.leaderCommit());
  }
}
