package glomers.bench.verdict;

import glomers.bench.network.NetworkStatistics.Counts;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.network.Traffic;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds the metrics of a run's network, under the keys that Maelstrom uses. */
final class NetworkMetrics {

  private NetworkMetrics() {}

  /**
   * Returns the metrics.
   *
   * @param operations the number of client operations that Maelstrom would have invoked too
   */
  static Map<String, Object> of(Traffic network, int operations) {
    Map<String, Object> metrics = new LinkedHashMap<>();
    metrics.put("valid", true);
    metrics.put("all", counts(network.all(), operations));
    metrics.put("clients", counts(network.clients(), 0));
    metrics.put("servers", counts(network.servers(), operations));
    metrics.put("dropped-by-partition-count", network.missedCount(Fate.CUT));
    metrics.put("lost-count", network.missedCount(Fate.LOST));
    metrics.put("undeliverable-count", network.missedCount(Fate.GONE));
    return metrics;
  }

  private static Map<String, Object> counts(Counts counts, int operations) {
    Map<String, Object> metrics = new LinkedHashMap<>();
    metrics.put("send-count", counts.sendCount());
    metrics.put("recv-count", counts.receiveCount());
    metrics.put("msg-count", counts.sendCount());
    // Maelstrom counts messages, but not their sizes.
    boolean hasSizes = counts.byteCount() > 0 || counts.sendCount() == 0;
    if (hasSizes) {
      metrics.put("byte-count", counts.byteCount());
    }
    if (operations > 0) {
      metrics.put("msgs-per-op", (double) counts.sendCount() / operations);
    }
    if (operations > 0 && hasSizes) {
      metrics.put("bytes-per-op", (double) counts.byteCount() / operations);
    }
    return metrics;
  }
}
