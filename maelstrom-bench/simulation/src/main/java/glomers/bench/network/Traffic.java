package glomers.bench.network;

import com.fasterxml.jackson.annotation.JsonInclude;
import glomers.bench.network.NetworkStatistics.Counts;
import glomers.bench.network.NetworkStatistics.ProtocolError;
import glomers.bench.network.TracedMessage.Fate;
import java.util.Map;
import java.util.Optional;

/**
 * The totals of a run's messages, including those that were not kept.
 *
 * @param clients the messages to or from clients
 * @param servers the messages among nodes and services
 * @param missed the number of undelivered messages, including duplicates, by fate
 * @param duplicates how many duplicates of messages between nodes were delivered
 * @param retries how many duplicates of client requests were delivered
 * @param errors the first protocol error of each kind
 * @param drops when messages were dropped; empty if none was, or an earlier release stored the run
 */
public record Traffic(
    Counts clients,
    Counts servers,
    Map<Fate, Long> missed,
    long duplicates,
    long retries,
    Map<ProtocolError.Kind, ProtocolError> errors,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<DropPeriod> drops) {

  /** When a partition or random loss first and last dropped a message, on the loop's clock. */
  public record DropPeriod(long firstNanos, long lastNanos) {}

  /** Empty totals, used for an imported history because its traffic is unknown. */
  public static final Traffic NONE = new NetworkStatistics().toTraffic();

  public Counts all() {
    return clients.and(servers);
  }

  public long missedCount(Fate fate) {
    return missed.getOrDefault(fate, 0L);
  }

  /** Returns whether a partition or random loss dropped any message. */
  public boolean hasDrops() {
    return missedCount(Fate.LOST) > 0 || missedCount(Fate.CUT) > 0;
  }

  public Optional<ProtocolError> error(ProtocolError.Kind kind) {
    return Optional.ofNullable(errors.get(kind));
  }
}
