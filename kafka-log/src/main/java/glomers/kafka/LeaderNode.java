package glomers.kafka;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.log.LogView;
import glomers.core.log.MemoryLog;
import glomers.core.log.ReplicatedLog;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.message.WireSize;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.RetryPolicy;
import glomers.kafka.topics.Clients;
import glomers.kafka.topics.Command.FromClient;
import glomers.kafka.topics.Entry;
import glomers.kafka.topics.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Challenges 5a, 5b and 5c with a fixed leader. The first node assigns every offset and replicates
 * its log to the followers. An entry is committed once a quorum, a majority of the nodes, has
 * stored it. Clients see only committed entries.
 *
 * <p>Guarantees, under message loss, duplication and reordering: an acknowledged message stays at
 * its offset on every node, and is stored once.
 *
 * <p>Breaks: no write succeeds while the leader is unreachable. A crashed leader restarts with an
 * empty log and assigns the same offsets again.
 */
final class LeaderNode implements Node<Request, LeaderNode.Protocol>, LogView {

  /** The messages between nodes. */
  sealed interface Protocol extends PeerMessage {}

  /**
   * Passes client commands from a follower to the leader.
   *
   * @param lastApplied the follower's last applied index; the commands are not in the log up to it
   */
  @JsonTypeName("forward")
  record Forward(List<FromClient> commands, long lastApplied) implements Protocol {}

  @JsonTypeName("forward_ok")
  record ForwardOk() implements Reply {}

  /**
   * Copies the entries that follow {@code prevIndex} to a follower.
   *
   * @param commitIndex the index up to which the log is committed once the follower has stored them
   */
  @JsonTypeName("replicate")
  record Replicate(long prevIndex, List<Entry> entries, long commitIndex) implements Protocol {}

  @JsonTypeName("replicate_ok")
  record ReplicateOk(long lastIndex) implements Reply {}

  private static final Duration FIRST_RETRY = Duration.ofMillis(300);
  private static final Duration MAX_RETRY = Duration.ofSeconds(1);

  final Topics topics;
  final Clients clients;
  private final Context context;
  private final ReplicatedLog<Entry> log;
  private final Duration linger;
  private final String leader;

  /** On a follower: the commands that have not been forwarded yet. */
  private final List<FromClient> queued = new ArrayList<>();

  /** On the leader: the last index that each follower is known to have stored. */
  private final Map<String, Long> matchIndex = new HashMap<>();

  LeaderNode(Context context, int maxPollRecords, Duration linger) {
    this.context = context;
    this.linger = linger;
    topics = new Topics(new MemoryLog<>(Entry::message, maxPollRecords));
    clients = new Clients(context, topics);
    log = topics.log();
    leader = context.members().getFirst();
    if (isLeader()) {
      context.peers().forEach(follower -> replicate(follower, 0));
    } else {
      forward();
    }
  }

  private boolean isLeader() {
    return leader.equals(context.self());
  }

  @Override
  public void onRequest(Message<Request> request) {
    clients.receive(request).ifPresent(isLeader() ? this::append : this::enqueue);
  }

  @Override
  public void onPeerMessage(Message<Protocol> message) {
    switch (message.body()) {
      case Forward(List<FromClient> commands, long lastApplied) -> {
        // If the follower lags too far behind, duplicates could go unnoticed.
        if (topics.recentRequests().isCompleteAfter(lastApplied)) {
          commands.forEach(this::append);
        }
        context.reply(message, new ForwardOk());
      }
      case Replicate(long prevIndex, List<Entry> entries, long commitIndex) -> {
        if (prevIndex <= log.lastIndex()) {
          long alreadyStored = log.lastIndex() - prevIndex;
          entries.stream().skip(alreadyStored).forEach(log::append);
          applyUpTo(Math.min(commitIndex, log.lastIndex()));
        }
        context.reply(message, new ReplicateOk(log.lastIndex()));
      }
    }
  }

  private void applyUpTo(long commitIndex) {
    while (log.lastApplied() < commitIndex) {
      log.applyNext();
    }
  }

  // ------------------------------------------------------------------------------- the leader

  /** Appends a command, unless it is a retry of one that is already in the log. */
  private void append(FromClient command) {
    if (!topics.recentRequests().contains(command)) {
      log.append(Entry.of(command));
      applyUpTo(commitIndexIf(leader, log.lastIndex()));
    }
  }

  /** Returns the highest index on a quorum, assuming that one node has the log up to an index. */
  private long commitIndexIf(String node, long storedIndex) {
    LongStream.Builder stored = LongStream.builder().add(log.lastIndex());
    for (String follower : context.peers()) {
      stored.add(follower.equals(node) ? storedIndex : matchIndex.getOrDefault(follower, 0L));
    }
    return Math.max(log.lastApplied(), ReplicatedLog.reachedByMajority(stored.build()));
  }

  /** Sends a follower the entries that it lacks, and lingers before the next batch. */
  private void replicate(String follower, long sentCommitIndex) {
    long prevIndex = matchIndex.getOrDefault(follower, 0L);
    if (prevIndex > log.lastIndex()) {
      throw new IllegalStateException(follower + " has entries that the leader has lost");
    }
    List<Entry> entries =
        log.entriesFrom(prevIndex + 1, WireSize.MAX_MESSAGE_BYTES, Entry::wireBytes);
    long commitIndex = commitIndexIf(follower, prevIndex + entries.size());
    Runnable next = () -> context.after(linger, () -> replicate(follower, commitIndex));
    if (entries.isEmpty() && commitIndex == sentCommitIndex) {
      next.run();
      return;
    }
    context.call(
        follower,
        new Replicate(prevIndex, entries, commitIndex),
        ReplicateOk.class,
        untilAcknowledged(entries.stream().mapToLong(Entry::wireBytes)),
        result ->
            result.ifAnswered(ok -> {
              matchIndex.put(follower, ok.lastIndex());
              applyUpTo(commitIndexIf(follower, ok.lastIndex()));
              next.run();
            }));
  }

  /** Retries forever, and allows a large message the time that its transfer takes. */
  private static RetryPolicy untilAcknowledged(LongStream sizes) {
    Duration transfer = WireSize.travelTime(2 * sizes.sum());
    return RetryPolicy.forever(FIRST_RETRY.plus(transfer), MAX_RETRY.plus(transfer));
  }

  // ------------------------------------------------------------------------------- followers

  private void enqueue(FromClient command) {
    // Commands time out oldest first, and would pile up while the leader is unreachable.
    while (!queued.isEmpty() && !clients.isWaitingFor(queued.getFirst())) {
      queued.removeFirst();
    }
    queued.add(command);
  }

  /** Sends the queued commands to the leader, and lingers before the next batch. */
  private void forward() {
    queued.removeIf(command -> !clients.isWaitingFor(command));
    List<FromClient> batch =
        WireSize.fitting(queued, WireSize.MAX_MESSAGE_BYTES, FromClient::wireBytes);
    queued.subList(0, batch.size()).clear();
    Runnable next = () -> context.after(linger, this::forward);
    if (batch.isEmpty()) {
      next.run();
    } else {
      RetryPolicy policy = untilAcknowledged(batch.stream().mapToLong(FromClient::wireBytes));
      Forward request = new Forward(batch, log.lastApplied());
      context.call(leader, request, ForwardOk.class, policy, result -> next.run());
    }
  }

  @Override
  public List<StoredMessage> uncommittedMessages() {
    return topics.unappliedMessages();
  }

  @Override
  public Map<String, String> status() {
    return Map.of("role", isLeader() ? "leader" : "follower", "leader", leader);
  }
}
