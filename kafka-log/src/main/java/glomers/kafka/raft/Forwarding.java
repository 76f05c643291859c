package glomers.kafka.raft;

import glomers.core.log.ReplicatedLog;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.RequestId;
import glomers.kafka.raft.RaftMessage.Forward;
import glomers.kafka.raft.RaftMessage.Proposals;
import glomers.kafka.raft.paper.Raft;
import glomers.kafka.topics.Clients;
import glomers.kafka.topics.Command.FromClient;
import glomers.kafka.topics.Entry;
import glomers.kafka.topics.RecentRequests;
import glomers.kafka.topics.Topics;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gets client commands into the leader's log exactly once (§8; dissertation, §6.2 and §6.3).
 *
 * <p>In the paper a follower redirects its clients to the leader. Maelstrom's clients cannot be
 * redirected, so a follower forwards their commands and retries until they appear in its own log.
 * The leader ignores commands that its log already contains.
 */
final class Forwarding {

  /** Added to the linger, so that the leader's next AppendEntries usually arrives first. */
  private static final Duration PIGGYBACK_MARGIN = Duration.ofMillis(3);

  private static final int HEARTBEATS_PER_RETRY = 3;

  private record Sent(FromClient command, long retryAtNanos) {}

  private final Context context;
  private final Raft raft;
  private final ReplicatedLog<Entry> log;
  private final RecentRequests requests;
  private final Clients clients;
  private final RaftOptions options;
  private final Runnable sendBatches;

  private final Map<RequestId, FromClient> queued = new LinkedHashMap<>();
  private final Map<RequestId, Sent> sent = new LinkedHashMap<>();
  private long sentInTerm;

  Forwarding(
      Context context,
      Raft raft,
      Topics topics,
      Clients clients,
      RaftOptions options,
      Runnable sendBatches) {
    this.context = context;
    this.raft = raft;
    this.log = topics.log();
    this.requests = topics.recentRequests();
    this.clients = clients;
    this.options = options;
    this.sendBatches = sendBatches;
  }

  /** Queues a command from one of this node's clients. */
  void submit(FromClient command) {
    queued.put(command.id(), command);
    // A follower waits, because sending the command along with a result costs no message.
    Duration delay = raft.isLeader() ? Duration.ZERO : options.linger().plus(PIGGYBACK_MARGIN);
    context.after(delay, this::flush);
  }

  private void flush() {
    if (raft.isLeader()) {
      proposeQueued();
      sendBatches.run();
    } else if (raft.leaderId().isPresent()) {
      takeProposals().ifPresent(batch -> context.send(raft.leaderId().get(), new Forward(batch)));
    }
  }

  /** Appends the queued commands to the log if this node is the leader. */
  void proposeQueued() {
    requeueIfTermChanged();
    while (raft.isLeader() && !queued.isEmpty()) {
      takeProposals().ifPresent(this::onProposals);
    }
  }

  /** Dequeues as many commands as fit into one message. */
  Optional<Proposals> takeProposals() {
    requeueIfTermChanged();
    queued.values().removeIf(command -> !clients.isWaitingFor(command));
    List<FromClient> commands =
        WireSize.fitting(queued.values(), options.maxMessageBytes(), FromClient::wireBytes);
    for (FromClient command : commands) {
      Duration roundTrip = WireSize.travelTime(2 * command.wireBytes());
      Duration timeout = options.heartbeat().multipliedBy(HEARTBEATS_PER_RETRY).plus(roundTrip);
      queued.remove(command.id());
      sent.put(command.id(), new Sent(command, context.nanoTime() + timeout.toNanos()));
    }
    return commands.isEmpty()
        ? Optional.empty()
        : Optional.of(new Proposals(commands, log.lastApplied()));
  }

  /** A new leader may lack the commands that were sent to the old one. */
  private void requeueIfTermChanged() {
    if (sentInTerm != raft.currentTerm()) {
      sentInTerm = raft.currentTerm();
      sent.forEach((id, each) -> queued.put(id, each.command()));
      sent.clear();
    }
  }

  /** Retries the commands that have not appeared in this node's log in time. */
  void retryOverdue() {
    queued.values().removeIf(command -> !clients.isWaitingFor(command));
    sent.values().removeIf(each -> !clients.isWaitingFor(each.command()));
    for (Sent each : sent.values()) {
      if (context.nanoTime() >= each.retryAtNanos() && !requests.contains(each.command())) {
        submit(each.command());
      }
    }
  }

  /**
   * Appends the commands that the leader's log does not contain yet. Proposals from a follower that
   * lags too far behind are dropped, because the leader could not recognize duplicates among them.
   */
  void onProposals(Proposals proposals) {
    if (raft.isLeader() && requests.isCompleteAfter(proposals.lastApplied())) {
      raft.propose(proposals.commands().stream().filter(each -> !requests.contains(each)).toList());
    }
  }
}
