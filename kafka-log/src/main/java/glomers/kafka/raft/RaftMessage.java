package glomers.kafka.raft;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.log.Position;
import glomers.core.message.PeerMessage;
import glomers.core.message.WireSize;
import glomers.kafka.topics.Command.FromClient;
import glomers.kafka.topics.Entry;
import java.time.Duration;
import java.util.List;

/**
 * The messages between Raft nodes. Each RPC of the paper is a pair of one-way messages, so a result
 * carries enough information to be handled without its request. In Figure 2, the caller knows which
 * server it has called; here a result names its {@code serverId}.
 */
public sealed interface RaftMessage extends PeerMessage {

  /** Replicates entries (§5.3). Without entries, it serves as the heartbeat (§5.2). */
  @JsonTypeName("append_entries")
  record AppendEntries(
      long term,
      String leaderId,
      long prevLogIndex,
      long prevLogTerm,
      List<Entry> entries,
      long leaderCommit)
      implements RaftMessage {

    /** Returns the index up to which a follower that accepts this request matches the leader. */
    public long lastIndex() {
      return prevLogIndex + entries.size();
    }

    /** Estimates how much longer than a heartbeat this request takes to arrive. */
    public Duration transferTime() {
      return WireSize.travelTime(entries.stream().mapToLong(Entry::wireBytes).sum());
    }
  }

  /**
   * The result of {@link AppendEntries}.
   *
   * @param matchIndex the highest index up to which the follower knows that its log matches the
   *     leader's
   * @param commitIndex the follower's commit index
   */
  @JsonTypeName("append_entries_result")
  record AppendEntriesResult(
      long term, boolean success, long matchIndex, long commitIndex, String serverId)
      implements RaftMessage {}

  /** Requests a vote (§5.2). */
  @JsonTypeName("request_vote")
  record RequestVote(long term, String candidateId, long lastLogIndex, long lastLogTerm)
      implements RaftMessage {}

  /** The result of {@link RequestVote}. */
  @JsonTypeName("request_vote_result")
  record RequestVoteResult(long term, boolean voteGranted, String candidateId, String serverId)
      implements RaftMessage {}

  /**
   * Asks whether the receiver would grant a vote for the given term: see {@link Elections}.
   *
   * @param lastCommitted lets the receiver learn of committed admissions while there is no leader
   * @param wasRefused whether the receiver has already refused this pre-vote
   */
  @JsonTypeName("pre_vote")
  record PreVoteRequest(long term, Position lastEntry, Position lastCommitted, boolean wasRefused)
      implements RaftMessage {}

  /** The result of {@link PreVoteRequest}; {@code term} is the voter's current term. */
  @JsonTypeName("pre_vote_result")
  record PreVoteResult(long term, boolean voteGranted, long forTerm, String serverId)
      implements RaftMessage {}

  /**
   * Passes a client's command from a follower to the leader: see {@link Forwarding}.
   *
   * @param lastApplied the follower's last applied index; the command is not in the log up to it
   */
  @JsonTypeName("forward")
  record Forward(FromClient command, long lastApplied) implements RaftMessage {}

  /** Warns followers that a large message may delay the next heartbeats. */
  @JsonTypeName("expect_delay")
  record ExpectDelay(long term, long delayMillis) implements RaftMessage {}
}
