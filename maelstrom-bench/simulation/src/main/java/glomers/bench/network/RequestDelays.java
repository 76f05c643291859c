package glomers.bench.network;

import java.util.HashMap;
import java.util.Map;

/**
 * Decides whether the network, rather than a node, made a reply late. A request waits behind the
 * message that is in transit to its node, and the node cannot see for how long. Its timeouts can
 * allow for the mean latency, but not for the tail of a random one. Not thread-safe.
 */
final class RequestDelays {

  /** When a request arrived, and by how much its wait exceeded the mean latency. */
  private record Delivery(long nanos, long excessNanos) {}

  private final Map<String, Delivery> latestByClient = new HashMap<>();

  void delivered(Packet request, long nowNanos, Latency latency) {
    long excessNanos = nowNanos - request.sentNanos() - latency.meanNanos();
    latestByClient.put(request.src(), new Delivery(nowNanos, excessNanos));
  }

  /**
   * Returns whether a reply's request arrived after its client had closed, or the reply would have
   * been in time if that request had waited only for the mean latency.
   */
  boolean explain(Packet lateReply, long closedNanos) {
    Delivery request = latestByClient.get(lateReply.dest());
    return request != null
        && (request.nanos >= closedNanos
            || lateReply.sentNanos() - request.excessNanos < closedNanos);
  }
}
