package glomers.kafka.raft;

import glomers.core.log.RaftView;
import glomers.core.log.RaftView.ShownEntry;
import glomers.core.log.ReplicatedLog;
import glomers.kafka.raft.paper.ElectionTimer;
import glomers.kafka.raft.paper.Raft;
import glomers.kafka.topics.Command;
import glomers.kafka.topics.Entry;
import java.util.stream.LongStream;

/** Describes a node for the playground. The algorithm does not use this class. */
final class RaftDisplay {

  private RaftDisplay() {}

  static RaftView.State of(Raft raft, ReplicatedLog<Entry> log, ElectionTimer timer) {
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
