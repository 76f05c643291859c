package glomers.kafka.raft;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.PeerMessage;
import glomers.kafka.topics.Command.FromClient;
import glomers.kafka.topics.Entry;
import java.util.List;
import java.util.Optional;

/**
 * The messages between Raft nodes. Each RPC of the paper is a pair of one-way messages, so a result
 * carries enough information to be handled without its request. A {@code voter} or {@code
 * candidateId} is a {@link glomers.kafka.raft.paper.Voters voter ID}.
 */
public sealed interface RaftMessage extends PeerMessage {

  /**
   * Replicates entries (§5.3), and serves as the heartbeat, with or without entries (§5.2). The
   * paper's {@code leaderId} is the sender of the message.
   */
  @JsonTypeName("append_entries")
  record AppendEntries(
      long term,
      long prevLogIndex,
      long prevLogTerm,
      List<Entry> entries,
      long leaderCommit,
      Optional<EarlyCommit> earlyCommit)
      implements RaftMessage {

    /** Returns the index up to which a follower that accepts this request matches the leader. */
    public long lastIndex() {
      return prevLogIndex + entries.size();
    }

    AppendEntries with(EarlyCommit early) {
      return new AppendEntries(
          term, prevLogIndex, prevLogTerm, entries, leaderCommit, Optional.of(early));
    }
  }

  /** Says that the log is committed up to {@code index} once {@code voter} stores this request. */
  record EarlyCommit(String voter, long index) {}

  /**
   * The result of {@link AppendEntries}.
   *
   * @param matchIndex the highest index up to which the follower knows that its log matches the
   *     leader's
   * @param forward client commands that travel with the result to save a message
   */
  @JsonTypeName("append_entries_result")
  record AppendEntriesResult(
      long term, boolean success, long matchIndex, String voter, Optional<Proposals> forward)
      implements RaftMessage {

    AppendEntriesResult carrying(Optional<Proposals> proposals) {
      return new AppendEntriesResult(term, success, matchIndex, voter, proposals);
    }
  }

  /** Requests a vote (§5.2). */
  @JsonTypeName("request_vote")
  record RequestVote(long term, String candidateId, long lastLogIndex, long lastLogTerm)
      implements RaftMessage {}

  /** The result of {@link RequestVote}. */
  @JsonTypeName("request_vote_result")
  record RequestVoteResult(long term, boolean voteGranted, String candidateId, String voter)
      implements RaftMessage {}

  /** Asks whether the receiver would grant a vote for the given term: see {@link PreVote}. */
  @JsonTypeName("pre_vote")
  record PreVoteRequest(long term, String candidateId, long lastLogIndex, long lastLogTerm)
      implements RaftMessage {

    Campaign campaign() {
      return new Campaign(term, candidateId, lastLogIndex, lastLogTerm);
    }
  }

  /** The content of a {@link PreVoteRequest}, without a message type, for its result to embed. */
  record Campaign(long term, String candidateId, long lastLogIndex, long lastLogTerm) {}

  /** The result of {@link PreVoteRequest}; {@code term} is the voter's current term. */
  @JsonTypeName("pre_vote_result")
  record PreVoteResult(long term, boolean voteGranted, Campaign request, String voter)
      implements RaftMessage {}

  /** Passes client commands from a follower to the leader: see {@link Forwarding}. */
  @JsonTypeName("forward")
  record Forward(Proposals proposals) implements RaftMessage {}

  /**
   * Commands that a follower's clients are waiting for.
   *
   * @param lastApplied the follower's last applied index; the commands are not in the log up to it
   */
  record Proposals(List<FromClient> commands, long lastApplied) {}

  /** Warns followers that a large message may delay the next heartbeats. */
  @JsonTypeName("expect_delay")
  record ExpectDelay(long term, long delayMillis) implements RaftMessage {}
}
