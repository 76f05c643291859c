package glomers.bench.swarm;

import static glomers.bench.options.Setting.CONCURRENCY;
import static glomers.bench.options.Setting.IDLE;
import static glomers.bench.options.Setting.KEY_COUNT;
import static glomers.bench.options.Setting.MAX_TXN_LENGTH;
import static glomers.bench.options.Setting.MAX_WRITES_PER_KEY;
import static glomers.bench.options.Setting.NEMESIS_DELAY;
import static glomers.bench.options.Setting.RATE;
import static glomers.bench.options.Setting.RECOVERY;
import static glomers.bench.options.Setting.TIME_LIMIT;
import static glomers.bench.options.Setting.TOPOLOGY;
import static glomers.bench.options.Setting.VALUE_BYTES;

import glomers.bench.options.Setting.Count;
import glomers.bench.options.Settings;
import glomers.bench.workload.WorkloadKind;
import glomers.bench.workload.Workloads;
import java.time.Duration;
import java.util.List;

/** Samples the data and the requests of a broad run. */
final class BroadLoad {

  private static final List<String> TOPOLOGIES =
      List.of("grid", "line", "tree", "tree2", "tree3", "tree4", "total");

  private static final long KILOBYTE = 1_000;
  private static final long MEGABYTE = 1_000 * KILOBYTE;

  /**
   * The maximum number of operations for workloads whose replies include earlier writes. The cost
   * of such a run grows faster than its number of operations.
   */
  private static final int MAX_ANSWERED_OPERATIONS = 2_000;

  /** The number of clients, and the minimum request rate, in the {@code LATE_MESSAGES} scenario. */
  private static final int LATE_RATE = 10;

  /**
   * Extra recovery time in the {@code LATE_MESSAGES} scenario, where each chunk of a transfer waits
   * for a delayed acknowledgement.
   */
  private static final int LATE_RECOVERY_SECONDS = 100;

  /** Two values of this size do not fit into one message between nodes. */
  private static final long CATCH_UP_VALUE_BYTES = 550 * KILOBYTE;

  private static final int CATCH_UP_RATE = 3;
  private static final int CATCH_UP_SECONDS = 4;

  /** Requests per second in the scenarios that need a steady load. */
  private static final int STEADY_RATE = 50;

  /**
   * How much longer than the guaranteed time bounds a scenario's load lasts, so that a violation
   * can be observed.
   */
  private static final int OBSERVATION_SECONDS = 6;

  private final BroadSample sample;
  private final Settings given;
  private final WorkloadKind kind;
  private final Scenario scenario;
  private long valueBytes;

  BroadLoad(BroadSample sample) {
    this.sample = sample;
    this.given = sample.space.given();
    this.kind = sample.kind;
    this.scenario = sample.scenario;
  }

  void sampleData() {
    long bytes = kind.isSet() ? fittingGivenLoad(sampleValueBytes()) : sampleValueBytes();
    if (bytes > 0 && sample.takesLongValues()) {
      sample.set(VALUE_BYTES, bytes);
    }
    valueBytes = (long) sample.settings.number(VALUE_BYTES);
    if (kind == WorkloadKind.BROADCAST) {
      sample.set(TOPOLOGY, sample.oneOf("topology", TOPOLOGIES));
    } else if (kind.hasKeyPool()) {
      sampleKeys();
    }
    if (kind.isTransactional()) {
      sample.set(
          MAX_TXN_LENGTH,
          sample.needsLinkedRegisters() ? 8 : sample.count("transaction length", 1, 8));
    }
  }

  private long sampleValueBytes() {
    if (scenario == Scenario.LATE_MESSAGES) {
      return 20 * KILOBYTE;
    }
    if (scenario == Scenario.INTERRUPTED_CATCH_UP) {
      return fittingGivenLoad(CATCH_UP_VALUE_BYTES);
    }
    if (scenario == Scenario.SUSTAINED_WRITES) {
      // Most writes go to two or three hot keys. Make the values so large that those keys do not
      // all fit into one message.
      return sample.smallestMessageBytes() * (sample.needsLinkedRegisters() ? 3 : 2) / 5;
    }
    // If the user chose the time limit, the run may have hundreds of quick restarts. Replaying a
    // journal of large values after each would be too slow.
    boolean hasManyRestarts = scenario == Scenario.RETRIES_ACROSS_RESTARTS && given.has(TIME_LIMIT);
    if (hasManyRestarts || !sample.happens("big values", 0.025)) {
      return 0;
    }
    return fittingGivenLoad(
        sample.happens("huge values", 0.5)
            ? MEGABYTE
            : sample.count("value bytes", KILOBYTE, 20 * KILOBYTE));
  }

  /**
   * If the user's rate determines the number of writes, reduces the value size until all values fit
   * into one line.
   */
  private long fittingGivenLoad(long bytes) {
    return given.has(RATE)
        ? Math.min(bytes, (long) (12 * MEGABYTE / (given.number(RATE) * shortestSeconds())))
        : bytes;
  }

  /** Returns the lowest time limit that the given options allow. */
  private double shortestSeconds() {
    return given.has(TIME_LIMIT)
        ? given.number(TIME_LIMIT)
        : (long) given.number(NEMESIS_DELAY) + 1;
  }

  private void sampleKeys() {
    if (scenario == Scenario.LATE_MESSAGES
        || scenario == Scenario.SUSTAINED_WRITES
        || sample.needsLinkedRegisters()) {
      // With 12 keys, the state spans several chunks, but not hundreds.
      sample.set(KEY_COUNT, 12);
      sample.set(MAX_WRITES_PER_KEY, 10_000);
    }
    sample.set(KEY_COUNT, sample.count("keys", 1, 50));
    List<Integer> writes =
        sample.needsCourseLoad() ? List.of(16, 100, 10_000) : List.of(1, 2, 4, 16, 100, 10_000);
    sample.set(MAX_WRITES_PER_KEY, sample.oneOf("writes per key", writes));
  }

  /** Samples the rate, the clients and the recovery time, and returns the load's duration. */
  double sampleRequests() {
    long seconds = sampleRateAndDuration();
    long unit = Workloads.concurrencyUnit(sample.space.workload(), sample.nodes);
    sample.set(CONCURRENCY, Count.of(Math.ceilDiv(sampleClients(), unit) * unit));
    if (scenario != Scenario.SUSTAINED_WRITES
        && scenario != Scenario.INTERRUPTED_CATCH_UP
        && sample.happens("idle stretches", 0.3)) {
      sample.setRounded(IDLE, sample.magnitude("idle stretches", 0.3, Math.max(0.4, seconds)));
    }
    sample.setRounded(
        RECOVERY,
        sample.spanSeconds(sample.promises.recovery())
            + (sample.happens("long recovery", 0.2) ? sample.count("recovery", 1, 60) : 0)
            + (scenario == Scenario.LATE_MESSAGES ? LATE_RECOVERY_SECONDS : 0));
    return seconds;
  }

  private long sampleRateAndDuration() {
    long most = mostOperations();
    double rate = Math.min(most, sample.magnitude("rate", 0.5, 1_000));
    long seconds = sample.count("seconds", 2, 40);
    if (valueBytes > 0 && !kind.isSet() && sample.happens("all bytes", 0.5)) {
      // Spread the writes over the whole run, so that they overlap with the faults.
      rate = (double) Math.min(most, MAX_ANSWERED_OPERATIONS) / seconds;
    }
    if (scenario == Scenario.LATE_MESSAGES) {
      rate = Math.max(rate, LATE_RATE); // many requests go to crashed nodes and time out
    } else if (scenario == Scenario.SUSTAINED_WRITES) {
      rate = STEADY_RATE;
      seconds = observableSeconds();
      most = kind.isSet() ? most : STEADY_RATE * seconds;
    } else if (scenario == Scenario.HIGH_LATENCY) {
      seconds = Math.max(seconds, observableSeconds());
      rate = Math.min(rate, (double) most / seconds);
    } else if (scenario == Scenario.RETRIES_ACROSS_RESTARTS) {
      rate = Math.max(rate, Math.min(most, STEADY_RATE));
    } else if (scenario == Scenario.INTERRUPTED_CATCH_UP) {
      // Every restart transfers all values again, so the run is short.
      rate = CATCH_UP_RATE;
      seconds = CATCH_UP_SECONDS;
    }
    if (valueBytes > 0 && (kind.isSet() || scenario != Scenario.SUSTAINED_WRITES)) {
      rate = Math.min(rate, most / shortestSeconds());
    }
    rate = sample.setRounded(RATE, rate);
    if (rate * seconds > most) {
      seconds = Math.max(1, (long) (most / rate));
    }
    return sample.setInteger(TIME_LIMIT, Math.max(seconds, (long) given.number(NEMESIS_DELAY) + 1));
  }

  private long sampleClients() {
    return switch (scenario) {
      case LATE_MESSAGES, INTERRUPTED_CATCH_UP -> LATE_RATE;
      // Use enough clients to sustain the request rate while some of them wait for a timeout.
      case SUSTAINED_WRITES, RETRIES_ACROSS_RESTARTS -> STEADY_RATE;
      case HIGH_LATENCY, NONE ->
          sample.count(
              "concurrency",
              1,
              sample.needsCourseLoad() ? 2L * sample.nodes : valueBytes > 0 ? 5 : 60);
    };
  }

  /** Returns how long the load must last for a stale read or a stall to become a violation. */
  private long observableSeconds() {
    Duration staleness = sample.promises.staleness().orElse(Duration.ZERO);
    Duration stall = sample.promises.stall().orElse(Duration.ZERO);
    return (long) Math.max(sample.spanSeconds(staleness), sample.spanSeconds(stall))
        + OBSERVATION_SECONDS;
  }

  /**
   * Returns the maximum number of operations, which keeps a seed fast to simulate. The maximum is
   * lower for large values.
   */
  private long mostOperations() {
    if (valueBytes == 0) {
      return kind.isSet() || kind.hasKeyPool()
          ? sample.count("operations", 10, MAX_ANSWERED_OPERATIONS)
          : 20_000;
    }
    // A read of a set returns all values in one line, which is limited to 16 MiB. In other
    // workloads, a small cluster may store more than that. Half of the operations write a value.
    long largestLogBytes = Math.clamp(160 / sample.nodes, 8, 40) * MEGABYTE;
    if (kind == WorkloadKind.TXN_RW_REGISTER) {
      // A transaction writes several values. Together they must fit into a node's memory.
      long length = (long) sample.settings.number(MAX_TXN_LENGTH);
      largestLogBytes = Math.clamp(40 / (length + 1), 4, largestLogBytes / MEGABYTE) * MEGABYTE;
    }
    return kind.isSet()
        ? Math.max(2, sample.count("bytes", MEGABYTE, 12 * MEGABYTE) / valueBytes)
        : Math.max(2, 2 * sample.count("bytes", 4 * MEGABYTE, largestLogBytes) / valueBytes);
  }
}
