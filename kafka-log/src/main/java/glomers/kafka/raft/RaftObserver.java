package glomers.kafka.raft;

import glomers.core.log.RaftView;
import glomers.core.log.RaftView.ShownEntry;
import glomers.core.log.ReplicatedLog;
import glomers.core.node.Context;
import glomers.kafka.raft.paper.ElectionTimer;
import glomers.kafka.raft.paper.Raft;
import glomers.kafka.topics.Command;
import glomers.kafka.topics.Entry;
import java.util.stream.LongStream;

/** Shows a node's state to the bench and the playground. The algorithm does not depend on it. */
final class RaftObserver {

  private final Context context;
  private final Raft raft;
  private final ReplicatedLog<Entry> log;
  private long appliedTerm;

  RaftObserver(Context context, Raft raft, ReplicatedLog<Entry> log) {
    this.context = context;
    this.raft = raft;
    this.log = log;
    appliedTerm = log.termAt(log.lastApplied());
    log.addListener(this::onApplied);
  }

  /** Reports for Election Safety (Figure 3). */
  void onElected() {
    report("leader of term " + raft.currentTerm(), context.self());
  }

  /** Reports for State Machine Safety. By Log Matching, the first entry of each term suffices. */
  private void onApplied(long offset, Entry entry) {
    if (entry.term() != appliedTerm) {
      appliedTerm = entry.term();
      report("term of applied entry " + (offset + 1), appliedTerm);
    }
  }

  /**
   * Lets the bench compare a fact across nodes. Only a leader with peers reports, because followers
   * and lone nodes apply entries before their disk has synced, and a crash may still undo that.
   */
  private void report(String key, Object value) {
    if (raft.isLeader() && !context.peers().isEmpty()) {
      context.invariant(key, value);
    }
  }

  RaftView.State state(ElectionTimer timer) {
    long first = Math.max(1, log.lastIndex() - RaftView.MAX_ENTRIES + 1);
    return new RaftView.State(
        raft.isLeader() ? "leader" : raft.isCandidate() ? "candidate" : "follower",
        raft.currentTerm(),
        LongStream.rangeClosed(first, log.lastIndex())
            .mapToObj(i -> new ShownEntry(i, log.termAt(i), describe(log.get(i).command())))
            .toList(),
        raft.commitIndex(),
        timer.timeout().toMillis(),
        timer.remaining().toMillis());
  }

  private static String describe(Command command) {
    return switch (command) {
      case Command.Publish publish -> publish.message().toString();
      case Command.CommitOffsets _ -> "offsets";
      case Command.AdmitVoter _ -> "voter";
      case Command.NoOp _ -> "no-op";
    };
  }
}
