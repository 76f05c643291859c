package glomers.kafka.limits;

import glomers.core.log.ReplicatedLog;
import glomers.core.message.ErrorCode;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.Message;
import glomers.core.node.MemoryLimit;
import glomers.core.node.RequestFailed;
import glomers.kafka.segments.SegmentedLog;
import glomers.kafka.topics.Clients;
import glomers.kafka.topics.Entry;
import glomers.kafka.topics.Topics;
import java.util.OptionalLong;

/**
 * Measures {@code raft} for its {@link MemoryLimit}: the entries, the committed offsets, and the
 * writes that clients are waiting for.
 */
public final class RaftMeter implements MemoryLimit.Meter<Request>, ReplicatedLog.Listener<Entry> {

  private final Topics topics;
  private final Clients clients;
  private final SegmentedLog segments;
  private long unappliedBytes;

  public RaftMeter(Topics topics, Clients clients, SegmentedLog segments) {
    this.topics = topics;
    this.clients = clients;
    this.segments = segments;
    ReplicatedLog<Entry> log = topics.log();
    for (long index = log.lastApplied() + 1; index <= log.lastIndex(); index++) {
      onAppended(log.get(index));
    }
    log.addListener(this);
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
    unappliedBytes -= entry.command().heapBytes();
  }

  @Override
  public long heapBytes() {
    return segments.heapBytes()
        + unappliedBytes
        + topics.committedOffsets().heapBytes()
        + clients.waitingBytes();
  }

  @Override
  public OptionalLong growthBytes(Request request) {
    return LogMeter.entryBytes(request);
  }

  @Override
  public void checkOtherLimits(Request request) {
    if (segments.isDiskNearlyFull() && LogMeter.entryBytes(request).isPresent()) {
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
}
