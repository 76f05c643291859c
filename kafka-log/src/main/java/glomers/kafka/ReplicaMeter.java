package glomers.kafka;

import glomers.core.log.ReplicatedLog;
import glomers.core.message.ErrorCode;
import glomers.core.message.HeapSize;
import glomers.core.message.KafkaVerbs;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.Message;
import glomers.core.node.MemoryLimit;
import glomers.core.node.RequestFailed;
import glomers.kafka.raft.RaftNode;
import glomers.kafka.segments.SegmentedLog;
import glomers.kafka.topics.Clients;
import glomers.kafka.topics.Entry;
import glomers.kafka.topics.Topics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;

/**
 * Measures the steps {@code leader} and {@code raft} for their {@link MemoryLimit}: the entries,
 * the committed offsets, and the writes that clients are waiting for.
 */
final class ReplicaMeter implements MemoryLimit.Meter<Request>, ReplicatedLog.Listener<Entry> {

  private final Topics topics;
  private final Clients clients;

  /** The store of the applied entries; empty if they stay in memory as they are. */
  private final Optional<SegmentedLog> segments;

  private long unappliedBytes;
  private long appliedBytes;

  private ReplicaMeter(Topics topics, Clients clients, Optional<SegmentedLog> segments) {
    this.topics = topics;
    this.clients = clients;
    this.segments = segments;
    ReplicatedLog<Entry> log = topics.log();
    for (long index = log.lastApplied() + 1; index <= log.lastIndex(); index++) {
      onAppended(log.get(index));
    }
    log.addListener(this);
  }

  static ReplicaMeter ofLeader(LeaderNode node) {
    return new ReplicaMeter(node.topics, node.clients, Optional.empty());
  }

  static ReplicaMeter ofRaft(RaftNode node) {
    return new ReplicaMeter(node.topics(), node.clients(), Optional.of(node.segments()));
  }

  /** Returns the size of the entry that a write becomes, or nothing for a read. */
  static OptionalLong entryBytes(Request request) {
    return switch (request) {
      case KafkaVerbs.Send(String key, JsonNode message) ->
          OptionalLong.of(HeapSize.CONTAINER_BYTES + HeapSize.of(key) + HeapSize.of(message));
      case KafkaVerbs.CommitOffsets(Map<String, Long> offsets) ->
          OptionalLong.of(
              HeapSize.CONTAINER_BYTES * (1L + offsets.size())
                  + offsets.keySet().stream().mapToLong(HeapSize::of).sum());
      case KafkaVerbs.Poll _, KafkaVerbs.ListCommittedOffsets _ -> OptionalLong.empty();
    };
  }

  @Override
  public void onAppended(Entry entry) {
    unappliedBytes += entry.command().heapBytes();
  }

  @Override
  public void onTruncated(Entry entry) {
    unappliedBytes -= entry.command().heapBytes();
  }

  @Override
  public void onApplied(long offset, Entry entry) {
    long bytes = entry.command().heapBytes();
    unappliedBytes -= bytes;
    appliedBytes += bytes;
  }

  @Override
  public long heapBytes() {
    return segments.map(SegmentedLog::heapBytes).orElse(appliedBytes)
        + unappliedBytes
        + topics.committedOffsets().heapBytes()
        + clients.waitingBytes();
  }

  @Override
  public OptionalLong growthBytes(Request request) {
    return entryBytes(request);
  }

  @Override
  public void checkOtherLimits(Request request) {
    if (segments.filter(SegmentedLog::isDiskNearlyFull).isPresent()
        && entryBytes(request).isPresent()) {
      throw new RequestFailed(
          ErrorCode.TEMPORARILY_UNAVAILABLE, "the disk is nearly full; free some space and retry");
    }
  }

  @Override
  public boolean isRetry(Message<Request> request) {
    return clients.isAccepted(request);
  }

  /** The error must be indefinite if another node may still append an earlier attempt. */
  @Override
  public void refuse(Message<Request> request, RequestFailed refusal) {
    if (clients.hasTimedOut(request)) {
      throw new RequestFailed(
          ErrorCode.TIMEOUT, "an earlier attempt may still take effect; " + refusal.getMessage());
    }
    throw refusal;
  }

  /** Only the node that a client contacts may refuse: every node must apply what is in the log. */
  @Override
  public boolean needsPeersWhenFull() {
    return true;
  }
}
