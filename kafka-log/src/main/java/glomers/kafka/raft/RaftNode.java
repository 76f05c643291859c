package glomers.kafka.raft;

import glomers.core.message.KafkaVerbs.CommitOffsets;
import glomers.core.message.KafkaVerbs.ListCommittedOffsets;
import glomers.core.message.KafkaVerbs.ListCommittedOffsetsOk;
import glomers.core.message.KafkaVerbs.Poll;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.Message;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.RequestId;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.ExpectDelay;
import glomers.kafka.raft.RaftMessage.Forward;
import glomers.kafka.raft.RaftMessage.PreVoteRequest;
import glomers.kafka.raft.RaftMessage.PreVoteResult;
import glomers.kafka.raft.RaftMessage.RequestVote;
import glomers.kafka.raft.RaftMessage.RequestVoteResult;
import glomers.kafka.raft.paper.Raft;
import glomers.kafka.topics.Clients;
import glomers.kafka.topics.Command;
import glomers.kafka.topics.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Challenge 5 beyond the course: a log replicated with Raft. A {@code send} takes four steps:
 *
 * <ol>
 *   <li>{@link Forwarding} passes it to the leader.
 *   <li>{@link Raft#propose} appends it to the leader's log, and sends it to the followers.
 *   <li>{@link Raft#onAppendEntries} stores it there. A quorum of copies commits it.
 *   <li>Every node applies it to its {@link Topics}, and {@link Clients} replies with its offset.
 * </ol>
 *
 * <p>{@link Elections} replaces a failed leader, and {@link QuorumCheck} deposes an isolated one.
 * You can skip the packages {@code storage}, {@code diskless}, {@code legacy} and {@code server},
 * because none of these classes depends on them. {@code RaftServer.create} connects all parts.
 *
 * <p>Tolerates: network faults, one-way partitions, pauses, clock faults, retries at any node,
 * crashes of a minority. With a disk, all nodes may crash.
 *
 * <p>Safety: an acknowledged message stays at its offset on every node, and a retry of a recent
 * request is not stored again.
 *
 * <p>Liveness: a leader is elected whenever a node with an up-to-date log has links to a majority.
 * Writes succeed at every node that has a link to the leader. Without disks, the majority must
 * consist of admitted voters, and a new log starts once the first node reaches all others at the
 * same time.
 */
public final class RaftNode implements Node<Request, RaftMessage> {

  private final Context context;
  private final Topics topics;
  private final Raft raft;
  private final Elections elections;
  private final QuorumCheck quorumCheck;
  private final Forwarding forwarding;
  private final Duration heartbeat;

  public RaftNode(
      Context context,
      Topics topics,
      Raft raft,
      Elections elections,
      QuorumCheck quorumCheck,
      Forwarding forwarding,
      Duration heartbeat) {
    this.context = context;
    this.topics = topics;
    this.raft = raft;
    this.elections = elections;
    this.quorumCheck = quorumCheck;
    this.forwarding = forwarding;
    this.heartbeat = heartbeat;
    elections.start();
    context.after(heartbeat, this::tick);
  }

  /** Writes go through the log. Reads are served from the local state, so they may lag. */
  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Send(String key, JsonNode message) -> {
        RequestId id = RequestId.orRandom(request, context);
        forwarding.submit(request, new Command.Publish(id, key, message));
      }
      case CommitOffsets(Map<String, Long> offsets) -> {
        RequestId id = RequestId.orRandom(request, context);
        forwarding.submit(request, new Command.CommitOffsets(id, offsets));
      }
      case Poll(Map<String, Long> from) -> context.reply(request, topics.poll(from));
      case ListCommittedOffsets(List<String> keys) ->
          context.reply(request, new ListCommittedOffsetsOk(topics.committedOffsets().of(keys)));
    }
  }

  @Override
  public void onPeerMessage(Message<RaftMessage> message) {
    String peer = message.src();
    switch (message.body()) {
      case Forward forward -> forwarding.onForward(forward);
      case AppendEntries request -> context.send(peer, raft.onAppendEntries(peer, request));
      case AppendEntriesResult result -> {
        quorumCheck.onReply(result.term(), result.serverId());
        raft.onAppendEntriesResult(peer, result);
      }
      case PreVoteRequest request -> context.send(peer, elections.onPreVote(peer, request));
      case PreVoteResult result -> elections.onPreVoteResult(peer, result);
      case RequestVote request -> context.send(peer, raft.onRequestVote(request));
      case RequestVoteResult result -> {
        quorumCheck.onReply(result.term(), result.serverId());
        raft.onRequestVoteResult(peer, result);
      }
      case ExpectDelay notice -> elections.onExpectDelay(notice);
    }
  }

  private void tick() {
    context.after(heartbeat, this::tick);
    quorumCheck.tick();
    elections.tick();
    raft.sendHeartbeats();
  }
}
