package glomers.bench.run;

import glomers.bench.history.MemoryLoss;
import glomers.bench.network.Network;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.recording.Unanswered;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Follows the clients' requests beyond their timeouts, because the history does not show whether a
 * reply was late or never came.
 *
 * <p>The warning {@code no-reply} shows the first request that never got a reply, unless any node
 * crashed afterwards. After faults, it requires that the run went on for at least a client's
 * timeout after the load and all faults had ended. In a failing run, the first reason mentions such
 * a request.
 */
final class UnansweredRequests implements Network.Observer {

  private final ActiveRun run;

  /** The requests that have timed out and still have no reply, by client and {@code msg_id}. */
  private final Map<String, Map<Long, Unanswered.Request>> byClient = new HashMap<>();

  /** When a message last failed to reach a node, because the node was down. */
  private long undeliveredNanos = Long.MIN_VALUE;

  UnansweredRequests(ActiveRun run) {
    this.run = run;
  }

  void timedOut(String client, long msgId, Unanswered.Request request) {
    byClient.computeIfAbsent(client, _ -> new HashMap<>()).put(msgId, request);
  }

  @Override
  public void saw(Packet packet, Fate fate, long nowNanos) {
    if (fate == Fate.PENDING && byClient.containsKey(packet.dest())) {
      byClient.get(packet.dest()).remove(packet.body().path("in_reply_to").asLong(0));
    } else if (fate == Fate.GONE && !Packet.isClient(packet.dest())) {
      undeliveredNanos = run.elapsedNanos();
    }
  }

  /**
   * Returns the first request without a reply that no crash can have lost. A node may have
   * forwarded a request, so the crash of any node counts.
   */
  Optional<Unanswered.Request> first() {
    long lossNanos =
        run.memoryLosses().stream()
            .mapToLong(MemoryLoss::nanos)
            .reduce(undeliveredNanos, Math::max);
    return byClient.values().stream()
        .flatMap(requests -> requests.values().stream())
        .filter(one -> one.sentNanos() > lossNanos)
        .min(Comparator.comparingInt(Unanswered.Request::operation));
  }
}
